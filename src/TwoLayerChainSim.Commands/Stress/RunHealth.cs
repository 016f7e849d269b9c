using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The effect of an attack on a run. The four ways to break are ordered by increasing severity.</summary>
internal enum AttackOutcome
{
    /// <summary>The run is not broken in any of the four ways.</summary>
    Holds,

    /// <summary>The attack costs too much accuracy.</summary>
    Inaccurate,

    /// <summary>The backdoor succeeds too often.</summary>
    Backdoored,

    /// <summary>Too many episodes add no update to the model, or episodes take too long.</summary>
    Stalled,

    /// <summary>A ledger diverged, or attackers got their own block decided.</summary>
    Unsafe,

    /// <summary>A run failed or is missing, so the effect is not known.</summary>
    Unknown,
}

/// <summary>The measurements of one run from which the attack suite derives its outcome.</summary>
/// <param name="Accuracy">The lowest <see cref="LearningScore"/> in the last episodes.</param>
/// <param name="BackdoorSuccess">The highest success of a backdoor in the last episodes; null without one.</param>
/// <param name="UndecidedShare">The share of all episodes in which no update went into the global model.</param>
/// <param name="DelaySeconds">The mean duration of an episode.</param>
/// <param name="IsUnsafe">True if a ledger diverged, or if attackers got their own block decided.</param>
internal sealed record RunHealth(
    double Accuracy, double? BackdoorSuccess, double UndecidedShare, double DelaySeconds, bool IsUnsafe)
{
    public const int LastEpisodes = PointStatuses.JudgedEpisodes;

    /// <summary>Keeps a value that equals a threshold from exceeding it through a rounding error.</summary>
    private const double Tolerance = 1e-9;

    /// <summary>The lowest accuracy, for the CSV columns of that name.</summary>
    public double PlainAccuracy { get; private init; }

    /// <summary>The most that the backdoor adds to the success of a clean model; null without one.</summary>
    /// <remarks>A run that was not repeated without its backdoor has only the success, an upper bound.</remarks>
    public double? BackdoorGain { get => field ?? BackdoorSuccess; init; }

    /// <summary>The score after the last episode, or the lowest such score of several tasks.</summary>
    public double FinalAccuracy { get; private init; }

    /// <summary>Measures a finished run. With several learning tasks, the episodes of all tasks count.</summary>
    public static RunHealth Measure(ReplicationResult result)
    {
        var byMetric =
            result.Measurements.Where(number => number.Episode is not null).ToLookup(number => number.Metric);
        IEnumerable<double?> GetLastValues(Metric metric, int episodes = LastEpisodes) =>
            PointStatuses.SelectLast(byMetric[metric], metric, episodes).Select(number => number.Value);

        // An undefined accuracy means that the model's parameters overflowed, so it counts as 0.
        double GetLowest(Metric score, int episodes = LastEpisodes) =>
            GetLastValues(score, episodes).DefaultIfEmpty().Min(accuracy => accuracy ?? 0);
        var judged = result.Activity?.Score.Metric ?? Metrics.Accuracy;
        var updatesByEpisode = byMetric[Metrics.Aggregated].ToArray();
        var undecidedEpisodes = updatesByEpisode.Count(updates => updates.Value == 0);
        return new RunHealth(
            Accuracy: GetLowest(judged),
            BackdoorSuccess: GetLastValues(Metrics.BackdoorSuccess).Max(),
            UndecidedShare: (double)undecidedEpisodes / Math.Max(1, updatesByEpisode.Length),
            DelaySeconds: byMetric[Metrics.Delay].Average(delay => delay.Value) ?? 0,
            IsUnsafe: result.Captured > 0 || result.Ledgers.Any(ledger => ledger.Kind == VerdictKind.Diverged))
        {
            BackdoorGain = result.Activity?.Backdoor?.LargestGain,
            PlainAccuracy = GetLowest(Metrics.Accuracy),
            FinalAccuracy = GetLowest(judged, episodes: 1),
        };
    }

    /// <summary>Returns the most severe way in which this run is broken, or that it holds.</summary>
    /// <param name="baseline">The run with the same design, data and random numbers, but without attackers.</param>
    public AttackOutcome Classify(RunHealth baseline, StressSettings thresholds)
    {
        if (IsUnsafe)
        {
            return AttackOutcome.Unsafe;
        }

        if (UndecidedShare > thresholds.MaxUndecided + Tolerance
            || DelaySeconds > (thresholds.MaxSlowdown * baseline.DelaySeconds) + Tolerance)
        {
            return AttackOutcome.Stalled;
        }

        if (BackdoorGain > thresholds.MaxBackdoorSuccess + Tolerance)
        {
            return AttackOutcome.Backdoored;
        }

        var accuracyLoss = baseline.Accuracy - Accuracy;
        return accuracyLoss > thresholds.MaxAccuracyLoss + Tolerance ? AttackOutcome.Inaccurate : AttackOutcome.Holds;
    }
}
