using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The behaviour of a task's malicious devices in one episode.</summary>
/// <remarks>
/// A malicious device "strikes" when it actually attacks; it may behave honestly until it has earned enough reputation.
/// A lazy attacker does not train but copies the update of another device in its cell.
/// Attacks see and change only the trainable parameters, which are those that the defences compare.
/// </remarks>
/// <param name="previous">The previous episode's updates by device, for the attack that resends them.</param>
/// <param name="activity">The counter of the devices that attack in this run.</param>
internal sealed class DeviceAttacks(
    SimulatedWorld world, int episode, IReadOnlyDictionary<int, LocalUpdate> previous, ActivityCounter activity)
{
    private readonly AttackOptions _options = world.Options.Attacks;
    private readonly TrainableParameters _trainable = world.Options.Learning.Trainable;
    private readonly HashSet<int> _striking = [];
    private readonly Dictionary<int, SimDuration> _copyWaits = [];
    private float[] _globalChange = [];

    /// <summary>The cell whose clean samples validate all updates; null if each cell validates its own.</summary>
    public int? ValidatingCell { get; set; }

    /// <summary>Chooses the participants that strike, and lets those skip training whose attack needs none.</summary>
    public void Begin(
        GlobalModel? earlier, GlobalModel model, IEnumerable<int> devices, Func<int, double>? reputation,
        Participation participation)
    {
        // In a timing-only run, devices strike only if the scenario gives a rate at which attacks are detected.
        if ((model.Parameters is not null || _options.StrikesUntrained) && ObserveModels(earlier, model))
        {
            ChooseAttackers(devices, reputation);
        }

        foreach (var attacker in _options.SkipTraining || _options.RidesFree ? devices.Where(Strikes) : [])
        {
            participation.SkipTraining(attacker);
        }
    }

    /// <summary>Shows the attackers the global models of the previous episode and of this one.</summary>
    /// <returns>False if their attack needs a change of the model, and there was none.</returns>
    public bool ObserveModels(GlobalModel? earlier, GlobalModel current)
    {
        if (!_options.RidesFree || !MisbehaviourCatalog.FindAttack(_options.UpdateAttack).NeedsGlobalChange)
        {
            return true;
        }

        if (earlier?.Parameters is { } before && current.Parameters is { } after)
        {
            _globalChange = _trainable.Select([.. after.Zip(before, (now, then) => now - then)]);
        }

        return earlier is not null && earlier.Digest != current.Digest;
    }

    /// <summary>Determines the devices that strike: the malicious ones whose reputation is high enough.</summary>
    /// <param name="reputation">Returns a device's reputation; if null, every malicious device strikes.</param>
    public void ChooseAttackers(IEnumerable<int> devices, Func<int, double>? reputation)
    {
        foreach (var device in devices)
        {
            if (world.IsMalicious[device] && _options.StrikesIn(episode, reputation?.Invoke(device)))
            {
                _striking.Add(device);
                activity.AddAttacker(device);
            }
        }
    }

    /// <summary>Returns true for a malicious device that attacks in this episode.</summary>
    public bool Strikes(int device) => _striking.Contains(device);

    /// <summary>Returns true for an attacker that fills the room for privacy noise with its harmful update.</summary>
    public bool OmitsNoise(int device) => Strikes(device) && _options.UpdateStrength > 0
        && _options.UpdateAttack == InformedAttacks.WithinBounds.Name;

    /// <summary>
    /// Returns how long a lazy attacker waits to overhear the others' updates; null for a device that trains.
    /// </summary>
    public SimDuration? GetCopyWait(int device) => _copyWaits.TryGetValue(device, out var wait) ? wait : null;

    /// <summary>
    /// Returns the updates after the striking devices have falsified theirs. An attacker may also send no update.
    /// </summary>
    /// <param name="updates">The honestly computed updates.</param>
    /// <param name="participation">The duration of each device's training, and whether it finishes.</param>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="check">The check that the updates must pass.</param>
    public IReadOnlyList<LocalUpdate> Tamper(
        IReadOnlyList<LocalUpdate> updates,
        Participation participation,
        ILearningTask learning,
        GlobalModel model,
        QualityCheck check)
    {
        if (_options.OverstatedSamples > 1 && model.Parameters is not null)
        {
            updates = [.. updates.Select(update => Strikes(update.Device) ? OverstateSamples(update) : update)];
        }

        // A strength of 0 turns any attack on updates off.
        if (_options.UpdateAttack == LearningAttack.None.Name || _options.UpdateStrength == 0)
        {
            return updates;
        }

        var attack = MisbehaviourCatalog.FindAttack(_options.UpdateAttack);

        // The update of a device that drops out or is late never exists, so no attacker can know it.
        LocalUpdate[] finished = [.. updates.Where(update => !participation.GivesUp(update.Device))];
        var attackerKnowledge = new AttackerIntelligence(world, learning, model, episode, finished, Strikes)
        {
            Check = check,
        };
        return [.. updates.Select(update => Strikes(update.Device) ? Falsify(update) : update).OfType<LocalUpdate>()];

        // Returns the update that an attacker sends instead of its own, or null if it sends none.
        LocalUpdate? Falsify(LocalUpdate update)
        {
            activity.AddUpdateFalsifier(update.Device);
            var stream = world.Streams.Stream("update-tampering", update.Device, episode);
            var validatingCell = ValidatingCell ?? world.CellOf(update.Device);
            float[]? falsified;
            if (attack.InformedUpdate is not { } informedAttack)
            {
                falsified = attack.Update!(CreateInput(attack, update, finished, participation.TrainingTime, stream));
            }
            else if (participation.GivesUp(update.Device))
            {
                return update;
            }
            else
            {
                // An informed attack uses knowledge of the model and of other updates, which a timing-only run lacks.
                // The empty array lets such a run send the update unchanged; null would drop it.
                falsified = update.Delta is null
                    ? []
                    : informedAttack(attackerKnowledge.Inform(update, validatingCell, stream));
            }

            if (falsified is null)
            {
                return null;
            }

            // An update of a timing-only run has no content to replace.
            return update.Delta is null
                ? update
                : LocalUpdate.Of(update.Device, update.Samples, _trainable.Replace(update.Delta, falsified));
        }
    }

    private LocalUpdate OverstateSamples(LocalUpdate update) =>
        update with { Samples = update.Samples * _options.OverstatedSamples };

    /// <summary>
    /// Returns the input of an attack that is not informed, and records how long a lazy attacker waits.
    /// </summary>
    private HonestUpdate CreateInput(
        LearningAttack attack,
        LocalUpdate update,
        IReadOnlyList<LocalUpdate> updates,
        Func<int, SimDuration> trainingTime,
        RandomStream stream)
    {
        // Only a lazy attack needs the others' updates. The attacker listens until all honest devices in its cell have
        // finished training. It then sends a copy of the update that it heard first, which is the fastest device's.
        bool IsHonestNeighbour(LocalUpdate other) =>
            !Strikes(other.Device) && world.CellOf(other.Device) == world.CellOf(update.Device);
        LocalUpdate[] others = attack.NeedsOthers ? [.. updates.Where(IsHonestNeighbour)] : [];
        var overheard = others.MinBy(other => trainingTime(other.Device));
        if (overheard is not null)
        {
            _copyWaits[update.Device] = others.Max(other => trainingTime(other.Device));
        }

        var delta = update.Delta ?? [];
        var previousDelta = previous.GetValueOrDefault(update.Device)?.Delta ?? delta;
        var heard = overheard?.Delta is { } heardDelta ? _trainable.Select(heardDelta) : null;
        return new HonestUpdate(
            _trainable.Select(delta), _trainable.Select(previousDelta), heard, _options.UpdateStrength, stream)
        {
            GlobalChange = _globalChange,
        };
    }
}
