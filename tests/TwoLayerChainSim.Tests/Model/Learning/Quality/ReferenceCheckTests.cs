using System.Text.Json;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>The reference check against vectors that were computed from its definition by another program.</summary>
public class ReferenceCheckTests
{
    [Fact]
    public void Updates_follow_the_reference_or_are_rejected()
    {
        foreach (var row in Rows("reference-check"))
        {
            var check = new ReferenceCheck(row.Number("threshold"), row.Number("norm_bound"));
            var reference = new ModelUpdate(
                -1, row.Number("reference_samples"), ReferenceData.Floats(row.GetProperty("reference")));
            AssertVerdicts(row, Updates(row).Select(update => check.AgreesWithReference(update, reference)));
        }
    }

    [Fact]
    public void A_copy_of_an_earlier_update_is_detected() =>
        Assert.All(Rows("copies"), row => AssertVerdicts(row, ReferenceCheck.FindCopies(Updates(row))));

    [Fact]
    public void The_first_of_two_equal_updates_passes()
    {
        var check = new ReferenceCheck(-0.05, 2);
        Assert.Equal([true, false], check.Judge([new(7, 1, new float[] { 1, 2 }), new(3, 1, new float[] { 1, 2 })],
            new(-1, 1, new float[] { 1, 1 })));
    }

    private static JsonElement[] Rows(string function) =>
        [
            .. ReferenceData.Load("quality.json").EnumerateArray()
                .Where(row => row.GetProperty("function").GetString() == function),
        ];

    private static ModelUpdate[] Updates(JsonElement row) =>
    [
        .. row.GetProperty("updates").EnumerateArray().Select((update, device) => new ModelUpdate(
            device, row.TryGetProperty("samples", out var samples) ? samples[device].GetDouble() : 1,
            ReferenceData.Floats(update))),
    ];

    private static void AssertVerdicts(JsonElement row, IEnumerable<bool> actual) =>
        Assert.Equal(row.GetProperty("expected").EnumerateArray().Select(verdict => verdict.GetBoolean()), actual);
}
