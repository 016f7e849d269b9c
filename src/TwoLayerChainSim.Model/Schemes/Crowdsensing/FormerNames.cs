using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>The former name of <see cref="SubmissionValidator"/>.</summary>
[Obsolete("Use SubmissionValidator.")]
public sealed class UpdateIntake(KeyRing keys, int task, int round, ImmutableArray<int> registered)
    : SubmissionValidator(keys, task, round, registered);
