using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The verdict of the command <c>compare</c>: the fastest and the most accurate design.</summary>
internal sealed class ComparisonAnswer(ComparisonResult results)
{
    private readonly ComparisonGrids _grids = results.Grids;

    private bool ListsAttackers => results.Shares.Length > 0;

    private bool HasAskedMetrics => AskedMetrics.List(results.Plan.Scenario).Length > 0;

    /// <summary>True if attackers make accuracy the first question, and the user has asked no other.</summary>
    private bool OpensWithScore => results.Plan.Scenario.Settings.World.Attacks.MaliciousFraction > 0
        && results.Trained is not null && !HasAskedMetrics;

    /// <summary>Builds the verdict and its table; null if no run gave a result.</summary>
    /// <param name="tolerance">The sentences on how many validators tolerate malicious ones.</param>
    public StudyAnswer? Build(IEnumerable<string> tolerance, string? figureId)
    {
        if (results.Verdict is not { } own)
        {
            return null;
        }

        var grid = _grids.Main;
        var delays = _grids.HasLists ? new GridDecision(grid, Metrics.Delay) : _grids.Delays!;
        var chosen = AskedMetrics.ListOpening(results.Plan.Scenario);
        var tables = new ComparisonTable(results, own, chosen);
        var asked = AskedMetrics.List(results.Plan.Scenario);
        var (table, brief) = BuildTables(tables, own.Point, chosen, asked);
        var attacked = asked.Length == 0 ? DescribeAttackers() : string.Empty;
        var opensWithDelay = asked.FirstOrDefault() == Metrics.Delay && (chosen.Length > 0 || ListsAttackers);
        PointResult[] trained = ListsAttackers || results.Trained is null ? grid.Points : [results.Trained];
        string[] sentences =
        [
            attacked, .. opensWithDelay ? DescribeDelays(delays, isFirst: true) : [], .. DescribeChosen(chosen),
            TargetedRecall.Describe(trained), .. DescribeDesigns(delays, isFirst: chosen.Length == 0),
        ];
        var answer = GridAnswer.Compose(table, sentences);
        return answer with
        {
            BriefTable = brief,
            NamesFailures = attacked.Length > 0,
            FigureId = figureId,
            Explanation = [.. answer.Explanation, .. tolerance],
            Points = results.IsTrainedApart ? results.Observe(own.Point.Designs, results.Legend) : [],
            Findings =
            [
                .. DescribeListedSizes(),
                .. RankingCaveats.List(delays),
                .. BaselineAnswer.Create(results)?.ListReversal() ?? [],
                .. Caveat.From(CaveatKind.IncentiveBaseline, DescribeMissingBaseline()),
                .. StudyFinding.FromSetting("holes", grid.DescribeHoles()),
                .. GridAnswer.ListAmounts(grid, chosen),
                .. new TimingNotes(results, own.Point).List(),
                .. tables.DefineColumns(table),
            ],
        };
    }

    /// <summary>Ranks the designs of a growing city, and gives the cause of the lead.</summary>
    public static string DescribeCity(GridDecision delays)
    {
        var opening = delays.HasReferences ? "Among blockchains that record every update, " : string.Empty;
        var verdict = new GridVerdict(delays) { Opening = opening, IsAmongChains = false };
        return $"{verdict.Describe()} {verdict.DescribeCause()}".TrimEnd();
    }

    private (ResultTable Full, ResultTable? Brief) BuildTables(
        ComparisonTable tables, PointResult own, Metric[] chosen, Metric[] asked)
    {
        var brief = new BriefComparison(results, chosen);
        if (!_grids.HasLists)
        {
            return (tables.Build(), _grids.IsCity ? null : brief.Build(own, tables.Rows));
        }

        (Metric metric, var name) = (Metrics.Delay, "episode");
        if (chosen.Length > 0)
        {
            (metric, name) = (chosen[0], PlainNames.NameMetric(chosen[0]));
        }
        else if (ListsAttackers && asked.Length == 0)
        {
            (metric, name) = ChooseScore();
        }

        var (full, ofAllLists) = tables.BuildForLists();
        return (full, brief.BuildForList(metric, name) ?? ofAllLists);
    }

    /// <summary>Returns the metric that shows the harm of the attack.</summary>
    private (Metric Metric, string Name) ChooseScore()
    {
        if (_grids.Main.Points.Any(point => point.Measure(Metrics.BackdoorSuccess).Length > 0))
        {
            return (Metrics.BackdoorSuccess, PlainNames.NameMetric(Metrics.BackdoorSuccess));
        }

        return TargetedRecall.Find(_grids.Main.Points) is { } recall
            ? (recall.Metric, recall.Name)
            : (results.Score.Metric, results.Score.Name);
    }

    private string DescribeAttackers()
    {
        var (metric, name) = ChooseScore();
        var isLost = ListsAttackers && metric != Metrics.BackdoorSuccess;
        return isLost ? AttackerVerdict.Describe(new(_grids.Main, metric), name) : string.Empty;
    }

    /// <summary>Describes all listed sizes, of which the general setup would name only the own one.</summary>
    private IEnumerable<StudyFinding> DescribeListedSizes()
    {
        var points = _grids.Main.Points.SelectMany(point => results.Observe(point.Designs, results.Legend));
        return _grids.Main.Conditions.Contains(ComparisonGrids.Devices) ? [SetupText.Describe([.. points])] : [];
    }

    /// <summary>Describes the metrics of <c>--metric</c>.</summary>
    private List<string> DescribeChosen(Metric[] chosen)
    {
        List<string> sentences = [];
        foreach (var metric in chosen)
        {
            var decision = new GridDecision(_grids.Main, metric);
            sentences.AddRange(GridAnswer.Describe(decision, isFirst: metric == chosen[0]));
            if (decision.Points.Length == 0 && !AskedMetrics.NeedsLedger(metric))
            {
                sentences.Add(MetricNeeds.DescribeMissing(metric));
            }
            else if (chosen.Length == 1 && metric == Metrics.TotalEnergy)
            {
                sentences.AddRange(DescribeShareOfSites(decision));
            }
        }

        return [.. sentences, .. GridAnswer.DescribeRates(_grids.Main, chosen)];
    }

    /// <summary>An added update check can take most of the energy, and hide the differences between designs.</summary>
    private static IEnumerable<string> DescribeShareOfSites(GridDecision energy) =>
        from total in energy.Quoted.Leaders.Take(1)
        where total.Mean > 0
        let point = energy.Quoted.Point
        let share = 1 - (point.FindMean(total.Id, Metrics.Energy)!.Value / total.Mean)
        select $"In {energy.Name(point, total.Id)}, the sites spend {EstimateText.Percent(share)} of that energy, on "
            + "checking updates and any consensus.";

    /// <summary>Describes delay and accuracy. With attackers, accuracy comes first.</summary>
    private IEnumerable<string> DescribeDesigns(GridDecision delays, bool isFirst)
    {
        var baselines = BaselineAnswer.Create(results);
        var alone = baselines?.Describe() ?? string.Empty;
        var costs = GridWords.Place(baselines?.DescribeCosts() ?? string.Empty, _grids.LocateOwn());
        var trained = results.IsTrainedApart ? _grids.Create([]) : _grids.Main;
        var scores = new GridDecision(trained, results.Score.Metric);
        if (ListsAttackers)
        {
            var placed = GridWords.Place(alone, _grids.LocateOwn());
            return [.. DescribeScores(scores), placed, .. DescribeDelays(delays, isFirst: false), costs];
        }

        // If the working designs learn alike, the comparison with the baselines says all about accuracy.
        var isCovered = baselines is not null && scores.Points.All(point => point.RunnerUp is null);
        var times = DescribeDelays(delays, isFirst && baselines is null);
        string[] learning = [.. isCovered ? [] : DescribeScores(scores)];
        if (_grids.HasLists)
        {
            var placed = GridWords.Place(alone, _grids.LocateOwn());
            return OpensWithScore
                ? [placed, string.Join(' ', learning.Take(1).Concat(times.Take(1))), .. times.Skip(1), costs,
                    .. learning.Skip(1)]
                : [.. times, placed, costs, .. learning];
        }

        if (!isFirst)
        {
            return [alone, .. times, costs, .. learning];
        }

        // A design that learns better than the others matters more than one that is faster.
        var hasBestLearner = scores.Points.Any(point => point.Outcome == RankOutcome.Winner
            || (point.Outcome == RankOutcome.Unconfirmed
                && point.Ranking.ComputeLead(point.Leaders[0].Id) >= GridVerdict.SimilarScores));
        string[] opening = (hasBestLearner && !HasAskedMetrics) || OpensWithScore
            ? [.. learning.Take(1), .. times]
            : [.. times, .. learning.Take(1)];
        return [alone, string.Join(' ', opening).Trim(), costs, .. learning.Skip(1)];
    }

    private IEnumerable<string> DescribeScores(GridDecision scores)
    {
        // The opening of the answer says which designs failed.
        if (scores.Points.All(point => point.Outcome == RankOutcome.Failed))
        {
            return [];
        }

        // Variants may choose their own checks, whatever compare.defence says.
        var isDueToCheck = scores.Points.All(point => point is { Outcome: RankOutcome.Tie, RunnerUp: null })
            && results.Settings.Defence == CompareDefence.Same
            && !results.Legend.HasVariants
            && !ReportLimitations.HaveUnequalChecks(results.Trained!.Designs);
        return GridAnswer.Describe(scores, isFirst: true, isDueToCheck ? "With the same update check, " : string.Empty)
            .Append(scores.Points.Length == 1 ? DescribeRace(scores.Quoted) : string.Empty);
    }

    /// <summary>Gives the price of a blockchain if there is one to give, and ranks the designs that it omits.</summary>
    private IEnumerable<string> DescribeDelays(GridDecision delays, bool isFirst)
    {
        var sentences = _grids.IsCity ? [DescribeCity(delays)] : GridAnswer.Describe(delays, isFirst);
        var (point, ranking, _, _, _) = delays.Points[^1];
        var price = ChainPrice.FindRobust(point)
            ?? (_grids.IsCity ? null : ChainPrice.FindOnlyChain(point, ranking, results.Blockchains));
        if (price is null || _grids.HasLists)
        {
            return sentences;
        }

        var answer = new ChainPriceAnswer(price, results.Legend, isOfLastEpisode: _grids.IsCity);
        var cost = answer.DescribeCost(delays.Grid.Locate(point));
        var coversAll = price.Chains.Length == 1 && ranking.Contenders.All(design => price.Covers(design.Id));
        return coversAll || !price.HasEqualTerms ? [cost] : sentences.Prepend(cost);
    }

    /// <summary>Returns the caveat that more episodes could change a verdict on accuracy, if they could.</summary>
    public IEnumerable<StudyFinding> ListUnsettled()
    {
        string Name(RunKey run) => run.GetSweptValue(IncentiveDecision.Key) is { Length: > 0 } incentive
            ? SchemeStyle.Get(incentive).Label
            : results.Legend.Label(run.Scheme);
        var unsettled = results.FindUnsettled();
        var (percent, study) = results.Shares.FirstOrDefault(
            share => unsettled?.Rival is not null && share.Result.Runs.Any(run => run.Key == unsettled.Rising.Run));
        if (study is null)
        {
            return UnsettledText.List(unsettled, Name);
        }

        // Without baselines, the verdict is about the most attackers. A gap that closes only with fewer leaves it.
        var most = results.Shares[^1].Result;
        var concernsVerdict = study == most || study.Points[0].Baselines.Length > 0
            || UnsettledTraining.Find(most.Curves.Read(most.Runs)) is { Rival: not null };
        return concernsVerdict ? UnsettledText.List(unsettled, Name, $"with {percent} attackers, ") : [];
    }

    /// <summary>
    /// Returns the sentence that tells how to compare the runs' common incentive with the unpaid baseline, a plain
    /// deadline. It is empty if the runs share no paid incentive, or if the scenario switches the baseline off.
    /// </summary>
    private string DescribeMissingBaseline()
    {
        var runs = results.Plan.Runs;
        var settings = runs[0].Scenario.Settings;
        var incentive = settings.Incentive;
        var isPaid = IncentiveCatalog.Pays(incentive);
        var isCommon = runs.All(run => run.Scenario.Settings.Incentive == incentive);

        // A share of 1 switches the baseline off.
        var hasBaseline = settings.Incentives.PlainDeadline.Share < 1;
        return isPaid && isCommon && hasBaseline
            ? $"These runs have no unpaid baseline. Run compare with --incentive none,{incentive} to see what the "
                + "payments buy against a plain deadline."
            : string.Empty;
    }

    /// <summary>Says which rival first reaches the lowest target; empty for equal rivals or several tasks.</summary>
    /// <remarks>A target that the user chose has a sentence of its own.</remarks>
    private string DescribeRace(RankedPoint ranked)
    {
        var ranking = ranked.Ranking;
        var (all, rivals) = (results.Scores, ranking.Contenders);
        if (ranking.ComputeLead(rivals[0].Id, rivals[^1].Id) <= Ranking.DefaultMargin
            || results.Plan.Scenario.IsSet(CompareSettings.TargetsKey)
            || all.DistinctBy(score => score.Panel).Count() != 1)
        {
            return string.Empty;
        }

        var first = all.FirstOrDefault(score =>
            rivals.Any(rival => rival.Id == score.Scheme && ranked.Point.Competes(rival.Id, Metrics.Delay)));
        return first?.Times.Median is { } seconds
            ? $"{first.Label} reaches {first.Target} first, after {EstimateText.WithUnit(seconds, "s")}."
            : $"None reaches the target of {all[0].Target} in most runs.";
    }
}
