using System.Text;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>Tests that a table never mixes two models: a study that another build began is not resumed.</summary>
public sealed class BuildTests : ResultScratch
{
    private const string Commit = "63fe587aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";

    private string Output => Path.Combine(Scratch, "out");

    [Theory]
    [InlineData(Commit, "", "(commit 63fe587)")]
    [InlineData("", "0123456789", "no commit, model 0123456")]
    [InlineData(null, "0123456789", "model 0123456")]
    public void Runs_of_another_build_are_not_continued(
        string? commit, string model, string named)
    {
        Begin(runs: 5, head => head with
        {
            Build = new(commit ?? ToolVersion.Build.Commit, model.Length > 0 ? model : ToolVersion.Build.Model),
        });

        var refused = Assert.Throws<ResultFolderException>(() => Create(Exact(Output) with { Resume = true }));

        Assert.True(refused.IsBadInput);
        Assert.Contains(named, refused.Message, StringComparison.Ordinal);
        Assert.Contains($"twolayerchain collect {Output}", refused.Message, StringComparison.Ordinal);
        Assert.Contains("--force moves the folder aside", refused.Message, StringComparison.Ordinal);
        Publish(Exact(Output) with { Force = true });
        Assert.True(Directory.Exists(Output + ".bak-1"));
    }

    [Fact]
    public void The_model_is_identified_by_a_hash() => Assert.Matches("^[0-9a-f]{64}$", ToolVersion.Build.Model);

    /// <summary>A failure after the runs still gives a finished folder that names the missing parts.</summary>
    [Fact]
    public void Figures_and_an_answer_that_cannot_be_made_are_left_out_and_named()
    {
        using var folder = Create(Exact(Output));
        foreach (var result in SampleExperiment.Results())
        {
            folder.Append(result);
        }

        var content = SampleExperiment.Publish(
            folder, SampleExperiment.Facts, (_, _) => ReportContent.Join(
                ReportContent.TryBuild(
                    "the figures and the answer",
                    () => throw new InvalidOperationException("The algorithm has failed.")),
                ReportContent.TryBuild(
                    "why the slowest scheme is slow", () => throw new ArithmeticException("no reason"))));

        string[] missing =
        [
            "Left out: the figures and the answer (The algorithm has failed).",
            "Left out: why the slowest scheme is slow (no reason).",
        ];
        var page = File.ReadAllText(Path.Combine(Output, "report.html"));
        Assert.Equal(missing, content.LeftOut);
        Assert.Empty(FolderCheck.Run(Output).Problems);
        Assert.All(missing, sentence => Assert.Contains(sentence, page, StringComparison.Ordinal));
    }

    /// <summary>A folder in which a build was stopped after some runs.</summary>
    private void Begin(int runs, Func<JournalHead, JournalHead> change)
    {
        using (var folder = Create(Exact(Output)))
        {
            foreach (var result in SampleExperiment.Results().Take(runs))
            {
                folder.Append(result);
            }
        }

        var journal = Path.Combine(Output, ReplicationJournal.FileName);
        var lines = File.ReadAllText(journal).Split('\n', 2);
        var head = change(ReplicationJournal.ReadHead(new MemoryStream(File.ReadAllBytes(journal)))!);
        File.WriteAllBytes(
            journal, [.. ReplicationJournal.EncodeHead(head.Basis, head.Build), .. Encoding.UTF8.GetBytes(lines[1])]);
    }
}
