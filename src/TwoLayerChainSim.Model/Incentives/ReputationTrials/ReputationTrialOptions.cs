namespace TwoLayerChainSim.Model.Incentives.ReputationTrials;

/// <summary>
/// Settings of the reputation experiment of Kang et al. 2019 (Table II and Sec. VII-A), in which publishers give weekly
/// tasks to honest, low-quality and label-flipping workers.
/// </summary>
internal sealed record ReputationTrialOptions
{
    internal const int Publishers = 20;
    internal const int Workers = 100;
    private const int LowQualityWorkers = 8;
    private const int LabelFlippers = 2;

    /// <summary>Number of publishers that report the opposite of what they saw.</summary>
    internal const int CompromisedPublishers = 5;

    /// <summary>
    /// Minimum probability that a worker's packet arrives. Each worker's probability is drawn uniformly between this
    /// value and 1.
    /// </summary>
    internal const double SuccessProbabilityMin = 0.8;

    /// <summary>
    /// Probability that the update check rejects the update of a low-quality worker. The value is this project's
    /// assumption.
    /// </summary>
    private const double LowQualityRejection = 0.5;

    /// <summary>
    /// Number of weeks, at least 1; a week is one time slot of the reputation model. The paper gives no number; default
    /// 20.
    /// </summary>
    public int Weeks { get; init; } = 20;

    /// <summary>Minimum number of tasks of a worker for a publisher in a week, at least 1.</summary>
    public int TasksMin { get; init; } = 15;

    /// <summary>
    /// Maximum number of tasks of a worker for a publisher in a week, at least <see cref="TasksMin"/>.
    /// </summary>
    public int TasksMax { get; init; } = 30;

    /// <summary>First week, from 1, in which label flippers flip; before they are honest. Default 1.</summary>
    public int FlipsFrom { get; init; } = 1;

    /// <summary>Last week in which label flippers flip; after it they are honest. Default: to the end.</summary>
    public int FlipsUntil { get; init; } = int.MaxValue;

    /// <summary>
    /// Probability that a flipper misbehaves in a task of a week in which it flips, [0, 1]. Paper: 0.8.
    /// </summary>
    public double FlipProbability { get; init; } = 0.8;

    /// <summary>
    /// Probability that the update check rejects the update of an honest worker, [0, 1]. The default, 0.02, is this
    /// project's assumption.
    /// </summary>
    public double HonestRejection { get; init; } = 0.02;

    /// <summary>Reputation below which a worker is given no tasks, [0, 1]; 0 selects every worker.</summary>
    /// <remarks>
    /// Every worker starts with the reputation 0.5. The paper starts unreliable workers at 0.49 instead. The default
    /// threshold of 0.5 would then exclude them from the beginning.
    /// </remarks>
    public double SelectionThreshold { get; init; } = 0.5;

    /// <summary>
    /// The setting of the paper's Fig. 3, where reputation is lost and regained: all workers are selected, and label
    /// flippers attack in weeks 7 to 10.
    /// </summary>
    public static ReputationTrialOptions OnAndOff { get; } =
        new() { SelectionThreshold = 0, FlipsFrom = 7, FlipsUntil = 10 };

    /// <summary>
    /// Returns the group of a worker: honest workers have the lowest numbers, label flippers the highest.
    /// </summary>
    /// <param name="worker">Number of the worker, from 0.</param>
    internal static WorkerGroup GetGroup(int worker) => worker switch
    {
        >= Workers - LabelFlippers => WorkerGroup.LabelFlipper,
        >= Workers - LabelFlippers - LowQualityWorkers => WorkerGroup.LowQuality,
        _ => WorkerGroup.Honest,
    };

    /// <summary>Returns the probability that an update of a worker of this group is rejected.</summary>
    /// <param name="week">Week, from 1.</param>
    internal double GetRejectionProbability(WorkerGroup group, int week) => group switch
    {
        WorkerGroup.LowQuality => LowQualityRejection,
        WorkerGroup.LabelFlipper when week >= FlipsFrom && week <= FlipsUntil => FlipProbability,
        _ => HonestRejection,
    };
}
