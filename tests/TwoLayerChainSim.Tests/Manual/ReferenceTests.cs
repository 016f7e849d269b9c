using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The pages of docs/reference match the program; UPDATE_GOLDEN=1 rewrites them.</summary>
/// <remarks>SampleStudyTests checks result-files.md, because it has a result folder of each command.</remarks>
public class ReferenceTests
{
    [Fact]
    public void The_page_of_commands_is_current() =>
        ReferencePage.AssertIsCurrent("commands.md", CommandReference.Write());

    [Fact]
    public void The_page_of_common_keys_is_current_and_its_title_counts_them()
    {
        var count = KeyReference.Groups.SelectMany(group => group.Keys).Distinct().Count();

        ReferencePage.AssertIsCurrent("keys.md", KeyReference.Write());
        Assert.StartsWith($"# The {count} ", Read("keys.md"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_of_metrics_is_current_and_has_the_whole_catalogue()
    {
        ReferencePage.AssertIsCurrent("metrics.md", MetricReference.Write());

        var page = Read("metrics.md");
        Assert.All(MetricCatalog.RunMetrics, metric => Assert.Matches($@"(?m)^\|[^|]*`{metric.Name}`", page));
    }

    [Fact]
    public void The_page_of_entry_points_is_current_and_has_what_the_examples_call()
    {
        ReferencePage.AssertIsCurrent("csharp.md", CSharpReference.Write());

        var page = Read("csharp.md");
        var called = SourceTree.CSharpFiles("docs/code", "examples")
            .SelectMany(file => Regex.Matches(file.Text, @"\b(?:episode|world|task|collection)\.([A-Z]\w+)"))
            .Select(call => call.Groups[1].Value).ToHashSet();
        Assert.Contains("Collect", called);
        Assert.All(called, member => Assert.Matches($@"(?m)^- `[^`]* {member}[`(<]", page));
    }

    private static string Read(string page) => File.ReadAllText(ReferencePage.GetPath(page));
}
