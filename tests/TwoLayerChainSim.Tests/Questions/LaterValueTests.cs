using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>An option or a key on top of a saved question changes what it names, and nothing else.</summary>
public class LaterValueTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    [Theory]
    [InlineData("designs=flchain-robust", "designs=flchain", "aggregation.rule=fedavg aggregation.check=none")]
    [InlineData("designs=two-layer-averaged", "designs=two-layer", "two-layer.cross-chain=published")]
    [InlineData("compromised=1", "attacks.label-attack=none", "attacks.update-strength=500")]
    [InlineData("compromised=1", "attacks.update-attack=sign-reversal", "attacks.update-strength=500")]
    [InlineData("compromised=1", "attacks.malicious-mec-nodes=2", "attacks.malicious-fraction=0.05")]
    [InlineData("compromised=1", "attacks.malicious-mec-nodes=0", "attacks.malicious-fraction=0")]
    [InlineData("attack=sign-flip", "attacks.label-attack=none", "attacks.update-attack=sign-reversal")]
    [InlineData("attack=whitewashing", "attacks.whitewashing=false", "attacks.whitewashing=false")]
    [InlineData("learning.operations=12273152", "parameters=50900", "learning.operations=24546304")]
    [InlineData("compromised=1", "attack=sign-flip", "attacks.malicious-votes=true")]
    [InlineData("devices=24", "network.devices-per-mec=6", "network.devices-per-mec=6")]
    [InlineData("compare.defence=same", "designs=flchain", "aggregation.check=reference")]
    [InlineData("compare.defence=same", "two-layer.quality-check=roni", "aggregation.check=roni")]
    [InlineData("compare.defence=same", "aggregation.check=none", "aggregation.check=none")]
    [InlineData("compare.defence=none", "designs=two-layer", "two-layer.quality-check=none")]
    [InlineData("devices=24", "sites=8", "network.devices-per-mec=3")]
    [InlineData("attackers=4", "devices=80", "attacks.malicious-fraction=0.05")]
    public void A_later_value_keeps_the_rest_of_a_run(string saved, string later, string expected)
    {
        var file = Save(Resolve(Ask(saved), CommandTerms.Run).ToYaml());

        var scenario = Resolve(Ask(later) with { File = file }, CommandTerms.Run);

        Assert.All(
            expected.Split(' ').Select(ScenarioOverride.Parse),
            wanted => Assert.Equal(wanted.Value, scenario[wanted.Key].Value.Yaml));
    }

    [Theory]
    [InlineData("", "2000", 14_000)]
    [InlineData("", "2000,3000", 21_000)]
    [InlineData("", "5000,3000", 21_000)]
    [InlineData("learning.operations=5", "2000", 5)]
    [InlineData("learning.operations=5", "2000,3000", 5)]
    public void A_model_keeps_its_work_per_parameter_unless_that_is_set_too(string set, string sizes, int operations)
    {
        var file = Save("learning: {parameters: 1000, operations: 7000}");
        var question = (set is "" ? new Question() : Ask(set)).With(Flag.Parameters, sizes) with { File = file };

        var scenario = Resolve(question, CommandTerms.Sweep);
        var last = FlagAxes.Resolve(scenario, variant: null, [new(Flag.Parameters.Name, sizes.Split(',')[^1])]);

        Assert.Equal(operations, (sizes.Contains(',') ? last.Scenario! : scenario).Settings.World.Learning.Operations);
    }

    [Theory]
    [InlineData("total-devices: 16\nnetwork.devices-per-mec: 4", true)]
    [InlineData("total-devices: 16\nnetwork.devices-per-mec: 5", false)]
    [InlineData("attackers: 10\nattacks.malicious-fraction: 0.25", true)]
    [InlineData("attackers: 10\nattacks.malicious-fraction: 0.3", false)]
    public void A_total_may_stand_beside_what_it_means(string text, bool agrees) =>
        Assert.Equal(agrees, ScenarioReader.ReadText(text, "mine.yaml").Scenario is not null);

    [Fact]
    public void The_key_of_a_saved_list_replaces_it()
    {
        var file = Save(Resolve(Ask("devices=16,32"), CommandTerms.Compare).ToYaml());

        var scenario = Resolve(Ask("total-devices=24") with { File = file }, CommandTerms.Compare);

        Assert.Equal(24, scenario.Settings.World.DeviceCount);
        Assert.False(scenario.IsSet("compare.delay-devices"));
    }

    [Fact]
    public void An_edited_load_is_compared()
    {
        var saved = Resolve(Ask("transactions=5"), CommandTerms.Compare).ToYaml();

        var scenario = Resolve(new() { File = Save(saved.Replace("total: 5\n", "total: 7\n")) }, CommandTerms.Compare);

        Assert.Equal(["transactions=0,5,7"], scenario.Settings.Compare.Axes.AsEnumerable());
    }

    private static Question Ask(string pair)
    {
        var value = ScenarioOverride.Parse(pair);
        return Flag.Find(value.Key) is { } flag ? new Question().With(flag, value.Value) : new Question().With(value);
    }

    private static ResolvedScenario Resolve(Question question, CommandTerms terms) =>
        ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, terms));

    private string Save(string text)
    {
        var path = Path.Combine(scratch.NewFolder(), "config.yaml");
        File.WriteAllText(path, text);
        return path;
    }
}
