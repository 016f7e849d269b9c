namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Parameters of the multi-weight subjective logic of Kang et al. 2019, Table II.</summary>
public sealed record SubjectiveLogicOptions
{
    private const string Kang = "Kang 2019, Table II";

    [Setting("Weight of a positive interaction; a negative one weighs 1 minus this", Kang, 0, 1, Name = "kappa")]
    public double PositiveWeight { get; init; } = 0.4;

    /// <summary>Weight η of a negative interaction.</summary>
    public double NegativeWeight => 1 - PositiveWeight;

    [Setting("Checked updates per device and time slot; kappa matters only from 2 up",
        "[P] Kang 2019 measures slots in time", 1, 10_000)]
    public int SlotInteractions { get; init; } = 1;

    [Setting("Share a of the uncertainty that counts as belief", Kang, 0, 1)]
    public double UncertaintyWeight { get; init; } = 0.5;

    [Setting("Weight z of a slot relative to the next one", Kang, 0, 1)]
    public double Freshness { get; init; } = 0.8;

    [Setting("Lowest packet success probability; each device draws its own uniformly", Kang, 0, 1)]
    public double SuccessProbabilityMin { get; init; } = 0.8;

    [Setting("Highest packet success probability", Kang, 0, 1)]
    public double SuccessProbabilityMax { get; init; } = 1;

    /// <summary>Whose recommendations count.</summary>
    public Recommendations Recommendations { get; init; } = Recommendations.BySimilarity;

    /// <summary>The probability with which packets of a device arrive.</summary>
    /// <param name="streams">The streams of the replication; "packet-success" is used.</param>
    public double PacketSuccess(long stableId, RandomStreams streams) => SuccessProbabilityMin
        + ((SuccessProbabilityMax - SuccessProbabilityMin) * streams.Stream("packet-success", stableId).NextDouble());
}

/// <summary>How the opinions of others are weighed, Eq. (8) of Kang et al. 2019.</summary>
public enum Recommendations
{
    /// <summary>By how alike they and the own opinions are: the multi-weight logic of the paper.</summary>
    BySimilarity,

    /// <summary>All the same.</summary>
    Equally,

    /// <summary>Not at all: own opinions only.</summary>
    Ignored,
}
