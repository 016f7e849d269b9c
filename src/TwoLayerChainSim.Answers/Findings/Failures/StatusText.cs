using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Findings.Failures;

/// <summary>The sentences that open an answer: which designs did not work, why, and what held.</summary>
internal static class StatusText
{
    private const int MaxDesigns = 4;

    /// <summary>Returns the way out for a design that stops with its server.</summary>
    public static string AdviseOnStandby(params IEnumerable<ResolvedScenario> points) =>
        $"For a standby that takes over at once, add {KeyAdvice.Format("network.servers-fail", "false", points)}";

    /// <summary>Describes each kind of failure, the worst first, and then the chains that held.</summary>
    public static string Describe(ImmutableArray<ObservedPoint> points)
    {
        // Above a long table, the shards that went on get few words, and take the room of the chains that held.
        var isBrief = points.Length > MaxDesigns && points.Any(point => point.HasStoppedPartly());
        var failures =
            from point in points
            where point.Status.HasFailed()
            group point by (point.Status, Cause: point.FindCause(), IsPartial: point.HasStoppedPartly()) into failed
            orderby failed.Key.Status descending
            let subject = NameDesigns([.. failed], points)
            select subject with { Text = $"{subject.Text} {DescribeFailure([.. failed], failed.Key.Cause, isBrief)}" };
        var sentences =
            from clause in failures.Concat(isBrief ? [] : DescribeHeld(points)).Concat(DescribeExclusions(points))
            group clause.Text by (Words: clause.Place, clause.PlaceId) into place
            select place.Key.Words.Length == 0
                ? $"{string.Join(". ", place)}."
                : $"{Phrases.Capitalise(place.Key.Words)}, {string.Join("; ", place)}.";
        return string.Join(' ', sentences);
    }

    /// <summary>Names the designs that did not work in one short sentence, without causes and places.</summary>
    public static string Summarise(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] failed = [.. points.Where(point => point.Status.HasFailed())];
        if (failed.Length == points.Length && CountDesigns(points) > 1)
        {
            return string.Empty;
        }

        failed = failed.Length > 0 ? failed : [.. points.Where(point => point.Status == DesignStatus.ExcludesHonest)];
        if (failed.Length == 0)
        {
            return string.Empty;
        }

        var outcome = failed.DistinctBy(point => point.Status).Count() > 1 ? "failed" : failed[0].Status switch
        {
            DesignStatus.Stopped => failed.All(point => point.HasStoppedPartly()) ? "stopped in part" : "stopped",
            DesignStatus.Captured => CountDesigns(failed) == 1 ? "was captured" : "were captured",
            DesignStatus.Backdoored => "learned a backdoor",
            DesignStatus.Idle => "used no update",
            DesignStatus.ExcludesHonest => "excluded many honest devices",
            _ => "learned nothing",
        };
        var subject = NameDesigns(failed, points);
        return subject.Place.Length == 0
            ? $"{subject.Text} {outcome}."
            : $"{Phrases.Capitalise(subject.Place)}, {subject.Text} {outcome}.";
    }

    public static string NameServer(ScenarioSettings settings) => settings.Trust is { HasServer: true }
        ? "server"
        : "store";

    public static string DescribeUntrained(ImmutableArray<ObservedPoint> points) =>
        points.FirstOrDefault(point => point.Status == DesignStatus.Untrained) is { } untrained
        && points.Any(point => point.Status != DesignStatus.Untrained)
            ? $"The devices of {untrained.Label} hand over their data and do not train, so its speed is not ranked."
            : string.Empty;

    private static Clause[] DescribeExclusions(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] excluding = [.. points.Where(point => point.Status == DesignStatus.ExcludesHonest)];
        if (excluding.Length == 0)
        {
            return [];
        }

        var subject = NameDesigns(excluding, points);
        var shares = Phrases.FormatRange(excluding.Select(point => 100 * point.ExcludedHonest), format: "0");
        return [subject with { Text = $"{subject.Text} excluded {shares} % of the honest devices on average" }];
    }

    /// <summary>Names the designs that failed. A place that they share is said once.</summary>
    private static Clause NameDesigns(ObservedPoint[] failed, ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[][] designs = [.. failed.GroupBy(point => point.Label).Select(design => design.ToArray())];
        var place = Phrases.FindCommon(designs.Select(design => PlaceText.Describe(design, points)));
        return string.IsNullOrEmpty(place)
            ? new("", Phrases.JoinFirst(designs.Select(design => PlaceText.NameDesign(design, points)), MaxDesigns), [])
            : new(place, Phrases.JoinFirst(failed.Select(point => point.Label), MaxDesigns), failed);
    }

    private static string DescribeFailure(ObservedPoint[] failed, FailureCause cause, bool isBrief)
    {
        var reason = DescribeCause(failed, cause);
        var was = CountDesigns(failed) == 1 ? "was" : "were";
        return failed[0].Status switch
        {
            DesignStatus.Stopped when failed[0].HasStoppedPartly() => PartialStopText.Describe(failed, reason, isBrief),
            DesignStatus.Stopped => $"stopped: {reason ?? "the chain made no progress"}",
            DesignStatus.Captured when reason is null => $"{was} captured by attackers",
            DesignStatus.Captured => $"{was} captured: {reason}",
            DesignStatus.Backdoored => "learned the attackers' backdoor",
            DesignStatus.Idle when reason is null => "used no update in most episodes",
            DesignStatus.Idle => $"used no update: {reason}",
            _ => $"learned nothing: {reason ?? "the model only guesses"}",
        };
    }

    private static string? DescribeCause(ObservedPoint[] failed, FailureCause cause) => cause switch
    {
        FailureCause.ServerDown =>
            $"the {Phrases.Join(failed.Select(point => $"{NameServer(point.Settings)}'s").Distinct(), "or")} "
                + "site is down",
        FailureCause.ShortTimeout => "the chain made no progress, because its timeout is too short",
        FailureCause.WaitLimit => "the chain made no progress, because it gave up before a leader succeeded",
        FailureCause.TooManyFaultySites => DescribeBrokenVotes(failed),
        FailureCause.CompromisedServer => "the server's site is compromised",
        FailureCause.CompromisedMiner => "a compromised site mined blocks without the honest updates",
        FailureCause.NobodyHired when failed.All(point => point.Settings.Budget > 0) =>
            "the budget hired no device",
        FailureCause.NobodyHired => "every device declined the incentive or was turned away",
        FailureCause.LateDevices => DescribeLateDevices(failed),
        FailureCause.HugeUpdate => DescribeHugeUpdates(failed),
        _ => null,
    };

    private static string DescribeLateDevices(ObservedPoint[] failed)
    {
        string[] allKeys = ["learning.deadline", "collection.deadline"];
        string[] keys = [.. allKeys.Where(key => failed.Any(point => !point.Run.Scenario.HasDefault(key)))];
        var deadline = keys.Length == 0 ? "their deadline" : Phrases.Join(keys, "or");
        var speeds = failed.All(point => point.Settings.PaysByIncentive) ? " at the speeds that they are paid for" : "";
        return $"most devices missed {deadline}{speeds}";
    }

    private static string DescribeBrokenVotes(ObservedPoint[] failed)
    {
        SiteVote[] votes = [.. failed.SelectMany(point => point.ListBrokenVotes())];
        var chain = failed.Any(HasShards) ? "a shard" : "the global chain";
        var member = ValidatorText.NameMember(failed);
        return CountFaulty(votes, $"{chain}'s", member)
            ?? $"more {member}s are {NameFault(votes)} than {chain} tolerates";
    }

    private static string DescribeHugeUpdates(ObservedPoint[] failed)
    {
        var factor = Phrases.FindCommon(failed.Select(point => $" (times −{point.Attacks.UpdateStrength:0.###})"));
        var isSingle = failed.All(point => point.Counts.All(run => run.UpdateFalsifiers <= 1));
        var updates = isSingle ? "one huge update" : "huge updates";
        var sites = isSingle ? "a compromised site" : "compromised sites";
        var source = failed.All(point => point.IsAttackedOnlyBySites()) ? $" from {sites}" : string.Empty;
        return $"{updates}{factor}{source} outweighed all others in the mean";
    }

    /// <summary>Says which chains tolerated their faulty sites, beside a failure or for <c>--crashed</c>.</summary>
    private static Clause[] DescribeHeld(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] held = [.. points.Where(point => point.HasToleratedSites())];
        var isAsked = held.Any(point => point.Faults.Any(fault => fault.Name == Flag.Crashed.Name));
        if (held.Length == 0 || !(isAsked || points.Any(point => point.Status.HasFailed())))
        {
            return [];
        }

        var place = PlaceText.Describe(held, points);
        var subject = place.Length == 0 ? "The global chain" : "the global chain";
        if (CountDesigns(held) < CountDesigns(points))
        {
            subject += $" of {Phrases.JoinFirst(held.Select(point => point.Label), MaxDesigns)}";
        }

        // The sentence on a chain that broke has given the bound.
        if (place.Length > 0 && points.Any(point => point.FindCause() == FailureCause.TooManyFaultySites))
        {
            return [new(place, $"{subject} held", held)];
        }

        SiteVote[] votes = [.. held.SelectMany(point => point.Counts, (_, run) => run.SiteVotes!.Worst)];
        var member = ValidatorText.NameMember(held);
        var reason = CountFaulty(votes, held.Any(HasShards) ? "a shard's" : "its", member)
            ?? $"no more {member}s are {NameFault(votes)} than it tolerates";
        return [new(place, $"{subject} held: {reason}", held)];
    }

    /// <summary>Returns "2 of its 4 sites are down, and it tolerates 1"; null for unequal committees.</summary>
    private static string? CountFaulty(SiteVote[] votes, string whose, string member)
    {
        if (votes.DistinctBy(vote => (vote.Members, vote.Tolerated)).Count() > 1 || votes[0].Members == 1)
        {
            return null;
        }

        var faulty = Phrases.FormatRange(votes.Select(vote => (double)vote.Faulty));
        var verb = faulty == "1" ? "is" : "are";
        return $"{faulty} of {whose} {votes[0].Members} {member}s {verb} {NameFault(votes)}, "
            + $"and it tolerates {votes[0].Tolerated}";
    }

    private static string NameFault(SiteVote[] votes)
    {
        if (votes.All(vote => vote.Down == vote.Faulty))
        {
            return "down";
        }

        return votes.All(vote => vote.Compromised == vote.Faulty) ? "compromised" : "faulty";
    }

    private static bool HasShards(ObservedPoint point) =>
        point.Counts.Any(run => run.SiteVotes is { ShardSizes.Count: > 0 } || run.PartialStop is not null);

    private static int CountDesigns(IEnumerable<ObservedPoint> points) =>
        points.DistinctBy(point => point.Label).Count();

    /// <param name="Place">The points that it is about; empty for all points of its designs.</param>
    private sealed record Clause(string Place, string Text, ObservedPoint[] Points)
    {
        /// <summary>Tells apart the places that have the same words, such as "in 2 of 6 deployments".</summary>
        public string PlaceId => Place.Length == 0 ? string.Empty : string.Join(' ', PlaceText.ListPlaces(Points));
    }
}
