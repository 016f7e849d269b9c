using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>A program's aggregation rule and attack in one learning task of a run.</summary>
/// <param name="task">Index of the learning task within the run.</param>
/// <param name="world">The run's options, without attacks if its scheme ignores them.</param>
internal sealed class ProgramLearningRules(
    ReservedProcess reserved, ProgramRequests requests, WorldOptions world, int task, DeviceBook book)
{
    private float[]? _initialModel;

    private ModelScorer Scorer => (ModelScorer)book.Scorer!;

    /// <summary>Returns whether a run calls any of these rules.</summary>
    public static bool AreCalled(WorldOptions world) =>
        world.HasOwnAggregation || (world.Attacks.AsksProgram && world.Learning.ProgramFacts is { Attacks: true });

    public LearningMaterial AddTo(LearningMaterial material) => material with
    {
        OwnAggregation = world.HasOwnGlobalRule ? (model, updates) => Aggregate(site: null, model, updates) : null,
        OwnSiteAggregation = world.HasOwnSiteRule ? (site, model, updates) => Aggregate(site, model, updates) : null,
        OwnAttack = Attack,
    };

    private static Action<byte[]> AnswerWith(IModelScorer scorer, ProgramProcess process) => question =>
    {
        if (!ScoringQuestions.TryAnswer(process, question, scorer))
        {
            throw new RuleException("it can only ask for scores; read updates and losses in the other rules");
        }
    };

    private OwnAggregate Aggregate(int? site, GlobalModel model, IReadOnlyList<ModelUpdate> updates)
    {
        var (episode, place) = (model.Version + 1, site is null ? "" : $" at site {site}");
        var scorer = site is { } cell ? Scorer.MoveTo(cell) : Scorer;
        return Call($"aggregate{place}", episode, model, process =>
        {
            var result = requests.Aggregate(
                process, (reserved.Run, task, episode), model.Parameters!, updates, AnswerWith(scorer, process), site);
            var next = result.Parameters;
            return TensorPrimitives.IsFiniteAll<float>(next) || HasDiverged(model, updates.Select(one => one.Delta))
                ? result
                : throw process.CreateFailure(
                    $"aggregation of episode {episode}{place}", ProgramTrainer.DescribeNonFinite(next));
        });
    }

    private float[][] Attack(OwnAttackInput input) => Call("attack", input.Episode, input.Model, process =>
    {
        var activity = $"attack in episode {input.Episode}";
        var (model, honest, own) = (input.Knowledge.GlobalModel, input.Knowledge.Observed, input.Knowledge.Accomplices);
        ReadOnlyMemory<float>[] updates = [.. honest.Concat(own).Select(update => update.Parameters)];
        var named = world.Learning.ProgramFacts!.ReadsHonestIds ? own.Concat(honest) : own;
        int[] numbers =
        [
            reserved.Run, task, input.Episode, input.Site ?? -1, input.Random.NextInt(int.MaxValue), honest.Count,
            own.Count, .. named.Select(update => update.Device),
        ];
        byte[] header = [.. BitConverter.GetBytes(world.Attacks.UpdateStrength), .. ProgramRequests.Encode(numbers)];
        process.Send('K', activity, header, [model, .. updates]);

        var scorer = Scorer.CompleteWith(input.Model.Parameters!);
        var answer = process.ReceiveAnswer('K', activity, AnswerWith(scorer, process));
        var rowBytes = (long)model.Length * sizeof(float);
        if (answer.Length != rowBytes && answer.Length != rowBytes * own.Count)
        {
            throw process.CreateFailure(
                activity, $"it answered {answer.Length} bytes; {rowBytes} are right for all attackers, or for each");
        }

        float[][] rows = [.. MemoryMarshal.Cast<byte, float>(answer).ToArray().Chunk(model.Length)];
        var invalid = rows.FirstOrDefault(row => !TensorPrimitives.IsFiniteAll<float>(row));
        if (invalid is null || HasDiverged(input.Model, updates))
        {
            return rows;
        }

        // The sample deviation of a single row is the usual cause.
        var given = honest.Count == 1 ? "1 row" : $"{honest.Count} rows";
        throw new RuleException($"{ProgramTrainer.DescribeNonFinite(invalid)}; it got {given}");
    });

    private T Call<T>(string name, int episode, GlobalModel model, Func<ProgramProcess, T> request)
    {
        _initialModel ??= model.Parameters;
        try
        {
            return reserved.Request(request);
        }
        catch (Exception failure) when (failure is RuleException or ArgumentException)
        {
            throw RuleCalls.Fail(name, episode, failure.Message);
        }
    }

    /// <summary>Returns whether a rule's input has diverged under attack, so that any result is acceptable.</summary>
    private bool HasDiverged(GlobalModel model, IEnumerable<ReadOnlyMemory<float>> updates) =>
        Divergence.IsPossible(world)
        && updates.Prepend(model.Parameters).Any(vector => Divergence.IsReached(vector.Span, _initialModel));
}
