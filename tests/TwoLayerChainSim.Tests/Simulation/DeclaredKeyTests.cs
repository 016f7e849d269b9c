using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The keys that each scheme declares, against real runs.</summary>
[Trait("Category", "Soak")]
public class DeclaredKeyTests
{
    /// <summary>Keys of shared mechanisms whose context provokes them in only some of their schemes.</summary>
    private static readonly string[] NotAlwaysProvoked =
    [
        "aggregation.failover", "two-layer.mec-cpu", "consensus.workers", "consensus.stake-skew",
        "consensus.view-timeout", "consensus.view-growth", "consensus.views-max", "consensus.patience", "gmuc.window",
        "gmuc.block-limit", "attacks.whitewashing", "attacks.whitewashing-wait", "attacks.malicious-votes",
    ];

    public static TheoryData<string> Schemes => [.. SchemeRuns.AllSchemes];

    private static IEnumerable<string> Keys => SensitivityTests.Tried.Select(key => key.Path);

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Keys_that_a_scheme_does_not_declare_change_nothing(string scheme)
    {
        // An unknown client is refused by every scheme, and a total load by those without shards.
        string[] refused =
        [
            "consensus.client", "transactions.total", "transactions.cross-shard", "transactions.hot-share",
            "transactions.shard-weights",
        ];
        string[] unread = [.. Keys.Except(refused).Where(key => !SchemeCatalog.Find(scheme).Reads(key))];
        var measured = new KeyContext(
            scheme, "environment=metro-5g", "network.mec-nodes=4", "aggregation.check=reference",
            "attacks.malicious-fraction=0.3", "attacks.malfunctioning-mec-nodes=1", "episodes=3");
        var changes = unread.Select(key => (Key: key, Context: SensitivityContexts.Of(key).With($"scheme={scheme}")))
            .Select(one => (one.Context, Text: $"{one.Key}={KeyEffect.Alternatives(one.Key, one.Context)[0]}"))
            .ToArray();

        Assert.NotEmpty(unread);
        AssertNoEffect(measured, changes.Select(change => change.Text));
        Assert.All(
            changes.GroupBy(change => $"{change.Context}"),
            group => AssertNoEffect(group.First().Context, group.Select(change => change.Text)));
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Each_key_or_section_that_a_scheme_declares_changes_its_runs(string scheme)
    {
        bool Acts(string key)
        {
            var context = SensitivityContexts.Of(key).With($"scheme={scheme}");
            return KeyEffect.Alternatives(key, context)
                .Any(value => KeyEffect.Numbers(context, key, value) != KeyEffect.Numbers(context));
        }

        Assert.All(
            SchemeCatalog.Find(scheme).Keys.Except(NotAlwaysProvoked),
            listed => Assert.Contains(Keys.Where(key => SchemeCatalog.FindListed(key) == listed), Acts));
    }

    /// <summary>Applies together as many of the changes as give a valid scenario.</summary>
    private static void AssertNoEffect(KeyContext context, IEnumerable<string> changes)
    {
        var changed = changes.Aggregate(
            context, (valid, change) => valid.With(change).Read().Scenario is null ? valid : valid.With(change));

        Assert.True(KeyEffect.Numbers(context) == KeyEffect.Numbers(changed), $"A key acts in: {changed}");
    }
}
