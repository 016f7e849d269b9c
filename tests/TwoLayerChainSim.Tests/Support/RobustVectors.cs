using System.Text.Json;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Independently computed inputs and outputs of attacks on learning and of robust aggregation rules.</summary>
internal static class RobustVectors
{
    /// <summary>Runs a check on the input and the output of every case of an attack or a rule.</summary>
    public static void ForEach(string name, Action<JsonElement, JsonElement> check)
    {
        JsonElement[] cases = [.. ReferenceData.Load("robust-learning.json").At(name).EnumerateArray()];
        Assert.NotEmpty(cases);
        Assert.All(cases, item => check(item.At("input"), item.At("output")));
    }

    /// <summary>Returns the rows of a matrix.</summary>
    public static float[][] ReadRows(JsonElement matrix) => [.. matrix.EnumerateArray().Select(ReferenceData.Floats)];

    /// <summary>Asserts equality with an absolute and a relative tolerance of 0.00001.</summary>
    public static void AssertClose(JsonElement expected, IEnumerable<double> actual) => Assert.Equal(
        expected.EnumerateArray().Select(value => value.GetDouble()),
        actual,
        (left, right) => Math.Abs(left - right) <= 1e-5 * (1 + Math.Abs(left)));

    /// <summary>Asserts equality with an absolute and a relative tolerance of 0.00001.</summary>
    public static void AssertClose(JsonElement expected, IEnumerable<float> actual) =>
        AssertClose(expected, actual.Select(value => (double)value));
}
