using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Tests.Support;
using static TwoLayerChainSim.Tests.Support.RobustVectors;

namespace TwoLayerChainSim.Tests.Model.Learning.Aggregation;

/// <summary>FLTrust, the geometric median, nearest-neighbour mixing, and the sorting network of the median.</summary>
public class RobustRuleTests
{
    [Fact]
    public void FLTrust_matches_the_reference_vectors() => ForEach("fltrust", (input, output) =>
    {
        var updates = ReadUpdates(input);
        var reference = ReferenceData.Floats(input.At("reference"));

        AssertClose(output.At("trust"), updates.Select(update => FlTrust.ComputeTrust(update.Delta.Span, reference)));
        AssertClose(output.At("aggregate"), Aggregate(new FlTrust().WithReference(() => reference), updates));
    });

    [Fact]
    public void FLTrust_ignores_zero_updates_and_sample_counts()
    {
        ModelUpdate[] updates = [new(0, 5, new float[2]), new(1, 1, new[] { 3f, 4 }), new(2, 9, new[] { 30f, -40 })];

        Assert.Equal([3f, 0], Aggregate(new FlTrust().WithReference(() => [5, 0]), updates));
    }

    [Fact]
    public void The_geometric_median_matches_the_reference_vectors() => ForEach("geometric-median", (input, output) =>
        AssertClose(output.At("aggregate"), Aggregate(new GeometricMedian(), ReadUpdates(input))));

    [Fact]
    public void The_geometric_median_of_long_updates_on_a_line_is_the_middle_one()
    {
        float[] direction = [.. Enumerable.Range(1, 19).Select(value => (float)value)];
        float[] positions = [1, 2, 1000];
        var updates = positions.Select(
            (position, device) => new ModelUpdate(device, 1, Array.ConvertAll(direction, value => position * value)));

        var median = Aggregate(new GeometricMedian(), [.. updates]);

        Assert.All(direction.Zip(median), pair => Assert.Equal(2 * pair.First, pair.Second, 1e-4f));
    }

    [Fact]
    public void Mixing_matches_the_reference_vectors() => ForEach("nnm", (input, output) =>
    {
        var mixing = new NearestNeighbourMixing(new FedAvg(), _ => input.At("f").GetInt32());

        foreach (var (index, mixed) in mixing.Mix([.. ReadUpdates(input)]).Index())
        {
            AssertClose(output.At("mixed")[index], mixed.Delta.ToArray());
        }
    });

    [Fact]
    public void After_mixing_the_neighbours_of_the_chosen_update_count_as_contributors()
    {
        var options =
            new AggregationOptions { Rule = "krum", Mixing = UpdateMixing.NearestNeighbours, AssumedMalicious = 0.25 };
        float[] values = [1, 2, 100, 6];
        var aggregate = new float[1];

        var outcome = AggregationCatalog.Create(options)
            .Aggregate([.. values.Select((value, device) => new ModelUpdate(device, 1, new[] { value }))], aggregate);

        Assert.Equal(3, aggregate[0], 1e-6f);
        Assert.Equal<int>([0, 1, 3], outcome.Participants);
    }

    [Fact]
    public void The_trimmed_mean_has_the_same_bits_as_with_one_sort_per_parameter()
    {
        const int Parameters = ColumnSorter.Width + 11;
        var stream = new RandomStream(1);
        float[] special = [0f, -0f, 1, float.Epsilon, float.MaxValue, float.MinValue];
        float Draw() => stream.NextInt(3) == 0 ? special[stream.NextInt(special.Length)] : (float)stream.NextNormal();
        foreach (var count in Enumerable.Range(1, 70).Append(257))
        {
            ModelUpdate[] updates = [.. Enumerable.Range(0, count).Select(
                device => new ModelUpdate(device, 1, Enumerable.Range(0, Parameters).Select(_ => Draw()).ToArray()))];
            foreach (var cut in new[] { 0, count / 4, (count - 1) / 2 })
            {
                double SumKept(int parameter) =>
                    updates.Select(update => (double)update.Delta.Span[parameter]).Order().Take(cut..^cut).Sum();
                var expected = Enumerable.Range(0, Parameters).Select(i => (float)(SumKept(i) / (count - (2 * cut))));

                Assert.Equal(
                    expected.Select(BitConverter.SingleToInt32Bits),
                    Aggregate(new TrimmedMean(_ => cut), updates).Select(BitConverter.SingleToInt32Bits));
            }
        }
    }

    private static ModelUpdate[] ReadUpdates(JsonElement input) =>
    [
        .. ReadRows(input.At("updates")).Select((delta, device) => new ModelUpdate(
            device, input.TryGetProperty("samples", out var samples) ? samples[device].GetDouble() : 1, delta)),
    ];

    private static float[] Aggregate(IAggregationRule rule, ModelUpdate[] updates)
    {
        var aggregate = new float[updates[0].Delta.Length];
        rule.Aggregate(updates, aggregate);
        return aggregate;
    }
}
