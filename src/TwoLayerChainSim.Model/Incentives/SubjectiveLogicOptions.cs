using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>Parameters of the reputation model of Kang et al. 2019 (multi-weight subjective logic), Table II.</summary>
/// <remarks>
/// A task publisher rates devices by its interactions with them. An interaction is one update of a device: positive if
/// accepted, negative if rejected. A time slot is a fixed number of consecutive interactions. Each slot gives an
/// opinion made of belief, disbelief and uncertainty; the uncertainty is the probability of packet loss. A reputation
/// is the belief plus a share of the uncertainty.
/// </remarks>
public sealed record SubjectiveLogicOptions
{
    private const string Kang = "Kang 2019, Table II";

    [Setting("Weight of a positive interaction; a negative one weighs 1 minus this", Kang, 0, 1, Name = "kappa")]
    public double PositiveWeight { get; init; } = 0.4;

    /// <summary>Weight η of a negative interaction.</summary>
    public double NegativeWeight => 1 - PositiveWeight;

    // Kappa is the key of PositiveWeight. It weighs positive against negative interactions within a slot. A slot with
    // one update has only one kind, so kappa then has no effect.
    [Setting("Checked updates per device and time slot; kappa matters only from 2 up",
        "[P] Kang 2019 measures slots in time", 1, 10_000)]
    public int SlotInteractions { get; init; } = 1;

    [Setting("Share a of the uncertainty that counts as belief", Kang, 0, 1)]
    public double UncertaintyWeight { get; init; } = 0.5;

    // Old opinions fade: with each later slot, the weight of a slot's opinion is multiplied by this factor.
    [Setting("Weight z of a slot relative to the next one", Kang, 0, 1)]
    public double Freshness { get; init; } = 0.8;

    [Setting("Maximum rise of a reputation per accepted update; a small value makes reputation slow to gain",
        "[P] Kang 2019 has no limit", 0, 1)]
    public double MaxGain { get; init; } = 1;

    [Setting("Weight of a slot of rejected updates relative to one of accepted updates; above 1, reputation is quick "
        + "to lose",
        "[P] Kang 2019 weighs slots equally", 1, 1000)]
    public double RejectionWeight { get; init; } = 1;

    [Setting("Lowest packet success probability; each device draws its own uniformly", Kang, 0, 1)]
    public double SuccessProbabilityMin { get; init; } = 0.8;

    [Setting("Highest packet success probability", Kang, 0, 1)]
    public double SuccessProbabilityMax { get; init; } = 1;

    /// <summary>The weighting of the opinions that other task publishers recommend.</summary>
    public Recommendations Recommendations { get; init; } = Recommendations.BySimilarity;

    /// <summary>Draws the probability that a packet of a device arrives.</summary>
    /// <param name="stableId">The device's identifier, which selects its random stream.</param>
    /// <param name="streams">The run's random streams; "packet-success" is used.</param>
    public double PacketSuccess(long stableId, RandomStreams streams) => SuccessProbabilityMin
        + ((SuccessProbabilityMax - SuccessProbabilityMin) * streams.Stream("packet-success", stableId).NextDouble());
}

/// <summary>The weighting of other publishers' opinions, Eq. (8) of Kang et al. 2019.</summary>
public enum Recommendations
{
    /// <summary>Weighted by the similarity of the two publishers' ratings: the paper's multi-weight logic.</summary>
    BySimilarity,

    /// <summary>All recommendations have the same weight.</summary>
    Equally,

    /// <summary>Recommendations are ignored; a publisher uses only its own opinions.</summary>
    Ignored,
}
