namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>The warning that timing-only runs detect an evasive attack as often as flipped labels.</summary>
public class DetectionRateWarningTests
{
    private const string Backdoor = "attacks.label-attack=backdoor";

    [Theory]
    [InlineData(Backdoor, "attacks.label-attack: timing-only runs detect backdoor as often as flipped labels")]
    [InlineData("attacks.update-attack=alie", "attacks.update-attack: timing-only runs detect alie as often")]
    public void An_evasive_attack_gets_a_warning_with_the_way_out(string attack, string problem)
    {
        var warning = Assert.Single(ListWarnings(attack));

        Assert.Contains(problem, warning, StringComparison.Ordinal);
        Assert.Contains("set learning.mode to real, or set attacks.detected", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("attacks.label-attack=flip")]
    [InlineData(Backdoor, SchemeRuns.Training)]
    [InlineData(Backdoor, "attacks.detected=0.1")]
    [InlineData(Backdoor, "two-layer.quality-check=none")]
    [InlineData(Backdoor, "attacks.malicious-fraction=0")]
    public void There_is_no_warning_if_the_default_rates_fit_or_are_not_used(params string[] settings) =>
        Assert.Empty(ListWarnings(settings));

    private static IEnumerable<string> ListWarnings(params string[] settings) =>
        SchemeRuns.Read(["attacks.malicious-fraction=0.25", .. settings]).Diagnostics
            .Select(diagnostic => diagnostic.ToString())
            .Where(text => text.Contains("flipped labels", StringComparison.Ordinal));
}
