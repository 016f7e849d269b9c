using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The faults that end. A long operation leaves them out, and their cost is measured apart.</summary>
/// <param name="asked">The episodes of the user's run.</param>
/// <remarks>One that hits no sites and covers all of these episodes counts as if it had no end.</remarks>
internal sealed class PassingFaults(ResolvedScenario scenario, IReadOnlyList<EpisodeReport> asked)
{
    private readonly HashSet<FaultSpec> _faults =
    [
        .. LastingFaults.ListEndingOfSites(scenario),
        .. scenario.Settings.World.Faults.Faults
            .Where(fault => fault.Ends && !asked.All(report => Covers(fault, report))),
    ];

    /// <summary>True if any of them may have acted on the user's episodes.</summary>
    public bool AreMet => asked.Any(Hit);

    /// <summary>Returns whether a fault applies only to the episodes that begin in its period.</summary>
    public static bool IsSlowdown(FaultSpec fault) => fault.Kind.LastsEpisodes && !fault.IsOutage;

    /// <summary>Returns whether a fault acts on a whole episode.</summary>
    public static bool Covers(FaultSpec fault, EpisodeReport report)
    {
        var start = report.EndedAt - report.Delay.Total;
        return fault.MayBeOn(report.Episode, start, start)
            && (fault.Kind.LastsEpisodes || fault.Window.End >= report.EndedAt);
    }

    /// <summary>Returns whether a fault may act on any part of an episode.</summary>
    public static bool Touches(FaultSpec fault, EpisodeReport report) => IsSlowdown(fault)
        ? Covers(fault, report)
        : fault.MayBeOn(report.Episode, report.EndedAt - report.Delay.Total, report.EndedAt);

    /// <summary>Returns whether any of them may have acted on an episode.</summary>
    public bool Hit(EpisodeReport report) => _faults.Any(fault => Touches(fault, report));

    /// <summary>Counts those that may have delayed the global chain in some episodes.</summary>
    public int CountOnVotes(params IEnumerable<EpisodeReport> reports) => _faults.Count(
        fault => fault.On is not (FaultTarget.Devices or FaultTarget.MaliciousDevices)
            && fault.Layers.HasFlag(ChainLayers.Global) && reports.Any(report => Touches(fault, report)));

    /// <summary>Returns a fault as a run without the passing ones has it.</summary>
    public FaultSpec Remove(FaultSpec fault) => _faults.Contains(fault) ? fault.TurnOff()
        : fault.Ends ? LastingFaults.MakeLasting(fault, beginsAtOnce: true)
        : fault;

    /// <summary>Returns a fault as a longer run has it, in which the passing ones end with the user's.</summary>
    public FaultSpec Confine(FaultSpec fault)
    {
        if (!_faults.Contains(fault))
        {
            return Remove(fault);
        }

        if (fault.Window == FaultWindow.Always)
        {
            return fault with { LastEpisode = Math.Min(fault.LastEpisode, scenario.Settings.Episodes) };
        }

        // A run without training may be a little faster, and its next episode must not begin in a slowdown.
        var last = asked[^1];
        var end = IsSlowdown(fault) ? last.EndedAt - last.Delay.Total.Scale(0.5) : last.EndedAt;
        return fault with { Window = fault.Window with { End = new[] { fault.Window.End, end }.Min() } };
    }
}
