namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The energy of some computations, and what they would take at each device's highest frequency.</summary>
internal readonly record struct ComputingEnergy(double Used, double AtFullSpeed)
{
    public ComputingEnergy Add(ComputingEnergy other) => new(Used + other.Used, AtFullSpeed + other.AtFullSpeed);
}
