using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The combination of the files of traces that a path names: a single one, or one log per device.</summary>
internal static class TraceFolder
{
    /// <param name="read">Reads a file, given the id of its trace if it has no ids.</param>
    /// <exception cref="FormatException">There is no file, or the files do not fit together.</exception>
    public static DeviceTraces Join(string path, string[] files, Func<string, string, DeviceTraces> read)
    {
        var skipped = InputFolder.DescribeSkipped(path);
        if (files is [])
        {
            var detail = skipped is null ? "" : $" ({skipped})";
            throw new FormatException($"{path}: the folder has no logs{detail}; {InputFolder.KnownFiles}");
        }

        Log[] logs = [.. files.Select(file => new Log(file, read(file, InputFolder.GetStem(path, file))))];
        RequireSameColumns(logs);
        var pairs = logs.Where(log => log.Traces.HasPacketTimes).ToLookup(log => log.Traces.All[0].Id);
        var tables = logs.Where(log => !log.Traces.HasPacketTimes).ToArray();
        RequireDistinctIds([.. tables, .. pairs.SelectMany(pair => IsPair([.. pair]) ? pair.Take(1) : pair)]);

        ImmutableArray<DeviceTrace> traces =
            [.. tables.SelectMany(log => log.Traces.All), .. pairs.Select(pair => JoinDirections([.. pair]))];
        var report = logs[0].Traces.Report with
        {
            Ignored = [.. logs.SelectMany(log => log.Traces.Report.Ignored).DistinctBy(field => field.Name)],
            Renamed = [.. logs.SelectMany(log => log.Traces.Report.Renamed).Distinct()],
            Warnings = [.. ListWarnings(path, logs)],
            Notes = [.. logs.SelectMany(log => log.Traces.Report.Notes).Take(1)],
        };
        if (skipped is not null)
        {
            report = report.AddWarning($"{path}: {skipped}; {InputFolder.KnownFiles}");
        }

        if (traces.All(trace => trace.Online?.Mean == 0))
        {
            throw new TableException(
                report.Location, "no device is ever online; write 1 under 'available' while a device is");
        }

        if (pairs.FirstOrDefault(pair => pair.Count() == 1)?.First() is { } single)
        {
            report = report.AddWarning(
                $"{single.File}:1: these packet times serve both directions; for separate ones, give a folder with "
                + "NAME.up and NAME.down");
        }

        return new DeviceTraces(Path.GetFileName(Path.TrimEndingDirectorySeparator(path)), traces)
        {
            Report = report,
            StartsDiffer = logs.Any(log => log.Traces.StartsDiffer),
        };
    }

    /// <summary>Returns the warnings of the first file that has any, and names the other such files.</summary>
    private static IEnumerable<string> ListWarnings(string path, Log[] logs)
    {
        var warned = Array.FindAll(logs, log => !log.Traces.Report.Warnings.IsEmpty);
        var warnings = warned.Take(1).SelectMany(log => log.Traces.Report.Warnings);
        if (warned.Length < 2)
        {
            return warnings;
        }

        var names = UserText.QuoteFirst(warned.Skip(1).Select(log => InputFolder.GetName(path, log.File)), limit: 5);
        return warnings.Append($"{path}: there are also warnings about {names}; validate a file alone to see them");
    }

    private static bool IsPair(Log[] logs) => logs is [var down, var up] && down.Has(".down") && up.Has(".up");

    /// <param name="logs">One file, or a pair in the order of their names.</param>
    private static DeviceTrace JoinDirections(Log[] logs) =>
        logs[0].Traces.All[0] with { Uplink = logs[^1].Traces.All[0].Uplink };

    private static void RequireSameColumns(Log[] logs)
    {
        static string Describe(DeviceTraces traces) =>
            $"{(traces.HasRates ? "rates" : "no rates")} and {(traces.HasOnlineTimes ? "" : "no ")}online times";
        var first = Describe(logs[0].Traces);
        if (logs.FirstOrDefault(log => Describe(log.Traces) != first) is { } other)
        {
            throw new TableException(
                other.Traces.Report.Location,
                $"found {Describe(other.Traces)}, but {Path.GetFileName(logs[0].File)} has {first}; give all files the "
                + "same measurements, or move this one away");
        }
    }

    private static void RequireDistinctIds(Log[] logs)
    {
        static string GetKey(DeviceTrace trace) => UnicodeForms.Compose(trace.Id);
        var fileById = new Dictionary<string, string>();
        foreach (var log in logs.Length > 1 ? logs : [])
        {
            if (log.Traces.All.FirstOrDefault(trace => !fileById.TryAdd(GetKey(trace), log.File)) is { } repeated)
            {
                throw new TableException(
                    $"{log.File}:{repeated.Line}",
                    $"device {UserText.Quote(repeated.Id)} is already in {fileById[GetKey(repeated)]}; keep one "
                    + "file for each device, or give them different ids");
            }
        }
    }

    private sealed record Log(string File, DeviceTraces Traces)
    {
        public bool Has(string extension) => File.Replace(".gz", "").EndsWith(extension, StringComparison.Ordinal);
    }
}
