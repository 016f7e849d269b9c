using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.Traces;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The validation of the measurements in <c>devices.trace-file</c>, and the warnings about them.</summary>
internal static class DeviceTraceFile
{
    /// <summary>The ratio of the two directions above which one was probably idle during the measurement.</summary>
    private const double IdleRatio = 100;

    private static string Key => Flag.Traces.Key;

    /// <exception cref="InputException">The file is invalid, or has rates although the devices have cables.</exception>
    public static void Validate(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        try
        {
            if (world.Devices.TraceFile is { } path && PositionFiles.ReadTraces(scenario[Key].Value).HasRates
                && world.IsWired)
            {
                throw new FormatException(
                    $"{path}: the file has rates, but the devices have cables; delete the columns of rates, or set "
                    + "network.wired-rate to 0 bit/s");
            }
        }
        catch (Exception exception) when (PositionFiles.IsFileError(exception))
        {
            throw new InputException([new(Severity.Error, scenario[Key].Origin, Key, exception.Message)]);
        }
    }

    /// <summary>Returns the messages of the reader, and warnings about measurements that are not used.</summary>
    public static IEnumerable<ScenarioDiagnostic> Warnings(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.DeviceTraces is not { } traces)
        {
            return [];
        }

        var report = ListProblems(traces, scenario.Settings.World).Aggregate(
            traces.Report, (sum, problem) => sum.AddWarning($"{traces.Report.Location}: {problem}"));
        return ReadDiagnostics.List(scenario, Key, report, HeadingHint.DeviceTraces, DeviceTraceColumns.KnownHeadings);
    }

    private static IEnumerable<string> ListProblems(DeviceTraces traces, WorldOptions world)
    {
        if (traces.HasRates && traces.Downlinks.Median / traces.Uplinks.Median is > IdleRatio or < 1 / IdleRatio)
        {
            var (slow, test) = traces.Uplinks.Median < traces.Downlinks.Median
                ? ("uplink", "a download")
                : ("downlink", "an upload");
            yield return $"the {slow} is over {IdleRatio} times slower than the other direction, and will decide the "
                + $"times. In the log of {test} test, it carries only acknowledgements; then scale it with "
                + $"devices.{slow}-factor, or use a log that loads both directions";
        }

        if (traces is { HasAllSpeeds: false, SpeedsHz.IsEmpty: false })
        {
            var first = traces.All.First(trace => trace.CpuHz is null);
            yield return $"the cpu is missing in {traces.All.Length - traces.SpeedsHz.Length} of {traces.All.Length} "
                + $"traces, first in line {first.Line}; the scenario sets the speeds of those devices";
        }

        if (world.TraceOwners != TraceOwners.None && traces.StartsDiffer)
        {
            yield return "the traces begin at different times, but each starts with its first row; give all devices a "
                + "row at one time to keep them aligned";
        }

        if (world.DeviceList is not { } list)
        {
            yield break;
        }

        if (traces.HasRates && list.Rates is not null)
        {
            yield return $"these rates replace those of {PositionFiles.DeviceKey}";
        }

        if (!traces.SpeedsHz.IsEmpty && list.Devices.Any(listed => listed.CpuHz is not null))
        {
            yield return $"these processor speeds replace those of {PositionFiles.DeviceKey}";
        }
    }
}
