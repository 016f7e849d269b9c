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
    public void What_one_run_computed_another_takes_once()
    {
        var common = new CommonTraining();
        var first = Train(common, episodes: 3);

        Assert.Equal(first, Train(common, episodes: 3));
        Assert.Equal(3, _computed);
        Train(common, episodes: 3);
        Assert.Equal(6, _computed);
    }

    [Fact]
    public void Beyond_its_limit_nothing_is_held_for_others()
    {
        var common = new CommonTraining(mostParameters: 2 * 10);
        Train(common, episodes: 3);
        Train(common, episodes: 3);

        Assert.Equal(4, _computed);
    }

    [Fact]
    public void What_nobody_took_gives_way_to_later_replications()
    {
        var common = new CommonTraining(mostParameters: 2 * 10);
        Train(common, episodes: 3);
        Train(common, episodes: 3, replication: 2);
        Train(common, episodes: 3, replication: 2);

        Assert.Equal(3 + 3 + 1, _computed);
    }

    [Fact]
    public void Other_samples_labels_or_orders_are_told_apart() => Assert.Equal(
        4,
        new[]
        {
            Shard, new TrainingShard(Images, [1, 2, 4]), new TrainingShard(Images, [1, 3, 2]),
            Shard.WithLabels([.. Shard.Labels.ToArray().Select(label => (byte)(9 - label))]),
        }.Select(shard => shard.Hash()).Distinct().Count());

    /// <summary>Malicious devices strike in both, and a MEC node that malfunctions spoils updates on their way.</summary>
    [Theory]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    public void Schemes_learn_the_same_in_common_as_alone(string scheme)
    {
        var common = new CommonTraining();
        Learn("flchain", common);

        Assert.Equal(Learn(scheme, common: null), Learn(scheme, common));
    }

    private static (double? Accuracy, double? Loss) Learn(string name, CommonTraining? common)
    {
        string[] settings = [SchemeRuns.Training, "attacks.malicious-fraction=0.3", "attacks.malfunctioning-mec-nodes=1"];
        var run = SchemeRuns.Execute(SchemeRuns.Create(name, 0, settings, common: common));
        return (run.Last.Accuracy, run.Last.Loss);
    }

    private LocalUpdate[] Train(CommonTraining common, int episodes, int replication = 0) => common.Train(
        [.. Enumerable.Range(0, episodes).Select(episode =>
            new TrainingKey(
                replication, new RandomStreams(1, replication).Key("training", 0, episode), default, Images, Shard.Hash(), new()))],
        episode =>
        {
            _computed++;
            return LocalUpdate.StandIn(0, 3, episode);
        },
        parameters: 10,
        threads: 1);
}
