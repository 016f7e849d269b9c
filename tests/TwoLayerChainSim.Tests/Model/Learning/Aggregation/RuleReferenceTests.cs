using System.Text.Json;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Aggregation;

/// <summary>Rules of aggregation against vectors that were computed from the definitions by another program.</summary>
public class RuleReferenceTests
{
    private const double Single = 1e-6;

    private static readonly Dictionary<string, string> Names = new()
    {
        ["mean"] = "fedavg",
        ["average"] = "fedavg",
        ["trimmed mean"] = "trimmed-mean",
        ["Krum"] = "krum",
        ["multi-Krum"] = "multi-krum",
    };

    public static TheoryData<int> Vectors =>
        Ids(ReferenceData.Load("quality.json"), row => IsRule(row.GetProperty("function")));

    public static TheoryData<int> Published => Ids(ReferenceData.Load("aggregation.json"), _ => true);

    [Theory]
    [MemberData(nameof(Vectors))]
    public void A_rule_gives_the_vector_of_its_definition(int index)
    {
        var row = ReferenceData.Load("quality.json")[index];
        var expected = row.GetProperty("expected");
        var isPlain = expected.ValueKind == JsonValueKind.Array;

        var (aggregate, outcome) = Aggregate(row, row.GetProperty("function").GetString()!, "updates");

        AssertClose(isPlain ? expected : expected.GetProperty("aggregate"), aggregate);
        if (!isPlain && expected.TryGetProperty("chosen", out var chosen))
        {
            Assert.Equal(chosen.EnumerateArray().Select(device => device.GetInt32()), outcome.Participants);
        }

        if (!isPlain && expected.TryGetProperty("refused", out var refused))
        {
            Assert.Equal(
                refused.EnumerateArray().Select(device => device.GetInt32()),
                outcome.Refused.Select(update => update.Device));
        }
    }

    [Theory]
    [MemberData(nameof(Published))]
    public void A_rule_agrees_with_a_library_of_robust_aggregation(int index)
    {
        var row = ReferenceData.Load("aggregation.json")[index];
        AssertClose(
            row.GetProperty("result"), Aggregate(row, row.GetProperty("rule").GetString()!, "vectors").Aggregate);
    }

    [Fact]
    public void Devices_with_similar_histories_get_low_weights() => Assert.All(
        ReferenceData.Load("quality.json").EnumerateArray()
            .Where(row => row.GetProperty("function").GetString() == "foolsgold"),
        row => Assert.Equal(
            row.GetProperty("expected").EnumerateArray().Select(weight => weight.GetDouble()),
            FoolsGold.ComputeWeights([.. row.GetProperty("histories").EnumerateArray().Select(ReferenceData.Floats)]),
            (expected, actual) => Math.Abs(expected - actual) < Single));

    private static (float[] Aggregate, AggregationOutcome Outcome) Aggregate(
        JsonElement row, string rule, string updates)
    {
        float[][] deltas = [.. row.GetProperty(updates).EnumerateArray().Select(ReferenceData.Floats)];
        double[] samples = row.TryGetProperty("samples", out var given)
            ? [.. given.EnumerateArray().Select(count => count.GetDouble())] : [.. deltas.Select(_ => 1.0)];
        var malicious = row.TryGetProperty("f", out var f) ? f.GetInt32() : 0;
        var options = new AggregationOptions
        {
            Rule = Names.GetValueOrDefault(rule, rule),
            AssumedMalicious = (double)malicious / Math.Max(1, deltas.Length),
        };
        var aggregate = new float[deltas.Length == 0 ? 0 : deltas[0].Length];
        return (aggregate, AggregationCatalog.Create(options).Aggregate(
            [.. deltas.Select((delta, device) => new ModelUpdate(device, samples[device], delta))], aggregate));
    }

    private static void AssertClose(JsonElement expected, float[] actual)
    {
        var values = ReferenceData.Floats(expected);
        Assert.Equal(values.Length, actual.Length);
        Assert.All(values.Zip(actual), pair =>
            Assert.True(Math.Abs(pair.First - pair.Second) <= Single * Math.Max(1, Math.Abs(pair.First)), $"{pair}"));
    }

    private static bool IsRule(JsonElement function) =>
        function.GetString() is not ("reference-check" or "copies" or "foolsgold" or "reputation");

    private static TheoryData<int> Ids(JsonElement rows, Func<JsonElement, bool> isWanted) =>
        [.. Enumerable.Range(0, rows.GetArrayLength()).Where(index => isWanted(rows[index]))];
}
