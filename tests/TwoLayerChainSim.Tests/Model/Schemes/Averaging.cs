using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A fake learning task with two parameters, so that tests can check averages directly.</summary>
internal sealed class Averaging : ILearningTask
{
    private readonly List<(int Episode, Trainee Trainee)> _trained = [];

    public int ParameterCount => 2;

    public GlobalModel InitialModel { get; } = GlobalModel.Of(0, [0, 0]);

    public double JudgingOperations(QualityCheck check, int updates) => 0;

    public int SamplesOf(int device) => 1;

    public double OperationsPerSample => 0;

    public LocalUpdate TrainCollected(GlobalModel model, CollectedData collected, int episode) =>
        LocalUpdate.Of(collected.MecNode, collected.Samples, [collected.MecNode, episode]);

    /// <summary>
    /// The devices that trained in an episode, each with the model that it held; null for the global one.
    /// </summary>
    public IEnumerable<(int Device, GlobalModel? Model)> Held(int episode) =>
        _trained.Where(trained => trained.Episode == episode)
            .Select(trained => (trained.Trainee.Device, trained.Trainee.Holds));

    public IReadOnlyList<LocalUpdate> Train(GlobalModel model, IReadOnlyList<Trainee> trainees, int episode)
    {
        _trained.AddRange(trainees.Select(trainee => (episode, trainee)));
        return [.. trainees.Select(trainee => LocalUpdate.Of(trainee.Device, 1, [trainee.Device, episode]))];
    }

    public bool[] Judge(
        QualityCheck check, int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int episode) =>
            [.. updates.Select(_ => true)];

    public LocalUpdate Join(int sender, IReadOnlyList<LocalUpdate> updates) => LocalUpdate.Of(
        sender, updates.Count, [updates.Sum(update => update.Delta![0]), updates.Sum(update => update.Delta![1])]);

    public AggregatedModel Aggregate(GlobalModel model, IReadOnlyList<LocalUpdate> updates) => new(
        GlobalModel.Of(
            model.Version + 1, [updates.Sum(update => update.Delta![0]), updates.Sum(update => update.Delta![1])]),
        [.. updates.Select(update => update.Device)]);

    public GlobalModel Average(IReadOnlyList<GlobalModel> models) => GlobalModel.Of(
        models[0].Version,
        [.. models[0].Parameters!.Select((_, i) => models.Average(model => model.Parameters![i]))]);

    public EvaluationResult? Evaluate(GlobalModel model) => null;
}
