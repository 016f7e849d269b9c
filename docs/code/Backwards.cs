using TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Undoes what honest devices learn.</summary>
internal static class Backwards
{
    public static LearningAttack Entry { get; } = new("backwards", "The update times minus its strength", "docs")
    {
        Update = update => update.Parameters.Select(parameter => (float)(-update.Strength * parameter)).ToArray(),
    };
}
