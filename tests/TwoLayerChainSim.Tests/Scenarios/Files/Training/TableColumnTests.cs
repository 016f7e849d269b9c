using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Training;

/// <summary>The use of a column, and the names in it.</summary>
public sealed class TableColumnTests : IDisposable
{
    private readonly TableFolder _folder = new();

    /// <summary>{0} has many values, {1} has few, {2} counts the rows of each file, and {3} is a flag.</summary>
    [Theory]
    [InlineData("request_type_id", "{1}", "categories")]
    [InlineData("ward id", "W{1}", "categories")]
    [InlineData("index", "{0}.25", "number")]
    [InlineData("serial_sevens", "{1}", "number")]
    [InlineData("up_to_date", "{3}", "number")]
    [InlineData("patient_id", "{0}", "left out")]
    [InlineData("Unnamed: 0", "{2}", "left out")]
    [InlineData("date", "2024010{1}", "left out")]
    [InlineData("timestamp", "{0}", "left out")]
    [InlineData("time", "{0}", "number")]
    public void A_column_is_judged_by_its_values(string heading, string format, string use)
    {
        var table = _folder.ReadWith(
            heading, row => string.Format(format, row * row % 1009, row * row / 3 % 5, row % 60, row % 2),
            new() { Label = "y" });

        Assert.Equal(use, table.Columns[1].Use);
    }

    [Theory]
    [InlineData("PC {0}", "{0}", 4)]
    [InlineData("A/5 {0}", "{0}", 50)]
    [InlineData("V{0}", "{0}.8", 20)]
    public void Codes_with_letters_are_text(string code, string number, int interval) => Assert.Contains(
        "'ticket' (too many different texts)",
        _folder.ReadWith("ticket", row => string.Format(row % interval == 0 ? code : number, row * 7)).Data.Note);

    [Theory]
    [InlineData("unknown", 4)]
    [InlineData("{0} kg", 4)]
    [InlineData("<{0}", 4)]
    [InlineData("{0}O.5", 4)]
    [InlineData("x{0}", 200)]
    public void Damaged_numbers_are_no_codes(string damaged, int interval) => Assert.Contains(
        "table.csv:3: column 'load': found",
        Assert.Throws<DataFormatException>(
                () => _folder.ReadWith("load", row => string.Format(row % interval == 1 ? damaged : "{0}.5", row)))
            .Message);

    [Theory]
    [InlineData("<=50K|>50K|<=50K|>50K|<=50K.|>50K.", "<=50K|>50K", "'>50K.' as '>50K'")]
    [InlineData("Yes|No|Yes|No|yes|no", "No|Yes", "'no' as 'No'")]
    [InlineData("Y|N|Y|N|y|n", "N|Y", "'y' as 'Y'")]
    [InlineData("high risk|low|high risk|low|high_risk|'low'", "high risk|low", "'high_risk' as 'high risk'")]
    [InlineData("1|2|1|2|1.00|b'2'", "1|2", "'1.00' as '1'")]
    [InlineData("no|ok|no|ok|ｏｋ", "no|ok", "'ｏｋ' as 'ok'")]
    [InlineData("A|a|B|b|Y|y", "A|a|B|b|Y|y", "kept apart: 'A' and 'a'")]
    [InlineData("AABB|AaBb|aabb", "AABB|AaBb|aabb", "kept apart: 'AABB' and 'AaBb'")]
    [InlineData("A|A+|A-|A'", "A|A'|A+|A-", "")]
    [InlineData("-1|1|1.000|1.5|15", "-1|1|1.000|1.5|15", "")]
    public void Spellings_of_a_class_are_merged_and_quoted(string spellings, string classes, string statement)
    {
        var cells = spellings.Split('|');

        var table = _folder.ReadWith("kind", row => cells[row % cells.Length], new() { Label = "kind" });

        Assert.Equal(classes, string.Join('|', table.ClassNames));
        Assert.Contains(statement, string.Join(' ', table.Warnings.Add(table.Data.Note)));
    }

    [Fact]
    public void A_rare_case_of_a_code_is_a_typing_error()
    {
        var table = _folder.ReadWith("kind", row => row < 9 ? 'k' : "KMm"[row % 3], new() { Label = "kind" });

        Assert.Equal(["K", "M", "m"], table.ClassNames.ToArray());
        Assert.Contains("Spellings merged: 'k' as 'K'.", table.Data.Note);
    }

    [Theory]
    [InlineData("\"Weight, kg\"", "Weight", " kg")]
    [InlineData("[Nm]", "Nm")]
    [InlineData("none", "2")]
    public void A_heading_is_found_as_an_option_delivers_it(string heading, params string[] names) => Assert.Equal(
        "--ignore",
        _folder.ReadWith(heading, row => row % 5, new() { Label = "y", Ignore = [.. names] }).Columns[1].Reason);

    [Theory]
    [InlineData("Weight", "Weight, kg")]
    [InlineData("Weight,Weight, kg")]
    [InlineData("Weight", "Weight", " kg")]
    public void A_heading_is_left_out_beside_a_longer_one_that_begins_with_it(params string[] names)
    {
        var options = new TableOptions { Label = "y", Ignore = [.. names] };

        var table = _folder.ReadWith("Weight,\"Weight, kg\"", row => $"{row % 5},{row % 9}", options);

        Assert.Equal(["--ignore", "--ignore"], table.Columns[1..3].Select(column => column.Reason));
    }

    /// <summary>The label depends only on the row's remainder by 7.</summary>
    [Theory]
    [InlineData(42, "left out")]
    [InlineData(41, "categories")]
    [InlineData(7, "categories")]
    public void An_id_is_left_out_if_its_many_values_give_the_label_away(int values, string use) =>
        Assert.Equal(use, _folder.ReadWith("patient_id", row => row * 5 % values).Columns[1].Use);

    [Theory]
    [InlineData("name,1,2", 2, true)]
    [InlineData("name,1,0", 1, false)]
    [InlineData("name,2,1", 1, false)]
    public void A_label_that_is_a_heading_and_a_position_is_the_heading(string first, int column, bool warns)
    {
        var rows = Enumerable.Range(0, 90).Select(row => $"n{row},{row % 3},{row % 2}");

        var table = TableReader.Read(_folder.Write("numbered.csv", rows.Prepend(first)), new() { Label = "2" });

        Assert.Equal("label", table.Columns[column].Use);
        Assert.Equal(warns, table.Warnings.Any(warning => warning.Contains("--label 2 is read as a heading")));
    }

    public void Dispose() => _folder.Dispose();
}
