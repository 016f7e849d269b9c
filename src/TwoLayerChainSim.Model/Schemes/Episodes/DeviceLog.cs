using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>What the steps of one episode note about single devices, for rules and for reports.</summary>
/// <param name="timesArrivals">False if no rule reads the arrivals, which are many.</param>
internal sealed class DeviceLog(bool timesArrivals)
{
    /// <summary>The model from which the episode's updates start.</summary>
    public GlobalModel? Model { get; set; }

    /// <summary>The recorded verdicts: true for an update that passed.</summary>
    public Dictionary<int, bool> Verdicts { get; set; } = [];

    public Dictionary<int, double> PeerScores { get; } = [];

    /// <summary>The end of each device's training; null if no rule reads it.</summary>
    public Dictionary<int, SimTime>? TrainedAt { get; } = timesArrivals ? [] : null;

    public Dictionary<int, SimTime> ArrivedAt { get; } = [];

    /// <summary>The devices that vote on a chain or score updates.</summary>
    public List<int> Voters { get; } = [];

    /// <summary>The devices that reputation or selection keeps out of the model.</summary>
    public HashSet<int> Excluded { get; } = [];

    /// <summary>The devices whose updates a local chain rejected, even if no global block records that.</summary>
    public List<int> RejectedLocally { get; } = [];

    /// <summary>The periods that <c>collection.deadline</c> limits; empty without measured rates.</summary>
    public List<DeadlineSpan> DeadlineSpans { get; } = [];

    public double? FindUploadSeconds(int device) =>
        ArrivedAt.TryGetValue(device, out var end) && TrainedAt!.TryGetValue(device, out var start)
            ? (end - start).TotalSeconds
            : null;

    public void NoteArrival(int device, SimTime now)
    {
        if (timesArrivals)
        {
            ArrivedAt[device] = now;
        }
    }
}
