using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Architecture;

public class NamespaceTests
{
    /// <summary>A file with a public type is exempt, because users' programs name its namespace.</summary>
    [Fact]
    public void The_namespace_of_an_internal_file_follows_its_folder()
    {
        var internalFiles = SourceTree.CSharpFiles("src")
            .Where(file => Regex.IsMatch(file.Text, "(?m)^internal ") && !Regex.IsMatch(file.Text, "(?m)^public "))
            .ToArray();
        var misplaced =
            from file in internalFiles
            let expected = string.Join('.', file.Path.Split('/')[1..^1])
            where !file.Text.Contains($"namespace {expected};", StringComparison.Ordinal)
            select file.Path;

        Assert.NotEmpty(internalFiles);
        Assert.Empty(misplaced);
    }
}
