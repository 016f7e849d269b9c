using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Scenarios.Files.Training;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The help for rare classes where each of 40 devices has one class. The best score is 0.84.</summary>
public sealed class RareClassTests : IDisposable
{
    private readonly TableFolder _folder = new();

    [Fact]
    public void The_score_does_not_jump_where_the_help_begins() => Assert.Equal(Learn(ill: 14), Learn(ill: 13), 0.03);

    [Theory]
    [InlineData(0)]
    [InlineData(0.02)]
    public void A_rare_class_is_learned_from_devices_that_have_no_other(double mislabelled) =>
        Assert.InRange(Learn(ill: 8, mislabelled), 0.74, 0.88);

    [Theory]
    [InlineData("vanilla-plain", 1)]
    [InlineData("flchain-robust", 0)]
    public void Classes_on_separate_devices_get_help_only_if_their_updates_are_averaged(string scheme, double strength)
    {
        var scenario = CreateScenario(ill: 8, mislabelled: 0.03, scheme);
        var data = DataSource.Load(scenario).Images;
        var world = new RunFactory(scenario, data).Create(replication: 0).World;
        var partition = new SampleDivision(scenario.Settings, world).Divide(data.Train);

        var shards = new ShardFactory(scenario.Settings, world, data, backdoor: null).CreateForDevices(partition);

        Assert.All(shards.Values, shard => Assert.Equal(strength, shard.Peers!.Strength));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Returns the mean balanced accuracy of four runs.</summary>
    private double Learn(int ill, double mislabelled = 0)
    {
        var scenario = CreateScenario(ill, mislabelled, "vanilla-plain");
        var factory = new RunFactory(scenario, DataSource.Load(scenario).Images);
        return Enumerable.Range(0, 4).Average(run => SchemeRuns.Execute(factory.Create(run)).Last.Recall!.Mean);
    }

    private ResolvedScenario CreateScenario(int ill, double mislabelled, string scheme)
    {
        var random = new RandomStreams(1, 0).Stream("table");
        var rows =
            from device in Enumerable.Range(0, 40)
            let state = device * 7 % 40 < ill ? 1 : 0
            from row in Enumerable.Range(0, 100)
            let label = random.NextDouble() < mislabelled ? 1 - state : state
            select $"{device},{(2 * state) + random.NextNormal():0.0000},{random.NextNormal():0.0000},{label}";
        string[] keys =
        [
            "learning.data=idx", $"learning.data-directory={_folder.Write("t.csv", rows.Prepend("wearer,a,b,state"))}",
            "learning.label=state", "learning.device-column=wearer", $"scheme={scheme}",
        ];
        var question = new Question { Keys = [.. keys.Select(ScenarioOverride.Parse)] };
        return ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, CommandTerms.Common));
    }
}
