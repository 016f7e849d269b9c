using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Networks;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Data whose classes or devices differ in size.</summary>
public sealed class UnequalDataTests : IDisposable
{
    private const string Machines = "learning.device-column=machine";
    private const string Plants = "learning.site-column=plant";

    private readonly string _path = Path.GetTempFileName();

    /// <summary>Writes ten machines in plants of 4, 4 and 2. Only machines 1 and 5 have faults.</summary>
    public UnequalDataTests()
    {
        var random = new RandomStreams(1, 0).Stream("table");
        var rows =
            from machine in Enumerable.Range(0, 10)
            from row in Enumerable.Range(0, 200 + (20 * machine))
            let fault = machine is 1 or 5 && row % 4 == 0 ? 1 : 0
            select $"m{machine},p{machine / 4},{random.NextNormal() + (4 * fault)},{random.NextNormal()},{fault}";
        File.WriteAllLines(_path, rows.Prepend("machine,plant,a,b,fault"));
    }

    [Fact]
    public void The_scores_are_those_of_scikit_learn()
    {
        int[] predicted = [0, 0, 0, 0, 1, 3, 1, 1, 0, 0];
        float[] Encode(int[] labels) =>
            [.. labels.SelectMany(label => Enumerable.Range(0, 5).Select(one => one == label ? 1f : 0))];
        var data = new LabelledImages(Encode(predicted), [0, 0, 0, 0, 0, 0, 1, 1, 1, 2], 5, 5);

        var result = new Evaluation(new DenseNetwork(5, 5)).Evaluate(Encode([0, 1, 2, 3, 4, -1]), data);

        // balanced_accuracy_score and f1_score(average="macro") of scikit-learn 1.9.1.
        Assert.Equal(0.4444444444444444, result.Recall!.Mean, 1e-12);
        Assert.Equal(0.3333333333333333, result.MacroF1!.Value, 1e-12);
    }

    [Theory]
    [InlineData("flip")]
    [InlineData("random")]
    public void Attackers_use_only_classes_that_exist(string attack) => Assert.Equal(
        [4, 2, 2],
        new AttackOptions { LabelAttack = attack }.Tamper([2, 4, 4], 10, [2, 4], new RandomStreams(1, 0).Stream("x")));

    [Fact]
    public void A_class_that_two_devices_hold_passes_the_update_check_and_is_learned()
    {
        var run = Create([.. TableKeys, Machines, Plants]);
        var refused = new List<int>();
        run.EpisodeSettled += episode => refused.AddRange(episode.Work.Refused);

        var last = SchemeRuns.Execute(run).Last;

        Assert.Equal([4, 4, 2], run.World.Topology.Cells.Select(cell => run.World.Topology.DevicesOf(cell.Id).Length));
        Assert.Empty(refused.Intersect([1, 5]));
        Assert.InRange(last.Recall!.Mean, 0.9, 1);
    }

    [Theory]
    [InlineData(false, "learning.partition=quantity-skew", "learning.samples-per-device=20")]
    [InlineData(true, "learning.partition=quantity-skew")]
    [InlineData(true, Machines)]
    [InlineData(true, Plants)]
    [InlineData(true, Machines, Plants)]
    public void A_run_without_training_times_the_same_samples(bool isTable, params string[] keys)
    {
        keys = [.. isTable ? TableKeys : [], .. keys, "episodes=1", "scheme=vanilla-plain"];
        var (trained, timed) = (Create(keys), Create([.. keys, "learning.mode=timing-only"]));
        static int[] Count(SchemeRun run) =>
            [.. run.World.Topology.Devices.Select(device => run.LargestTask.Learning.SamplesOf(device.Id))];

        Assert.Equal(Count(trained), Count(timed));
        Assert.Equal(isTable ? 2320 : 800, Count(timed).Sum());
        Assert.True(Count(timed).Max() > 1.3 * Count(timed).Min());
        Assert.Equal(SchemeRuns.Execute(trained).Last.Delay, SchemeRuns.Execute(timed).Last.Delay);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Only_a_single_site_learns_alone_what_a_central_server_learns(int sites, bool isSame)
    {
        double? Learn(string scheme) =>
            SchemeRuns.Execute(Create([.. TableKeys, $"network.mec-nodes={sites}", $"scheme={scheme}"])).Last.Loss;

        Assert.Equal(isSame, Learn("local") == Learn("vanilla-plain"));
    }

    [Fact]
    public void A_baseline_wins_no_race()
    {
        static DesignResult Design(double delay, DesignStatus status) =>
            new($"{status}", new Dictionary<int, double> { [0] = delay, [1] = delay }, status);

        DesignResult[] designs = [Design(1, DesignStatus.Baseline), Design(9, DesignStatus.Worked)];

        Assert.Equal("Worked", new Ranking(designs, RankingScale.Delay).Winner);
    }

    public void Dispose() => File.Delete(_path);

    private string[] TableKeys => ["learning.data=idx", $"learning.data-directory={_path}", "learning.label=fault"];

    private static SchemeRun Create(string[] keys)
    {
        var question = new Question { Keys = [.. keys.Select(ScenarioOverride.Parse)] };
        var scenario = ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, CommandTerms.Common));
        return new RunFactory(scenario, scenario.Trains ? DataSource.Load(scenario).Images : null).Create(0);
    }
}
