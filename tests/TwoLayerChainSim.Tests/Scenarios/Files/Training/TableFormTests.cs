using System.IO.Compression;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Training;

/// <summary>One random table, written in every form that people have.</summary>
public sealed class TableFormTests : IDisposable
{
    private readonly TableFolder _folder = new();

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 40)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Every_form_gives_the_same_inputs_and_labels(int seed)
    {
        var table = new RandomTable(seed);
        var (headings, rows) = (table.Headings, table.Rows);
        var named = new TableOptions { Label = "class", SiteColumn = "site" };
        var numbered = named with { Label = $"{table.Find("class") + 1}", SiteColumn = $"{table.Find("site") + 1}" };
        string Save(string name, string separator, IEnumerable<string[]> lines) =>
            _folder.Write(name, lines.Select(cells => Join(separator, cells)));

        var expected = Describe(TableReader.Read(Save("clean.csv", ",", [headings, .. rows]), named), name => name);

        var bySite = rows.GroupBy(row => row[table.Find("site")]).ToList();
        foreach (var (index, site) in bySite.Index())
        {
            var lines = table.Reorder([headings, .. site], without: "site");
            var file = Save($"sites/{site.Key}.csv", index == 1 ? ";" : ",", index == 1 ? UseCommas(lines) : lines);
            if (index == 0)
            {
                Compress(file);
            }
        }

        (string Path, TableOptions Options)[] forms =
        [
            (Save("semicolons.csv", ";", UseCommas([headings, .. rows])), named),
            (Save("tabs.tsv", "\t", [["Export"], headings, .. rows]), named),
            (Save("spaces.txt", " ", [headings, .. rows]), named),
            (Save("aligned.txt", "   ", [headings, .. rows.Select(FillGaps)]), named),
            (Save("numpy.txt", " ", [["#", .. headings], .. rows.Select(FillGaps)]), named),
            (Save("r.txt", " ", [headings, .. Number(rows.Select(FillGaps))]), named),
            (Save("pandas.csv", ",", [["", .. headings], .. Number(rows)]), named),
            (Save("positions.csv", ",", [headings, .. rows]), numbered),
            (Save("no-headings.csv", ",", rows), numbered),
            (Save("no-headings.dat", " ", rows.Select(FillGaps)), numbered),
            (Save("joined.csv", ",", bySite.SelectMany(site => table.Reorder([headings, .. site]))), named),
            (Save("spellings.csv", ",", [headings, .. rows.Select(table.Misspell)]), named),
            (Path.Combine(_folder.Path, "sites"), new TableOptions { Label = "class" }),
        ];
        Assert.All(forms, form => Assert.Equal(expected, Describe(
            TableReader.Read(form.Path, form.Options),
            name => int.TryParse(name, out var position) ? headings[position - 1] : name)));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Lists the samples of each site, with their inputs in the order of their names.</summary>
    private static string[] Describe(EncodedTable table, Func<string, string> getHeading)
    {
        string DescribeSample(LabelledImages set, int sample)
        {
            var inputs = new float[set.FeatureCount];
            set.Read(sample, inputs);
            var values = table.Features.Zip(inputs, (one, value) => $"{getHeading(one.Column)}:{one.Category}={value}");
            return $"{table.ClassNames[set.Labels[sample]]} {string.Join(' ', values.Order(StringComparer.Ordinal))}";
        }

        return
        [
            .. table.Sites.SelectMany(site => site.Samples.Select(sample => DescribeSample(table.Data.Train, sample))
                .Concat(Enumerable.Range(0, site.Test.Count).Select(sample => DescribeSample(site.Test, sample)))
                .Prepend(site.Name)),
        ];
    }

    private static string Join(string separator, string[] cells) =>
        string.Join(separator, cells.Select(cell => cell.Contains(separator[0]) ? $"\"{cell}\"" : cell));

    private static string[] FillGaps(string[] cells) => Array.ConvertAll(cells, cell => cell is "" ? "NA" : cell);

    private static IEnumerable<string[]> Number(IEnumerable<string[]> rows) =>
        rows.Select((cells, number) => (string[])[$"{number}", .. cells]);

    private static IEnumerable<string[]> UseCommas(IEnumerable<string[]> rows) =>
        rows.Select(cells => Array.ConvertAll(cells, cell => cell.Replace('.', ',')));

    private static void Compress(string file)
    {
        using (var packed = new GZipStream(File.Create($"{file}.gz"), CompressionLevel.Fastest))
        {
            packed.Write(File.ReadAllBytes(file));
        }

        File.Delete(file);
    }

    /// <summary>A table that is sorted by site, with its columns in a random order.</summary>
    private sealed class RandomTable
    {
        private readonly RandomStream _random;

        public RandomTable(int seed)
        {
            _random = new RandomStreams((ulong)seed, 0).Stream("table");
            string[] classes = seed % 3 == 0 ? ["0", "1", "2"] : ["ill", "well", "at risk"];
            string Pick(params string[] words) => words[_random.NextInt(words.Length)];

            List<(string Heading, Func<string> Draw)> optional =
            [
                ("count", () => $"{_random.NextInt(500)}"),
                ("air load", () => _random.NextInt(12) == 0 ? "" : $"{_random.NextNormal():0.000}"),
                ("colour", () => Pick("red", "dark green", "blue", "red", "")),
                ("grade", () => Pick("A", "a", "B")),
                ("ticket", () => $"{Pick("", "", "PC ")}{_random.NextInt(900_000)}"),
            ];
            (string Heading, Func<string> Draw)[] columns =
            [
                ("site", () => ""),
                ("class", () => Pick(classes[..(2 + (seed % 2))])),
                ("heat", () => $"{50 * _random.NextNormal():0.0}"),
                .. optional.Where(_ => _random.NextInt(3) > 0),
            ];
            _random.Shuffle<(string, Func<string>)>(columns);
            Headings = Array.ConvertAll(columns, column => column.Heading);
            Rows =
            [
                .. from site in (string[])["east", "north 2", "west"]
                   from row in Enumerable.Range(0, 40 + _random.NextInt(60))
                   select Array.ConvertAll(columns, column => column.Heading == "site" ? site : column.Draw()),
            ];
        }

        public string[] Headings { get; }

        public string[][] Rows { get; }

        public int Find(string heading) => Array.IndexOf(Headings, heading);

        public string[][] Reorder(string[][] lines, string without = "")
        {
            int[] order = [.. Enumerable.Range(0, Headings.Length).Where(column => Headings[column] != without)];
            _random.Shuffle<int>(order);
            return Array.ConvertAll(lines, cells => Array.ConvertAll(order, column => cells[column]));
        }

        public string[] Misspell(string[] row)
        {
            var label = row[Find("class")];
            string[] spellings = [$"{label}.", $"'{label}'", label.Replace(' ', '_')];
            string[] changed = [.. row];
            changed[Find("class")] = _random.NextInt(3) == 0 ? spellings[_random.NextInt(spellings.Length)] : label;
            return changed;
        }
    }
}
