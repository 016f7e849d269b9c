using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The context that the steps of one local chain share during one episode.</summary>
/// <param name="Episode">The running episode.</param>
/// <param name="Selection">The devices of the cell that take part.</param>
/// <param name="Radio">The links among those devices and their MEC node.</param>
internal sealed record LocalRound(Episode Episode, CellSelection Selection, LocalRadio Radio)
{
    /// <summary>
    /// The devices that take part. Before validation, those whose updates are late are removed, and substitutes take
    /// their seats in the committee.
    /// </summary>
    public CellSelection Selection { get; set; } = Selection;

    /// <summary>True if an outage has interrupted the voters' download of the MEC node's reference.</summary>
    public bool LacksReference { get; set; }

    /// <summary>The selected devices that also validate updates and vote.</summary>
    public ImmutableArray<int> FullDevices => Selection.FullDevices;

    /// <summary>
    /// Index in <see cref="FullDevices"/> of the device whose turn it is. The turn rotates with each episode.
    /// That device leads the first view, unless the chain keeps an elected leader.
    /// </summary>
    public int LeaderIndex => Turn % FullDevices.Length;

    public int Turn => LeaderChoice.GetDeviceTurn(Episode.World, Episode.Number);
}
