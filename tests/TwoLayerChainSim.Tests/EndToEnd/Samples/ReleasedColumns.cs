using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The check that each released CSV file still exists, and has new columns only at its end.</summary>
/// <remarks>
/// <c>Data/released/columns.txt</c> has a line "study/file header" for each CSV file of the last release. No test
/// writes it. A release replaces it by the current list, which a passed check leaves beside the test assembly.
/// </remarks>
internal static class ReleasedColumns
{
    private const string FileName = "columns.txt";

    public static void AssertAreKept(IEnumerable<(string Name, string Folder)> studies)
    {
        string[] current = [.. studies.SelectMany(ListHeaders).Order(StringComparer.Ordinal)];
        var released = File.ReadLines(
            Path.Combine(SourceTree.Root, "tests", "TwoLayerChainSim.Tests", "Data", "released", FileName));

        string[] changes =
        [
            .. from line in released
               let now = Array.Find(current, other => other.Split(' ')[0] == line.Split(' ')[0])
               where !$"{now},".StartsWith($"{line},", StringComparison.Ordinal)
               select $"released: {line}\nnow:      {now ?? "no such file"}",
        ];

        Assert.True(changes is [], $"Keep released columns, and put new ones last.\n{string.Join('\n', changes)}");
        File.WriteAllText(Path.Combine(AppContext.BaseDirectory, FileName), string.Join('\n', current) + "\n");
    }

    private static IEnumerable<string> ListHeaders((string Name, string Folder) study) =>
        from path in Directory.EnumerateFiles(study.Folder, "*.csv", SearchOption.AllDirectories)
        let file = Path.GetRelativePath(study.Folder, path).Replace('\\', '/')
        where file != "table.csv" // Its headings are words of the answer.
        select $"{study.Name}/{file} {File.ReadLines(path).First()}";
}
