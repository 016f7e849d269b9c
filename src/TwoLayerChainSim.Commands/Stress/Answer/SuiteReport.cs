using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The report of the attack suite: each design's weakest point, the chart and the tables.</summary>
internal sealed class SuiteReport(SuitePlan suite, SuiteDecision decision, Legend legend, LearningScore score)
{
    /// <summary>The accuracy without attack below which a design may hold only because it has little to lose.</summary>
    private const double MinimumUsefulAccuracy = 0.5;

    /// <summary>The maximum number of sentences about weakest points. The table has all designs.</summary>
    private const int MaxSentences = 4;

    /// <summary>The number of shares for which the answer lists the attacks that break every design.</summary>
    private const int MaxUnbeatenShares = 2;

    /// <summary>The maximum number of designs that a sentence of the verdict names.</summary>
    private const int MaxNames = 2;

    private readonly ImmutableArray<DesignBaseline> _baselines = DesignBaseline.Collect(decision.Points);

    private string[] Attacked => field ??= [.. suite.Designs.Where(decision.IsAttacked)];

    private DesignBaseline[] AttackedBaselines =>
        field ??= [.. _baselines.Where(one => decision.IsAttacked(one.Design))];

    public ReportContent Build()
    {
        var breakingPoints = SuiteTables.BuildBreakingPoints(suite, decision);
        var probabilities = SuiteTables.BuildProbabilities(decision);
        var tables = new SuiteSummary(suite, decision, _baselines, legend, score);
        var summary = tables.Build(mean => EstimateText.Significant(mean, digits: 2));
        StudyFinding[] findings =
        [
            .. UnattackedText.List(decision.Designs.All, design => design.Id, legend),
            .. StudyFinding.From("unbeaten-attacks", Importance.Detail, DescribeUnbeatenAttacks()),
            .. Caveat.From(CaveatKind.UnequalBaselines, DescribeUnequalBaselines()),
            .. Caveat.From(CaveatKind.NoLearning, DescribeWeakBaselines()),
            .. Caveat.From(CaveatKind.UntouchedChains, DescribeUntouchedChains()),
            .. Caveat.From(CaveatKind.Inconclusive, DescribeUncertainty()),
            .. StudyFinding.FromSetting("suite", DescribeSuite()),
            .. StudyFinding.From("breaking-points", Importance.Detail, Attacked.Select(ListBreakingPoints)),
        ];
        var answer = new StudyAnswer(DescribeWeakestPoints(), summary)
        {
            BriefTable = tables.Build(mean => $"{mean:0.00}"),
            Findings = findings,
        };
        var chart = new SuiteChart(suite, decision, legend, score).Build(breakingPoints);
        return new ReportContent([chart, .. ProbabilityFigures.Build(suite, decision.AttackedPoints, legend)], answer)
        {
            Tables = new OutcomeTables(
                Exact: [breakingPoints, SuiteTables.BuildBaselines(_baselines), probabilities], Rounded: [summary]),
        };
    }

    private WeakestPoint FindWeakest(string design) => decision.Find(design).Weakest;

    /// <summary>Returns whether a design held against an attack at every share, on all data.</summary>
    private bool Withstands(string design, SuiteAttack attack) =>
        GetPoints(design, attack).All(point => point.Result.Outcome == AttackOutcome.Holds);

    private IEnumerable<BreakingPoint> GetPoints(string design, SuiteAttack attack) =>
        decision.Points.Where(point => point.Case.Design == design && point.Case.Attack == attack);

    /// <summary>
    /// Names the weakest point of each design, the strongest design first. Designs with the same weakest point are
    /// named in one sentence.
    /// </summary>
    private string DescribeWeakestPoints()
    {
        var groups = decision.Order.Where(design => decision.IsAttacked(design.Id)).GroupBy(DescribeWeakestPoint)
            .Take(MaxSentences).ToArray();
        int? GetPercent(int group) => groups.ElementAtOrDefault(group)?.First().Weakest.Point?.Result.Percent;
        var sentences =
            from entry in groups.Index()
            let designs = entry.Item
            let ending = designs.Count() == 1 ? "s" : string.Empty
            let lead = entry.Index == 0 && GetPercent(0) > GetPercent(1) ? $"last{ending} longest, and " : string.Empty
            let names = Phrases.JoinFirst(designs.Select(design => legend.Label(design.Id)), MaxNames)
            select $"{names} {lead}{designs.Key.Verb}{ending} {designs.Key.Complement}.";
        return string.Join(' ', sentences);
    }

    /// <summary>
    /// Chooses among a design's equally weak points. It takes the one that most designs share, so that they fit
    /// into one clause, and then one that needs no choice of places.
    /// </summary>
    private BreakingPoint? ChooseWeakestPoint(string design)
    {
        int CountDesigns(BreakingPoint point) => suite.Designs.Count(other => FindWeakest(other).Ties.Any(
            tie => (tie.Case.Attack, tie.Result.Outcome) == (point.Case.Attack, point.Result.Outcome)));
        return FindWeakest(design).Ties.OrderByDescending(CountDesigns)
            .ThenBy(point => point.Case.Attack.IsPlaced)
            .ThenBy(point => suite.Attacks.IndexOf(point.Case.Attack))
            .FirstOrDefault();
    }

    /// <summary>Returns the predicate of a sentence, with its verb in the plural.</summary>
    private (string Verb, string Complement) DescribeWeakestPoint(SuiteDesign option)
    {
        if (option.Status.HasFailed())
        {
            return ("fail", $"even without attackers ({option.Status.ToWords()})");
        }

        var design = option.Id;
        var doubt = FindWeakest(design).IsUncertain ? ", but that is uncertain" : string.Empty;
        if (ChooseWeakestPoint(design) is not { Result: var worst } weakest)
        {
            return suite.Attacks.All(attack => Withstands(design, attack))
                ? ("withstand", $"all tried attacks and shares{doubt}")
                : ("lack", "a result, because runs failed");
        }

        var outcome = SuiteWords.GetName(worst.Outcome);
        return worst.Percent == 0
            ? ("fail", $"even without attackers ({outcome})")
            : ("break", $"at {worst.Percent} % attackers ({weakest.Case.Attack.Label}: {outcome}){doubt}");
    }

    /// <summary>Returns the smallest share at which an attack breaks a design on any data; null if none does.</summary>
    private int? FindBreak(string design, SuiteAttack attack) =>
        new WeakestPoint(GetPoints(design, attack)).Point?.Result.Percent;

    /// <summary>Names the attacks that break all designs at the smallest shares; empty if none breaks all.</summary>
    private string DescribeUnbeatenAttacks()
    {
        // The best design is one that never breaks, or else the one that breaks at the largest share.
        int? FindBreakOfBestDesign(SuiteAttack attack) =>
            Attacked.Select(design => FindBreak(design, attack)).MaxBy(percent => percent ?? int.MaxValue);

        string[] clauses =
        [
            .. suite.Attacks.GroupBy(FindBreakOfBestDesign, attack => attack.Label)
                .Where(attacks => attacks.Key is not null)
                .OrderBy(attacks => attacks.Key)
                .Take(MaxUnbeatenShares)
                .Select(attacks => $"{attacks.Key} % attackers under {Phrases.Join(attacks)}"),
        ];
        return clauses.Length == 0 || Attacked.Length == 1
            ? string.Empty
            : $"No design holds at {string.Join(", or at ", clauses)}.";
    }

    /// <summary>
    /// Names the design that is furthest behind without attack, if the gap is as large as one that counts as a break.
    /// </summary>
    private string DescribeUnequalBaselines()
    {
        double? GetGapToBest(DesignBaseline baseline) =>
            AttackedBaselines.Where(other => other.Partition == baseline.Partition).Max(other => other.Accuracy)
            - baseline.Accuracy;

        var worst = AttackedBaselines.MaxBy(GetGapToBest);
        if (worst is null || GetGapToBest(worst) is not { } gap || gap <= suite.Settings.MaxAccuracyLoss)
        {
            return string.Empty;
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"Each design is measured against its own {score.Name} without attack. That of "
            + $"{legend.Label(worst.Design)} is {gap:0.00} below the best on {worst.Partition} data.");
    }

    /// <summary>Names the designs that seem safe because no run broke their chain.</summary>
    private string DescribeUntouchedChains()
    {
        string[] untouched =
        [
            .. from point in decision.AttackedPoints
               where point.Case.Attack.Question == SuiteQuestion.Chain && !point.Samples.IsEmpty
               group point by point.Case.Design into design
               where design.SelectMany(point => point.Samples).All(sample => sample.Breaks.Successes == 0)
               select legend.Label(design.Key),
        ];
        return untouched.Length == 0
            ? string.Empty
            : $"No run broke the chain of {Phrases.JoinFirst(untouched)}. These attackers may have no part in it, or "
                + "the design may not model attacks on it.";
    }

    private string DescribeSuite()
    {
        var version = KeyChoice.Word(suite.Settings.Suite.ToString());
        var counts = suite.Attacks.CountBy(attack => attack.Question).Select(
            question => question.Key == SuiteQuestion.Poisoning
                ? Phrases.Count([question.Value], "poisoning attack")
                : $"{Phrases.Count([question.Value], "chain attack")} without training");
        var shares = suite.Series.SelectMany(series => series.Steps).Select(step => (double)step.Percent);
        return $"Suite {version}, {Phrases.FormatRange(shares)} %: {Phrases.Join(counts)}.";
    }

    private string DescribeWeakBaselines()
    {
        var weak = AttackedBaselines.Where(baseline => baseline.Accuracy < MinimumUsefulAccuracy)
            .Select(baseline => legend.Label(baseline.Design))
            .Distinct()
            .ToArray();
        return weak.Length == 0
            ? string.Empty
            : $"{score.Heading} without attack is below {CsvNumbers.Text(MinimumUsefulAccuracy)} in "
                + $"{Phrases.Join(weak)}, so an attack has little to destroy; train longer or on more data.";
    }

    /// <summary>Counts the uncertain cells of the chart, and names the keys that give them more runs.</summary>
    private string DescribeUncertainty()
    {
        BreakingPoint[] shown =
            [.. SuiteSection.List(suite).SelectMany(section => decision.AttackedPoints.Where(section.Contains))];
        var uncertain = shown.Where(point => point.IsUncertain && point.Result.Outcome != AttackOutcome.Unknown);
        var limits = uncertain.Select(point => point.Case.Attack.Question == SuiteQuestion.Poisoning
            ? $"stress.replications ({suite.Settings.Replications})"
            : $"stress.trials ({suite.Settings.Trials})");
        return uncertain.Any()
            ? $"{uncertain.Count()} of {shown.Length} breaking points are uncertain ({SuiteWords.UncertainMark}), so "
                + $"another seed can move them. Raise {Phrases.Join(limits.Distinct())}."
            : string.Empty;
    }

    /// <summary>Lists each attack with the smallest share at which it breaks a design on any data.</summary>
    private string ListBreakingPoints(string design)
    {
        var breaks =
            from point in FindWeakest(design).Breaks.DistinctBy(point => point.Case.Attack)
            let mark = point.IsUncertain ? SuiteWords.UncertainMark : string.Empty
            let outcome = SuiteWords.GetName(point.Result.Outcome)
            select $"{point.Case.Attack.Label} {point.Result.Percent} %{mark} ({outcome})";
        var withstood = suite.Attacks.Where(attack => Withstands(design, attack)).Select(attack => attack.Label);
        return $"{legend.Label(design)} breaks under: {string.Join(", ", breaks.DefaultIfEmpty("none"))}. "
            + $"It withstands: {string.Join(", ", withstood.DefaultIfEmpty("none"))}.";
    }
}
