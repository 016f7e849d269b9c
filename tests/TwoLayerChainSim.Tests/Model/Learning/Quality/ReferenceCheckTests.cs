using System.Text.Json;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Quality;

/// <summary>The reference check against vectors that were computed from its definition by another program.</summary>
public class ReferenceCheckTests
{
    [Theory]
    [InlineData(0.1424f, true)] // The cosine 0.99 has the tangent 0.14249.
    [InlineData(0.1426f, false)]
    public void A_copy_is_found_wherever_it_differs(float difference, bool isCopy) =>
        Assert.All(Enumerable.Range(1, 15), place =>
        {
            var (original, copy) = (new float[16], new float[16]);
            (original[0], copy[0], copy[place]) = (3, 1, difference);

            Assert.Equal([false, isCopy], FindCopies([new(0, 1, original), new(1, 1, copy)]));
        });

    // The reference has the cosine 0.98 to the original, and the second update 0.995 or 0.9988.
    [Theory]
    [InlineData(0.1f, 100, false)]
    [InlineData(0.05f, 100, true)]
    [InlineData(0.05f, 200, false)]
    [InlineData(0f, 10_000, true)]
    public void A_copy_is_far_closer_than_an_independent_update(float difference, int samples, bool isCopy)
    {
        ModelUpdate[] updates = [new(0, samples, new float[] { 1, 0 }), new(1, samples, new[] { 1, difference })];

        Assert.Equal([false, isCopy], ReferenceCheck.FindCopies(updates, new(-1, 100, new[] { 1, -0.2f })));
    }

    [Fact]
    public void Updates_follow_the_reference_or_are_rejected()
    {
        foreach (var row in Rows("reference-check"))
        {
            var check = new ReferenceCheck(row.Number("threshold"), row.Number("norm_bound"));
            var reference = new ModelUpdate(
                -1, row.Number("reference_samples"), ReferenceData.Floats(row.GetProperty("reference")));
            var grounds = Updates(row).Select(update => check.Compare(update, reference));
            AssertVerdicts(row, grounds.Select(ground => ground == RejectionGround.None));
        }
    }

    [Fact]
    public void A_copy_of_an_earlier_update_is_detected() =>
        Assert.All(Rows("copies"), row => AssertVerdicts(row, FindCopies(Updates(row))));

    [Fact]
    public void The_first_of_two_equal_updates_passes()
    {
        var check = new ReferenceCheck(-0.05, 2);
        Assert.Equal([true, false], check.Judge([new(7, 1, new float[] { 1, 2 }), new(3, 1, new float[] { 1, 2 })],
            new(-1, 1, new float[] { 1, 1 })));
    }

    /// <remarks>A zero reference says nothing about honest updates.</remarks>
    private static bool[] FindCopies(ModelUpdate[] updates) =>
        ReferenceCheck.FindCopies(updates, new(-1, 1, new float[updates[0].Delta.Length]));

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
