using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The answer of <c>run</c> and <c>compare</c> on the user's own deployment, built from its parts.</summary>
internal sealed class DeploymentAnswer(
    ImmutableArray<ObservedPoint> points, IReadOnlyList<ReplicationResult> results, MetricTable table, Legend legend)
{
    public DeviceReport Devices => field ??= new(points, results, legend);

    /// <param name="designs">The part on the designs' delays and accuracies; null if no run gave a result.</param>
    public ReportContent Build(StudyAnswer? designs)
    {
        designs ??= StudyAnswer.None;
        var tasks = new TaskReport(points, results).Build();
        var ranking = $"{tasks.Verdict} {designs.Verdict}".Trim();
        var briefTable = tasks.Table is null ? designs.BriefTable : null;
        var scope = string.Empty;
        if (tasks.Verdict.Length > 0 && !StudyAnswer.FitsHeadline($"{tasks.Verdict} {designs.Headline}"))
        {
            (ranking, scope) = (designs.Verdict, TaskReport.Scope);
        }

        // Beside the verdict on own rules, the ranking adds little to the table, unless there are further designs.
        var (ownRules, coversAll) = OwnRuleVerdict.Describe(points, table);
        var (verdict, further, detail) = (ownRules.Verdict, coversAll) switch
        {
            ("", _) => (ranking, "", ""),
            (var text, true) => (text, "", ranking),
            var (text, _) => (text, ranking, ""),
        };
        var dip = LateAttackText.Describe(points, results, table.Score);
        string[] explanation =
        [
            .. ownRules.Explanation, further, dip, .. designs.Explanation, .. tasks.Explanation, .. Devices.Explanation,
        ];
        var answer = new StudyAnswer(verdict, tasks.Table ?? designs.Table)
        {
            BriefTable = ownRules.BriefTable ?? briefTable,
            Explanation = [.. explanation.Where(sentence => sentence.Length > 0).Distinct()],
            NamesFailures = designs.NamesFailures && verdict == designs.Verdict,
            FigureId = Devices.LeadingFigureId ?? designs.FigureId,
            Findings = [.. designs.Findings, .. tasks.Findings, .. StudyFinding.FromSetting("tasks", scope)],
        };
        return new(Figures: [], answer.With(StudyFinding.From("ranking", Importance.Detail, detail)));
    }
}
