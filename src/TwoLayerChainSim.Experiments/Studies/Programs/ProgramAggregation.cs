using System.Numerics.Tensors;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>The aggregation of one run by a program's own rule.</summary>
/// <param name="isUnderAttack">Whether attacks, faults or privacy noise can corrupt the model in this run.</param>
internal sealed class ProgramAggregation(ReservedProcess reserved, ProgramRequests requests, bool isUnderAttack)
{
    private float[]? _initialModel;

    /// <summary>Returns the next global model of a learning task.</summary>
    /// <param name="task">Index of the learning task within the run.</param>
    public OwnAggregate Aggregate(int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates, IModelScorer scorer)
    {
        _initialModel ??= model.Parameters;
        try
        {
            return reserved.Request(process => AggregateAndValidate(process, task, model, updates, scorer));
        }
        catch (Exception failure) when (failure is RuleException or ArgumentException)
        {
            throw RuleCalls.Fail("aggregate", model.Version + 1, failure.Message);
        }
    }

    private OwnAggregate AggregateAndValidate(
        ProgramProcess process, int task, GlobalModel model, IReadOnlyList<ModelUpdate> updates, IModelScorer scorer)
    {
        void Answer(byte[] question)
        {
            if (!ScoringQuestions.TryAnswer(process, question, scorer))
            {
                throw new RuleException("it can only ask for scores; read updates and losses in the other rules");
            }
        }

        var episode = model.Version + 1;
        var result = requests.Aggregate(process, (reserved.Run, task, episode), model.Parameters!, updates, Answer);
        var next = result.Parameters;
        var isValid = TensorPrimitives.IsFiniteAll<float>(next)
            || HasDiverged(model.Parameters)
            || updates.Any(update => HasDiverged(update.Delta.Span));
        return isValid
            ? result
            : throw process.CreateFailure($"aggregation of episode {episode}", ProgramTrainer.DescribeNonFinite(next));
    }

    private bool HasDiverged(ReadOnlySpan<float> parameters) =>
        isUnderAttack && Divergence.IsReached(parameters, _initialModel);
}
