using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The resource that limits a plan's advice, as shown by runs in which it is ten times as fast.</summary>
/// <param name="Candidate">
/// The advice or, if there is none, the fastest; for a capacity, twice its devices.
/// </param>
internal sealed record Bottleneck(PlanCandidate Candidate)
{
    /// <summary>The least saving that is not noise, and one that no other resource is likely to exceed.</summary>
    public const double MinSaving = 0.03, DecisiveSaving = 0.6;

    /// <summary>The trials that narrow links down, however long a run takes.</summary>
    private const int MinLinkTrials = 6;

    /// <summary>The resource whose upgrade saves the most time; null if no run showed a saving.</summary>
    public LimitingResource? Resource { get; init; }

    /// <summary>The links that <see cref="Upgrade"/> changes; null unless they are those of a network file.</summary>
    public LimitingLinks? Links { get; init; }

    public PlanVariation? Upgrade { get; init; }

    /// <summary>The share of a mean episode that <see cref="Upgrade"/> saves.</summary>
    public double Saving { get; init; }

    /// <summary>True if the saving leaves most of the longest stage unexplained, as when a timer sets it.</summary>
    public bool IsMinor => Saving < Candidate.LongestStage.Seconds / Candidate.MeanSeconds / 3;

    /// <summary>The ratio to the advice's delay of one shard with faster links; null if that was not run.</summary>
    public (PlanVariation Upgrade, double Ratio)? Unsharded { get; init; }

    /// <summary>That ratio for one shard whose sites send a mean, not every update; null if that was not run.</summary>
    public double? UnshardedWithMeans { get; init; }

    public static Bottleneck? Find(PlanStudy study, PlanResult result, VariationRuns runs)
    {
        static bool HasWorked(PlanCandidate one) =>
            one is { Verdict: not PlanVerdict.LeftOut, Samples.Count: > 0 } && !one.Status.HasFailed();
        PlanCandidate[] worked = [.. result.State.Candidates.Where(HasWorked)];
        var chosen = result.Limited ?? worked.MinBy(one => one.MeanSeconds);
        if (chosen is null || !HasWorked(chosen))
        {
            return null;
        }

        // A brief run is corrected by the first replication, in which other sites would be down.
        var isRough = study.UsesBriefRuns && !chosen.HasRandomOutage;
        var found = Screen(study, chosen, runs, isRough);
        if (isRough && found.Upgrade is { } upgrade)
        {
            found = 1 - runs.MeasureRatio(chosen, upgrade, chosen) is > MinSaving and var saving
                ? found with { Saving = saving }
                : new Bottleneck(chosen);
        }

        // Brief runs are too rough to rank small savings.
        if (isRough && !study.IsQuick && found.IsMinor)
        {
            found = Screen(study, chosen, runs, isRough: false);
        }

        found = found.NameLinks(study.ScenarioOf(chosen), runs);
        var single = worked.FirstOrDefault(one => one.Choices is [("gmuc.shards", "1"), ..]);
        var isSharded = study.Survey != SurveyKind.None && study.ScenarioOf(chosen).Settings.World.Shards > 1;
        return isSharded && single is { Work: <= OperatorAnalysis.MaxSideRunSeconds }
            ? found.TryOneShard(study, single, runs)
            : found;
    }

    /// <summary>Tries each resource whose stages are longer than the best saving so far.</summary>
    private static Bottleneck Screen(PlanStudy study, PlanCandidate chosen, VariationRuns runs, bool isRough)
    {
        var scenario = study.ScenarioOf(chosen);
        var found = new Bottleneck(chosen) { Saving = MinSaving };
        var resources = LimitingResource.List(UsedLink.List(study, chosen))
            .OrderByDescending(one => one.BoundSaving(chosen));
        foreach (var resource in resources.Append(LimitingResource.Signals))
        {
            if (found.Saving < Math.Min(DecisiveSaving, resource.BoundSaving(chosen))
                && (resource != LimitingResource.Signals || found.IsMinor)
                && resource.CreateUpgrade(scenario) is { } upgrade
                && 1 - runs.MeasureRatio(chosen, upgrade, chosen, isRough) is { } saving && saving > found.Saving)
            {
                found = found with { Resource = resource, Upgrade = upgrade, Saving = saving };
            }
        }

        return found;
    }

    /// <summary>Tries the changes with which one shard could be as fast as the advice.</summary>
    private Bottleneck TryOneShard(PlanStudy study, PlanCandidate single, VariationRuns runs)
    {
        double? Measure(PlanVariation? change) => change is null ? null : runs.MeasureRatio(single, change, Candidate);

        var scenario = study.ScenarioOf(single);
        var links = LimitingResource.OfLinkRates(UsedLink.List(study, single)).CreateUpgrade(scenario);
        return this with
        {
            Unsharded = Measure(links) is { } ratio ? (links!, ratio) : null,
            UnshardedWithMeans = Measure(PlanVariation.SendMeans(scenario.Settings)),
        };
    }

    /// <summary>Replaces an upgrade of all used links by one of the few that matter.</summary>
    private Bottleneck NameLinks(ResolvedScenario scenario, VariationRuns runs)
    {
        if (Resource is not LinkResource all)
        {
            return this;
        }

        var trialsLeft = Math.Max(MinLinkTrials, OperatorAnalysis.MaxSideRunSeconds / Candidate.Work);
        PlanVariation CreateUpgrade(UsedLink[] links) => (all with { Links = links }).CreateUpgrade(scenario);
        double? Measure(UsedLink[] links) =>
            trialsLeft-- >= 1 ? 1 - runs.MeasureRatio(Candidate, CreateUpgrade(links), Candidate) : null;

        var few = new LimitingLinks(all.Links, Saving).Narrow(Measure);
        return this with { Links = few, Upgrade = CreateUpgrade(few.Links), Saving = few.Saving };
    }
}
