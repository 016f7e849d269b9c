using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The report of the attack suite: each design's weakest point, the chart and the tables.</summary>
/// <param name="points">The breaking point of each design, partition of the data and attack.</param>
internal sealed class SuiteReport(SuitePlan suite, ImmutableArray<BreakingPoint> points, Legend legend)
{
    /// <summary>The accuracy without attack below which a design may hold only because it has little to lose.</summary>
    private const double MinimumUsefulAccuracy = 0.5;

    /// <summary>The maximum number of clauses about weakest points in the verdict. The table has all designs.</summary>
    private const int MaxClauses = 4;

    /// <summary>The number of shares for which a caveat lists the attacks that break every design.</summary>
    private const int MaxUnbeatenShares = 2;

    private readonly ImmutableArray<DesignBaseline> _baselines = DesignBaseline.Collect(points);

    public ReportContent Build()
    {
        var breakingPoints = SuiteTables.BuildBreakingPoints(suite.Settings.Suite, points);
        var baselines = SuiteTables.BuildBaselines(_baselines);
        var summary = BuildSummary();
        StudyFinding[] findings =
        [
            .. StudyFinding.From("unbeaten-attacks", Importance.Caveat, DescribeUnbeatenAttacks()),
            .. StudyFinding.From("unequal-baselines", Importance.Caveat, DescribeUnequalBaselines()),
            .. StudyFinding.From("no-learning", Importance.Warning, DescribeWeakBaselines()),
            .. StudyFinding.From("replications", Importance.Caveat, DescribeAgreement()),
            new("suite", Importance.Setup, DescribeSuite()),
            .. StudyFinding.From("breaking-points", Importance.Detail, suite.Designs.Select(ListBreakingPoints)),
        ];
        var answer = new StudyAnswer(DescribeWeakestPoints(), summary).With(findings);
        return new ReportContent([SuiteChart.Build(suite, points, legend, breakingPoints)], answer)
        {
            Tables = new OutcomeTables(Exact: [breakingPoints, baselines], Rounded: [summary]),
        };
    }

    /// <summary>Lists the results in which a design broke: smallest share first, then most severe outcome.</summary>
    private IEnumerable<BreakingPoint> ListBreaks(string design) => points
        .Where(point => point.Case.Design == design && point.Worst.IsBroken)
        .OrderBy(point => point.Worst.Percent)
        .ThenByDescending(point => point.Worst.Outcome)
        .ThenBy(point => suite.Attacks.IndexOf(point.Case.Attack));

    private BreakingPoint? FindWeakestPoint(string design) => ListBreaks(design).FirstOrDefault();

    /// <summary>Returns whether a design held against an attack at every share, on all data.</summary>
    private bool Withstands(string design, SuiteAttack attack) =>
        GetPoints(design, attack).All(point => point.Worst.Outcome == AttackOutcome.Holds);

    private IEnumerable<BreakingPoint> GetPoints(string design, SuiteAttack attack) =>
        points.Where(point => point.Case.Design == design && point.Case.Attack == attack);

    /// <summary>
    /// Names the weakest point of each design, the strongest design first. Designs with the same weakest point are
    /// named in one clause.
    /// </summary>
    private string DescribeWeakestPoints()
    {
        // The result reads "Weakest point of A: unsafe at 20 % attackers (Sybils). B and C: backdoored at ...".
        var groups = suite.Designs
            .OrderByDescending(design => FindWeakestPoint(design)?.Worst.Percent ?? int.MaxValue)
            .GroupBy(keySelector: DescribeWeakestPoint, elementSelector: legend.Label)
            .ToArray();
        var clauses = groups.Take(MaxClauses).Select(group => $"{SuiteWords.JoinNames(group)}: {group.Key}.");
        var others = groups.Length > MaxClauses ? " The table has the other designs." : string.Empty;
        return $"Weakest point of {string.Join(' ', clauses)}{others}";
    }

    private string DescribeWeakestPoint(string design)
    {
        if (FindWeakestPoint(design) is not { Worst: var worst } weakest)
        {
            var isComplete = suite.Attacks.All(attack => Withstands(design, attack));
            return isComplete ? "none in these attacks and shares" : "unknown, because runs failed";
        }

        var outcome = SuiteWords.GetName(worst.Outcome);
        return worst.Percent == 0
            ? $"{outcome} even without attackers"
            : $"{outcome} at {worst.Percent} % attackers ({weakest.Case.Attack.Label})";
    }

    /// <summary>Returns the smallest share at which an attack breaks a design on any data; null if none does.</summary>
    private int? FindBreak(string design, SuiteAttack attack) =>
        GetPoints(design, attack).Where(point => point.Worst.IsBroken).Min(point => (int?)point.Worst.Percent);

    /// <summary>Names the attacks that break all designs at the smallest shares; empty if none breaks all.</summary>
    private string DescribeUnbeatenAttacks()
    {
        // The best design is one that never breaks, or else the one that breaks at the largest share.
        int? FindBreakOfBestDesign(SuiteAttack attack) =>
            suite.Designs.Select(design => FindBreak(design, attack)).MaxBy(percent => percent ?? int.MaxValue);

        string[] clauses =
        [
            .. suite.Attacks.GroupBy(FindBreakOfBestDesign, attack => attack.Label)
                .Where(attacks => attacks.Key is not null)
                .OrderBy(attacks => attacks.Key)
                .Take(MaxUnbeatenShares)
                .Select(attacks => $"{attacks.Key} % attackers under {SuiteWords.JoinNames(attacks)}"),
        ];
        return clauses.Length == 0 || suite.Designs.Length == 1
            ? string.Empty
            : $"No design holds at {string.Join(", or at ", clauses)}.";
    }

    /// <summary>
    /// Names the design that is furthest behind without attack, if the gap is as large as one that counts as a break.
    /// </summary>
    private string DescribeUnequalBaselines()
    {
        double? GetGapToBest(DesignBaseline baseline) =>
            _baselines.Where(other => other.Partition == baseline.Partition).Max(other => other.Accuracy)
            - baseline.Accuracy;

        var worst = _baselines.MaxBy(GetGapToBest)!;
        if (GetGapToBest(worst) is not { } gap || gap <= suite.Settings.MaxAccuracyLoss)
        {
            return string.Empty;
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"Each design is measured against its own accuracy without attack. That of {legend.Label(worst.Design)} "
            + $"is {gap:0.00} below the best on {worst.Partition} data.");
    }

    private string DescribeSuite()
    {
        var version = KeyChoice.Word(suite.Settings.Suite.ToString());
        var percentages = suite.Settings.MaliciousDevices.Where(percent => percent > 0);
        return $"Suite {version}, {suite.Attacks.Length} of {AttackSuite.Attacks.Length} attacks, "
            + $"at {string.Join(", ", percentages)} %.";
    }

    private string DescribeWeakBaselines()
    {
        var weak = _baselines.Where(baseline => baseline.Accuracy < MinimumUsefulAccuracy)
            .Select(baseline => legend.Label(baseline.Design))
            .Distinct()
            .ToArray();
        return weak.Length == 0
            ? string.Empty
            : $"Accuracy without attack is below {CsvNumbers.Text(MinimumUsefulAccuracy)} in "
                + $"{SuiteWords.JoinNames(weak)}, so an attack has little to destroy; train longer or on more data.";
    }

    private string DescribeAgreement()
    {
        var replications = suite.Settings.Replications;
        if (replications == 1)
        {
            return "One replication: another seed can move a breaking point by several steps (stress.replications).";
        }

        var disputed = points.Count(point => point.IsDisputed);
        return disputed == 0
            ? string.Empty
            : $"The {replications} replications disagree on {disputed} of {points.Length} breaking points; "
                + "the smallest share is reported.";
    }

    /// <summary>Lists each attack with the smallest share at which it breaks a design on any data.</summary>
    private string ListBreakingPoints(string design)
    {
        var breaks = ListBreaks(design).DistinctBy(point => point.Case.Attack).Select(
            point => $"{point.Case.Attack.Label} {point.Worst.Percent} % ({SuiteWords.GetName(point.Worst.Outcome)})");
        var withstood = suite.Attacks.Where(attack => Withstands(design, attack)).Select(attack => attack.Label);
        return $"{legend.Label(design)} breaks under: {string.Join(", ", breaks.DefaultIfEmpty("none"))}. "
            + $"It withstands: {string.Join(", ", withstood.DefaultIfEmpty("none"))}.";
    }

    /// <summary>
    /// Formats the median over the attacks of a design's breaking share; of two middle values, the lower.
    /// </summary>
    private string FormatMedianBreak(string design)
    {
        var breaks = suite.Attacks.Select(attack => FindBreak(design, attack)).OrderBy(share => share ?? int.MaxValue);
        return breaks.ElementAt((suite.Attacks.Length - 1) / 2) is { } median ? $"{median} %" : "-";
    }

    private ResultTable BuildSummary()
    {
        string FormatMean(string design, Func<DesignBaseline, double?> getValue, int digits, string unit = "") =>
            _baselines.Where(baseline => baseline.Design == design).Average(getValue) is { } mean
                ? EstimateText.Significant(mean, digits) + unit
                : string.Empty;

        return ResultTable.Of(
            "answer",
            "Worst and median attack; accuracy and delay without attack",
            [
                new("Design", design => legend.Label(design)),
                new("Attack", design => FindWeakestPoint(design)?.Case.Attack.Label ?? "-"),
                new("At", design => FindWeakestPoint(design) is { } point ? $"{point.Worst.Percent} %" : "-"),
                new("Median", design => FormatMedianBreak(design)),
                new("Accuracy", design => FormatMean(design, baseline => baseline.Accuracy, digits: 2)),
                new("Delay", design => FormatMean(design, baseline => baseline.DelaySeconds, digits: 2, unit: " s")),
            ],
            suite.Designs);
    }
}
