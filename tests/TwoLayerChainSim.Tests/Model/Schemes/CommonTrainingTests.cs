using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class CommonTrainingTests
{
    private static readonly LabelledImages Images = GeneratedDigits.Create(20, 1, seed: 1).Train;
    private static readonly TrainingShard Shard = new(Images, [1, 2, 3]);
    private int _computed;

    [Theory]
    [InlineData("two-layer", 1)]
    [InlineData("two-layer", 2)]
    [InlineData("flchain", 2)]
    [InlineData("flchain-edge", 2)]
    public void Designs_that_use_the_same_updates_share_all_training(string scheme, int shards)
    {
        string[] settings =
        [
            SchemeRuns.Training, "learning.partition=quantity-skew", "two-layer.quality-check=none", "load.tasks=1",
            "load.task-cells=0", "gmuc.chains=area", $"gmuc.shards={shards}",
        ];
        var common = new CommonTraining();
        Digest Run(string name) => SchemeRuns.Execute(SchemeRuns.Create(name, 0, settings, 1, common)).Model().Digest;

        Assert.Equal(Run("vanilla-plain"), Run(scheme));
        Assert.Equal(2 * 12, common.Additions);
    }

    [Fact]
    public void A_mean_that_was_changed_no_longer_stands_for_its_updates()
    {
        var learning = SchemeRuns.Create("flchain", SchemeRuns.Training).Tasks[0].Task.Learning;
        var start = learning.InitialModel;
        var mean = learning.Mean(cell: 0, learning.Train(start, [new(0), new(1)], episode: 1));

        Array.Clear(mean.Delta!);

        Assert.Equal(start.Parameters, learning.Aggregate(start, [mean]).Model.Parameters);
    }

    [Fact]
    public void A_cached_update_is_reused_by_all_other_runs()
    {
        var common = new CommonTraining();
        var first = Train(common, episodes: 3);

        Assert.Equal(first, Train(common, episodes: 3));
        Assert.Equal(3, _computed);
        Train(common, episodes: 3);
        Assert.Equal(3, _computed);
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
        Train(common, episodes: 3, replication: 1);
        Train(common, episodes: 3, replication: 1);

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
    [InlineData("two-layer")]
    [InlineData("vanilla-plain")]
    [InlineData("blade-fl")]
    [InlineData("smart-contract")]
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
                new RandomStreams(1, replication).Key("training", 0, episode), default, Images,
                Shard.Hash(), new()))],
        episode =>
        {
            _computed++;
            return LocalUpdate.StandIn(0, 3, episode);
        },
        parameters: 10,
        threads: 1,
        runStart: common.Additions);
}
