using TwoLayerChainSim.Commands.Calibrate;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Commands.Calibrate;

/// <summary>Files of measurements as pandas and spreadsheets save them.</summary>
public class MeasuredFileTests : ResultScratch
{
    [Theory]
    [InlineData("network.mec-nodes", "4.0", "4")]
    [InlineData("network.mec-nodes", "40,00", "40")]
    [InlineData("network.mec-nodes", "4.5", "4.5")]
    [InlineData("network.mec-nodes", "1.000", "1.000")]
    [InlineData("network.mec-nodes", "NaN", "")]
    [InlineData("d2d.enabled", "0.0", "false")]
    [InlineData("attacks.malicious-fraction", "0,125", "0.125")]
    [InlineData("consensus.processing", "1,5 ms", "1.5 ms")]
    [InlineData("consensus.processing", "1,500 ms", "1,500 ms")]
    public void A_cell_is_rewritten_for_the_scenario_only_if_its_meaning_is_clear(string key, string cell, string value)
    {
        var file = Read($"metric;value;unit;{key}\ndelay;1;s;{cell}");

        Assert.Equal(value, file.Rows[0].ValueOf(key));
    }

    [Fact]
    public void The_index_column_and_the_marks_that_pandas_writes_are_read()
    {
        var file = Read(",metric,value,unit,fit\n0,delay,1.0,s,0.0\n1,delay,2.0,s,1.0\n2,delay,3.0,s,");

        Assert.Equal([false, true, false], file.Rows.Select(row => row.IsFitted));
        Assert.Empty(file.Warnings);
    }

    [Theory]
    [InlineData("remarks")]
    [InlineData("comments")]
    [InlineData("date")]
    [InlineData("measured by")]
    [InlineData("unnamed: 0")]
    [InlineData("备注")]
    public void An_unrelated_column_is_ignored_with_a_note(string heading)
    {
        var file = Read($"metric,{heading},value,unit\ndelay,second try,2,s");

        Assert.Equal((2.0, ""), (file.Rows[0].Value, file.Rows[0].Setup));
        Assert.Equal($"note: ignored the column '{heading}'", Assert.Single(file.Warnings).Text);
    }

    [Fact]
    public void Ignored_columns_share_one_message_that_warns_of_numbers()
    {
        var file = Read("metric,value,unit,remarks,servers\ndelay,2,s,cold,5");

        Assert.Equal(
            "warning: ignored the column 'servers' (only scenario keys change the setup); the column 'remarks'",
            Assert.Single(file.Warnings).Text);
    }

    [Theory]
    [InlineData("0,5", "1.500 ms", "1500 ms")]
    [InlineData("0.5", "1,500 ms", "1500 ms")]
    [InlineData("0,5", "1,500 ms", "1.500 ms")]
    [InlineData("2", "1'500 ms", "1500 ms")]
    public void The_values_show_the_decimal_sign_of_a_key(string value, string cell, string setting)
    {
        var file = Read($"metric;value;unit;consensus.processing\ndelay;{value};s;{cell}");

        Assert.Equal(setting, file.Rows[0].ValueOf("consensus.processing"));
    }

    [Theory]
    [InlineData("network.mec_nodes", "did you mean 'network.mec-nodes'?")]
    [InlineData("MEC nodes", "did you mean 'network.mec-nodes'?")]
    [InlineData("cell_radios", "did you mean 'network.cell-radius'?")]
    [InlineData("fitt", "did you mean 'fit'?")]
    [InlineData("network.something-else-entirely", "unknown column")]
    public void A_column_that_resembles_a_key_is_rejected(string heading, string message)
    {
        var error = Assert.Throws<InputException>(() => Read($"metric,value,unit,{heading}\ndelay,2,s,4"));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_repeats_at_most_60_characters_of_a_cell()
    {
        var error = Assert.Throws<InputException>(() => Read($"metric,value,unit\ndelay,{new string('x', 5000)},s"));

        Assert.Contains($"found '{new string('x', 60)}...'", error.Message, StringComparison.Ordinal);
    }

    private MeasuredFile Read(string text)
    {
        File.WriteAllText($"{Scratch}/m.csv", text);
        return new MeasuredFile($"{Scratch}/m.csv");
    }
}
