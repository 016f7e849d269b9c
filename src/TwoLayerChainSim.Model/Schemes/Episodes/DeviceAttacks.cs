using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What the malicious devices of a task do in one episode.</summary>
/// <param name="previous">Updates of the episode before, by device.</param>
/// <param name="activity">The counter of the devices that attack in this run.</param>
internal sealed class DeviceAttacks(
    SimulatedWorld world, int episode, IReadOnlyDictionary<int, LocalUpdate> previous, ActivityCounter activity)
{
    private readonly AttackOptions _options = world.Options.Attacks;
    private readonly HashSet<int> _striking = [];
    private readonly Dictionary<int, SimDuration> _waits = [];

    /// <summary>Those who take part decide whether they strike: as soon as they are trusted enough.</summary>
    /// <param name="reputation">Recorded reputation of a device; null where none is recorded.</param>
    public void Decide(IEnumerable<int> devices, Func<int, double>? reputation)
    {
        foreach (var device in devices)
        {
            if (world.IsMalicious[device] && (reputation is null || reputation(device) >= _options.StrikeReputation))
            {
                _striking.Add(device);
                activity.AddAttacker(device);
            }
        }
    }

    /// <summary>True for a malicious device that tampers in this episode.</summary>
    public bool Strikes(int device) => _striking.Contains(device);

    /// <summary>
    /// How long a lazy device waits, instead of training, until it has heard the others whom it copies; null for one that trains.
    /// </summary>
    public SimDuration? Waits(int device) => _waits.TryGetValue(device, out var wait) ? wait : null;

    /// <summary>The updates that are sent, by device; some may be missing.</summary>
    /// <param name="updates">The updates as they were computed.</param>
    /// <param name="trainingTime">How long a device trains.</param>
    public IReadOnlyList<LocalUpdate> Tamper(IReadOnlyList<LocalUpdate> updates, Func<int, SimDuration> trainingTime) =>
        _options.UpdateAttack == LearningAttack.None.Name || _options.UpdateStrength == 0
            ? updates
            : [.. updates.Select(update => Strikes(update.Device) ? Tamper(update, updates, trainingTime) : update).OfType<LocalUpdate>()];

    private LocalUpdate? Tamper(LocalUpdate update, IReadOnlyList<LocalUpdate> updates, Func<int, SimDuration> trainingTime)
    {
        activity.AddUpdateFalsifier(update.Device);
        var attack = MisbehaviourCatalog.FindAttack(_options.UpdateAttack);
        LocalUpdate[] others = !attack.NeedsOthers ? [] :
            [.. updates.Where(other => !Strikes(other.Device) && world.CellOf(other.Device) == world.CellOf(update.Device))];
        var heard = others.MinBy(other => trainingTime(other.Device));
        if (heard is not null)
        {
            _waits[update.Device] = others.Max(other => trainingTime(other.Device));
        }

        var sent = attack.Update!(new(
            update.Delta ?? [],
            previous.GetValueOrDefault(update.Device)?.Delta ?? update.Delta ?? [],
            heard?.Delta,
            _options.UpdateStrength,
            world.Streams.Stream("update-tampering", update.Device, episode)));
        return sent is null ? null : update.Delta is null ? update : LocalUpdate.Of(update.Device, update.Samples, sent);
    }
}
