using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>The shards of one task arrive at one model, by area and by cooperation.</summary>
public class ShardAgreementTests
{
    private const string ByArea = "load.tasks=1 load.task-cells=0 gmuc.chains=area";
    private const string Cooperating = "gmuc.strategy=cooperation gmuc.exchange-interval=1";

    public static TheoryData<string, string> Layouts => new()
    {
        { "two-layer", ByArea }, { "two-layer", Cooperating }, { "flchain", ByArea }, { "flchain", Cooperating },
        { "flchain-edge", ByArea },
    };

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("flchain-edge")]
    public void Shards_with_unequal_data_compute_the_mean_of_a_single_chain(string scheme)
    {
        float[] Train(int shards) => Run(scheme, ByArea, shards, SchemeRuns.Training, "collection.minimum=1",
            "learning.partition=quantity-skew").Run.Tasks[0].Scheme.Model.Parameters!;

        Assert.All(Train(1).Zip(Train(3)), pair => Assert.Equal(pair.First, pair.Second, 1e-6));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Cooperating_shards_weigh_by_their_samples(string scheme)
    {
        string[] settings = [SchemeRuns.Training, "learning.partition=quantity-skew", "collection.drop-out=0.3"];
        var (alone, episodes) = Run(scheme, "gmuc.strategy=cooperation", 2, settings);
        var samples = episodes.Select(one => (double)one.Work.Used.Sum(one.Task.Learning.SamplesOf)).ToArray();
        var expected = alone.Tasks[0].Scheme.Model.Parameters!.Zip(alone.Tasks[1].Scheme.Model.Parameters!,
            (first, second) => ((samples[0] * first) + (samples[1] * second)) / samples.Sum());

        var merged = Run(scheme, Cooperating, 2, settings).Run.Tasks;

        Assert.NotEqual(samples[0], samples[1]);
        Assert.All(
            merged.SelectMany(task => expected.Zip(task.Scheme.Model.Parameters!)),
            pair => Assert.Equal(pair.First, pair.Second, 1e-6));
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void Only_running_nodes_of_shards_that_decided_send(string scheme, string layout)
    {
        long CountCopies(string down) => Run(scheme, layout, 2, $"faults=[{{kind: mec-down, nodes: [{down}]}}]")
            .Episodes.Sum(episode => episode.Traffic.CrossingBits / episode.ModelBits);

        Assert.Equal([4 + 3, 2, 0], new[] { "0", "0, 1", "0, 1, 2, 3" }.Select(CountCopies));
    }

    [Theory]
    [MemberData(nameof(Layouts))]
    public void A_corrupt_copy_is_fetched_again_from_another_member(string scheme, string layout)
    {
        var episodes =
            Run(scheme, layout, 2, "gmuc.shared-sending=true", "attacks.malfunctioning-mec-nodes=1").Episodes;

        Assert.Equal(8 + 1, episodes.Sum(episode => episode.Traffic.CrossingBits / episode.ModelBits));
    }

    [Fact]
    public void A_silent_shard_has_no_part_in_the_model()
    {
        string[] down = [SchemeRuns.Training, "faults=[{kind: mec-down, nodes: [0, 1, 2, 3]}]"];

        Assert.Equal(
            Run("two-layer", "gmuc.strategy=cooperation", 2, down).Run.Tasks[1].Scheme.Model.Digest,
            Run("two-layer", Cooperating, 2, down).Run.Tasks[1].Scheme.Model.Digest);
    }

    [Theory]
    [InlineData("faults=[{kind: mec-down, nodes: [3, 7], from-episode: 5}]")]
    [InlineData("movement.model=random-waypoint", "movement.speed=100 m/s")]
    public void An_excluded_device_stays_excluded_in_another_area(params string[] settings)
    {
        var run = SchemeRuns.Create("two-layer",
        [
            .. ByArea.Split(' '), .. settings, "gmuc.shards=2", "network.mec-nodes=8", "network.devices-per-mec=16",
            "episodes=6", "attacks.malicious-fraction=0.2", "attacks.detected=1", "attacks.detected-first=1",
            "two-layer.probation=100",
        ]);
        var selected = new List<int>();
        run.EpisodeCompleted += report => selected.Add(report.Counts.SelectedMalicious);

        run.Execute(CancellationToken.None);

        var world = run.World;
        Assert.Contains(
            world.Topology.Devices,
            device => world.IsMalicious[device.Id] && world.CellOf(device.Id) / 4 != device.Cell / 4);
        Assert.Equal([26, 0, 0], [selected[0], selected[4], selected[5]]);
    }

    private static (SchemeRun Run, List<Episode> Episodes) Run(
        string scheme, string layout, int shards, params string[] settings)
    {
        var run = SchemeRuns.Create(scheme,
        [
            "network.mec-nodes=8", "network.devices-per-mec=2", "episodes=1", $"gmuc.shards={shards}",
            "two-layer.quality-check=none", .. layout.Split(' '), .. settings,
        ]);
        var episodes = new List<Episode>();
        run.EpisodeStarted += episodes.Add;
        run.Execute(CancellationToken.None);
        return (run, episodes);
    }
}
