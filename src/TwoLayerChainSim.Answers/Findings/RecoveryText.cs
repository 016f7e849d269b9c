using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Running.Faults;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences on faulty sites and their leaders: which time counts, and what happens only once.</summary>
internal static class RecoveryText
{
    /// <summary>Says that times are those after the onset of lasting faults, and what that onset cost.</summary>
    public static string Describe(IEnumerable<ObservedPoint> points)
    {
        ObservedPoint[] timed = [.. points.Where(point => point.Counts.Any(run => run.Recovery is not null))];
        if (timed.Length == 0)
        {
            return string.Empty;
        }

        var rotates = timed.Any(point => LastingFaults.Recur(point.Run.Scenario));
        var rotations = rotates ? ", over whole rotations of the leaders" : "";
        var longest = timed.SelectMany(point => point.Counts).Where(run => run.Recovery is { IsOwn: false })
            .Max(run => run.Recovery?.Episodes);
        var source =
            longest is null ? "" : $" (a further run of up to {Phrases.Count([longest.Value], "episode")})";

        // Without an election, the episode of the onset differs only by chance.
        double[] costs =
        [
            .. from point in timed
               where !point.Run.Scenario.RotatesLeaders && point.Counts.Any(run => run.LeaderChanges is not null)
               let cost = point.Counts.Average(run => run.Recovery?.OneOffSeconds ?? 0)
               where cost > 0
               select cost,
        ];
        var hasPassing = timed.Any(point => point.Faults.Any(fault => fault.Ends && !point.IsMissedBy(fault)));
        var text = $"Mean times and energies are those of a long operation with the lasting faults{rotations}{source}."
            + (hasPassing ? " What the faults that end cost your episodes is added." : "");
        if (costs.Length == 0)
        {
            return text;
        }

        var range = string.Join(" to ", new[] { costs.Min(), costs.Max() }.Select(EstimateText.Seconds).Distinct());
        var hasTimedSlowdown = timed.SelectMany(point => point.Faults)
            .Any(fault => fault.Window.End < FaultWindow.Never && PassingFaults.IsSlowdown(fault));
        return $"{text} Replacing the leader took {range} more, once."
            + (hasTimedSlowdown ? " A slowdown counts in the episodes that it would hit without that delay." : "");
    }

    /// <summary>Says that a compromised site starts as the lasting leader; empty if none does.</summary>
    public static string DescribeWorstCase(IEnumerable<ObservedPoint> points) => points.Any(StartsWithAttacker)
        ? "A compromised site is the lasting leader at the start of every run, which is the worst case."
        : string.Empty;

    /// <remarks>On a network of the user's, the best connected site leads instead of the first.</remarks>
    private static bool StartsWithAttacker(ObservedPoint point) =>
        point.Attacks.MaliciousMecNodes > 0
        && point.Attacks.Placement is not (AttackerPlacement.Random or AttackerPlacement.SpareServer)
        && point.Run.Scenario is { ConsensusKey: not null, RotatesLeaders: false, SiteProtocol: not null }
        && point.Scheme.Reads(ChainOptions.LeaderKey)
        && point.Settings.World is { HasNetwork: false, Chain.LeaderNode: null };
}
