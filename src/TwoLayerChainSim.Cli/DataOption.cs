using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Cli;

/// <summary>
/// The handling of the option <c>--data</c>, whose value is a folder or the name of a public data set.
/// </summary>
/// <remarks>An existing folder takes precedence over a data set of the same name.</remarks>
internal static class DataOption
{
    /// <summary>
    /// The environment variable with the address of a server that replaces the public sources. That server has one
    /// folder per data set.
    /// </summary>
    private const string MirrorVariable = "TLC_DATA_MIRROR";

    private const int BarWidth = 20;

    /// <summary>
    /// Returns this machine's copy of the data set that a value names. Returns the value unchanged if it names no data
    /// set or if there is no copy. It downloads nothing.
    /// </summary>
    public static string? GetFolder(string? value) =>
        FindDataSet(value) is { } dataSet ? DataFolders.FromEnvironment().FindCopy(dataSet) ?? value : value;

    /// <summary>Downloads the data set that a command line names, unless this machine has a copy.</summary>
    /// <exception cref="InputException">The download failed.</exception>
    public static async Task DownloadIfMissingAsync(
        Terminal terminal, ParseResult parsed, CancellationToken cancellation)
    {
        // An option such as --help runs instead of the command, so no data is needed. The parser marks the action of
        // such an option with ClearsParseErrors.
        var isHelp = parsed.Action is { ClearsParseErrors: true };
        if (isHelp || FindDataSet(parsed.GetValue(SharedOptions.Data)) is not { } dataSet)
        {
            return;
        }

        var folders = DataFolders.FromEnvironment();
        if (folders.FindCopy(dataSet) is not null)
        {
            return;
        }

        dataSet = ApplyMirror(dataSet);
        var folder = folders.GetCacheFolder(dataSet);
        Log.Status(
            $"Downloading {dataSet.Name} ({dataSet.ApproximateBytes / 1e6:0} MB) from {dataSet.Source} into {folder}");
        using var progress = ProgressReporter.Create(terminal, parsed);
        var download = new DataDownload(dataSet, folder, bytes => progress.Report(DescribeProgress(dataSet, bytes)));
        await download.RunAsync(cancellation);
    }

    /// <summary>Returns the data set that a value of the option names; null for a folder or no value.</summary>
    private static NamedDataSet? FindDataSet(string? value) =>
        value is null || Directory.Exists(value) ? null : NamedDataSet.Find(value);

    private static NamedDataSet ApplyMirror(NamedDataSet dataSet)
    {
        var mirror = Environment.GetEnvironmentVariable(MirrorVariable);
        if (string.IsNullOrEmpty(mirror))
        {
            return dataSet;
        }

        var address = $"{mirror.TrimEnd('/')}/{dataSet.Name}/";
        return Uri.TryCreate(address, UriKind.Absolute, out var source) && source.Scheme is "http" or "https"
            ? dataSet with { Source = source }
            : throw new InputException($"{MirrorVariable}: found '{mirror}'; allowed: an http or https address");
    }

    private static ExperimentProgress DescribeProgress(NamedDataSet dataSet, long receivedBytes)
    {
        var total = dataSet.ApproximateBytes;
        var done = Math.Min(receivedBytes, total);
        var bar = new string('#', (int)(BarWidth * done / total)).PadRight(BarWidth, '.');
        return new ExperimentProgress(done, total, $"[{bar}] {dataSet.Name}");
    }
}
