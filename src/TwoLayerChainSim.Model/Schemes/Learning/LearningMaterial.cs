using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Learning.Training;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The result of a user's aggregation.</summary>
/// <param name="Dropped">True for each update that the rule left out; null if the rule does not say.</param>
internal sealed record OwnAggregate(float[] Parameters, bool[]? Dropped);

/// <summary>The input of a user's attack in one episode.</summary>
/// <param name="Knowledge">The updates that the attackers know, by ascending id and under their senders' ids.</param>
/// <param name="Site">The site whose attackers ask; null if all attackers share their knowledge.</param>
/// <param name="Model">The global model, with the statistics that <paramref name="Knowledge"/> lacks.</param>
internal sealed record OwnAttackInput(
    AttackerKnowledge Knowledge, int Episode, int? Site, GlobalModel Model, RandomStream Random);

/// <summary>The model, data and rules that <see cref="RealLearning"/> works with.</summary>
/// <param name="Model">The built-in model; null if <see cref="Trainer"/> has its own.</param>
/// <param name="Shards">Each device's samples and labels. Those of malicious devices are already tampered with.</param>
/// <param name="Validation">Each MEC node's clean validation sample, as indices into the training images.</param>
internal sealed record LearningMaterial(
    IModel? Model,
    TrainingOptions Training,
    IReadOnlyDictionary<int, TrainingShard> Shards,
    IReadOnlyDictionary<int, ImmutableArray<int>> Validation,
    DigitData Data,
    QualityOptions Quality,
    IAggregationRule Rule)
{
    /// <summary>An external trainer that replaces built-in training and evaluation; null for none.</summary>
    public ITrainer? Trainer { get; init; }

    /// <summary>
    /// A custom function from the current model and the updates to the next model's parameters; null to use
    /// <see cref="Rule"/>.
    /// </summary>
    public Func<GlobalModel, IReadOnlyList<ModelUpdate>, float[]>? Aggregation { get; init; }

    /// <summary>A custom function that may name the updates that it dropped; by default the one above.</summary>
    internal Func<GlobalModel, IReadOnlyList<ModelUpdate>, OwnAggregate>? OwnAggregation
    {
        get => field ?? (Aggregation is { } plain ? (model, updates) => new(plain(model, updates), null) : null);
        init;
    }

    /// <summary>A custom function that replaces <see cref="CellRule"/>, and gets the cell first; or null.</summary>
    internal Func<int, GlobalModel, IReadOnlyList<ModelUpdate>, OwnAggregate>? OwnSiteAggregation { get; init; }

    /// <summary>A program's attack, which returns one update for all attackers or one for each; or null.</summary>
    internal Func<OwnAttackInput, float[][]>? OwnAttack { get; init; }

    /// <summary>
    /// The data of a backdoor attack; null for none. <see cref="Data"/> then includes copies of images that are marked
    /// with the backdoor's trigger.
    /// </summary>
    internal BackdoorData? Backdoor { get; init; }

    /// <summary>The rule with which a cell combines its updates.</summary>
    internal IAggregationRule CellRule { get; init; } = new FedAvg();

    /// <summary>The ids of the malicious devices.</summary>
    internal IReadOnlySet<int> MaliciousDevices { get; init; } = new HashSet<int>();

    /// <summary>For each extra identity in a sybil attack, the physical device that holds it.</summary>
    internal IReadOnlyDictionary<int, int> SybilOwners { get; init; } = new Dictionary<int, int>();

    /// <summary>For each MEC node that poisons its reference update, the samples on which that is trained.</summary>
    internal IReadOnlyDictionary<int, TrainingShard> PoisonedReferences { get; init; } =
        new Dictionary<int, TrainingShard>();

    internal bool IsAttacking(Trainee trainee) => MaliciousDevices.Contains(trainee.Device) && !trainee.Behaves;

    /// <summary>Returns a device's samples, with the labels falsified if its attack changes labels.</summary>
    internal KnownSample[] ReadSamples(int device)
    {
        var shard = Shards[device];

        // If the user's training program loads its own data, the simulator knows only the labels.
        var programHasOwnData = Trainer?.Model is ProgramFacts { Data: not null };
        return [.. Enumerable.Range(0, shard.Count).Select(position =>
        {
            var features = new float[programHasOwnData ? 0 : shard.Data.FeatureCount];
            shard.Data.Read(shard.Indices[position], features);
            return new KnownSample(features, shard.Labels[position]);
        })];
    }

    internal TrainingShard GetTrainingData(Trainee trainee)
    {
        var shard = Shards[trainee.Device];
        if (trainee.Behaves)
        {
            // A malicious device that behaves honestly in this episode trains on its original images and labels.
            shard = Backdoor?.Restore(shard) ?? shard.WithTrueLabels();
        }

        return trainee.Share == 1 ? shard : shard.First(trainee.Samples(shard.Count));
    }
}
