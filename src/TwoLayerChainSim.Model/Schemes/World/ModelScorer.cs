using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The scoring of models for a user's rules in one episode. It takes no simulated time.</summary>
internal sealed class ModelScorer(SimulatedWorld world, FederatedTask task, int episode) : IModelScorer
{
    /// <summary>The MEC node whose validation samples are used; null for the task's first.</summary>
    private int? Cell { get; init; }

    /// <summary>The model whose statistics complete the scored ones; null if they have their own.</summary>
    private float[]? Statistics { get; init; }

    public ModelScorer MoveTo(int cell) => new(world, task, episode) { Cell = cell };

    /// <summary>Returns a scorer of models that have only their trainable parameters.</summary>
    public ModelScorer CompleteWith(float[] model) => new(world, task, episode) { Statistics = model };

    /// <summary>Scores a model on the validation samples of a MEC node.</summary>
    public EvaluationResult Score(float[] model)
    {
        model = Complete(model);
        return GetLearning(model).ScoreAt(Cell ?? task.Cells[0], model);
    }

    /// <summary>Scores a model on the samples of each device, as that device would train on them now.</summary>
    public EvaluationResult[] Score(float[] model, IEnumerable<int> ids)
    {
        model = Complete(model);
        var learning = GetLearning(model);
        var numbers = world.DevicesOf(task).ToDictionary(device => task.Book[device].Id);
        return [.. ids.Select(id => numbers.TryGetValue(id, out var device)
            ? learning.ScoreOn(new Trainee(device) { Behaves = !Strikes(device) }, model)
            : throw new ArgumentException($"score got the id {id}, which no device of this task has"
                + (id < 0 ? "; a negative id stands for the mean of a site" : "")))];
    }

    private float[] Complete(float[] model) =>
        Statistics is null ? model : world.Options.Learning.Trainable.Replace(Statistics, model);

    private bool Strikes(int device) => world.IsMalicious[device] && world.Options.Attacks.StrikesIn(
        episode, task.Book.ReputationRule is null ? null : task.Book[device].Reputation);

    private RealLearning GetLearning(float[] model)
    {
        var learning = task.Learning as RealLearning
            ?? throw new ArgumentException("this run does not train, so no model can be scored");
        var size = learning.InitialModel.Parameters!.Length;
        return model.Length == size
            ? learning
            : throw new ArgumentException($"score got {model.Length} parameters; the model has {size}");
    }
}
