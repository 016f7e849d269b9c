using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>Collects the knowledge that informed attackers have in one episode with real training.</summary>
/// <remarks>
/// An informed attacker knows the updates of other devices before it sends its own. This knowledge is an assumption
/// about the attackers. Getting it takes no simulated time.
/// </remarks>
/// <param name="model">The global model from which the updates start.</param>
/// <param name="updates">The updates of the task's devices that finish training, before any attack.</param>
/// <param name="isAttacker">Returns whether a device attacks in this episode.</param>
internal sealed class AttackerIntelligence(
    SimulatedWorld world,
    ILearningTask learning,
    GlobalModel model,
    int episode,
    IReadOnlyList<LocalUpdate> updates,
    Func<int, bool> isAttacker)
{
    /// <summary>The cell number under which the knowledge of all cells of the task is cached.</summary>
    private const int WholeTask = -1;

    private readonly TrainableParameters _trainable = world.Options.Learning.Trainable;
    private readonly Dictionary<int, AttackerKnowledge> _knowledgeByCell = [];
    private readonly Dictionary<int, float[]?> _referenceByCell = [];

    /// <summary>The answers of the user's attack by the attackers' ids.</summary>
    private readonly Dictionary<int, (float[] Update, bool IsShared)> _answers = [];

    /// <summary>The check that the attackers' updates must pass.</summary>
    public QualityCheck Check { get; init; }

    /// <summary>Returns the input of an informed attack.</summary>
    /// <param name="own">The update that the attacker has trained.</param>
    /// <param name="validatingCell">The cell whose clean samples will validate the attacker's update.</param>
    public InformedAttacker Inform(LocalUpdate own, int validatingCell, RandomStream stream)
    {
        var quality = world.Options.Aggregation.Quality;

        // Only RealLearning gives access to samples and a reference. Any other ILearningTask yields neither.
        var attacker = new InformedAttacker(ToKnownUpdate(own), GetKnowledge(own.Device), world.Options.Attacks, stream)
        {
            ReadSamples = () => (learning as RealLearning)?.ReadSamples(own.Device) ?? [],
            GetReference = () => GetReference(validatingCell),
            GetCreditVector = () => (learning as RealLearning)?.Histories?.GetCreditVector(own.Device, episode),
            AskProgram = () => AskProgram((RealLearning)learning, own.Device, stream),
            MinimumCosine = quality.ReferenceThreshold,
            MaximumNormRatio = quality.NormBound * ComputeWidening(own.Samples),
        };
        var noise = (learning as RealLearning)?.Origins.GetNoise(own) ?? default;
        return noise.Deviation > 0 ? AllowForNoise(attacker, noise) : attacker;
    }

    /// <summary>Widens the bounds that an attacker knows, as the check does for privacy noise.</summary>
    private static InformedAttacker AllowForNoise(InformedAttacker attacker, NoiseAllowance noise)
    {
        var reference = attacker.GetReference() ?? [];
        var referenceNorm = Math.Sqrt(PortableMath.Dot(reference, reference));
        if (referenceNorm == 0)
        {
            return attacker;
        }

        var signalBound = attacker.MaximumNormRatio * referenceNorm;
        var maximumLength = noise.GetMaximumLength(signalBound, reference.Length);

        // The least cosine depends on the length, so it is that of the length which the built-in attack sends.
        var length = InformedAttacks.NormShare * maximumLength;
        var projection = noise.GetMinimumProjection(attacker.MinimumCosine, length, reference.Length);
        return attacker with
        {
            MinimumCosine = Math.Max(-1, projection / length),
            MaximumNormRatio = maximumLength / referenceNorm,
            SignalShare = signalBound / maximumLength,
        };
    }

    /// <summary>Returns the factor by which an overstated number of samples widens the check's norm bound.</summary>
    private double ComputeWidening(double claimedSamples)
    {
        double GetAllowance(double samples) =>
            ReferenceCheck.GetAllowance(samples, Math.Max(1, world.Options.Learning.ValidationSamples));
        return GetAllowance(claimedSamples) / GetAllowance(claimedSamples / world.Options.Attacks.OverstatedSamples);
    }

    /// <summary>Returns one attacker's update. The program is called once for all who share their knowledge.</summary>
    private float[] AskProgram(RealLearning task, int attacker, RandomStream stream)
    {
        if (!_answers.ContainsKey(task.Ids[attacker]))
        {
            KnownUpdate[] Rename(IEnumerable<KnownUpdate> known) =>
                [.. known.Select(one => one with { Device = task.Ids[one.Device] }).OrderBy(one => one.Device)];

            var (knowledge, cell) = (GetKnowledge(attacker), GetScope(attacker));
            var accomplices = Rename(knowledge.Accomplices);
            var renamed = new AttackerKnowledge(knowledge.GlobalModel, Rename(knowledge.Honest), accomplices);
            var random = world.Streams.Stream("program-attack", attacker, episode);
            var rows = task.OwnAttack!(new(renamed, episode, Site: cell == WholeTask ? null : cell, model, random));
            var isCommon = rows.Length < accomplices.Length;
            foreach (var (index, accomplice) in accomplices.Index())
            {
                _answers[accomplice.Device] = (rows[isCommon ? 0 : index], isCommon);
            }
        }

        // The reference check would reject all but one of equal updates, so these get the built-in attacks' disguise.
        var (update, isShared) = _answers[task.Ids[attacker]];
        return isShared && Check == QualityCheck.Reference
            ? InformedAttacks.Disguise(InformedAttacks.Widen(update), stream)
            : [.. update];
    }

    private int GetScope(int attacker) =>
        world.Options.Attacks.Knowledge == AttackerScope.Cell ? world.CellOf(attacker) : WholeTask;

    private KnownUpdate ToKnownUpdate(LocalUpdate update) =>
        new(update.Device, update.Samples, _trainable.Select(update.Delta!));

    private AttackerKnowledge GetKnowledge(int attacker)
    {
        var cell = GetScope(attacker);
        if (!_knowledgeByCell.TryGetValue(cell, out var knowledge))
        {
            var known = updates.Where(update => cell == WholeTask || world.CellOf(update.Device) == cell);
            var byRole = known.Select(ToKnownUpdate).ToLookup(update => isAttacker(update.Device));
            knowledge = new AttackerKnowledge(
                _trainable.Select(model.Parameters!), honest: [.. byRole[false]], accomplices: [.. byRole[true]]);
            _knowledgeByCell.Add(cell, knowledge);
        }

        return knowledge;
    }

    private float[]? GetReference(int cell)
    {
        if (!_referenceByCell.TryGetValue(cell, out var reference))
        {
            var whole = (learning as RealLearning)?.TrainReference(cell, model, episode);
            reference = whole is null ? null : _trainable.Select(whole);
            _referenceByCell.Add(cell, reference);
        }

        return reference;
    }
}
