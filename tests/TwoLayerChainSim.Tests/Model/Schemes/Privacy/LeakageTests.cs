using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Tests.Model.Schemes.Privacy;

/// <summary>DP-SGD and the probe in whole runs.</summary>
public class LeakageTests
{
    private static readonly string[] Private = ["privacy.noise=dp-sgd", "privacy.epsilon=2"];

    private static readonly string[] Probed =
        [SchemeRuns.Training, "privacy.probe=true", "learning.partition=label-shards", "learning.shards-per-device=1"];

    public static TheoryData<string> Schemes => [.. SchemeRuns.AllSchemes.Except(["crowdsensing"])];

    [Theory]
    [MemberData(nameof(Schemes))]
    [InlineData("flchain", "flchain.mode=asynchronous")]
    public void Every_design_is_probed_and_adds_the_noise(string scheme, params string[] settings)
    {
        var open = SchemeRuns.Run(scheme, [.. Probed, .. settings]).Last;
        var noisy = SchemeRuns.Run(scheme, [.. Probed, .. settings, .. Private, "privacy.epsilon=0.01"]).Last;

        Assert.InRange(open.LabelLeak!.Value.Guessed, 0.7, 1);
        Assert.InRange(noisy.LabelLeak!.Value.Guessed, 0, 0.4);
        Assert.InRange(noisy.Privacy!.Value.Largest, 0.005, 0.01);
    }

    [Theory]
    [InlineData("load.task-episodes=1")]
    [InlineData("collection.drop-out=0.5")]
    [InlineData("collection.share=0.5")]
    [InlineData("privacy.group=4")]
    [InlineData("load.tasks=2")]
    public void Every_update_is_charged_to_one_budget_for_the_run(string setting)
    {
        var run = SchemeRuns.Run("vanilla-plain", [.. Private, setting]);

        Assert.InRange(run.First.Privacy!.Value.Largest, 1, 1.6);
        Assert.Equal(2, run.Last.Privacy!.Value.Mean, 1e-6);
    }

    [Fact]
    public void Devices_take_the_budgets_in_turn()
    {
        var run = SchemeRuns.Run("vanilla-plain", [.. Private, "privacy.budgets=[1, 2, 8]"]).Run;

        var spent = Enumerable.Range(0, 4).Select(run.Tasks[0].Task.DpSgd!.ComputeEpsilon);
        Assert.Equal([1, 2, 8, 1], spent.Select(epsilon => Math.Round(epsilon, 5)));
    }

    [Fact]
    public void Threads_the_probe_and_cached_updates_of_other_budgets_change_nothing()
    {
        var cache = new CommonTraining();
        object Run(string setting, int threads, CommonTraining? common)
        {
            var run = SchemeRuns.Execute(
                SchemeRuns.Create("vanilla-plain", 0, [.. Probed, .. Private, setting], threads, common));
            return (run.Model().Digest, run.Last.EndedAt);
        }

        var alone = Run("privacy.probe=false", threads: 1, common: null);
        Assert.NotEqual(alone, Run("privacy.epsilon=3", threads: 1, cache));
        Assert.Equal(alone, Run("privacy.probe=true", threads: 3, cache));
    }

    [Fact]
    public void The_mean_of_all_devices_tells_no_more_than_a_blind_guess()
    {
        var (guessed, blind) = SchemeRuns.Run("vanilla-plain", [.. Probed, "privacy.group=12"]).Last.LabelLeak!.Value;

        Assert.InRange(guessed, 1.0 / 12, blind);
    }

    [Fact]
    public void An_update_that_nobody_received_tells_nothing() =>
        Assert.Null(SchemeRuns.Run("vanilla-plain", [.. Probed, "collection.drop-out=1"]).Last.LabelLeak);

    [Theory]
    [InlineData(1e-3f)]
    [InlineData(1e3f)]
    public void Scaling_updates_does_not_change_the_guess(float factor)
    {
        double[] Guess(Func<int, float> getFactor)
        {
            string[] settings = [.. Probed, "learning.partition=dirichlet", "network.devices-per-mec=6", "episodes=4"];
            var probe = SchemeRuns.Create("vanilla-plain", settings).Probes![0];
            var run = SchemeRuns.Create("vanilla-plain", [.. settings, "privacy.probe=false"]);
            var shares = new List<double>();

            // The episode has ended, so only the probe sees the scaled updates.
            run.EpisodeSettled += episode =>
            {
                var scaled = episode.Work.Updates.Select(update => Scale(update, getFactor(episode.Number)));
                episode.Work = episode.Work with { Updates = [.. scaled] };
                probe.Observe(episode);
                shares.Add(probe.Measure()!.Value.Guessed);
            };
            SchemeRuns.Execute(run);
            return [.. shares];
        }

        var plain = Guess(_ => 1);

        Assert.InRange(plain[^1], 0.5, 1);
        Assert.Equal(plain, Guess(_ => factor));
        Assert.Equal(plain, Guess(episode => episode == 2 ? factor : 1));
        Assert.InRange(Guess(_ => -factor)[^1], 0, 0.2);

        static LocalUpdate Scale(LocalUpdate update, float by) =>
            update with { Delta = Array.ConvertAll(update.Delta!, value => by * value) };
    }

    [Fact]
    public void Steps_that_overshoot_still_give_the_class_away()
    {
        var run = SchemeRuns.Run(
            "vanilla-plain",
            [
                .. Probed, "learning.partition=dirichlet", "network.devices-per-mec=6", "episodes=4",
                "learning.batch-size=40", "learning.learning-rate=2", "learning.local-epochs=2",
            ]);

        var (guessed, blind) = run.Last.LabelLeak!.Value;
        Assert.InRange(guessed, blind + 0.3, 1);
    }

    /// <summary>The own class's bias leads, so success is the integral of phi(z) Phi(z + lead)^(classes - 1).</summary>
    [Theory]
    [InlineData(2, 0.5, 0.63816)]
    [InlineData(10, 1, 0.34094)]
    [InlineData(10, 3, 0.90249)]
    public void The_probe_matches_the_closed_form_under_Gaussian_noise(int classes, double lead, double expected)
    {
        int[] devices = [.. Enumerable.Range(0, 100)];
        byte[] labels = [.. devices.Select(device => (byte)(device % classes))];
        var data = new LabelledImages(new float[labels.Length], labels, featureCount: 1, classes);
        var material = new LearningMaterial(
            DenseNetwork.SoftmaxRegression(1, classes), new() { LearningRate = (float)lead, LocalEpochs = 1 },
            devices.ToDictionary(device => device, device => new TrainingShard(data, [device])),
            new Dictionary<int, ImmutableArray<int>>(), new(data, data), new(), Rule: null!);
        var world = SchemeRuns.World();
        var learning = new RealLearning(material, device => device, world.Streams, threads: 1);
        var clean = learning.Train(learning.InitialModel, [.. devices.Select(device => new Trainee(device))], 1);
        var episode = new Episode(world, new(0, [0, 1, 2], learning), 1, new Dictionary<int, LocalUpdate>());
        episode.Log.Model = learning.InitialModel;
        episode.Arrivals.AddRange(devices);
        var random = new RandomStream(1);
        LocalUpdate AddNoise(LocalUpdate update) =>
            LocalUpdate.Of(update.Device, 1, [.. update.Delta!.Select(value => value + (float)random.NextNormal())]);

        var share = Enumerable.Range(0, 40).Average(_ =>
        {
            var probe = new LabelProbe(material, devices);
            episode.Work = episode.Work with { Updates = [.. clean.Select(AddNoise)] };
            probe.Observe(episode);
            return probe.Measure()!.Value.Guessed;
        });

        Assert.Equal(expected, share, 3 * Math.Sqrt(expected * (1 - expected) / 4000));
    }
}
