using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of how devices handle a model that a malfunctioning MEC node corrupts.</summary>
public class DistributionTests
{
    private static readonly string[] Reversing =
        ["attacks.malfunction=sign-reversal", "attacks.malfunction-strength=1"];

    [Fact]
    public void Without_a_chain_devices_train_from_the_corrupted_model()
    {
        var (run, learning) = Run("vanilla-plain", [.. Reversing, "attacks.malfunctioning-mec-nodes=1", "seed=3"]);
        var world = run.Run.World;
        var node = Array.IndexOf(world.Malfunctioning(1), true);
        Assert.NotEqual(0, node); // The server works, so the model itself is right.
        foreach (var (device, held) in learning.Held(episode: 2))
        {
            Assert.Equal(world.CellOf(device) == node, held is not null);
        }

        // The model after episode 1 equals the first update, so reversing the update flips its signs.
        var spoiled = learning.Held(episode: 2).Select(trainee => trainee.Model).OfType<GlobalModel>().First();
        Assert.True(spoiled.Parameters![1] < 0);
        Assert.Equal(1, spoiled.Version);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    [InlineData("blockfl-bft")]
    public void With_a_chain_devices_spend_time_fetching_a_valid_copy_elsewhere(string scheme)
    {
        var (sound, _) = Run(scheme, []);
        Assert.Equal(SimDuration.Zero, sound.First.Delay.Recovery);
        var (attacked, learning) = Run(scheme, [.. Reversing, "attacks.malfunctioning-mec-nodes=1"]);
        Assert.True(attacked.First.Delay.Recovery > SimDuration.Zero);
        Assert.All(learning.Held(episode: 2), trainee => Assert.Null(trainee.Model));
    }

    [Fact]
    public void Without_a_valid_copy_devices_keep_the_previous_model()
    {
        var (_, learning) = Run("blockfl-pow", [.. Reversing, "attacks.malfunctioning-mec-nodes=3", "episodes=3"]);
        Assert.All(learning.Held(episode: 3), trainee => Assert.Same(learning.InitialModel, trainee.Model));
        Assert.All(learning.Held(episode: 2), trainee => Assert.Same(learning.InitialModel, trainee.Model));
    }

    [Fact]
    public void A_device_trains_the_model_that_it_holds()
    {
        var task = SchemeRuns.Create("vanilla-plain", SchemeRuns.Training).Tasks[0].Task.Learning;
        var other = GlobalModel.Of(1, [.. task.InitialModel.Parameters!.Select(value => -value)]);
        LocalUpdate Train(GlobalModel model, GlobalModel? held) =>
            task.Train(model, [new(0) { Holds = held }], episode: 1)[0];
        Assert.Equal(Train(other, null).Digest, Train(task.InitialModel, other).Digest);
        Assert.NotEqual(Train(other, null).Digest, Train(task.InitialModel, null).Digest);
    }

    /// <summary>Runs two episodes with a fake learning task that records the devices' models.</summary>
    private static (FinishedRun Run, Averaging Learning) Run(string scheme, IEnumerable<string> settings)
    {
        var (world, learning) = (SchemeRuns.World(settings), new Averaging());
        ImmutableArray<FederatedTask> tasks = [new(0, [0, 1, 2], learning)];
        var schemes = SchemeCatalog.Find(scheme).Create(new(world, tasks, new()));
        return (SchemeRuns.Execute(new(world, [.. tasks.Zip(schemes)], episodes: 2)), learning);
    }
}
