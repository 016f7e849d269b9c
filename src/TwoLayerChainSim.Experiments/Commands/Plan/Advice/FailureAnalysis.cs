using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Results;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Scenario.ScenarioWriter;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Advice;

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

    /// <summary>The outcome of the transactions if the failure overloads the chains; otherwise null.</summary>
    public TransactionReport? Overload { get; init; }

    public bool IsHarmless => !Stalls && Overload is null && DevicesCutOff == 0 && Slowdown < MinSlowdown;
}

/// <summary>The link and the site of a network whose loss hurts most.</summary>
/// <param name="BusiestLink">The loss of the busiest link, which may be the worst one too.</param>
/// <param name="Tried">The number of failures that were simulated.</param>
internal sealed record WorstFailures(FailureEffect Link, FailureEffect Site, FailureEffect BusiestLink, int Tried);

/// <summary>The search for the <see cref="WorstFailures"/> of one candidate.</summary>
internal sealed class FailureAnalysis(PlanStudy study, PlanCandidate candidate, VariationRuns runs)
{
    /// <summary>A site leads at most one of so many episodes, so their median does not depend on its turn.</summary>
    private const int ScreeningEpisodes = 3;

    private readonly ResolvedScenario _scenario = study.ScenarioOf(candidate);
    private readonly Dictionary<int, ReplicationResult?> _intactByEpisodes = [];

    private SimulatedWorld World => field ??= study.CreateWorld(candidate);

    private SchemeEntry Scheme => SchemeCatalog.Find(_scenario.Settings.Scheme);

    private double SecondsPerEpisode => candidate.Work / _scenario.Settings.Episodes;

    /// <returns>Null without a network of links or a working advice, or if the runs would take too long.</returns>
    public static WorstFailures? Find(PlanStudy study, PlanResult result, VariationRuns runs)
    {
        if (result.Chosen is not { Samples.Count: > 0 } chosen || !study.ScenarioOf(chosen).HasNetworkOfLinks
            || chosen.Status.HasFailed())
        {
            return null;
        }

        var analysis = new FailureAnalysis(study, chosen, runs);
        var isAffordable = analysis.SecondsPerEpisode * ScreeningEpisodes <= OperatorAnalysis.MaxSideRunSeconds;
        return isAffordable && !analysis.Scheme.IgnoresAttacks ? analysis.FindWorstFailures() : null;
    }

    /// <returns>Null if the run without a failure is missing.</returns>
    public FailureScreen? CreateScreen()
    {
        var hasServer = Scheme.Trust(World.Options, _scenario.Settings.Schemes)?.HasServer ?? false;
        return RunIntact(ScreeningEpisodes)?.Loads is { } loads ? new FailureScreen(World, hasServer, loads) : null;
    }

    /// <summary>Simulates some failures briefly, and returns their effects, the worst first.</summary>
    /// <returns>Nothing if a run is missing, because that failure might be the worst.</returns>
    public FailureEffect[] Rank(IEnumerable<NetworkFailure> failures) =>
    [
        .. Measure([.. failures], ScreeningEpisodes)
            .OrderByDescending(effect => (effect.Stalls, effect.Overload is not null, effect.Harm)),
    ];

    private static FailureEffect Compare(
        NetworkFailure failure, PlanVariation variation, ReplicationResult failed, ReplicationResult intact)
    {
        var (after, before) = (PlanSample.FromResult(failed), PlanSample.FromResult(intact));
        var typicalSlowdown = after.Delays.Median() / before.Delays.Median();
        static int CountCutOff(ReplicationResult run) => run.Activity?.Outages?.DevicesCutOff ?? 0;
        return new FailureEffect(failure, variation, after.MeanSeconds, after.MeanSeconds / before.MeanSeconds)
        {
            Stalls = after.HasLedgerProblem || after.Updates == 0,
            Overload = after.IsOverloaded && !before.IsOverloaded ? after.Transactions : null,
            DevicesCutOff = CountCutOff(failed) - CountCutOff(intact),
            Harm = Math.Max(1, typicalSlowdown) * before.Updates / after.Updates,
        };
    }

    private WorstFailures? FindWorstFailures()
    {
        if (World.Topology.Backbone.Links.IsEmpty || World.Options.MecNodes < 2 || CreateScreen() is not { } screen)
        {
            return null;
        }

        var links = Rank(screen.Choose(screen.AllLinks));
        var sites = Rank(screen.Choose(screen.AllSites));
        if (links.Length == 0 || sites.Length == 0)
        {
            return null;
        }

        var busiest = screen.FindBusiest(screen.AllLinks).Name;
        FailureEffect[] named = [links[0], sites[0], links.First(effect => effect.Failure.Name == busiest)];

        // In a full rotation, the timeout for a lost leader has its true weight in the mean.
        var rotation = World.Options.ValidatorsPerChain;
        if (rotation > ScreeningEpisodes && !study.IsQuick && rotation * SecondsPerEpisode <= study.SpareSeconds)
        {
            var longer = Measure([.. named.Select(effect => effect.Failure).Distinct()], rotation);
            named = [.. named.Join(longer, effect => effect.Failure, effect => effect.Failure, (_, effect) => effect)];
        }

        return named.Length == 0 ? null : new WorstFailures(named[0], named[1], named[2], links.Length + sites.Length);
    }

    private static PlanVariation SetLength(int episodes) =>
        new($"{episodes}-episodes", $"{episodes} episodes", Flag.Episodes.Set(episodes));

    private ReplicationResult? RunIntact(int episodes)
    {
        if (!_intactByEpisodes.TryGetValue(episodes, out var intact))
        {
            // A temporary outage would cover different parts of the few episodes that are compared.
            var variation = SetLength(episodes);
            if (_scenario.Settings.Faults.Any(PlanVariation.IsTemporaryOutage))
            {
                variation = variation.Add(
                    PlanVariation.AddFaults(_scenario, "intact", "no temporary outage", [], isLasting: true));
            }

            intact = runs.Simulate(candidate, [(variation, 0)]).FirstOrDefault();
            _intactByEpisodes[episodes] = intact;
        }

        return intact;
    }

    private FailureEffect[] Measure(NetworkFailure[] failures, int episodes)
    {
        if (RunIntact(episodes) is not { } intact)
        {
            return [];
        }

        PlanVariation[] variations = [.. failures.Select(failure => SetLength(episodes).Add(Describe(failure)))];
        var results = runs.Simulate(candidate, [.. variations.Select(variation => (variation, 0))]);
        return [.. results.Select((result, i) => Compare(failures[i], variations[i], result, intact))];
    }

    private PlanVariation Describe(NetworkFailure failure)
    {
        var graph = World.Topology.Backbone;
        var faults = failure.Links
            .Select(link => graph.Names.GetEnds(graph.Links[link]))
            .Select(ends => $"{{kind: link-down, between: [{Quote(ends.First)}, {Quote(ends.Second)}]}}")
            .Distinct().Order(StringComparer.Ordinal).ToList();
        if (failure.Ends is [var name] && graph.Names.Find(name) is { } node
            && World.Topology.Cells.Any(cell => cell.BackboneNode == node))
        {
            faults.Insert(0, $"{{kind: mec-down, nodes: [{Quote(name)}]}}");
        }

        // The label of a run has only letters and digits, so it takes the numbers of the nodes.
        var label = $"without-{string.Join('-', failure.Ends.Select(graph.Names.Find))}";
        return PlanVariation.AddFaults(_scenario, label, $"the loss of {failure.Name}", faults, isLasting: true);
    }
}
