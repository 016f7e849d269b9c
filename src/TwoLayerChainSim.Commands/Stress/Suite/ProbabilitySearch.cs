using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>The search for the smallest share of attackers that breaks most runs.</summary>
/// <remarks>
/// It scans the shares upwards with few runs each, until most runs of a share break. It then doubles the runs of that
/// share and of the one below, until both intervals exclude one half or the runs reach their limit. If the new runs
/// move the breaking point, the search moves with it. It derives the next runs from the stored results alone, so it can
/// be resumed and split over machines.
/// </remarks>
/// <param name="scan">The judge of single runs.</param>
/// <param name="getLimit">Returns the largest number of replications of a planned run.</param>
internal sealed class ProbabilitySearch(BreakingSearch scan, Func<PlannedRun, int> getLimit)
{
    /// <summary>The scan gives each share this part of the limit: 1 of 16 runs, or 8 of 400.</summary>
    private const int ScanDivisor = 50;

    /// <summary>
    /// The first test of a share uses at least this part of the limit. A share is then tested at most four times,
    /// which limits the chance that one of the tests errs.
    /// </summary>
    private const int FirstTestDivisor = 8;

    /// <summary>Returns the runs that a series needs next; none if its search has ended.</summary>
    public SearchRound PlanRound(AttackSeries series)
    {
        var (samples, unknown) = Replay(series);
        if (unknown.Length == 0 || unknown.Any(result => result.NextRun is null))
        {
            return SearchRound.None;
        }

        // A typical search still scans half of the remaining shares, and tests two shares once.
        var limit = getLimit(series.Baseline);
        var laterRuns = ((series.Steps.Length - samples.Count) * GetNextCount(0, limit) / 2.0)
            + Math.Max(0, (2 * GetFirstTest(limit)) - samples.TakeLast(2).Sum(sample => sample.Results.Length));
        return new([.. unknown.SelectMany(result => result.Series.Runs)], laterRuns * series.Baseline.Work);
    }

    public BreakingPoint Conclude(AttackSeries series)
    {
        var (samples, unknown) = Replay(series);
        var breaking = FindBreakingIndex(samples);
        var heldPercent = breaking == 0 ? 0 : samples[breaking - 1].Percent;
        if (unknown is [var failed, ..])
        {
            return new BreakingPoint(failed, unknown, HeldPercent: null) { IsUncertain = true, Samples = [.. samples] };
        }

        // The reported run has the most frequent outcome of the majority; of equally frequent ones, the most severe.
        var reported = samples[Math.Min(breaking, samples.Count - 1)];
        var typical = reported.Results.Where(result => result.IsBroken == reported.BreaksMostRuns)
            .GroupBy(result => (result.Outcome, result.Percent))
            .MaxBy(group => (group.Count(), group.Key))!
            .First();
        return new BreakingPoint(typical, reported.Results, typical.Percent == 0 ? null : heldPercent)
        {
            IsUncertain = ListNeighbours(samples).Any(index => !samples[index].IsClear),
            Samples = [.. samples],
        };
    }

    /// <summary>Returns the index of the first share that breaks most runs, or else the number of samples.</summary>
    private static int FindBreakingIndex(List<ShareSample> samples) =>
        samples.TakeWhile(sample => !sample.BreaksMostRuns).Count();

    /// <summary>Lists the indices of the shares on both sides of the probability one half.</summary>
    private static IEnumerable<int> ListNeighbours(List<ShareSample> samples) =>
        Enumerable.Range(FindBreakingIndex(samples) - 1, 2).Where(index => index >= 0 && index < samples.Count);

    private static int GetFirstTest(int limit) =>
        Math.Min(limit, Math.Max(ShareSample.MinimumClearRuns, Rounding.Up((double)limit / FirstTestDivisor)));

    /// <summary>Returns the number of runs that a share gets next.</summary>
    private static int GetNextCount(int runs, int limit) =>
        runs == 0 ? Rounding.Up((double)limit / ScanDivisor)
        : runs < GetFirstTest(limit) ? GetFirstTest(limit)
        : Math.Min(limit, 2 * runs);

    /// <summary>Repeats the search on the stored results, until it ends or meets runs without an outcome.</summary>
    /// <returns>The samples of the smallest shares, and the missing or failed runs at which it stopped.</returns>
    private (List<ShareSample> Samples, ImmutableArray<SeriesResult> Unknown) Replay(AttackSeries series)
    {
        var limit = getLimit(series.Baseline);
        var samples = new List<ShareSample>();
        bool NeedsRuns(int index) => samples[index].Results.Length is var runs
            && runs < limit && (runs < GetFirstTest(limit) || !samples[index].IsClear);

        while (true)
        {
            var isScanning = FindBreakingIndex(samples) == samples.Count && samples.Count < series.Steps.Length;
            int[] indices = isScanning ? [samples.Count] : [.. ListNeighbours(samples).Where(NeedsRuns)];
            if (indices.Length == 0)
            {
                return (samples, []);
            }

            var grown = Array.ConvertAll(indices, index => Grow(index, isScanning ? [] : samples[index].Results));
            var unknown = grown.SelectMany(results => results).Where(result => result.Outcome == AttackOutcome.Unknown);
            if (unknown.Any())
            {
                return (samples, [.. unknown]);
            }

            foreach (var (index, results) in indices.Zip(grown))
            {
                samples.RemoveRange(index, isScanning ? 0 : 1);
                samples.Insert(index, new ShareSample(series.Steps[index].Percent, results));
            }
        }

        ImmutableArray<SeriesResult> Grow(int index, ImmutableArray<SeriesResult> results) => results.AddRange(
            from replication in Enumerable.Range(results.Length, GetNextCount(results.Length, limit) - results.Length)
            select scan.Evaluate(series.Select(series.Steps[index], replication)));
    }
}
