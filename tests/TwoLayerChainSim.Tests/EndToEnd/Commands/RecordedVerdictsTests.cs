using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Checks that exactly the verdicts that differ from docs/reproduce.md are reported.</summary>
[Trait("Category", "EndToEnd")]
public sealed class RecordedVerdictsTests : IDisposable
{
    private const string Figure = "wang2022/fig5";

    private readonly CliRunner _folder = new();

    [Theory]
    [InlineData("reproduced", "contradicted")]
    [InlineData("contradicted", "trend only")]
    public void Every_verdict_that_differs_from_the_page_is_a_change(string verdict, string recorded)
    {
        var one = ReproductionCatalog.All.Single(figure => figure.Id == Figure);
        var run = new ReproductionRun(one, one.Run(new()));
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, ReproductionPage.FileName));
        var count = run.Result.Claims.SelectMany(claim => claim.Findings)
            .Count(finding => VerdictTables.GetName(finding.Verdict) == verdict);

        Assert.Empty(new RecordedVerdicts(page).Changes(run));
        Assert.NotEqual(0, count);
        var otherPage = page.Replace($"**{verdict}**", $"**{recorded}**");
        Assert.Equal(count, new RecordedVerdicts(otherPage).Changes(run).Count());
    }

    [Fact]
    public void A_run_with_a_changed_verdict_is_not_as_expected()
    {
        var one = ReproductionCatalog.All.Single(figure => figure.Id == Figure);

        var (asRecorded, _) = Run(one, "a");
        var (changed, _) = Run(new Contrary(one), "b");

        Assert.True(asRecorded.IsAsExpected);
        Assert.False(changed.IsAsExpected);
        Assert.Contains("is not the verdict on record", changed.Findings[1], StringComparison.Ordinal);
    }

    [Fact]
    public void The_report_has_the_published_the_recorded_and_the_new_value()
    {
        static ReproductionRun With(ClaimVerdict verdict, string found) => new(
            ReproductionCatalog.All[0],
            new([], [new Claim("Fig. 1", "It takes <3 s", "mean", new Finding("exact", verdict, found))]));
        var record = new RecordedVerdicts(ReproductionPage.Section([With(ClaimVerdict.Reproduced, "|2| (s)")], new()));

        var page = ReproductionReport.Write([With(ClaimVerdict.Contradicted, "4 s")], new(), record, []);

        Assert.Matches(
            @"(?s)1 verdict differs.*It takes &lt;3 s</h3>.*exact <mark>"
                + @".*>reproduced</strong>\|2\| \(s\)<.*>contradicted</strong>4 s<",
            page);
    }

    public void Dispose() => _folder.Dispose();

    private (ExperimentOutcome Outcome, IReadOnlyList<ReproductionRun> Runs) Run(Reproduction figure, string folder) =>
        new ReproductionRunner(TimeProvider.System).Run(
            [figure], new(), new() { Location = new() { Output = Path.Combine(_folder.Folder, folder) } },
            new Progress<ExperimentProgress>(), CancellationToken.None);

    /// <summary>A figure whose first verdict has become another one.</summary>
    private sealed class Contrary(Reproduction figure) : Reproduction(figure.Id, figure.Title, figure.Source)
    {
        public override ReproductionResult Run(ReproductionSettings settings)
        {
            var result = figure.Run(settings);
            var (claim, finding) = (result.Claims[0], result.Claims[0].Findings[0]);
            var other = finding.Verdict == ClaimVerdict.TrendOnly ? ClaimVerdict.Reproduced : ClaimVerdict.TrendOnly;
            claim = claim with { Findings = [finding with { Verdict = other }, .. claim.Findings.Skip(1)] };
            return result with { Claims = [claim, .. result.Claims.Skip(1)] };
        }
    }
}
