using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Feng2022;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>
/// Checks that the verdicts on Feng et al. come from runs: small runs give them, and other scenarios change them.
/// </summary>
[Trait("Category", "Soak")]
public class FengClaimTests
{
    private static readonly string[] Small = ["compare.delay-devices=[2, 10]", "compare.delay-replications=6"];

    [Fact]
    public void Sharding_and_near_devices_make_the_two_layer_scheme_faster_than_FLchain()
    {
        const string says = "faster than FLchain", reading = "as Feng et al. count time";
        var usual = new Fig5b().Run(new() { Overrides = [.. Small] }).Claims;
        var far = new Fig5b().Run(new() { Overrides = [.. Small, "d2d.delay-mean=4 t"] }).Claims;

        Assert.Equal(ClaimVerdict.Reproduced, Verdict(usual, says, reading));
        Assert.NotEqual(ClaimVerdict.Reproduced, Verdict(usual, says, $"{reading}, 3 MEC nodes"));
        Assert.Equal(ClaimVerdict.Contradicted, Verdict(far, says, reading));
    }

    [Fact]
    public void The_two_layer_scheme_is_more_accurate_only_among_cheating_devices()
    {
        const string says = "more accurate than FLchain", reading = "cheating devices alone";
        string[] small =
        [
            "replications=5", "episodes=4", "learning.model=softmax", "learning.train-samples=2000",
            "learning.test-samples=500",
            "learning.samples-per-device=40", "learning.validation-samples=40",
        ];
        var cheated = new Fig5a().Run(new() { Overrides = [.. small, "attacks.malicious-fraction=0.3"] }).Claims;
        var honest = new Fig5a().Run(new() { Overrides = [.. small, "attacks.malicious-fraction=0"] }).Claims;

        Assert.Equal(ClaimVerdict.Reproduced, Verdict(cheated, says, reading));
        Assert.NotEqual(ClaimVerdict.Reproduced, Verdict(honest, says, reading));
    }

    [Fact]
    public void A_chain_for_each_task_is_faster_only_where_there_are_several()
    {
        const string says = "more efficient than one chain", reading = "with all delays";
        var claims = new Shards { MecNodes = [4, 16] }.Run(new() { Overrides = ["replications=3"] }).Claims;

        Assert.Equal(ClaimVerdict.Reproduced, Verdict(claims, says, $"{reading}, 16 MEC nodes"));
        Assert.NotEqual(ClaimVerdict.Reproduced, Verdict(claims, says, $"{reading}, 4 MEC nodes"));
    }

    private static ClaimVerdict Verdict(IReadOnlyList<Claim> claims, string says, string reading) => claims
        .Single(claim => claim.Says.Contains(says, StringComparison.Ordinal))
        .Findings.Single(finding => finding.Reading == reading).Verdict;
}
