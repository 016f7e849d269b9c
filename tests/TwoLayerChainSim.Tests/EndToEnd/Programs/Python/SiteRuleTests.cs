namespace TwoLayerChainSim.Tests.EndToEnd.Programs;

/// <summary>An aggregation rule in Python in the designs whose sites combine their updates.</summary>
[Trait("Category", "EndToEnd")]
public sealed class SiteRuleTests : IDisposable
{
    private const string Median = """
        class Median:
            calls = 0
            def __call__(self, model, updates, samples):
                self.calls += 1
                assert self.calls == task.episode
                print("seen", task.call, task.site, task.devices[0] < 0)
                return model + np.median(updates, axis=0)
        serve(aggregate=Median)
        """;

    private const string AtSites = "at-site 0 False|at-site 1 False|at-site 2 False|at-site 3 False";
    private const string OverSites = "over-sites None True";

    private readonly RuleStudy _study = new();

    [PythonTheory]
    [InlineData("flchain-robust", "auto", $"{AtSites}|{OverSites}", "replaces both medians")]
    [InlineData("two-layer-robust", "auto", $"{AtSites}|{OverSites}", "replaces both medians")]
    [InlineData("central-robust", "auto", $"{AtSites}|{OverSites}", "replaces both medians")]
    [InlineData("two-layer-robust", "at-sites", AtSites, "acts at each site, and the median over the sites")]
    [InlineData("flchain-robust", "over-sites", OverSites, "gets only the median of each site")]
    [Trait("Category", "LongPrograms")]
    public void A_median_in_python_repeats_a_robust_design(string design, string place, string calls, string words)
    {
        var arguments = $"run --designs {design} --attackers 3";

        _study.Run("built-in", null, arguments);
        var text = _study.Run("own", Median, $"{arguments} --set aggregation.program-rule={place} --verbose");

        _study.AssertSameLoss("built-in", "own", tolerance: 1e-3);
        Assert.Equal(_study.Read("built-in", "delay"), _study.Read("own", "delay"));
        Assert.Equal(calls.Split('|'), ListCalls());
        Assert.Contains($"your rule {words}", text);
        Assert.DoesNotContain("no update was aggregated", text);
    }

    [PythonTheory]
    [InlineData("--designs flchain", "over-devices None False")]
    [InlineData("--designs two-layer", "over-devices None False")]
    [InlineData("--variant Mine:scheme=flchain-robust,aggregation.rule=fedavg", OverSites)]
    [InlineData("--designs two-layer --set aggregation.program-rule=at-sites", AtSites)]
    [Trait("Category", "LongPrograms")]
    public void Other_designs_keep_one_call_unless_the_key_asks_for_the_sites(string design, string calls)
    {
        var text = _study.Run("own", Median, $"run {design} --verbose");

        Assert.Equal(calls.Split('|'), ListCalls());
        Assert.Contains(": your rule ", text);
    }

    [PythonFact]
    public void The_rule_decides_at_the_sites_and_can_be_switched_off()
    {
        const string Frozen = "serve(aggregate=lambda model, updates, samples: model)";

        _study.Run("built-in", null, "run --designs flchain-robust");
        _study.Run("off", Frozen, "run --designs flchain-robust --set aggregation.program-rule=none");
        _study.Try("sites", Frozen, "run --designs flchain-robust --set aggregation.program-rule=at-sites");

        _study.AssertSameLoss("built-in", "off", tolerance: 0);
        Assert.Single(_study.Read("sites", "loss").Distinct());
    }

    [PythonTheory]
    [InlineData("flchain-robust")]
    [InlineData("two-layer-robust")]
    public void An_update_that_is_dropped_at_a_site_is_not_used(string design)
    {
        const string Program = """
            def aggregate(model, updates, samples):
                task.dropped = task.devices[:2] if task.call == "at-site" else task.devices[:1]
                return model + updates[2:].mean(axis=0)
            serve(aggregate=aggregate)
            """;

        _study.Run("own", Program, $"run --designs {design} --set aggregation.reference-threshold=-1");

        Assert.Equal(3 * (5 - 2), _study.Read("own", "updates_aggregated")[0]);
    }

    [PythonFact]
    public void A_rule_at_sites_that_combine_nothing_is_named() => Assert.Contains(
        "the sites do not combine their updates",
        _study.Run("own", Median, "run --designs flchain --set aggregation.program-rule=at-sites"));

    public void Dispose() => _study.Dispose();

    private IEnumerable<string> ListCalls() => File.ReadLines(_study.PathOf("own/rules.log"))
        .Where(line => line.StartsWith("seen")).Select(line => line[5..]).Distinct().Order();
}
