using TwoLayerChainSim.Experiments.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Commands.Compare.Studies;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The verdict of the command <c>compare</c>: the fastest and the most accurate design.</summary>
internal sealed class ComparisonAnswer(ComparisonResult results)
{
    /// <summary>Builds the verdict and its table; null if no run gave a result.</summary>
    /// <param name="tolerance">The sentences on how many validators tolerate malicious ones.</param>
    public StudyAnswer? Build(IEnumerable<string> tolerance, string? figureId)
    {
        if (results.Verdict is not { } delays)
        {
            return null;
        }

        // Accuracies from another deployment have their own section.
        var accuracy = results.IsTrainedApart || results.Trained is null ? string.Empty
            : results.Shares.Length > 0 ? DescribeMostAttackers()
            : DescribeAccuracies(results.Find(StudyKind.Accuracy)!, opening: string.Empty);
        var scope = DescribeScope(delays.Point);
        var baselines = BaselineAnswer.Create(results);

        // If the working designs learn alike, the comparison with the baselines says all about accuracy.
        var learnAlike = results.Shares is []
            && results.Trained?.Rank(results.Score.Metric) is { Tiers: [_] } or { Contenders: [_] };
        accuracy = baselines is not null && learnAlike ? string.Empty : accuracy;
        var costs = $"{scope}{DescribeDelays(delays)} {baselines?.DescribeCosts()}".TrimEnd();
        string[] sentences = baselines is null ? [] : [baselines.Describe()];
        var chosen = new ChosenMetrics(results, delays.Point);
        string[] ranking = results.Shares.Length > 0 && accuracy.Length > 0
            ? [accuracy, DescribeLoneCheck(), costs]
            : [$"{costs} {accuracy}".Trim()];
        sentences = [.. chosen.Describe(), .. sentences, .. ranking, DescribeAddedCheck()];
        var listed = delays.IsCity ? null : new ListedValueTable(results, delays.Point).Build();
        var table = listed ?? new ComparisonTable(results, delays).Build();
        StudyFinding[] consensus = listed is null ? [] : [ComparisonTable.ConsensusMeaning with { Column = null }];
        StudyFinding[] ledger = chosen.Chosen.Contains(Metrics.LedgerBytes) ? [] : [ComparisonTable.LedgerMeaning];
        return new StudyAnswer(sentences[0], table)
        {
            FigureId = figureId,
            Explanation = [.. sentences[1..].Except([""]), .. DescribeListedSizes(delays), .. tolerance],
            Points = results.IsTrainedApart ? results.Observe(delays.Point.Designs, results.Legend) : [],
            Findings =
            [
                .. Caveat.From(CaveatKind.LessWork, delays.DescribeLessWork()),
                .. Caveat.From(CaveatKind.UnequalTrust, delays.DescribeUnequalTrust()),
                .. ChainPriceAnswer.ListCaveats(results.Legend, delays.Point),
                .. TimingNotes.ListPortCaveats(delays.Point, delays.Ranking, results.Legend, delays.Place),
                .. Caveat.From(CaveatKind.IncentiveBaseline, DescribeMissingBaseline()),
                .. new TimingNotes(results, delays.Point).List(),
                .. consensus,
                .. new[] { ComparisonTable.ConsensusMeaning, ComparisonTable.ReceiversMeaning }.Concat(ledger)
                    .Where(meaning => table.Columns.Any(column => column.Name == meaning.Column)),
            ],
        };
    }

    /// <summary>Says which of the listed values the verdict on delay has; empty without a list.</summary>
    private string DescribeScope(PointResult point)
    {
        List<string> values = [];
        if (results.ListedSizes.Length > 0)
        {
            values.Add(Phrases.Count(point.Worlds.Select(world => world.DeviceCount), "device"));
        }

        if (results.Shares.Length > 0)
        {
            values.Add($"{100 * point.Settings.World.Attacks.MaliciousFraction:0.#} % attackers");
        }

        return values.Count == 0 ? string.Empty : $"With {Phrases.Join(values)}: ";
    }

    /// <summary>Ranks the designs at the largest share. If only one works, it is compared with itself.</summary>
    private string DescribeMostAttackers()
    {
        var (fewest, most) = (results.Shares[0], results.Shares[^1]);
        var (point, metric) = (most.Result.Points[0], results.Score.Metric);
        if (results.Shares.Length > 1 && point.Rank(metric, results.SelectRivals(point)).Contenders is [var only]
            && fewest.Result.Points[0].FindMean(only.Id, metric) is { } start)
        {
            return $"{Label(only)} reaches {results.Score.WithArticle} of {Format(only.Mean)} with {most.Percent} "
                + $"attackers, and {Format(start)} with {fewest.Percent}.";
        }

        return DescribeAccuracies(most.Result, $"With {most.Percent} attackers, ");
    }

    /// <summary>Names the only attacked design with an update check; empty if none or several have one.</summary>
    private string DescribeLoneCheck() => results.Shares[^1].Result.Points[0].FindOnlyChecked() is { } design
        ? $"Only {results.Legend.Label(design)} has an update check in these runs."
        : string.Empty;

    /// <summary>Gives the scores without the added check for the most attackers; empty without such runs.</summary>
    private string DescribeAddedCheck()
    {
        if (results.WithoutAddedCheck.LastOrDefault() is not { } point)
        {
            return string.Empty;
        }

        var designs =
            from run in point.Designs
            let result = point.Find(run.Key.Scheme, results.Score.Metric)
            where result is not null
            select (results.Legend.Family(AddedCheck.GetDesign(run)), result.Mean);
        var place = $" with {100 * point.Settings.World.Attacks.MaliciousFraction:0.#} % attackers";
        return AddedCheckText.Describe([.. designs], results.Score, results.Shares.Length > 0 ? place : "");
    }

    /// <summary>Gives the price of a blockchain if there is one to give, and ranks the designs that it omits.</summary>
    private string DescribeDelays(DelayVerdict delays)
    {
        var price = ChainPrice.FindRobust(delays.Point)
            ?? (delays.IsCity ? null : ChainPrice.FindOnlyChain(delays.Point, delays.Ranking, results.Blockchains));
        if (price is null)
        {
            return delays.Describe();
        }

        var answer = new ChainPriceAnswer(price, results.Legend, isOfLastEpisode: delays.IsCity);
        var cost = answer.DescribeCost(delays.Place);
        var coversAll = price.Chains.Length == 1 && delays.Ranking.Designs.All(design => price.Covers(design.Id));
        return coversAll || !price.HasEqualTerms ? cost : $"{cost} {delays.Describe()}";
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

        // Without baselines, the verdict is about the most attackers. A gap that closes only with fewer matters less.
        var most = results.Shares[^1].Result;
        var findings = UnsettledText.List(unsettled, Name, $"with {percent} attackers, ");
        var concernsVerdict = study == most || study.Points[0].Baselines.Length > 0
            || UnsettledTraining.Find(most.Curves.Read(most.Runs)) is { Rival: not null };
        return concernsVerdict ? findings : Caveat.From(CaveatKind.ShortTraining, findings.Select(one => one.Text));
    }

    /// <summary>Ranks the designs at the sizes that the user listed for a plain comparison, if there are any.</summary>
    private string[] DescribeListedSizes(DelayVerdict own) =>
        results.ListedSizes is [_, ..] points && points[^1] != own.Point
            ? [new DelayVerdict(results, StudyKind.Delay, points).Describe()]
            : [];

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

    /// <summary>Names the most accurate designs.</summary>
    /// <param name="opening">The words that name the training runs, if they are not those of the delays.</param>
    public string DescribeAccuracies(StudyResult study, string opening)
    {
        var (trained, rivals) = (study.Points[0], results.SelectRivals(study.Points[0]));
        var working = trained.Rank(results.Score.Metric, rivals).Contenders.Select(design => design.Id).ToArray();
        var ranking = trained.Rank(results.Score.Metric, working);
        string Begin(string word) => opening is "" ? word : opening + word.ToLowerInvariant();
        if (ranking.Designs is not [var best, .., var worst])
        {
            return string.Concat(ranking.Designs.Select(
                only => $"{opening}{Label(only)} reaches {results.Score.WithArticle} of {Format(only.Mean)}."));
        }

        if (ranking.AreSame(ranking.Designs))
        {
            // Variants may choose their own checks, whatever compare.defence says.
            var sharesDefence = results.Settings.Defence == CompareDefence.Same
                && !results.Legend.HasVariants
                && !ReportLimitations.DescribeUnequalChecks(trained.Designs, results.Legend).Any();
            var everyone = trained.Rank(results.Score.Metric);
            var limit = working.Length < rivals.Length ? " of the rest"
                : everyone.AreSame(everyone.Designs) ? "" : " blockchains";
            return $"{Begin(sharesDefence ? "With the same update check, all" : "All")}{limit} reach the same "
                + $"{results.Score.Name}, about {EstimateText.Significant(best.Mean, digits: 2)}.";
        }

        if (ranking.Tiers is not [var leaders, [var behind, ..], ..])
        {
            return $"{Begin("The")} {results.Score.Name} is {Format(best.Mean)} with {Label(best)} and "
                + $"{Format(worst.Mean)} with {Label(worst)}; {Phrases.DescribeDoubt(ranking.Replications)}."
                + (ranking.ComputeLead(best.Id, worst.Id) > Ranking.DefaultMargin ? DescribeRace(study, working) : "");
        }

        var subject = leaders.Length switch
        {
            1 => $"{Label(best)} is the most accurate",
            2 => $"{Label(best)} and {Label(leaders[1])} are the most accurate",
            _ => $"{Label(best)} and {leaders.Length - 1} others are the most accurate",
        };
        return $"{opening}{subject}: {Format(best.Mean)}, against {Format(behind.Mean)} with {Label(behind)}."
            + DescribeRace(study, working);
    }

    /// <summary>Says which of some designs first reaches the lowest target accuracy; empty for several tasks.</summary>
    /// <remarks>A target that the user chose has a sentence of its own.</remarks>
    private string DescribeRace(StudyResult study, string[] designs)
    {
        var all = SchemeScores.Compute(study.Table, results.Legend);
        var scores = all.Where(score => score.Target == all[0].Target && designs.Contains(score.Scheme)).ToArray();
        return scores switch
        {
            _ when results.Plan.Scenario.IsChosen(CompareSettings.TargetsKey) => string.Empty,
            _ when all.DistinctBy(score => score.Panel).Count() != 1 => string.Empty,
            [{ Times.Median: { } seconds } first, ..] =>
                $" {first.Label} reaches {first.Target} first, after {EstimateText.WithUnit(seconds, "s")}.",
            _ => $" None reaches the target of {all[0].Target} in most runs.",
        };
    }

    private static string Format(double value) => EstimateText.Significant(value, digits: 3);

    private string Label(DesignResult design) => results.Legend.Label(design.Id);
}
