using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The score by which verdicts, figures and <c>stress</c> judge learning.</summary>
/// <param name="Heading">The name at the start of a title.</param>
internal sealed record LearningScore(Metric<EpisodeReport> Metric, string Heading, string Article)
{
    /// <summary>The score above that of guessing which a model must reach.</summary>
    private const double ChanceMargin = 0.03;

    /// <summary>The share of the other classes' samples that a nearly constant answer may gain or lose.</summary>
    private const double ConstantMargin = 0.03;

    public static LearningScore Plain { get; } = new(Metrics.Accuracy, "Accuracy", "an");

    public static LearningScore Balanced { get; } = new(Metrics.BalancedAccuracy, "Balanced accuracy", "a");

    public string Name => Heading.ToLowerInvariant();

    public string WithArticle => $"{Article} {Name}";

    public static bool IsScore(Metric metric) => metric == Plain.Metric || metric == Balanced.Metric;

    /// <summary>Chooses balanced accuracy if some classes are clearly unequal and all runs can measure it.</summary>
    /// <param name="points">The scenarios that are compared. Their programs must have been introduced.</param>
    public static LearningScore Choose(params IEnumerable<ResolvedScenario> points)
    {
        ResolvedScenario[] trained = [.. points.Distinct().Where(point => point.Trains)];
        var isMeasured = trained.All(
            point => point.Settings.World.Learning.ProgramModel is null or { ScoresClasses: true });
        return isMeasured && trained.Any(point => point.Settings.World.Learning.Profile.HasUnequalClasses)
            ? Balanced
            : Plain;
    }

    /// <summary>Estimates the standard error that a finite test set gives a value; 0 for generated data.</summary>
    public double EstimateTestError(double value, DataProfile data)
    {
        var groups = this == Balanced ? data.TestCountsByClass : [data.TestCount];
        return data.TestCount == 0 ? 0 : Math.Sqrt(groups.Sum(count => value * (1 - value) / count)) / groups.Length;
    }

    /// <summary>Returns whether guessing, or always answering the commonest class, gives a value.</summary>
    /// <remarks>A plain accuracy between the two may come from a model that finds a rare class.</remarks>
    public bool IsGuessing(double value, DataProfile data)
    {
        var isConstant = this == Plain && data.CommonestShare > data.ChanceLevel + ChanceMargin
            && Math.Abs(value - data.CommonestShare) <= ConstantMargin * (1 - data.CommonestShare);
        return isConstant || value <= data.ChanceLevel + ChanceMargin;
    }
}
