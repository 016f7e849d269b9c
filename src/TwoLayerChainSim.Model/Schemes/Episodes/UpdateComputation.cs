using System.ComponentModel;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The two steps of <see cref="Episode.ComputeUpdates"/>: who takes part, and what each sends.</summary>
internal sealed class UpdateComputation(
    Episode episode, GlobalModel model, Func<int, double>? reputation, QualityCheck? check)
{
    private readonly SimulatedWorld _world = episode.World;
    private readonly FederatedTask _task = episode.Task;
    private readonly DeviceAttacks _attacks = episode.Attacks;

    private Func<int, double>? Reputation =>
        reputation ?? (_task.Book.ReputationRule is null ? null : device => _task.Book[device].Reputation);

    /// <summary>Returns the terms of the candidates that take part.</summary>
    public IReadOnlyList<DeviceTerms> Enlist(IReadOnlyList<int> devices, Func<int, double>? consensusCycles)
    {
        episode.Log.Model = model;
        var candidates = episode.Sample.Filter(devices)
            .Where(device => _world.CellOf(device) != CellularNetwork.Nowhere && HasCollector(device));
        return episode.Participation.Agree([.. candidates], consensusCycles ?? (_ => 0), Reputation);
    }

    /// <summary>Trains, adds privacy noise and watermarks, lets attackers tamper, and compresses.</summary>
    public IReadOnlyList<LocalUpdate> Compute(IReadOnlyList<DeviceTerms> participants)
    {
        ChooseAttackers(participants.Select(terms => terms.Device));
        episode.Minimum.SelectedUpdates = participants.Count;
        var malicious = participants.Count(terms => _world.IsMalicious[terms.Device]);
        episode.Counts = episode.Counts with { Selected = participants.Count, SelectedMalicious = malicious };
        var applied = check ?? _world.Options.Aggregation.Check;
        if (check is null)
        {
            // The default check may compare updates with a reference update, which the MEC nodes start to train now. A
            // scheme that passes its own check arranges this itself.
            episode.Processing.StartReferences(episode.MecNodesUp, applied);
        }

        var noise = new PrescribedNoise(_world.Options, _task, episode.Groups);
        var trainees = participants.Select(terms => new Trainee(terms.Device, terms.TrainingShare)
        {
            // A malicious device that does not attack in this episode behaves like an honest one.
            Behaves = _world.IsMalicious[terms.Device] && !_attacks.Strikes(terms.Device),
            Holds = episode.Copies.FindSubstitute(terms.Device),
        }).Select(trainee => noise.Prescribe(trainee, _attacks.OmitsNoise(trainee.Device)));
        var trained = _task.Learning.Train(model, [.. trainees], episode.Number);
        var prepared = SentUpdates.Prepare(_world, _task, episode.Number, applied, trained, _attacks.OmitsNoise);
        var sent = _attacks.Tamper(prepared, episode.Participation, _task.Learning, model, applied);
        sent = episode.Groups is null
            ? SentUpdates.Compress(_world, _task, episode.Number, sent)
            : SentUpdates.RoundForMasking(_world, _task, episode.Number, sent, episode.Groups, _attacks.Strikes);
        episode.Work = episode.Work with { Updates = sent };
        return sent;
    }

    private bool HasCollector(int device) => episode.Groups is not { } groups
        || (groups.Find(device) is { } group && (groups.HasServer || !episode.IsMissedBy(group.Collector)));

    private void ChooseAttackers(IEnumerable<int> devices)
    {
        // In a timing-only run, devices strike only if the scenario gives a rate at which attacks are detected.
        var mayStrike = model.Parameters is not null || _world.Options.Attacks.StrikesUntrained;
        if (mayStrike && _attacks.ObserveModels(episode.EarlierModel, model))
        {
            _attacks.ChooseAttackers(devices, Reputation);
        }

        if (_world.Options.Attacks is { SkipTraining: true } or { RidesFree: true })
        {
            foreach (var attacker in devices.Where(_attacks.Strikes))
            {
                episode.Participation.SkipTraining(attacker);
            }
        }
    }
}
