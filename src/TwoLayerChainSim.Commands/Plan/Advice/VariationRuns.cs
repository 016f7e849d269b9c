using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The runs of a plan's candidates with changed settings. None is made twice.</summary>
/// <param name="onRun">Called after each stored run.</param>
internal sealed class VariationRuns(PlanStudy study, PlanBudget budget, Action onRun)
{
    private static readonly PlanVariation Brief =
        new("brief", "a brief run", Flag.Episodes.Set(PlanStudy.BriefEpisodes));

    /// <summary>The runs of each variation of a candidate; null if it cannot run.</summary>
    private readonly Dictionary<(RunKey Candidate, string Variation), PlanRuns?> _runs = [];

    private int _unstoredRuns;

    /// <summary>Enumerates a changed candidate's runs from a replication on; none if the change is invalid.</summary>
    public IEnumerable<PlanSample> Enumerate(PlanCandidate candidate, PlanVariation variation, int first = 0) =>
        Open(candidate, variation)?.EnumerateFrom(candidate: 0, first) ?? [];

    /// <summary>Enumerates the runs of a changed candidate that pair with a reference's.</summary>
    public IEnumerable<PlanSample> Repeat(
        PlanCandidate candidate, PlanVariation variation, PlanCandidate reference, int count)
    {
        if (!reference.HasRandomOutage)
        {
            return Enumerate(candidate, variation).Take(count);
        }

        return reference.ChooseRuns(count).SelectMany(run => Enumerate(candidate, variation, run.Replication).Take(1));
    }

    /// <summary>Makes the first runs of a changed candidate, and returns them with any later ones.</summary>
    public ImmutableArray<PlanSample> Collect(PlanCandidate candidate, PlanVariation variation, int count)
    {
        var runs = Open(candidate, variation);
        runs?.EnsureInTurns([(0, count)]);
        return [.. runs?.Used(candidate: 0) ?? []];
    }

    /// <summary>Returns the cheapest stand-in for a candidate's first run; empty if it cannot run.</summary>
    /// <param name="variation">A change to the candidate; null for none, if the plan uses brief runs.</param>
    /// <param name="reference">The candidate whose full run corrects a brief one.</param>
    public ImmutableArray<PlanSample> Approximate(
        PlanCandidate candidate, PlanVariation? variation, PlanCandidate reference) =>
        [.. Collect(candidate, Shorten(variation ?? Brief), count: 1).SelectMany(run => Correct(run, reference))];

    /// <summary>Divides the mean episode of a changed candidate by that of a reference, in paired runs.</summary>
    /// <param name="isRough">True if a brief run suffices.</param>
    /// <returns>Null if the change is invalid, its runs do not work, or the plan must stop.</returns>
    /// <remarks>The runs are not stored, because the files of some plans have no column for variations.</remarks>
    public double? MeasureRatio(
        PlanCandidate candidate, PlanVariation variation, PlanCandidate reference, bool isRough = false)
    {
        // Runs with sites down differ too much for one of them to suffice, even in a quick plan.
        var isOneEnough = study.IsQuick && !reference.HasRandomOutage;
        var count = isOneEnough || study.UsesBriefRuns ? 1 : study.CountCheapRuns(reference.Work);
        var baseline = reference.ChooseRuns(count);
        var change = isRough ? Shorten(variation) : variation;
        var changed = Simulate(candidate, [.. baseline.Select(run => (change, run.Replication))])
            .Select(result => PlanSample.FromResult(result))
            .Where(run => !run.Status.HasFailed())
            .SelectMany(run => isRough ? Correct(run, reference) : [run]).ToArray();
        return changed.Length > 0 && changed.Length == baseline.Length
            ? changed.Sum(run => run.MeanSeconds) / baseline.Sum(run => run.MeanSeconds)
            : null;
    }

    /// <summary>Makes some runs of a changed candidate without storing them, and returns them in order.</summary>
    /// <returns>Nothing if a change is invalid, a run does not finish, or the plan must stop.</returns>
    public ImmutableArray<ReplicationResult> Simulate(
        PlanCandidate candidate, IReadOnlyList<(PlanVariation Variation, int Replication)> runs)
    {
        _unstoredRuns += runs.Count;
        if (!budget.IsOpen || _unstoredRuns > budget.Left)
        {
            return [];
        }

        try
        {
            var firstRuns = runs.Select(run => run.Variation).Distinct()
                .ToDictionary(variation => variation, variation => study.PlanVariationRun(candidate, variation));
            PlannedRun[] planned = [.. runs.Select(run => firstRuns[run.Variation].WithReplication(run.Replication))];
            var results = study.Runner.Simulate(study.Scenario, planned, study.Measure);
            return results.All(result => result.IsFinished) ? results : [];
        }
        catch (InputException)
        {
            return [];
        }
        catch (OperationCanceledException)
        {
            budget.IsCancelled = true;
            return [];
        }
    }

    private PlanVariation Shorten(PlanVariation variation) =>
        study.UsesBriefRuns ? variation with { Changes = [.. variation.Changes.Union(Brief.Changes)] } : variation;

    private IEnumerable<PlanSample> Correct(PlanSample run, PlanCandidate reference) =>
        study.UsesBriefRuns ? reference.Samples.Zip(Collect(reference, Brief, count: 1), run.Scale) : [run];

    private PlanRuns? Open(PlanCandidate candidate, PlanVariation variation)
    {
        var id = (candidate.Key, variation.Identify(candidate));
        if (!_runs.TryGetValue(id, out var runs))
        {
            _runs[id] = runs = budget.IsOpen && study.PrepareVariation(candidate, variation) is { } first
                ? new PlanRuns([first], study.Runner, study.Measure, budget)
                : null;
            runs?.Sampled += (_, _) => onRun();
        }

        return runs;
    }
}
