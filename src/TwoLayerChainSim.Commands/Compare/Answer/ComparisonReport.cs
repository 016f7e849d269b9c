using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Sweep.Answer;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;
using static TwoLayerChainSim.Answers.Page.ReportContent;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The reports of the commands <c>compare</c> and <c>run</c>, built from the result tables alone.</summary>
/// <param name="explainGap">Returns the reason for the largest gap in some rankings by delay.</param>
internal sealed class ComparisonReport(ComparisonResult results, Func<CurveRanking[], string[]> explainGap)
{
    private const string AccuracyQuestion = "How well does the model learn?";

    /// <summary>The subject with which a report opens.</summary>
    private enum Opening
    {
        Cheating,
        Incentives,
        Paper,
        Blocks,
        UntrainedDeployment,
        OwnDeployment,
    }

    /// <summary>Builds the curves, rankings and scores of a single study, without a verdict.</summary>
    public static ReportContent BuildCurves(
        MetricTable table, IReadOnlyList<SummaryRow> summary, Legend legend, params CurveLabels[] curves)
    {
        var rankings = curves.SelectMany(labels => CurveRanking.RankTasks(labels, table, summary, legend));
        var learning = Join(
            TryBuild("the curves of the designs", () => new ReportContent(
                [.. curves.SelectMany(labels => labels.Draw(summary)).Select(legend.Apply)], StudyAnswer.None)),
            TryBuild("the ranking of the designs", () => Describe([.. rankings])),
            TryBuild("the time to an accuracy", () => BuildScores(table, legend)));
        return Join(
            learning.AsSection(AccuracyQuestion),
            TryBuild("the comparison of incentives", () => IncentiveAnswer.BuildDetails(table, summary, legend)));
    }

    /// <param name="tolerance">The sentences on how many validators tolerate malicious ones.</param>
    public ReportContent Build(DeploymentAnswer own, IEnumerable<string> tolerance)
    {
        var (legend, optional, tradeOff) = (results.Legend, new OptionalSections(), TradeOffAnswer.Create(results));
        var scores =
            BuildEach("the time to an accuracy", one => BuildScores(one.Table, legend), StudyKind.Accuracy);
        var incentives = BuildEach(
            "the comparison of incentives", one => IncentiveAnswer.BuildDetails(one.Table, one.Summary, legend),
            StudyKind.Accuracy, StudyKind.Incentives);
        var cheating = optional.TryBuild("whether cheating pays", () => CheatingAnswer.Build(results), null);
        var costs = optional.TryBuild("the verdict", () => BuildCosts(incentives.Figures), null);
        var (figures, files, main) = new ComparisonCharts(results, optional).Draw(scores.Figures);
        var whatIfs = TryBuild("what the ranking depends on", new WhatIfAnswer(results).BuildContent);
        var paper = new PaperAnswer(results);
        var alone = optional.TryBuild("the verdict", paper.BuildAlone, null);
        var blocks = optional.TryBuild<StudyAnswer[]>(
            "the verdict", () => [.. paper.ListBlocks(), .. tradeOff?.ListBlocks() ?? []], fallback: []);
        (Opening Kind, bool Applies)[] openings =
        [
            (Opening.Cheating, cheating is not null), (Opening.Incentives, costs is not null),
            (Opening.Paper, alone is not null), (Opening.Blocks, blocks.Length > 0),
            (Opening.UntrainedDeployment, results.IsTrainedApart), (Opening.OwnDeployment, true),
        ];
        var kind = openings.First(candidate => candidate.Applies).Kind;
        StudyAnswer? BuildRanking() => new ComparisonAnswer(results).Build(tolerance, main?.Id);
        var opening = TryBuild("the verdict", () => kind switch
        {
            Opening.Cheating => cheating!,
            Opening.Incentives => own.Build(costs),
            Opening.Paper => new(Figures: [], alone! with { Explanation = [.. alone.Explanation, .. tolerance] }),
            Opening.Blocks => new(Figures: [], StudyAnswer.FromBlocks(blocks) with { Explanation = [.. tolerance] }),
            Opening.UntrainedDeployment => new(Figures: [], BuildRanking()!),
            _ => LeakageAnswer.Lead(
                own.Build(BuildRanking()), results.Trained, results.Find(StudyKind.Accuracy)?.Summary ?? [],
                results.Score, legend),
        });
        var judged = paper.VerdictPoint ?? results.Verdict?.Point;
        var timed = paper.TimedDesigns ?? tradeOff?.TimedDesigns ?? results.Verdict?.Point.Designs;
        return Join(
            opening with { Answer = AddTargets(opening.Answer), TimedDesigns = timed ?? [] },
            TryBuild("whether the training has settled", () => Empty.With(
                blocks.Length == 0 ? new ComparisonAnswer(results).ListUnsettled() : paper.ListUnsettled())),
            scores with
            {
                Answer = StudyAnswer.None,
                Figures = figures,
                FilesOnly = files,
                LeftOut = [.. scores.LeftOut, .. optional.LeftOut],
            },
            TryBuild("the differences from the rivals", BuildDifferences),
            BuildCurvesOfShares(main),
            TryBuild("the scores of the sites", () => BaselineAnswer.Create(results)?.BuildSites() ?? Empty),
            TryBuild("the claims of the paper", paper.BuildSection),
            TryBuild("the trade-off", () => tradeOff?.BuildSections() ?? BuildStages(judged, legend)),
            BuildEach(
                "the ranking by accuracy",
                result => paper.Covers(result) ? Empty : BuildAccuracy(result, scores.Answer, tradeOff is not null),
                StudyKind.Accuracy),
            BuildEach(
                "the ranking by delay", result => paper.Covers(result) ? Empty : BuildSizes(result, tradeOff is null),
                StudyKind.StatedDelay, StudyKind.Delay, StudyKind.City),
            BuildWhatIfs(whatIfs, isOfVerdict: tradeOff is null),
            (kind == Opening.Cheating ? incentives.Conclude(() => costs) : incentives)
                .AsSection("What do the incentives change?"),
            BuildEach("the cost of malfunctions", BuildMalfunctions, StudyKind.Malfunctions),
            BuildEach("a further study", result => BuildListed(result, paper.Covers(result)), StudyKind.Listed),
            own.Devices.BuildSections(opening.Answer));
    }

    private ReportContent BuildDifferences()
    {
        Metric[] metrics = [.. AskedMetrics.List(results.Plan.Scenario), Metrics.Delay, results.Score.Metric];
        return results.Verdict is null
            ? Empty
            : new VariantDifferences(results.Grids.Main, results.Legend, metrics).Build();
    }

    /// <summary>Gives the curves a section if the accuracy by attackers has taken their place.</summary>
    private static ReportContent BuildCurvesOfShares(Figure? main) => main?.Id != AttackerFigure.Id
        ? Empty
        : new ReportContent([], new("Each share of attackers has a panel.") { FigureId = OverviewFigure.Id })
            .AsSection("How does the accuracy grow by episode?");

    /// <summary>Opens the answer with the times to the accuracies that the user chose.</summary>
    private StudyAnswer AddTargets(StudyAnswer opening)
    {
        opening = opening.With(TargetAnswer.CheckTraining(results.Plan.Scenario, results.Plan.Runs));
        if (results.Find(StudyKind.Incentives) is { } incentives)
        {
            var byIncentive = new TargetAnswer(results.Grids.CreateForIncentives(incentives), results.Score);
            return byIncentive.Open(opening, byIncentive.DescribeAll());
        }

        if (results.Trained is null)
        {
            return opening;
        }

        var times = SchemeScores.DescribeAsked(results.Plan.Scenario, [.. results.Scores]);
        if (opening.Blocks.Count > 0)
        {
            return opening with { Explanation = [.. opening.Explanation, .. times] };
        }

        if (results.Grids.HasLists && new TargetAnswer(results.Grids.Main, results.Score) is { HasTimes: true } listed)
        {
            return listed.OpenWithTable(opening);
        }

        var own = new TargetAnswer(results.Grids.Create([results.Trained]), results.Score);
        var opened = own.Open(opening, times);

        // The time to a target is only one of the measures by which own rules are judged.
        if (own.HasTimes && results.Trained.Designs.Any(run => run.Scenario.Settings.HasOwnRules))
        {
            opened = opened with
            {
                Verdict = $"{opened.Verdict} {opening.Verdict}",
                Explanation = [.. opened.Explanation.Except([opening.Verdict])],
            };
        }

        return opened.With(ListUntrainedSizes(results.Trained));
    }

    /// <summary>Without <c>compare.designs</c>, the sizes are those of the paper's curve of delay.</summary>
    private IEnumerable<StudyFinding> ListUntrainedSizes(PointResult trained)
    {
        var scenario = results.Plan.Scenario;
        var listsSizes = scenario.IsSet(CompareSettings.SizesKey) && results.Settings.DelayDevices.Length > 1;
        if (!listsSizes || !scenario.IsSet(CompareSettings.TargetsKey))
        {
            return [];
        }

        return Caveat.From(CaveatKind.LeftOut, $"The time to the target is that with {trained.DescribeSize()}. "
            + "For the other sizes, use sweep with a list in --devices.");
    }

    /// <summary>Builds the verdict on the incentives; null unless they are compared.</summary>
    private StudyAnswer? BuildCosts(IReadOnlyList<Figure> figures)
    {
        if (results.Find(StudyKind.Incentives) is not { } study || figures.Count == 0)
        {
            return null;
        }

        var decision = IncentiveAnswer.Decide(study.Table, study.Summary, results.Legend);
        return decision is null ? null : new IncentiveAnswer(decision, results.Legend).Build(figures[0].Id, study);
    }

    private ReportContent BuildEach(string subject, Func<StudyResult, ReportContent> build, params StudyKind[] kinds) =>
        Join([.. results.List(kinds).Select(result => TryBuild(subject, () => build(result)))]);

    private ReportContent BuildAccuracy(StudyResult result, StudyAnswer scores, bool hasTradeOff)
    {
        if (results.Trained is { } trained && (hasTradeOff || results.IsTrainedApart))
        {
            var decision = new GridDecision(results.Grids.Create([trained]), results.Score.Metric);
            var unequal = ReportLimitations.DescribeUnequalChecks(
                result.Runs, results.Legend, run => trained.FindMean(run.Design, results.Score.Metric));
            scores = scores.With(Caveat.From(CaveatKind.UnequalChecks, unequal)) with
            {
                Verdict = new GridVerdict(decision) { Opening = $"Trained on {trained.DescribeSize()}, " }.Describe(),
                Points = results.Observe(result.Runs, results.Legend),
                IsLeading = !hasTradeOff,
            };
        }

        var first = new ReportContent([], scores with { FigureId = ComparisonFigures.Accuracy.Id });
        var question = results.Shares.FirstOrDefault(share => share.Result == result).Percent is { } percent
            ? $"How well does the model learn with {percent} attackers?"
            : AccuracyQuestion;
        return Join(first, Describe(results.RankTasks(StudyKind.Accuracy))).AsSection(question);
    }

    private ReportContent BuildMalfunctions(StudyResult result) => result.Points is [] ? Empty
        : FromDetails("malfunction-cost", MalfunctionCost.Describe(result.Table, results.Legend))
            .About(results.Observe(result.Runs, results.Legend)).AsSection("What does a malfunctioning site cost?");

    /// <param name="isOfVerdict">True if they start from the verdict's deployment, whose caveats they then are.</param>
    private ReportContent BuildWhatIfs(ReportContent whatIfs, bool isOfVerdict)
    {
        var lifted = whatIfs.Answer.Findings.Where(one => isOfVerdict && one is Caveat).ToArray();
        var start = isOfVerdict ? [] : results.Verdict?.Point.Designs ?? [];
        return (whatIfs with { Answer = StudyAnswer.None.With(whatIfs.Answer.Findings.Except(lifted)) })
            .About(results.Observe(start, results.Legend)).AsSection("What does the winner depend on?").With(lifted);
    }

    /// <summary>Builds the section of a study of delay by size.</summary>
    private ReportContent BuildSizes(StudyResult result, bool mayLead)
    {
        if (result.Points is [])
        {
            return Empty;
        }

        var (kind, own) = (result.Study.Kind, results.Verdict!);
        var (delays, isCity) = (results.Grids.DecideDelays(kind, result.Points), kind == StudyKind.City);
        var rankings = results.RankTasks(kind);
        var sites = Phrases.Count([result.Points[^1].Settings.World.MecNodes], "site");
        var question = isCity ? "Which design is faster as a city grows?"
            : kind == StudyKind.StatedDelay ? "Which design is faster if only the paper's delays count?"
            : $"Which design is faster with other sizes, at {sites}?";
        var reason = TryBuild(
            "why the slowest design is slow",
            () => FromDetails("delay-reason", kind == StudyKind.Delay ? explainGap(rankings) : []));
        var verdict = isCity ? ComparisonAnswer.DescribeCity(delays) : new GridVerdict(delays).Describe();
        var answer = new StudyAnswer(verdict)
        {
            IsLeading = mayLead && !results.Grids.IsCity && kind != StudyKind.StatedDelay
                && (isCity || !results.Settings.HasDesigns) && !result.Points.Contains(own.Point)
                && result.Points.Any(point => point.DescribeSize() != own.Point.DescribeSize()),
            Findings =
            [
                .. mayLead || !result.Points.Contains(own.Point) ? [] : new TimingNotes(results, own.Point).List(),
                .. RankingCaveats.List(delays),
            ],
        };
        return Join(new ReportContent([], answer), Describe(rankings), reason)
            .About(results.Observe(result.Runs, results.Legend), ComparisonFigures.FindLabels(result.Study)!.Id)
            .AsSection(question);
    }

    /// <summary>Builds the section on the stages of an episode in one deployment.</summary>
    public static ReportContent BuildStages(PointResult? point, Legend legend)
    {
        if (point is null || StageFigures.Build(point, legend) is not { } figure)
        {
            return Empty;
        }

        var clauses =
            from run in point.Designs
            group legend.Label(run.Key.Scheme) by StageFigures.NameLongest(point, run.Key.Scheme) into designs
            select $"'{designs.Key}'" + (designs.Count() < point.Designs.Length ? $" in {Phrases.Join(designs)}" : "");
        var text = $"In {point.Settings.Environment}, the longest stage is {string.Join("; ", clauses)}.";
        return new ReportContent([figure with { HasSummaryTable = false }], new StudyAnswer(text))
            .AsSection("Where does the time go?");
    }

    private static ReportContent Describe(CurveRanking[] rankings) => new(Figures: [], StudyAnswer.None with
    {
        Findings = [.. StudyFinding.From("ranking", Importance.Detail, rankings.Select(one => one.DescribeMeans()))],
        Statistics = [.. rankings.SelectMany(ranking => ranking.ListStatistics())],
    });

    private static ReportContent BuildScores(MetricTable table, Legend legend)
    {
        // The columns of scores.csv keep their meaning, whichever score judges.
        var scores = SchemeScores.Compute(table, legend);
        var plain = SchemeScores.BuildTables(SchemeScores.Compute(table, legend, LearningScore.Plain));
        return FromDetails("time-to-accuracy", SchemeScores.Describe(scores)) with
        {
            Figures = [.. SchemeScores.Figures(scores, legend)],
            Tables = SchemeScores.BuildTables(scores) with { Exact = plain.Exact },
        };
    }

    /// <summary>Reports an entry of <c>compare.studies</c> as a sweep, under its own name.</summary>
    private ReportContent BuildListed(StudyResult result, bool isInOtherSection)
    {
        var (study, legend) = (result.Study, results.Legend);
        string[] axes = [.. study.Grid.Axes.Skip(1).Append(study.Designs).Select(axis => axis.Key)];
        var swept = new SweptGrid(result.Runs, axes, legend);
        var grid = swept.Fill(result.Runs, result.Table, results.Blockchains);
        var report = new SweepReport(swept, grid, result.Table, result.Curves)
        {
            AdviseEpisodes = episodes => $"give this study {episodes} episodes",
        };
        var (figures, answer) = report.Build([study.Metric]);
        var verdict = figures.Count > 0
            ? string.Join(' ', answer.Explanation.Prepend(answer.Verdict))
            : $"No run measured {study.Metric.Name}.";
        figures = [.. figures.Take(1).Select(one => one with { Id = study.Grid.Purpose!.Label, Title = study.Name })];
        var section = new StudyAnswer(verdict) { IsLeading = true }.With(answer.Findings)
            .With(StudyFinding.From("trend", Importance.Detail, answer.Sections.SelectMany(one => one.Sentences)));
        return isInOtherSection
            ? Empty with { FilesOnly = figures }
            : new ReportContent(figures, section).About(results.Observe(result.Runs, legend)).AsSection(study.Name);
    }
}
