using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Images;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios;

public sealed class TableReaderTests : IDisposable
{
    private static readonly TableOptions Columns = new() { Label = "fault" };

    private readonly string _path = Path.GetTempFileName();

    [Fact]
    public void Numbers_are_standardised_on_the_training_rows_and_each_class_gives_a_fifth_for_testing()
    {
        var table = Read(Write());

        Assert.Equal(["no", "yes"], table.ClassNames.ToArray());
        Assert.Equal(["loadhigh", "loadlow", "heat"], table.Features.Select(one => one.Column + one.Category));
        Assert.Equal([36, 4], DataProfile.CountClasses(table.Data.Test.Labels, classCount: 2));
        var inputs = new float[160 * 3];
        table.Data.Train.Read(0, inputs);
        var heat = inputs.Chunk(3).Select(row => (double)row[2]).Where(value => value != 0).ToArray();
        Assert.Equal(0, heat.Average(), 1e-6);
        Assert.Equal(1, heat.Average(value => value * value), 1e-6);
        Assert.All(inputs.Chunk(3), row => Assert.Equal(1, row[0] + row[1]));
        Assert.Equal("Left out: 'extra' (constant). Gaps filled: 4.", table.Data.Note);
        Assert.Empty(table.AllWarnings);
    }

    [Theory]
    [InlineData(",", ";", ".", ",")]
    [InlineData(",", "\t", "\n", "\r\n\r\n")]
    [InlineData("load,heat", "Export of March,,,\n,,,\nload,heat")]
    [InlineData(",,", ",NA,")]
    [InlineData(",,", ", ? ,")]
    [InlineData(".5,", ".5 °C,", "fault", "Fault")]
    public void Other_spellings_give_the_same_samples(params string[] replacements)
    {
        var text = replacements.Chunk(2).Aggregate(Write(), (changed, pair) => changed.Replace(pair[0], pair[1]));

        Assert.Equal(new DataSource("", Read(Write()).Data).Sha256, new DataSource("", Read(text).Data).Sha256);
    }

    [Theory]
    [InlineData("{0}", "identifier")]
    [InlineData("#{0}", "too many different texts")]
    [InlineData("2024-03-1{1}", "timestamp")]
    public void Identifiers_and_timestamps_are_left_out(string format, string reason) =>
        Assert.Contains($"'extra' ({reason})", Read(Write(row => string.Format(format, row, row % 7))).Data.Note);

    [Fact]
    public void A_column_that_gives_the_label_away_is_named_unless_it_is_ignored()
    {
        Func<int, object>[] leaks =
        [
            row => row % 20 == 0 ? 1 : 0, // One kind of fault.
            row => row % 10 == 0 ? "repaired" : "",
            row => (row / 8.0) + (row % 10 == 0 ? 100 : 0),
        ];

        Assert.All(leaks, leak => Assert.StartsWith("'extra' may give", Read(Write(leak)).LeakWarning));
        Assert.Empty(Read(Write(leaks[0]), Columns with { Ignore = ["extra"] }).AllWarnings);
    }

    [Theory]
    [InlineData("heat", "", ":1: --label: column 'heat' has 37 different values, like a continuous")]
    [InlineData("extra", "", "has only one class")]
    [InlineData("falt", "", "no column 'falt'; the headings are 'load', 'heat'")]
    [InlineData("fault", "low,hot,1,no", ":202: column 'heat': found 'hot'")]
    [InlineData("fault", "low,1,5,1,no", ":202: found 5 cells")]
    public void An_unusable_table_is_refused(string label, string lastRow, string message) => Assert.Contains(
        message, Assert.Throws<DataFormatException>(() => Read(Write() + lastRow, new() { Label = label })).Message);

    [Fact]
    public void Too_many_rows_are_refused()
    {
        var text = "a,fault\n" + string.Concat(Enumerable.Repeat("1,0\n", TableLimits.MaximumRows + 100));

        Assert.Contains("more than 2000000 rows", Assert.Throws<DataFormatException>(() => Read(text)).Message);
    }

    [Theory]
    [InlineData("age,pulse,height,weight", 190, true)]
    [InlineData("q1,q2,q3,q4", 10, false)]
    [InlineData("a,b,c,d", 1, false)]
    public void A_square_number_of_dark_columns_may_be_a_table(string headings, int largest, bool hasWords)
    {
        File.WriteAllText(_path, $"{headings},class\n1,1,{largest},1,2\n1,0,{largest},1,4\n");

        var read = ImageCsvReader.Read(_path, classCount: 10)!;

        Assert.Equal((true, hasWords), (read.MayBeTable, read.HasWordHeadings));
        Assert.Contains("--label. Likely columns: 'class', ", TableReader.AskForLabel(_path));
        Assert.EndsWith("for images, name the columns pixel0, pixel1, ...", TableReader.AskForLabel(_path));
    }

    [Theory]
    [InlineData("pixel0,pixel1,pixel2,pixel3", 1)]
    [InlineData("V1,V2,V3,V4", 16)]
    [InlineData("r0c0,r0c1,r1c0,r1c1", 130)]
    [InlineData("a,b,c,d", 255)]
    public void Small_images_are_known_by_their_headings_or_values(string headings, byte white)
    {
        File.WriteAllText(_path, $"label,{headings}\n3,0,{white},0,0\n");

        var read = ImageCsvReader.Read(_path, classCount: 10)!;

        Assert.Equal([0, white, 0, 0], read.Images.Pixels.ToArray());
        Assert.False(read.MayBeTable);
    }

    [Fact]
    public void A_site_with_one_row_gets_a_warning_and_trains_on_it()
    {
        var table = Read(Write(row => row == 41 ? "nrth" : "north"), Columns with { SiteColumn = "extra" });

        Assert.StartsWith("A device or site has only one row, in line 43", Assert.Single(table.Warnings));
        var misspelt = table.Sites.Single(site => site.Name == "nrth");
        Assert.Equal((1, 0), (misspelt.Samples.Length, misspelt.Test.Count));
    }

    public void Dispose() => File.Delete(_path);

    private static string Write(Func<int, object>? extra = null) => "load,heat,extra,fault\n" + string.Concat(
        from row in Enumerable.Range(0, 200)
        let heat = row % 50 == 7 ? "" : $"{row % 37}.5"
        let load = row % 3 == 0 ? "high" : "low"
        select $"{load},{heat},{extra?.Invoke(row) ?? 1},{(row % 10 == 0 ? "yes" : "no")}\n");

    private EncodedTable Read(string text, TableOptions? columns = null)
    {
        File.WriteAllText(_path, text);
        return TableReader.Read(_path, columns ?? Columns);
    }
}
