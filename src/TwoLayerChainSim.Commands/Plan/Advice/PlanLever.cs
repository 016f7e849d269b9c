using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>A lever, such as the size of the model, with the values to try.</summary>
/// <param name="Name">The identifier in tables, such as <c>compression</c>.</param>
/// <param name="Steps">The values as changes to the scenario, from the slowest episodes to the fastest.</param>
internal sealed record PlanLever(string Name, ImmutableArray<PlanVariation> Steps)
{
    /// <summary>Whether the change can affect the accuracy of the model.</summary>
    public bool AffectsLearning { get; init; } = true;

    /// <summary>Whether the steps replace the design by the other chain.</summary>
    public bool SwitchesChain { get; init; }

    /// <summary>
    /// The share of updates that a step must keep, relative to the runs without any change. It stops a step from
    /// meeting the deadline by dropping most updates. The default, 0, sets no such limit.
    /// </summary>
    public double MinUpdateShare { get; init; }

    /// <summary>Returns a lever that makes a second change in every step.</summary>
    public PlanLever CombineWith(SecondChange second) => this with
    {
        Name = $"{Name}+{second.LeverName}",
        Steps = [.. Steps.Select(step => step.Add(second.Step))],
        AffectsLearning = true,
        MinUpdateShare = MinUpdateShare * second.UpdateShare,
    };
}

/// <summary>A fixed step of one lever that is added to other levers if they do not suffice alone.</summary>
/// <param name="UpdateShare">The share of the updates that the step keeps.</param>
internal sealed record SecondChange(string LeverName, PlanVariation Step, double UpdateShare);

/// <summary>The strength of the evidence that a step of a <see cref="PlanLever"/> meets the deadline.</summary>
internal enum LeverStatus
{
    /// <summary>No useful step meets the deadline reliably.</summary>
    Insufficient,

    /// <summary>A few runs met the deadline.</summary>
    Estimated,

    /// <summary>The step meets all targets with 95 % confidence.</summary>
    Confirmed,
}

/// <summary>The outcome of the search along one lever.</summary>
/// <param name="StepIndex">The step that meets the deadline or, if none does, the last step that was tried.</param>
/// <param name="Samples">The runs on which the status rests.</param>
internal sealed record LeverResult(
    PlanLever Lever, int StepIndex, LeverStatus Status, ImmutableArray<PlanSample> Samples)
{
    public PlanVariation Step => Lever.Steps[StepIndex];

    /// <summary>True for an estimate that leaves too little room to be advised without a test.</summary>
    public bool IsCloseCall { get; init; }

    public bool IsAdvisable => Status != LeverStatus.Insufficient && !IsCloseCall;
}
