using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>One design's metric in two deployments, which both measured it.</summary>
/// <param name="Comparisons">The number of changes from which this one was picked. It widens the interval.</param>
internal sealed record MetricChange(
    Metric Metric, string Design, PointResult Before, PointResult After, int Comparisons = 1)
{
    /// <summary>The share of a change in delay below which one stage does not explain it alone.</summary>
    private const double SufficientShare = 0.75;

    public double Start => Before.FindMean(Design, Metric)!.Value;

    public double End => After.FindMean(Design, Metric)!.Value;

    public double Size => Math.Abs(End - Start);

    public bool IsRise => End > Start;

    public Standing Standing => Rank().Compare(nameof(After), nameof(Before));

    public bool IsConfirmed => Standing is Standing.Better or Standing.Worse;

    /// <summary>The paired difference: after minus before.</summary>
    public Estimate Difference => Rank().CompareValues(nameof(After), nameof(Before)).Difference;

    /// <summary>Lists the one or two stages that moved most in the direction of the delay.</summary>
    public (DelayStage Stage, double Seconds)[] ListMainStages()
    {
        (DelayStage Stage, double Seconds)[] stages =
        [
            .. from stage in DelayStage.All
               let growth = After.MeasureStage(Design, stage) - Before.MeasureStage(Design, stage)
               let seconds = IsRise ? growth : -growth
               orderby seconds descending
               select (stage, seconds),
        ];
        var needsSecond = stages[0].Seconds < SufficientShare * Size && stages[1].Seconds > 0;
        return stages[..(needsSecond ? 2 : 1)];
    }

    private Ranking Rank()
    {
        DesignResult Read(PointResult point, string id) => point.Find(Design, Metric)!.IgnoreStatus() with { Id = id };
        DesignResult[] results = [Read(Before, nameof(Before)), Read(After, nameof(After))];
        return new(results, MetricRanking.GetScale(Metric), Comparisons) { TestsDifference = true };
    }
}
