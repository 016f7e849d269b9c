using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The former name of <see cref="Participation"/>.</summary>
[Obsolete("Use Participation.")]
public sealed class Engagements
{
    private readonly Participation _same;

    internal Engagements(Participation same) => _same = same;

    public IReadOnlyList<DeviceTerms> Agree(
        IReadOnlyList<int> devices, Func<int, double> consensusCycles, Func<int, double>? reputation = null) =>
        _same.Agree(devices, consensusCycles, reputation);

    public bool Abstains(int device) => _same.Abstains(device);
    public bool IsLate(int device) => _same.IsLate(device);
    public bool IsOut(int device) => _same.IsOut(device);
    public double CyclesTrained(int device) => _same.CyclesTrained(device);
    public SimDuration TrainingTime(int device) => _same.TrainingTime(device);
    public double TrainingHz(int device) => _same.TrainingHz(device);
    public double ConsensusHz(int device) => _same.ConsensusHz(device);
    public double ProcessingFactor(int device) => _same.ProcessingFactor(device);
    public double Cycles(double operations) => _same.Cycles(operations);
    public ImmutableArray<Transaction> Payments(EpisodeWork work) => _same.Payments(work);
}
