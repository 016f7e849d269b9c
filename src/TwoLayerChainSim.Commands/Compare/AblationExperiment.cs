using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Answer.Ablation;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare;

/// <summary>The command <c>compare --ablation</c>: the keys that give a variant its gain.</summary>
internal sealed class AblationExperiment(AblationStudy ablation) : Experiment(ablation.Scenario)
{
    public override string Topic => $"An ablation of {ablation.Subject.Name}";

    public override IReadOnlyList<PlannedRun> Runs { get; } = [.. ablation.Study.Runs];

    public override StudyAnalysis Analyse(StudyResults results) =>
        new((table, summary) => BuildContent(results, table, summary));

    private ReportContent BuildContent(StudyResults results, MetricTable table, IReadOnlyList<SummaryRow> summary)
    {
        var result = new StudyResult(ablation.Study, results.Runs, table, summary, Legend);
        if (result.Points is not [var point] || !point.Has(ablation.Subject.Id))
        {
            return ReportContent.Empty;
        }

        var grid = new ResultGrid(run => Legend.Label(run.Design))
        {
            Points = [point],
            Blockchains = results.Ledgers.Rows.Select(row => row.Run.Scheme).ToHashSet(),
        };
        var decisions = AblationDecision.List(ablation, grid, table.Score.Metric);
        var figures = decisions.SelectMany(decision => new AskedFigures(decision.Metric, Legend).DrawBars(point))
            .Select(figure => figure with { WidthMillimetres = Figure.TwoColumns });
        var targets = Scenario.Trains
            ? SchemeScores.DescribeAsked(Scenario, [.. SchemeScores.Compute(table, Legend)])
            : [];
        var compared = ablation.Rivals.Select(rival => rival.Plain.Id).Append(ablation.Subject.Id).Where(point.Has);
        var delays = new GridDecision(grid with { Points = [point.Only(compared)] }, Metrics.Delay);
        var unsettled = Scenario.Trains ? UnsettledTraining.Find(result.Curves.Read(result.Runs)) : null;
        return ReportContent.Join(
                new([.. figures], new AblationAnswer(ablation, decisions).Build([.. targets])),
                ComparisonReport.BuildStages(point, Legend),
                Scenario.Trains
                    ? ComparisonReport.BuildCurves(table, summary, Legend, ComparisonFigures.GetLabels(table.Score))
                    : ReportContent.Empty)
            .With(RankingCaveats.List(delays))
            .With(UnsettledText.List(unsettled, run => Legend.Label(run.Scheme)))
            .With(TargetAnswer.CheckTraining(Scenario, Runs));
    }
}
