using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Tests.Model.Learning.Aggregation;

/// <summary>
/// Every rule of the catalogue with an example that was worked out by hand, so that no rule is selectable of which
/// nobody has checked what it computes.
/// </summary>
public class RuleExampleTests
{
    /// <summary>Five devices, the last one with four times as many samples and an update that is far off.</summary>
    private static readonly float[][] Outlier = [[1], [2], [3], [7], [30]];

    /// <summary>For each rule the updates and their aggregate.</summary>
    private static readonly Dictionary<string, (float[][] Updates, float[] Aggregate)> Examples = new()
    {
        ["fedavg"] = (Outlier, [16.625f]),                  // (1 + 2 + 3 + 7 + 4 * 30) / 8
        ["median"] = (Outlier, [3]),
        ["trimmed-mean"] = (Outlier, [4]),                  // (2 + 3 + 7) / 3
        ["multi-krum"] = (Outlier, [3.25f]),                // (1 + 2 + 3 + 7) / 4
        ["krum"] = (Outlier, [2]),                          // its two nearest are 1 away
        ["norm-clipping"] = (Outlier, [2.625f]),            // (1 + 2 + 3 + 3 + 4 * 3) / 8
        ["centred-clipping"] = (Outlier, [3.488f]),         // 3, then 3.2, then 3.36: pulls of at most 2, 2.2 and 2.36
        ["foolsgold"] = ([[1, 0], [1, 0], [0, 1]], [0, 1]), // the two that are alike count nothing
        ["geometric-median"] = ([[1], [2], [30]], [2]),     // on a line, it is the median
        ["fltrust"] = ([[30], [0.1f], [-5]], [2]),          // those in the reference's direction get its length
    };

    public static TheoryData<string> Rules => [.. AggregationCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_rule_gives_the_aggregate_of_its_definition(string rule)
    {
        Assert.True(
            Examples.TryGetValue(rule, out var example),
            $"the rule {rule} has no example in {nameof(RuleExampleTests)}: add updates and what its definition "
                + $"makes of them");
        var aggregate = new float[example.Updates[0].Length];

        AggregationCatalog.Create(new() { Rule = rule, AssumedMalicious = 0.2 }).WithReference(() => [2]).Aggregate(
            [.. example.Updates.Select((delta, device) => new ModelUpdate(device, device == 4 ? 4 : 1, delta))],
            aggregate);

        Assert.All(example.Aggregate.Zip(aggregate), pair => Assert.Equal(pair.First, pair.Second, 1e-5f));
    }
}
