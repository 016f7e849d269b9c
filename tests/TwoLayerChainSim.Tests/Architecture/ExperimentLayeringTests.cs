using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>
/// The order of the subfolders of Studies and Reports. They share namespaces, so the compiled code is inspected.
/// </summary>
public class ExperimentLayeringTests
{
    private const string Project = "src/TwoLayerChainSim.Experiments";

    /// <summary>Each subfolder may use only those before it. "." stands for the files of the folder itself.</summary>
    [Theory]
    [InlineData(
        "Studies", "Inputs", "Questions", "Design", "Programs", "Running", "Explaining", "Calibration", "Assumptions",
        "Planning", "Commands",
        "Suite", ".")]
    [InlineData("Reports", "Text", "Explaining", "Page", "Commands", "Suite")]
    public void A_subfolder_uses_only_the_subfolders_before_it(string folder, params string[] order)
    {
        var violations = FindViolations(folder, order);

        Assert.True(violations.Length == 0, string.Join('\n', violations));
    }

    [Fact]
    public void A_wrong_order_is_detected() =>
        Assert.NotEmpty(FindViolations("Reports", ["Text", "Explaining", "Commands", "Page", "Suite"]));

    [Fact]
    public void Reports_run_no_simulations()
    {
        var simulating = SourceTree.CSharpFiles($"{Project}/Reports")
            .Where(file => Regex.IsMatch(file.Text, @"\b(Explainer|RunBatch|PlanSession|SchemeRun)\b|\.Execute\("))
            .Select(file => file.Path);

        Assert.Empty(simulating);
    }

    private static string[] FindViolations(string folder, string[] order)
    {
        var root = $"{Project}/{folder}";
        string GetSubfolder(string path) =>
            Path.GetRelativePath(root, Path.GetDirectoryName(path)!).Split(Path.DirectorySeparatorChar)[0];
        int GetRank(string path) => Array.IndexOf(order, GetSubfolder(path));

        // Figures is outside the order: it draws for every other subfolder and shares their formatting code.
        var files = SourceTree.CSharpFiles(root).Where(file => GetSubfolder(file.Path) != "Figures").ToArray();
        Assert.Equal(order.Order(), files.Select(file => GetSubfolder(file.Path)).Distinct().Order());
        return
        [
            .. from file in FileReferences.Of(typeof(ExperimentOutcome).Assembly.Location, files)
               from used in file.Value
               where GetRank(used) > GetRank(file.Key)
               select $"{file.Key} must not use {used}",
        ];
    }
}
