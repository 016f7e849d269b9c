using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The selection of one task's devices in each cell, and the verdicts behind their reputations.</summary>
internal sealed class DeviceSelector
{
    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly TwoLayerOptions _options;
    private readonly SubjectiveLogicRule _subjectiveLogic;
    private readonly ThresholdRule _threshold;
    private readonly OpinionFilter _opinionFilter;

    /// <summary>The probation of new identities.</summary>
    private readonly Newcomers _newcomers;

    public DeviceSelector(SimulatedWorld world, FederatedTask task, TwoLayerOptions options)
    {
        (_world, _task, _options) = (world, task, options);
        _subjectiveLogic = new SubjectiveLogicRule(world, options.Reputation);
        _threshold = new ThresholdRule(options, DrawLot);
        _opinionFilter = new OpinionFilter(options.Opinions);
        _newcomers = new Newcomers(options.NewcomerProbation);
        task.Book.ReputationRule = task.Book.Own.Reputation ?? _subjectiveLogic;
        task.Book.InitialReputation = Opinion.Vacuous.Reputation(options.Reputation.UncertaintyWeight);
    }

    /// <summary>Selects the devices of each cell from an episode's random sample.</summary>
    /// <param name="number">The episode to select for: the running one or the next.</param>
    public Dictionary<int, CellSelection> Select(Episode running, int number, GlobalModel model)
    {
        var own = running.SelectByOwnRule(number, model, Forget);
        if (own?.Voters?.Except(own.Trainers).ToArray() is [var idle, ..])
        {
            throw RuleCalls.Fail(
                "select", number, $"device {_task.Book[idle].Id} votes but does not train; in two-layer, voters train");
        }

        running.Log.Excluded.UnionWith(
            number == running.Number ? _world.DevicesOf(_task).Where(device => !IsTrusted(device)) : []);
        return _task.Cells.ToDictionary(cell => cell, cell => SelectInCell(running, cell, number, own));
    }

    /// <summary>Adds the MEC nodes' recorded opinions (update passed or failed) to the reputations.</summary>
    public void UpdateReputations(Episode episode, IEnumerable<LocalRecord> records)
    {
        var verdicts = new Dictionary<int, bool>();
        foreach (var record in records)
        {
            foreach (var (device, hasPassed) in record.Opinions)
            {
                if (!_opinionFilter.Accept(record, device, hasPassed))
                {
                    continue;
                }

                verdicts[device] = hasPassed;
                _newcomers.RecordVerdict(device, hasPassed);
                if (!hasPassed)
                {
                    episode.Observer?.Invoke(new ReputationLowered(record.Cell, device));
                }
            }
        }

        episode.RateDevices(verdicts);
    }

    /// <param name="own">The choice of the user's rule, which replaces threshold and probation; null for none.</param>
    private CellSelection SelectInCell(Episode running, int cell, int number, SelectedDevices? own)
    {
        var devices = _world.DevicesIn(cell, _task);
        var chosen = own ?? ChooseByThreshold(running, devices, number);
        var trainers = devices.Where(chosen.Trainers.Contains).OrderBy(device => DrawLot(device, number));
        var selection =
            CellSelection.SeatVoters(trainers, chosen.Voters, _options.LocalCommittee, GetReputation, IsTrusted);
        selection = own is null ? selection with { Idle = [.. chosen.PassedOver.Where(IsTrusted).Order()] } : selection;
        running.Observer?.Invoke(new DevicesSelected(
            number, selection, [.. devices.Select(one => (one, GetReputation(one)))], _options.SelectionThreshold));
        return selection;
    }

    private SelectedDevices ChooseByThreshold(Episode running, ImmutableArray<int> devices, int number)
    {
        // An attacker gives up its identity if its reputation is both too low for selection and below a newcomer's.
        var minimum = Math.Min(_options.SelectionThreshold, _task.Book.InitialReputation);
        var present = running.RenewIdentities(devices, number, device => GetReputation(device) < minimum, Forget);
        var sample = running.GetSample(number);
        return RuleCalls.CallForChoice(
            running.Observe("select", number, sample.Filter(present), work: null, running.Log.Verdicts), _threshold);
    }

    private bool IsTrusted(int device) => _task.Book.Own.Selection is not null
        || (GetReputation(device) >= _options.SelectionThreshold && !_newcomers.IsOnProbation(device));

    private double GetReputation(int device) => _task.Book[device].Reputation;

    private ulong DrawLot(int device, int episode) =>
        _world.Streams.Key("reputation-ties", _world.Topology.Devices[device].StableId, episode);

    private void Forget(int device)
    {
        _subjectiveLogic.Forget(device);
        _opinionFilter.Forget(device);
        _newcomers.Add(device);
    }
}
