using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The change of a curve over the second half of its episodes, on a straight line fitted to them.</summary>
/// <param name="Error">The standard error from the scatter around the line; 0 for two episodes.</param>
internal readonly record struct LateChange(double Amount, double Error);

/// <summary>A score of one point of a study by episode, averaged over the replications.</summary>
/// <param name="Run">Any run of the point.</param>
/// <param name="Means">The score after each episode, from the first. There is at least one.</param>
internal sealed record LearningCurve(RunKey Run, ImmutableArray<double> Means, DesignStatus Status)
{
    /// <summary>The share of the episodes over which <see cref="Peak"/> averages.</summary>
    private const int PeakParts = 10;

    /// <summary>The standard error that the finite test set gives the score.</summary>
    public double TestError { get; init; }

    public bool IsBaseline { get; init; }

    public bool IsAttacked { get; init; }

    /// <summary>True for the mean score of the sites on their own test rows.</summary>
    public bool IsOfOwnRows { get; init; }

    public int Episodes => Means.Length;

    public double Final => Means[^1];

    /// <summary>The best mean of a tenth of the episodes. The best single episode would mostly be luck.</summary>
    public double Peak
    {
        get
        {
            var length = Math.Max(1, Episodes / PeakParts);
            return Means.Chunk(length).Where(part => part.Length == length).Max(part => part.Average());
        }
    }

    /// <summary>Fits the line to the logarithm of the episode, since each doubling tends to gain alike.</summary>
    public LateChange MeasureLateChange()
    {
        var first = Math.Max(1, Episodes / 2);
        var points = Enumerable.Range(first, Episodes - first + 1)
            .Select(episode => (X: Math.Log2(episode), Y: Means[episode - 1])).ToArray();
        if (points.Length < 2)
        {
            return default;
        }

        var (meanX, meanY) = (points.Average(point => point.X), points.Average(point => point.Y));
        var spread = points.Sum(point => Square(point.X - meanX));
        var slope = points.Sum(point => (point.X - meanX) * (point.Y - meanY)) / spread;
        var scatter = points.Sum(point => Square(point.Y - meanY - (slope * (point.X - meanX))));
        var error = points.Length > 2 ? Math.Sqrt(scatter / (points.Length - 2) / spread) : 0;
        return new LateChange(slope, error);
    }

    private static double Square(double value) => value * value;
}
