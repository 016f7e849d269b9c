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
    [InlineData("learning.operations=12273152", "model-size=1MB", "learning.operations=0")]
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
