using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The former name of <see cref="Participation"/>, kept for compatibility. Every member forwards to the member of the
/// same name in that class, where it is documented.
/// </summary>
[Obsolete("Use Participation.")]
public sealed class Engagements
{
    private readonly Participation _participation;

    internal Engagements(Participation participation) => _participation = participation;

    public IReadOnlyList<DeviceTerms> Agree(
        IReadOnlyList<int> devices, Func<int, double> consensusCycles, Func<int, double>? reputation = null) =>
        _participation.Agree(devices, consensusCycles, reputation);

    public bool Abstains(int device) => _participation.Abstains(device);
    public bool IsLate(int device) => _participation.IsLate(device);
    public bool IsOut(int device) => _participation.IsOut(device);
    public double CyclesTrained(int device) => _participation.CyclesTrained(device);
    public SimDuration TrainingTime(int device) => _participation.TrainingTime(device);
    public double TrainingHz(int device) => _participation.TrainingHz(device);
    public double ConsensusHz(int device) => _participation.ConsensusHz(device);
    public double ProcessingFactor(int device) => _participation.ProcessingFactor(device);
    public double Cycles(double operations) => _participation.Cycles(operations);
    public ImmutableArray<Transaction> Payments(EpisodeWork work) => _participation.Payments(work);
}
