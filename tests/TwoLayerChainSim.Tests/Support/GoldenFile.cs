using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>
/// Expected texts that a person can review, in tests/TwoLayerChainSim.Tests/Golden. They change only on purpose: with
/// the environment variable UPDATE_GOLDEN=1 the tests write them anew; the reason belongs in the commit message.
/// </summary>
internal static class GoldenFile
{
    private const int MaxShownLines = 20;

    /// <summary>True if the tests write the files that they otherwise compare.</summary>
    public static bool IsUpdating { get; } = Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1";

    public static void AssertEqual(string name, string actual) =>
        AssertHasText(Path.Combine(SourceTree.Root, "tests", "TwoLayerChainSim.Tests", "Golden", name), actual);

    /// <summary>Compares any generated file of the repository, such as a page of the manual, with a text.</summary>
    public static void AssertHasText(string path, string actual)
    {
        if (IsUpdating)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllText(path, actual);
        }

        Assert.True(File.Exists(path), $"{path} is missing; run the test once with UPDATE_GOLDEN=1 and review it");
        var expected = File.ReadAllText(path);
        var removed = expected.Split('\n').Except(actual.Split('\n')).Select(line => $"- {line}");
        var added = actual.Split('\n').Except(expected.Split('\n')).Select(line => $"+ {line}");
        Assert.True(
            expected == actual,
            $"{path} differs; if that is intended, run the test with UPDATE_GOLDEN=1\n"
                + string.Join('\n', removed.Take(MaxShownLines).Concat(added.Take(MaxShownLines))));
    }
}
