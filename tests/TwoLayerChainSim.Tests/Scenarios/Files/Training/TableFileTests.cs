using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Training;

/// <summary>The files, headings and limits of a table.</summary>
public sealed class TableFileTests : IDisposable
{
    private static readonly TableOptions Options = new() { Label = "y" };

    private readonly TableFolder _folder = new();

    [Fact]
    public void A_folder_warns_of_what_it_does_not_read_and_of_missing_columns()
    {
        _folder.Write("a.csv", ["Body Mass,age,y", .. CreateRows("{0},{0},{1}")]);
        _folder.Write("b.csv", ["y,body_mass", .. CreateRows("{1},{0}")]);
        _folder.Write("c.csv", "y,age,body mass");
        Array.ForEach(["d.xlsx", "e/data.csv", "README.txt", "._a.csv"], name => _folder.Write(name, "other"));

        var table = TableReader.Read(_folder.Path, Options);

        Assert.Equal(["a", "b"], table.Sites.Select(site => site.Name));
        Assert.Equal(["Body Mass", "age"], table.Features.Select(feature => feature.Column));
        Assert.Equal(
            [
                "The headings differ, which leaves gaps: 'age' is missing in line 1 of 'b.csv'.",
                "Not read: 'd.xlsx', 'e'. Only the folder's own CSV files are.",
                "Sites without a usable row are left out: 'c'.",
            ],
            table.Warnings.ToArray());
    }

    [Fact]
    public void A_site_with_its_own_coding_or_heading_is_named()
    {
        _folder.Write("a.csv", ["bp,ward,sex,y", .. CreateRows("{0},a{1},s{1},{1}")]);
        _folder.Write("b.csv", ["bp,ward,sex,y", .. CreateRows("{0},b{1},s{1},{1}")]);
        _folder.Write("c.csv", ["sbp,ward,sex,y", .. CreateRows("{0},c{1},t{1},k{1}")]);

        Assert.Equal(
            [
                "Sites use different values: 'y' has '0', '1' at 'a', but 'k0', 'k1' at 'c'; 'sex' has 's0', 's1' at "
                    + "'a', but 't0', 't1' at 'c'. Rename those that mean the same.",
                "The headings differ, which leaves gaps: 'bp' is missing in line 1 of 'c.csv'; 'sbp' is only in line 1 "
                    + "of 'c.csv'.",
            ],
            TableReader.Read(_folder.Path, Options).Warnings.ToArray());
    }

    [Theory]
    [InlineData("b.csv", "x,label", "b.csv:1: --label: found no column 'y' among 'x', 'label'")]
    [InlineData("b.csv", "1.5,0", "b.csv:1: found 2 columns without headings, but 'a.csv' has 2 columns with")]
    [InlineData("b.csv", "x,y\nhot,1", "b.csv:2: column 'x': found 'hot'")]
    [InlineData("a.tsv", "x,y", "'a.csv', 'a.tsv' name the same site")]
    public void An_error_names_the_file_of_its_site(string name, string start, string message)
    {
        _folder.Write("a.csv", ["x,y", .. CreateRows("{0},{1}")]);
        _folder.Write(name, [start, .. CreateRows("{0},{1}")]);

        Assert.Contains(message, Refuse(_folder.Path));
    }

    [Fact]
    public void Later_headings_without_the_label_are_refused()
    {
        string[] rows = [.. CreateRows("k{1},m{1},{1}")];
        var file = _folder.Write("joined.csv", ["a,b,y", .. rows, "b,a,target", .. rows]);

        Assert.Contains("joined.csv:62: --label: found no column 'y'", Refuse(file));
    }

    [Theory]
    [InlineData("milk,eggs,tea,y", "milk,eggs,,k{1}")]
    [InlineData("left,right,first,y", "right,left,left,k{1}")]
    public void Cells_that_equal_headings_are_data(string headings, string format)
    {
        var file = _folder.Write("choices.csv", [headings, .. CreateRows(format).Skip(1), "a,b,c,k0"]);

        var data = TableReader.Read(file, Options).Data;

        Assert.Equal(60, data.Train.Count + data.Test.Count);
    }

    [Theory]
    [InlineData("0,1,2", "{0},{0},{1}", "2")]
    [InlineData(",3,1", "{2},{0},{1}", "1")]
    [InlineData("name,2019,2020", "n{2},{0},{1}", "2020")]
    [InlineData("genres,x,y", "a|b|c|d|e{1},{0},{1}", "y")]
    public void Unusual_headings_are_found(string headings, string format, string label)
    {
        var file = _folder.Write("t.csv", [headings, .. CreateRows(format)]);

        var table = TableReader.Read(file, new() { Label = label });

        Assert.Equal((label, "label"), (table.Columns[2].Heading, table.Columns[2].Use));
        Assert.Equal(60, table.Data.Train.Count + table.Data.Test.Count);
    }

    [Fact]
    public void Without_headings_the_messages_ask_for_a_position()
    {
        var file = _folder.Write("values.data", CreateRows("{0},{0},k{1}"));

        Assert.Contains("no headings, so give the column's position, from 1 to 3", Refuse(file));
        Assert.Contains("of the column to predict, 1 to 3. Likely columns: '3'", TableReader.AskForLabel(file));
    }

    [Fact]
    public void A_short_row_with_spaces_is_refused() => Assert.Contains(
        ":62: found 2 cells for 3 columns",
        Refuse(_folder.Write("t.txt", ["a   b   y", .. CreateRows("{0}   {0}   {1}"), "1       0"])));

    [Theory]
    [InlineData("% A comment\n\n@RELATION boxes\n@data", "Weka's ARFF, which is not read; save the table as CSV")]
    [InlineData("PAR1\u0015\u0004", "Parquet, which is not read; save the table as CSV, or give pandas")]
    [InlineData("{\"x\": 1, \"y\": 0}", "JSON")]
    [InlineData("PK\u0003\u0004\0", "workbook")]
    public void Other_formats_are_named_whatever_the_extension(string start, string message) =>
        Assert.Contains(message, Refuse(_folder.Write("t.csv", [start, .. CreateRows("{0},{1}")])));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Too_many_cells_are_refused_before_any_is_read(int files)
    {
        // Reading the last row would give another error.
        string[] headings = ["y", .. Enumerable.Range(0, 1999).Select(column => $"c{column}")];
        string[] lines =
        [
            string.Join(',', headings), .. Enumerable.Repeat(string.Join(',', headings.Select(_ => 1)), 60),
            .. Enumerable.Repeat("1,1", (51_000 / files) - 61), "\"",
        ];
        Array.ForEach([.. Enumerable.Range(0, files)], file => _folder.Write($"{file}.csv", lines));

        Assert.Contains("rows of 1999 inputs exceed 100000000 values", Refuse(_folder.Path));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Returns 60 rows with a measurement as {0}, a class as {1}, and their number as {2}.</summary>
    private static IEnumerable<string> CreateRows(string format) =>
        Enumerable.Range(0, 60).Select(row => string.Format(format, (row % 31) + 0.5, row % 2, row));

    private static string Refuse(string path) =>
        Assert.Throws<DataFormatException>(() => TableReader.Read(path, Options)).Message;
}
