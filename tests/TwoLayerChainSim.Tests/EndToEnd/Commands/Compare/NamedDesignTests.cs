using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The designs <c>two-layer-averaged</c> and <c>flchain-checked</c>, and the latter as a control.</summary>
[Trait("Category", "EndToEnd")]
public class NamedDesignTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--environment feng2022 --sites 4 --devices 16 --episodes 3 --replications 2";
    private const string Attacked =
        $"{Small} --attackers 40% --set compare.defence=own --set attacks.malicious-votes=false";

    [Theory]
    [InlineData("two-layer-averaged", "two-layer --set two-layer.cross-chain=aggregate")]
    [InlineData("flchain-checked", "flchain --set aggregation.check=reference")]
    public void A_name_stands_for_its_keys(string name, string keys)
    {
        var (named, written) = (Ask($"run {Small} --designs {name}"), Ask($"run {Small} --designs {keys}"));

        Assert.Equal(written.Measure("delay"), named.Measure("delay"));
        Assert.Contains(SchemeStyle.Get(name).Label, named.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("two-layer-averaged")]
    [InlineData("flchain-checked")]
    public void Each_has_its_label_and_a_colour_that_no_scheme_has(string name)
    {
        var style = SchemeStyle.Get(name);

        Assert.Equal(DesignNames.FindVariant(name)!.Name, style.Label);
        Assert.DoesNotContain(style.Color, SchemeCatalog.Entries.Select(entry => entry.Style.Color));
    }

    [Fact]
    public void With_attackers_the_headline_opens_with_accuracy_and_names_the_tie()
    {
        var reply = Ask($"compare {Attacked} --designs two-layer,flchain,flchain-checked");

        Assert.Matches("^[^.]*FLchain checked[^.]*accuracy", reply.Text);
        Assert.DoesNotContain("Not like for like", reply.Text);
    }

    [Fact]
    public void The_default_designs_include_a_control_that_has_no_curve_of_delay()
    {
        var rows = Ask($"compare {Attacked}").ReadRows("summary.csv").Where(row => row["scheme"] == "flchain-checked");

        Assert.Equal(["accuracy"], rows.Select(row => row["study"]).Distinct());
    }

    [Fact]
    public void A_named_checked_FLchain_competes_in_time() => Assert.Matches(
        "^FLchain checked (is|seems to be) the fastest",
        Ask($"compare {Attacked} --designs flchain-checked,blockfl --metric delay").Text);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
