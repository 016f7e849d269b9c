
using TwoLayerChainSim.Commands.Plan.Advice;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class LimitingLinksTests
{
    private static readonly UsedLink[] Links =
        [.. "abcdefgh".Select(name => new UsedLink($"{name}", "hub", 1e6, DelaySeconds: 0, SendingSeconds: 1))];

    [Theory]
    [InlineData("a")]
    [InlineData("h")]
    [InlineData("abc")]
    [InlineData("bdg")]
    [InlineData("abcdefgh")]
    public void Links_that_only_save_together_are_found_among_busier_ones(string needed)
    {
        double? Measure(UsedLink[] links) => needed.All(name => links.Any(link => link.From[0] == name)) ? 0.5 : 0;

        var found = new LimitingLinks(Links, Saving: 0.5).Narrow(Measure);

        Assert.Equal(needed, string.Concat(found.Links.Select(link => link.From)));
        Assert.Equal(needed.Length == 1 ? null : (double?)0, found.BestAlone?.Saving);
    }

    [Fact]
    public void Without_runs_all_links_stay()
    {
        var found = new LimitingLinks(Links, Saving: 0.5).Narrow(_ => null);

        Assert.Equal(Links, found.Links);
        Assert.Equal(0.5, found.Saving);
        Assert.Null(found.BestAlone);
    }
}
