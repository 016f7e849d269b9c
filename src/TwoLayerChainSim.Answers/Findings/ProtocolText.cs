using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences that the times of consensus protocols need: what each tolerates, and its timeout.</summary>
internal static class ProtocolText
{
    /// <summary>
    /// The longest episodes that a sufficient timeout lasts. An episode includes the traffic that delays the votes, and
    /// at least one of the up to eight trips of a decision.
    /// </summary>
    private const int EpisodesPerTimeout = 3;

    private const string LeaderKey = ChainOptions.LeaderKey;

    /// <summary>Says what the protocols tolerate, for each layer on which a study compares some.</summary>
    public static IEnumerable<string> DescribeTolerances(IEnumerable<ObservedPoint> points) =>
        from use in points.SelectMany(ListUses)
        group use by (use.Committee.Layer, use.Noun) into layer
        let isKeyVaried = layer.DistinctBy(use => (use.Committee.Consensus, use.Protocol.Name))
            .CountBy(use => use.Committee.Consensus).Any(key => key.Value > 1)
        where isKeyVaried || layer.DistinctBy(use => use.Protocol.FaultModel).Count() > 1
        let members = layer.Max(use => use.Members)
        let clauses = layer.GroupBy(use => DescribeBound(use, members), use => use.Protocol.Label)
            .Select(same => $"{Phrases.JoinFirst(same)} can survive {same.Key}")
        select $"Of {Phrases.Count([members], layer.Key.Noun)}, {string.Join("; ", clauses)}.";

    /// <summary>Names the timeout that the scenario's faults caused; empty if no leader was replaced.</summary>
    public static string DescribeTimeout(IEnumerable<ObservedPoint> points)
    {
        ObservedPoint[] faulty = [.. points.Where(point => !point.Settings.World.Faults.Faults.IsEmpty)];
        if (LeaderChanges.Combine(faulty.Select(FindChanges)) is not { } changes)
        {
            return string.Empty;
        }

        double[] ends = [changes.ShortestSeconds, changes.LongestSeconds];
        var length = string.Join(" to ", ends.Select(EstimateText.Seconds).Distinct());
        var electing = faulty.SelectMany(ListUses).FirstOrDefault(use => use.Protocol.Committee!.HoldsElections);
        var spread = electing is null ? "" : $", in {electing.Protocol.Label} up to twice that";
        var waiting = faulty.SelectMany(ListUses).FirstOrDefault(use => use.Protocol.Committee!.ExtraTimeouts > 0);
        spread += waiting is null ? "" : $", in {waiting.Protocol.Label} two of them";
        var chain = NameChain(changes.Layers, faulty);
        var timeout = $"A failed leader{chain} costs a timeout of {length}{spread}{DescribeDoubling(faulty)}.";
        if (faulty.FirstOrDefault(WouldGainFromElection) is not { } repeating)
        {
            return timeout;
        }

        var takesTurns = repeating.Settings.World.Chain.Leader != LeaderOrder.First;
        var cause = takesTurns ? "Leaders take turns, so it leads again" : "It then leads again";
        var change = KeyAdvice.Format(LeaderKey, "elected", repeating.Run.Scenario);
        return $"{timeout} {cause}; {change} keeps its successor.";
    }

    /// <summary>Says that the runs ended before a site that is down had to lead; otherwise empty.</summary>
    public static string DescribeMissedTurns(IEnumerable<ObservedPoint> points)
    {
        ObservedPoint[] spared =
        [
            .. from point in points
               where !point.Status.HasFailed() && point.Faults.Any(fault => fault.IsOutage && !fault.Ends)

               // The test of a plan's deadline takes each site down in turn, and so also the leader.
               let plan = point.Run.Scenario.Settings.Plan
               where plan.Outages == 0 || !point.Faults.All(fault => fault.Select.Count == plan.Outages)
               where point.Counts.Length > 0 && point.Counts.All(run => run.EpisodesForAllTurns is not null)
               select point,
        ];
        if (spared.SelectMany(point => point.Counts).Max(run => run.EpisodesForAllTurns) is not { } episodes)
        {
            return string.Empty;
        }

        return $"A site that is down never had to lead in {Phrases.JoinFirst(spared.Select(point => point.Label))}, "
            + $"so the times lack its timeout. Its turn comes within {episodes} episodes.";
    }

    /// <summary>Names the timeouts at which healthy chains gave up, and the values that are long enough.</summary>
    public static IEnumerable<string> DescribeShortTimeouts(IEnumerable<ObservedPoint> points) =>
        from point in points
        from timeout in point.Counts.Select(run => run.ShortTimeout).OfType<ShortTimeout>()
        group (point.Label, point.Run.Scenario, Timeout: timeout) by ChooseTimeoutKey(point, timeout) into late
        let designs = Phrases.JoinFirst(late.Select(one => one.Label))
        let current = EstimateText.Seconds(late.Min(one => one.Timeout.Seconds))
        let enough = EpisodesPerTimeout * late.Max(one => one.Timeout.LongestEpisodeSeconds)
        let value = $"{NumberText.FormatShortest(RoundUp(enough))}s"
        select $"{designs} gave up blocks without any fault, because votes took longer than the timeout of {current}. "
            + $"Add {KeyAdvice.Format(late.Key, value, late.Select(one => one.Scenario))}.";

    /// <summary>Names the limits at which chains of sites gave up, although they had a quorum without faults.</summary>
    public static IEnumerable<string> DescribeReachedLimits(IEnumerable<ObservedPoint> points) =>
        from point in points
        from limit in point.Counts.Select(run => run.ReachedLimit).OfType<WaitLimit>()
        group point by limit into stopped
        let designs = Phrases.JoinFirst(stopped.Select(point => point.Label))
        let change = KeyAdvice.Format("consensus.patience", "auto", stopped.Select(point => point.Run.Scenario))
        select $"{designs} had a quorum of working sites, but gave up blocks at the limit of "
            + (stopped.Key == WaitLimit.Patience
                ? $"consensus.patience. Add {change} to wait for a working leader."
                : "consensus.views-max. A higher limit tries more leaders, but does not repair faulty links.");

    /// <summary>Returns the words that tell which chain is meant; empty if the designs have only one layer.</summary>
    private static string NameChain(ChainLayers layers, ObservedPoint[] points)
    {
        var hasLocalChains = points.SelectMany(point => point.Scheme.Committees)
            .Any(committee => committee.Layer == ChainLayers.Local);
        return layers switch
        {
            ChainLayers.Local => " of a local chain",
            ChainLayers.Global when hasLocalChains => " of the global chain",
            ChainLayers.All => " of a local or the global chain",
            _ => string.Empty,
        };
    }

    /// <summary>Returns a further clause if failed leaders in a row have doubled the timeout.</summary>
    private static string DescribeDoubling(ObservedPoint[] faulty)
    {
        var doubling = faulty.Where(point => point.Settings.World.Chain.ViewGrowth == ViewGrowth.Doubling);
        var inARow = LeaderChanges.Combine(doubling.Select(FindChanges))?.MostInARow;
        return inARow > 1 ? $" (consensus.view-timeout), doubling over up to {inARow} failures in a row" : "";
    }

    private static string ChooseTimeoutKey(ObservedPoint point, ShortTimeout timeout) =>
        timeout.IsLocal && point.Settings.Schemes.TwoLayer.LocalViewTimeoutUnits > 0
            ? "two-layer.lmuc-view-timeout"
            : "consensus.view-timeout";

    /// <summary>Rounds up to one significant digit, and to at least a second.</summary>
    private static double RoundUp(double seconds)
    {
        var unit = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, seconds))));
        return unit * Math.Max(1, Math.Ceiling(seconds / unit));
    }

    private static LeaderChanges? FindChanges(ObservedPoint point) =>
        LeaderChanges.Combine(point.Counts.Select(run => run.LeaderChanges));

    /// <summary>Returns whether a faulty member led again. A fault of links or of any leader hits all alike.</summary>
    private static bool WouldGainFromElection(ObservedPoint point) =>
        FindChanges(point) is { IsRepeated: true }
        && point.Settings.World.Chain.Leader != LeaderOrder.Elected
        && point.Scheme.Reads(LeaderKey) && point.Run.Scenario.SiteProtocol is not { DrawsLeaders: true }
        && point.Settings.World.Faults.Faults.Any(fault => fault.On is not (FaultTarget.Leaders or FaultTarget.Links));

    private static string DescribeBound(ProtocolUse use, int members) =>
        $"{use.Chain.CountTolerated(use.Protocol.Name, members)} "
        + (use.Protocol.FaultModel == FaultModel.Byzantine ? "crashing or lying" : "crashing, but no liar");

    private static IEnumerable<ProtocolUse> ListUses(ObservedPoint point) =>
        from committee in point.Scheme.Committees
        let noun = committee.Members.Contains(FaultTarget.Devices) ? "voter" : ValidatorText.NameMember(point)
        let use = new ProtocolUse(
            committee, point.GetProtocol(committee), point.CountMembers(committee), noun, point.Settings.World.Chain)
        where use is { Protocol.Committee: not null, Members: > 0 }
        select use;

    private sealed record ProtocolUse(
        CommitteeOf Committee, ConsensusEntry Protocol, int Members, string Noun, ChainOptions Chain);
}
