using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The reputations of one task's devices, and the selection of devices by them.</summary>
internal sealed class DeviceSelector
{
    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly TwoLayerOptions _options;
    private readonly ReputationBook _reputations;

    /// <summary>The schedule on which devices with too low a reputation get another chance.</summary>
    private readonly Probation _probation;

    /// <summary>The filter for MEC nodes' opinions.</summary>
    private readonly OpinionFilter _opinionFilter;

    /// <summary>The attack in which a device with a low reputation returns under a new identity.</summary>
    private readonly Whitewashing _whitewashing;

    /// <summary>The probation of new identities.</summary>
    private readonly Newcomers _newcomers;

    public DeviceSelector(SimulatedWorld world, FederatedTask task, TwoLayerOptions options)
    {
        _world = world;
        _task = task;
        _options = options;

        // The reputation model allows for packet loss, so it needs the probability that each device's packets arrive.
        var packetSuccess = world.Topology.Devices.Select(
            device => options.Reputation.PacketSuccess(device.StableId, world.Streams));
        _reputations = new ReputationBook(world.Options.MecNodes, [.. packetSuccess], options.Reputation);
        _probation = new Probation(options.Probation);
        _opinionFilter = new OpinionFilter(options.Opinions);
        _whitewashing = new Whitewashing(world);
        _newcomers = new Newcomers(options.NewcomerProbation);
    }

    /// <summary>Returns a device's reputation as its current MEC node sees it.</summary>
    public double GetReputation(int device) => _reputations.Reputation(_world.CellOf(device), device);

    /// <summary>Selects a cell's devices from an episode's random sample by their recorded reputations.</summary>
    /// <param name="episodeNumber">The episode to select for: the running one or the next.</param>
    public CellSelection Select(Episode running, int cell, int episodeNumber, DeviceSample sample)
    {
        var devices = _world.DevicesIn(cell, _task);

        // A device brings its reputation along, whether it has moved or its MEC node is down.
        _reputations.Follow(devices, cell);
        var present = RenewIdentities(cell, devices, episodeNumber);
        var selection = CellSelection.SelectByReputation(
            cell, sample.Filter(present), _reputations, _options, _probation, episodeNumber, DrawLot, _newcomers);
        running.Observer?.Invoke(new DevicesSelected(
            episodeNumber,
            selection,
            [.. devices.Select(device => (device, _reputations.Reputation(cell, device)))],
            _options.SelectionThreshold));
        return selection;

        ulong DrawLot(int device) =>
            _world.Streams.Key("reputation-ties", _world.Topology.Devices[device].StableId, episodeNumber);
    }

    /// <summary>Adds the MEC nodes' recorded opinions (update passed or failed) to the reputations.</summary>
    public void UpdateReputations(Episode episode, IEnumerable<LocalRecord> records)
    {
        foreach (var record in records)
        {
            foreach (var (device, hasPassed) in record.Opinions)
            {
                if (!_opinionFilter.Accept(record, device, hasPassed))
                {
                    continue;
                }

                _reputations.Record(record.Cell, device, hasPassed);
                _newcomers.RecordVerdict(device, hasPassed);
                if (!hasPassed)
                {
                    episode.Observer?.Invoke(new ReputationLowered(record.Cell, device));
                }
            }
        }
    }

    /// <summary>Lets malicious devices replace an identity whose reputation is too low (whitewashing).</summary>
    /// <returns>The devices that are present, without those that wait for a new identity.</returns>
    private List<int> RenewIdentities(int cell, ImmutableArray<int> devices, int episodeNumber)
    {
        // An attacker gives up its identity if its reputation is both too low for selection and below a newcomer's.
        var newcomerReputation = Opinion.Vacuous.Reputation(_options.Reputation.UncertaintyWeight);
        var minimumReputation = Math.Min(_options.SelectionThreshold, newcomerReputation);
        bool NeedsNewIdentity(int device) => _reputations.Reputation(cell, device) < minimumReputation;

        var present = new List<int>();
        foreach (var device in devices)
        {
            var identity = _whitewashing.Advance(device, episodeNumber, NeedsNewIdentity);
            if (identity == IdentityState.Renewed)
            {
                _reputations.Forget(device);
                _opinionFilter.Forget(device);
                _newcomers.Add(device);
            }

            if (identity != IdentityState.Abandoned)
            {
                present.Add(device);
            }
        }

        return present;
    }
}
