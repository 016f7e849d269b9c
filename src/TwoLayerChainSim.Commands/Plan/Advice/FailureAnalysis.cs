using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Storage;
using static TwoLayerChainSim.Scenarios.ScenarioWriter;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>What the loss of one link or site does to a plan's advice.</summary>
/// <param name="Variation">The changes with which the first replication of the advice repeats this.</param>
/// <param name="Slowdown">The factor by which episodes grow.</param>
internal sealed record FailureEffect(NetworkFailure Failure, PlanVariation Variation, double Slowdown)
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
internal sealed record WorstFailures(FailureEffect Link, FailureEffect Site, FailureEffect BusiestLink, int Tried)
{
    /// <summary>The advice's mean episode, which rests on more replications than the failures do.</summary>
    public required double IntactSeconds { get; init; }
}

/// <summary>The search for the <see cref="WorstFailures"/> of one candidate.</summary>
internal sealed class FailureAnalysis(PlanStudy study, PlanCandidate candidate, VariationRuns runs)
{
    /// <summary>A site leads at most one of so many episodes, so their median does not depend on its turn.</summary>
    private const int ScreeningEpisodes = 3;

    /// <summary>The links, and the sites, that run a full rotation for their harm and for what they cut off.</summary>
    private const int MostHarmful = 3, MostIsolating = 2;

    private readonly ResolvedScenario _scenario = study.ScenarioOf(candidate);
    private readonly Dictionary<int, ReplicationResult?> _intactByEpisodes = [];

    private SimulatedWorld World => field ??= study.CreateWorld(candidate);

    private SchemeEntry Scheme => SchemeCatalog.Find(_scenario.Settings.Scheme);

    private double SecondsPerEpisode => candidate.Work / _scenario.Settings.Episodes;

    /// <summary>The episodes in which each validator leads once.</summary>
    private int Rotation => World.Options.ValidatorsPerChain;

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

    /// <summary>Simulates some failures, and returns their effects, the worst first.</summary>
    /// <returns>Nothing if a run is missing, because that failure might be the worst.</returns>
    public FailureEffect[] Rank(IEnumerable<NetworkFailure> failures, int episodes = ScreeningEpisodes) =>
    [
        .. Measure([.. failures], episodes)
            .OrderByDescending(effect => (effect.Stalls, effect.Overload is not null, effect.Harm)),
    ];

    /// <summary>Returns the failures that may be the worst once lost leaders count, and the busiest.</summary>
    /// <remarks>Each site that is cut off costs a timeout in its turn, and that doubles for leaders in a row.</remarks>
    private static NetworkFailure[] ChooseFinalists(FailureScreen screen, FailureEffect[] ranked, string? busiest) =>
    [
        .. ranked.Take(MostHarmful)
            .Union(ranked.OrderByDescending(one => (screen.CountSitesCutOff(one.Failure), one.DevicesCutOff))
                .Take(MostIsolating))
            .Union(ranked.Where(one => one.Failure.Name == busiest))
            .Select(one => one.Failure),
    ];

    /// <summary>Returns the median episode; for unequal tasks, that of the slowest.</summary>
    private static double GetMedianSeconds(PlanSample run) =>
        run.TaskDelays.DefaultIfEmpty(run.Delays).Max(delays => delays.Median());

    /// <param name="isFullRotation">True if the timeout for a lost leader has its true weight in the mean.</param>
    private static FailureEffect Compare(
        NetworkFailure failure, PlanVariation variation, ReplicationResult failed, ReplicationResult intact,
        bool isFullRotation)
    {
        var (after, before) = (PlanSample.FromResult(failed), PlanSample.FromResult(intact));
        var slowdown = isFullRotation
            ? after.MeanSeconds / before.MeanSeconds
            : GetMedianSeconds(after) / GetMedianSeconds(before);
        static int CountCutOff(ReplicationResult run) => run.Activity?.Outages?.DevicesCutOff ?? 0;
        return new FailureEffect(failure, variation, slowdown)
        {
            Stalls = after.HasLedgerProblem || after.Updates == 0,
            Overload = after.IsOverloaded && !before.IsOverloaded ? after.Transactions : null,
            DevicesCutOff = CountCutOff(failed) - CountCutOff(intact),
            Harm = Math.Max(1, slowdown) * before.Updates / after.Updates,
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
        var tried = links.Length + sites.Length;
        var busiest = screen.FindBusiest(screen.AllLinks).Name;
        var finalLinks = ChooseFinalists(screen, links, busiest);
        var finalSites = ChooseFinalists(screen, sites, busiest: null);

        // A quick plan spends on all these runs what another spends on each.
        var seconds = Rotation * SecondsPerEpisode * (study.IsQuick ? finalLinks.Length + finalSites.Length : 1);
        if (links.Length > 0 && sites.Length > 0 && Rotation > ScreeningEpisodes && seconds <= study.SpareSeconds)
        {
            (links, sites) = (Rank(finalLinks, Rotation), Rank(finalSites, Rotation));
        }

        return links.Length == 0 || sites.Length == 0
            ? null
            : new WorstFailures(links[0], sites[0], links.First(effect => effect.Failure.Name == busiest), tried)
            {
                IntactSeconds = candidate.UsualRuns.Average(run => run.MeanSeconds),
            };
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

            intact = runs.Simulate(candidate, [(variation with { OmitsOutage = true }, 0)]).FirstOrDefault();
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
        var results = runs.Simulate(
            candidate, [.. variations.Select(variation => (variation with { OmitsOutage = true }, 0))]);
        var isFullRotation = episodes >= Rotation;
        return [.. results.Select((result, i) => Compare(failures[i], variations[i], result, intact, isFullRotation))];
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
