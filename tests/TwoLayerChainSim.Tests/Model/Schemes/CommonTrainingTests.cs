using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class CommonTrainingTests
{
    private static readonly LabelledImages Images = GeneratedDigits.Create(20, 1, seed: 1).Train;
    private static readonly TrainingShard Shard = new(Images, [1, 2, 3]);
    private int _computed;

    [Fact]
    public void A_cached_update_is_reused_once_by_another_run()
    {
        var common = new CommonTraining();
        var first = Train(common, episodes: 3);

        Assert.Equal(first, Train(common, episodes: 3));
        Assert.Equal(3, _computed);
        Train(common, episodes: 3);
        Assert.Equal(6, _computed);
    }

    [Fact]
    public void Nothing_is_cached_beyond_the_size_limit()
    {
        var common = new CommonTraining(mostParameters: 2 * 10);
        Train(common, episodes: 3);
        Train(common, episodes: 3);

        Assert.Equal(4, _computed);
    }

    [Fact]
    public void Unused_entries_are_evicted_for_later_replications()
    {
        var common = new CommonTraining(mostParameters: 2 * 10);
        Train(common, episodes: 3);
        Train(common, episodes: 3, replication: 2);
        Train(common, episodes: 3, replication: 2);

        Assert.Equal(3 + 3 + 1, _computed);
    }

    [Fact]
    public void The_cache_distinguishes_samples_labels_and_orders() => Assert.Equal(
        4,
        new[]
        {
            Shard, new TrainingShard(Images, [1, 2, 4]), new TrainingShard(Images, [1, 3, 2]),
            Shard.WithLabels([.. Shard.Labels.ToArray().Select(label => (byte)(9 - label))]),
        }.Select(shard => shard.Hash()).Distinct().Count());

    /// <summary>Malicious devices strike in both, and a malfunctioning MEC node corrupts updates in transit.</summary>
    [Theory]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    public void Shared_training_gives_the_same_models_as_separate_training(string scheme)
    {
        var common = new CommonTraining();
        Learn("flchain", common);

        Assert.Equal(Learn(scheme, common: null), Learn(scheme, common));
    }

    private static (double? Accuracy, double? Loss) Learn(string name, CommonTraining? common)
    {
        string[] settings =
            [SchemeRuns.Training, "attacks.malicious-fraction=0.3", "attacks.malfunctioning-mec-nodes=1"];
        var run = SchemeRuns.Execute(SchemeRuns.Create(name, 0, settings, common: common));
        return (run.Last.Accuracy, run.Last.Loss);
    }

    private LocalUpdate[] Train(CommonTraining common, int episodes, int replication = 0) => common.Train(
        [.. Enumerable.Range(0, episodes).Select(episode =>
            new TrainingKey(
                replication, new RandomStreams(1, replication).Key("training", 0, episode), default, Images,
                Shard.Hash(), new()))],
        episode =>
        {
            _computed++;
            return LocalUpdate.StandIn(0, 3, episode);
        },
        parameters: 10,
        threads: 1);
}
