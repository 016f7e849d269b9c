using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What the loss of one link or site does to a plan's advice.</summary>
/// <param name="Variation">The changes with which the first replication of the advice repeats this.</param>
/// <param name="Seconds">The mean episode.</param>
/// <param name="Slowdown">The ratio of <paramref name="Seconds"/> to the mean episode without the failure.</param>
internal sealed record FailureEffect(NetworkFailure Failure, PlanVariation Variation, double Seconds, double Slowdown)
{
    /// <summary>The smallest <see cref="Slowdown"/> that is not noise.</summary>
    public const double MinSlowdown = 1.03;

    public bool Stalls { get; init; }

    public int DevicesCutOff { get; init; }

    /// <summary>The factor by which the time per used update grows. A shorter episode makes up for no device.</summary>
    public double Harm { get; init; }

    public bool IsHarmless => !Stalls && DevicesCutOff == 0 && Slowdown < MinSlowdown;
}

/// <summary>The link and the site of a network whose loss hurts most.</summary>
/// <param name="Tried">The number of failures that were simulated.</param>
internal sealed record WorstFailures(FailureEffect Link, FailureEffect Site, int Tried);

/// <summary>The search for the <see cref="WorstFailures"/> of one candidate.</summary>
internal sealed class FailureAnalysis(PlanStudy study, PlanCandidate candidate, VariationRuns runs)
{
    /// <summary>A site leads at most one of so many episodes, so their median does not depend on its turn.</summary>
    private const int ScreeningEpisodes = 3;

    private readonly ResolvedScenario _scenario = study.ScenarioOf(candidate);
    private readonly Dictionary<int, ReplicationResult?> _intactByEpisodes = [];

    public FailureScreen Screen =>
        field ??= new(World, Scheme.Trust(World.Options, _scenario.Settings.Schemes)?.HasServer ?? false);

    private SimulatedWorld World => field ??= study.CreateWorld(candidate);

    private SchemeEntry Scheme => SchemeCatalog.Find(_scenario.Settings.Scheme);

    private double SecondsPerEpisode => candidate.Work / _scenario.Settings.Episodes;

    /// <returns>Null without a network of links or a working advice, or if the runs would take too long.</returns>
    public static WorstFailures? Find(PlanStudy study, PlanResult result, VariationRuns runs)
    {
        if (result.Chosen is not { Samples.Count: > 0 } chosen || !study.ScenarioOf(chosen).HasNetworkOfLinks
            || PointStatuses.Combine(chosen.Samples.Select(run => run.Status)).HasFailed())
        {
            return null;
        }

        var analysis = new FailureAnalysis(study, chosen, runs);
        var isAffordable = analysis.SecondsPerEpisode * ScreeningEpisodes <= OperatorAnalysis.MaxSideRunSeconds;
        return isAffordable && !analysis.Scheme.IgnoresAttacks ? analysis.FindWorstFailures() : null;
    }

    /// <summary>Simulates some failures briefly, and returns their effects, the worst first.</summary>
    /// <returns>Nothing if a run is missing, because that failure might be the worst.</returns>
    public FailureEffect[] Rank(IEnumerable<NetworkFailure> failures) =>
        [.. Measure([.. failures], ScreeningEpisodes).OrderByDescending(effect => (effect.Stalls, effect.Harm))];

    private static FailureEffect Compare(
        NetworkFailure failure, PlanVariation variation, ReplicationResult failed, ReplicationResult intact)
    {
        var (after, before) = (PlanSample.FromResult(failed), PlanSample.FromResult(intact));
        var typicalSlowdown = after.Delays.Median() / before.Delays.Median();
        static int CountCutOff(ReplicationResult run) => run.Activity?.Outages?.DevicesCutOff ?? 0;
        return new FailureEffect(failure, variation, after.MeanSeconds, after.MeanSeconds / before.MeanSeconds)
        {
            Stalls = after.HasLedgerProblem || after.Updates == 0,
            DevicesCutOff = CountCutOff(failed) - CountCutOff(intact),
            Harm = Math.Max(1, typicalSlowdown) * before.Updates / after.Updates,
        };
    }

    private WorstFailures? FindWorstFailures()
    {
        if (World.Topology.Backbone.Links.IsEmpty || World.Options.MecNodes < 2)
        {
            return null;
        }

        var links = Rank(Screen.Choose(Screen.AllLinks));
        var sites = Rank(Screen.Choose(Screen.AllSites));
        if (links.Length == 0 || sites.Length == 0)
        {
            return null;
        }

        // In a full rotation, the timeout for a lost leader has its true weight in the mean.
        FailureEffect[] worst = [links[0], sites[0]];
        var rotation = World.Options.ChainSize;
        if (rotation > ScreeningEpisodes && !study.IsQuick && rotation * SecondsPerEpisode <= study.SpareSeconds)
        {
            worst = Measure([links[0].Failure, sites[0].Failure], rotation);
        }

        return worst.Length == 0 ? null : new WorstFailures(worst[0], worst[1], links.Length + sites.Length);
    }

    private FailureEffect[] Measure(NetworkFailure[] failures, int episodes)
    {
        var length = new PlanVariation($"{episodes}-episodes", $"{episodes} episodes", Flag.Episodes.Set(episodes));
        if (!_intactByEpisodes.TryGetValue(episodes, out var intact))
        {
            _intactByEpisodes[episodes] = intact = runs.Simulate(candidate, [(length, 0)]).FirstOrDefault();
        }

        PlanVariation[] variations = [.. failures.Select(failure => length.Add(Describe(failure)))];
        var results = intact is null ? [] : runs.Simulate(candidate, [.. variations.Select(one => (one, 0))]);
        return [.. results.Select((result, i) => Compare(failures[i], variations[i], result, intact!))];
    }

    private PlanVariation Describe(NetworkFailure failure)
    {
        var graph = World.Topology.Backbone;
        string Quote(int node) => ScenarioWriter.Quote(graph.Names[node]);
        var faults = failure.Links
            .Select(link => new[] { Quote(graph.Links[link].From), Quote(graph.Links[link].To) })
            .Select(ends => $"{{kind: link-down, between: [{string.Join(", ", ends.Order(StringComparer.Ordinal))}]}}")
            .Distinct().Order(StringComparer.Ordinal).ToList();
        if (failure.Ends is [var name] && graph.Names.Find(name) is { } node
            && World.Topology.Cells.Any(cell => cell.BackboneNode == node))
        {
            faults.Insert(0, $"{{kind: mec-down, nodes: [{Quote(node)}]}}");
        }

        return PlanVariation.AddFaults(_scenario, $"without-{failure.Name}", $"the loss of {failure.Name}", faults);
    }
}
