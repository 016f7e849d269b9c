using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Calibrate;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Scenarios.Files.Movement;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Files.Positions;
using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Files.Traces;
using TwoLayerChainSim.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Tables;

/// <summary>Every reader of a table gets the same values from every habit of writing it.</summary>
public sealed class SharedHabitsTests : IDisposable
{
    private static readonly Dictionary<string, (Func<string, string> Read, string[] Rows)> Formats = new()
    {
        ["traces"] = (ReadTraces,
        [
            "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s),cpu (GHz)", "Anna,0,27.5,157.1,1.8",
            "Anna,60,0,12.5,", "Bo,0,4,1200,2.25", "Cy,0,3,9,",
        ]),
        ["devices"] = (ReadDevices,
        [
            "device_id,latitude,longitude,cpu (GHz),speed (km/h)", "p1,48.2004,16.371,1.8,0", "p2,48.2047,16.3655,,5",
            "p3,48.21,16.36,1.25,12.5",
        ]),
        ["sites"] = (ReadSites,
            ["site_id,latitude,longitude", "a,48.2001,16.3701", "b,,", "c,48.205,16.365", "d,48.3,16.4"]),
        ["links"] = (ReadLinks,
        [
            "from,to,rate (Mbit/s),delay (ms)", "Madrid,Valencia,1000,3.5", "Valencia,Bilbao,,3",
            "Bilbao,Málaga,2500,12.25",
        ]),
        ["movement"] = (ReadMovement,
            ["time (s),id,x (m),y (m)", "0,car,10.5,20", "10,car,110.25,1200", "0,bus,5,7.5"]),
        ["round trips"] = (ReadRoundTrips,
            ["from,to,rtt (ms)", "north,south,80.5", "south,north,", "north,east,120", "south,east,15.25"]),
        ["measurements"] = (ReadMeasurements,
            ["metric,value,unit,network.mec-nodes", "delay,1.5,s,4", "delay,250.25,ms,", "delay,3,s,8"]),
        ["training"] = (ReadTraining,
        [
            "mass (kg),kind,y",
            .. Enumerable.Range(0, 30).Select(row => $"{(row == 7 ? "" : $"{row * 7 % 13}.5")},k{row % 3},{row % 2}"),
        ]),
    };

    private readonly string _path = Path.GetTempFileName();

    public static TheoryData<string> Names => [.. Formats.Keys];

    public void Dispose() => File.Delete(_path);

    [Theory]
    [MemberData(nameof(Names))]
    public void A_table_in_any_habit_has_the_values_of_the_clean_one(string format)
    {
        var (read, rows) = Formats[format];
        new TableHabits(Habit.None).Write(_path, rows);
        var expected = read(_path);

        var differences = TableHabits.List(seed: 123, combinations: 200).Select(habits =>
        {
            habits.Write(_path, rows);
            var actual = "";
            var failure = Record.Exception(() => actual = read(_path));
            return actual == expected ? null : $"{habits}: {failure?.Message ?? actual}";
        });

        string[] failures = [.. differences.OfType<string>()];
        Assert.True(
            failures is [], $"{failures.Length} differ from {expected}:\n{string.Join('\n', failures.Take(6))}");
    }

    /// <remarks>A line is used if the values differ without it.</remarks>
    [Theory]
    [MemberData(nameof(Names))]
    public void Every_data_line_is_used_or_counted_in_a_message(string format)
    {
        var rows = Formats[format].Rows.Where(row => !row.Split(',').Contains(""))
            .Select((row, index) => $"{row},{(index == 0 ? "note" : "ok")}").ToArray();
        List<string> losses = [];
        foreach (var separator in ",;\t|")
        {
            foreach (var (damaged, causes) in ListDamages(rows))
            {
                string[] lines = [.. damaged.Select(line => line.Replace(',', separator))];
                var (values, messages) = ReadLines(format, lines);
                var unused = Enumerable.Range(0, lines.Length).Where(line => damaged[line] != rows[0]).Take(4).Count(
                    line => ReadLines(format, lines.Where((_, other) => other != line)).Values == values);
                var isNamed = causes.Any(line => Regex.IsMatch(messages, $@"(\A|:){line}: "));
                var isAccountedFor = values is null ? isNamed : unused == 0 || (unused == 1 && isNamed);
                if (!isAccountedFor)
                {
                    losses.Add($"{string.Join(" / ", lines.Take(4))}: {unused} unused; {messages}");
                }
            }
        }

        Assert.True(losses.Count == 0, string.Join('\n', losses.Take(6)));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Quotation_marks_that_hide_nothing_are_accepted(string format)
    {
        var rows = Formats[format].Rows;
        string[] notes = ["Tab 10\"", "\"old\" line", "\"two, or\nmore, lines\"", "\"a \"\"b\"\",\nc, d\""];
        notes = [.. notes, $"\"as in\n{rows[1]},x\"", "\"see\n#N/A, \n#1, 2\""];
        foreach (var note in notes)
        {
            var read = ReadLines(format, rows.Select((row, index) => $"{row},{(index == 0 ? "note" : note)}"));

            Assert.NotNull(read.Values);
            Assert.Equal(ReadLines(format, rows).Values, read.Values);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_gap_in_a_table_aligned_by_spaces_stays_in_its_column(string format)
    {
        var rows = Formats[format].Rows.Select(row => row.Replace("mass (kg)", "mass")).ToArray();
        Func<string, string>[] paddings = [cell => cell.PadRight(20), cell => cell.PadLeft(20)];
        foreach (var pad in paddings)
        {
            var read = ReadLines(format, rows.Select(row => string.Concat(row.Split(',').Select(pad)).TrimEnd()));

            if (format == "training")
            {
                Assert.Contains(":9: found 2 cells for 3 columns", read.Messages);
                continue;
            }

            Assert.Equal(ReadLines(format, rows), read);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_row_names_of_R_are_left_out(string format)
    {
        var rows = Formats[format].Rows;
        static string Write(string cell) => cell == "" ? "NA" : CellNumbers.IsNumber(cell) ? cell : $"\"{cell}\"";
        foreach (var separator in TableHabits.Separators)
        {
            var lines = rows.Select(row => string.Join(separator, row.Split(',').Select(Write)))
                .Select((line, index) => index == 0 ? line : $"\"{3 * index}\"{separator}{line}");

            Assert.Equal(ReadLines(format, rows), ReadLines(format, lines));
            Assert.Equal(ReadLines(format, rows), ReadLines(format, lines.Select(line => $"{line}{separator}".Trim())));
        }
    }

    [Fact]
    public void Decimal_commas_between_commas_are_no_row_names()
    {
        var rows = Enumerable.Range(1, 30).Select(day => $"{day},{day % 7},5,{day % 2}").Prepend("day,mass,y");

        Assert.Contains(":2: found 4 cells below 3 headings", ReadLines("training", rows).Messages);
    }

    /// <summary>Lists tables that could lose rows, each with the numbers of the lines that are the cause.</summary>
    private static IEnumerable<(string[] Lines, int[] Causes)> ListDamages(string[] rows)
    {
        string[] WithNotes(string first, string second) =>
            [rows[0], rows[1].Replace(",ok", $",{first}"), rows[2].Replace(",ok", $",{second}"), .. rows[3..]];
        yield return (WithNotes("\"leased", "ok"), [2]);
        yield return (WithNotes("\"leased", "\"radio\""), [2]);
        yield return (WithNotes("\"leased", "Tab 10\""), [2]);
        yield return (WithNotes("\"", "\""), [2]);
        yield return ([rows[0], $"\"{rows[1]}", .. rows[2..]], [2]);
        yield return ([.. rows[..^1], $"\"{rows[^1]}"], [rows.Length]);
        yield return ([rows[0].Replace("note", "\"note"), .. rows[1..]], [1]);
        yield return ([rows[0], $"#{rows[1]}", .. rows[2..]], [2]);
        yield return ([rows[1], rows[0], .. rows[2..]], [1, 2]);
    }

    /// <summary>Returns the values with the warnings, or else null with the error.</summary>
    private (string? Values, string Messages) ReadLines(string format, IEnumerable<string> lines)
    {
        File.WriteAllLines(_path, lines);
        (string? Values, string Messages) result = default;
        var failure = Record.Exception(() => result = (Formats[format].Read(_path), Join(ListWarnings(format))));
        return failure is null ? result : (null, failure.Message);
    }

    private IEnumerable<string> ListWarnings(string format) => format switch
    {
        "traces" => DeviceTraceTable.ReadFile(_path).Report.Warnings,
        "devices" => DeviceListReader.ReadFile(_path).Report.Warnings,
        "sites" => NetworkFile.Read(_path).Sites!.Report.Warnings,
        "links" => NetworkFile.Read(_path).Graph!.Warnings,
        "movement" => MovementTraceReader.ReadFile(_path).Report.Warnings,
        "round trips" => LatencyTable.Read(InputFile.ReadText(_path)).Report.Warnings,
        "measurements" => new MeasuredFile(_path).Warnings.Select(warning => warning.Problem),
        _ => TableReader.Read(_path, new TableOptions { Label = "y" }).Warnings,
    };

    private static string Join<T>(IEnumerable<T> items) => string.Join("; ", items);

    private static string ReadTraces(string path) => Join(DeviceTraceTable.ReadFile(path).All.Select(
        trace => (trace.Id, trace.PeriodNanoseconds, trace.Uplink!.Mean, trace.Downlink!.Mean, trace.CpuHz)));

    private static string ReadDevices(string path) => Join(DeviceListReader.ReadFile(path).Devices.Select(
        device => (device.Id, device.Location, device.CpuHz, device.MetresPerSecond)));

    private static string ReadSites(string path) =>
        Join(NetworkFile.Read(path).Sites!.Unlinked.Nodes.Select(node => (node.Name, node.Location)));

    private static string ReadLinks(string path) =>
        Join(BackboneImport.From(NetworkFile.Read(path).Graph!, new BackboneImportOptions()).Graph.Links);

    private static string ReadMovement(string path) => Join(
        TableSource.Read(path, names: null, TraceTable.Read).Nodes.Select(node => $"[{Join(node)}]"))
        + MovementTraceReader.ReadFile(path).WidthMetres;

    private static string ReadRoundTrips(string path)
    {
        var table = LatencyTable.Read(InputFile.ReadText(path));
        return Join(
            from one in table.Places.Index()
            from other in table.Places.Index()
            select (one.Item, other.Item, table.GetRoundTripMs(one.Index, other.Index)));
    }

    private static string ReadMeasurements(string path) =>
        Join(new MeasuredFile(path).Rows.Select(row => (row.Metric.Name, row.Value, row.Setup)));

    private static string ReadTraining(string path)
    {
        var table = TableReader.Read(path, new TableOptions { Label = "y" });
        return Join(table.Features.Select(feature => (feature.Category, feature.Mean, feature.Scale)))
            + (table.Data.Train.Count, table.Data.Test.Count);
    }
}
