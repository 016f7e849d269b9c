using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// The first release did not record which build made a run. What it began goes on where this build has the same
/// numbers, and not where it has others.
/// </summary>
public partial class UnknownBuildTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Arguments =
        ["--set", "learning.mode=timing-only", "--replications", "6", "--scheme", "flchain", "--progress", "off"];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_study_of_the_first_release_resumes_if_its_runs_reproduce(bool areSame)
    {
        var (whole, begun) = (study.NewFolder(), study.NewFolder());
        Assert.Equal(0, Run(whole).ExitCode);
        Assert.Equal(0, Run(Path.Combine(begun, "parts"), "--part", "1/2").ExitCode);
        var folder = Path.Combine(begun, "parts", "part-1-of-2");
        File.Delete(Path.Combine(folder, "part.json"));
        AsFirstRelease(Path.Combine(folder, "journal.ndjson"), areSame);

        var resumed = Run(folder, "--resume");

        Assert.Equal(areSame ? 0 : 2, resumed.ExitCode);
        if (areSame)
        {
            Assert.Equal(
                File.ReadAllText(Path.Combine(whole, "metrics.csv")),
                File.ReadAllText(Path.Combine(folder, "metrics.csv")));
        }
        else
        {
            Assert.Contains("give different numbers when repeated", resumed.Error, StringComparison.Ordinal);
        }
    }

    /// <summary>Without the build and a key that came later, under another hash of the configuration.</summary>
    private static void AsFirstRelease(string journal, bool areSame)
    {
        var text = File.ReadAllText(journal);
        text = Build().Replace(text, "", 1).Replace("\\ninput-files: []", "", StringComparison.Ordinal);
        text = Configuration().Replace(text, "\"Configuration\":\"0123456789ab\"");
        File.WriteAllText(journal, areSame ? text : Delay().Replace(text, "$1 9.5}"));
    }

    private CliResult Run(string output, params string[] more) =>
        InProcessCli.RunReal(["run", study.Scenario, "--output", output, .. Arguments, .. more]);

    [GeneratedRegex(",\"Build\":\\{[^}]*\\}")]
    private static partial Regex Build();

    [GeneratedRegex("\"Configuration\":\"[0-9a-f]*\"")]
    private static partial Regex Configuration();

    [GeneratedRegex("(\"Metric\":\"delay\",\"Value\":)[^}]*\\}")]
    private static partial Regex Delay();
}
