using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The part of a report that follows honest and malicious devices: reputation, pay and utility.</summary>
/// <remarks>Several tasks are averaged. Without attackers, own rules or payments, there is nothing to show.</remarks>
internal sealed class DeviceReport(
    ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results, Legend legend)
{
    /// <summary>The most designs in a figure, which has two curves for each.</summary>
    private const int MaxDesigns = 5;

    private const string Honest = "honest", Malicious = "malicious";
    private const string Reputation = "reputation", Income = "income", Utility = "utility", Excluded = "excluded";

    private static readonly FigureAxis Episodes = new("episode", "Episode", Unit: "1");

    private static readonly HashSet<string> Drawn = [.. new[] { Reputation, Income, Utility, Excluded }
        .SelectMany(name => new[] { $"{name}_{Honest}", $"{name}_{Malicious}" })];

    /// <summary>One point for each design and incentive: that with the most attackers, then the largest.</summary>
    private readonly ObservedPoint[] _points =
    [
        .. points.GroupBy(point => (point.Label, point.Settings.Incentive))
            .Select(same => same.OrderBy(point => point.Attacks.MaliciousFraction).Last()),
    ];

    /// <summary>The words that name the share of attackers; empty if the study has only one.</summary>
    private string Scope => CountShares(points) > 1 && CountShares(_points) == 1
        ? $" if {100 * _points[0].Attacks.MaliciousFraction:0.#} % attack"
        : string.Empty;

    /// <summary>The sentences that follow a verdict on the same deployment.</summary>
    public string[] Explanation => _points.Any(point => point.Settings.HasOwnJudgement)
        ? [.. DescribeExclusion(), .. DescribePay()]
        : DescribePay();

    /// <summary>The figure that belongs beside a verdict on own rules; null without such rules.</summary>
    public string? LeadingFigureId
    {
        get
        {
            if (Rated.Any(design => design.Point.Settings.HasOwnJudgement))
            {
                return Reputation;
            }

            return _points.Any(point => point.Settings.HasOwnAllocation) ? Allocation.FirstOrDefault()?.Id : null;
        }
    }

    private Figure[] Allocation => field ??= [.. DrawAllocation()];

    private Design[] Designs => field ??=
    [
        .. from point in _points
           join run in results.Where(result => result.IsFinished) on point.Run.Key.Point equals run.Run.Point into runs
           select new Design(point, [.. runs.Select(Read)], runs.FirstOrDefault()),
    ];

    private Design[] Paid => [.. Designs.Where(one => one.Has(Utility, Honest) || one.Has(Utility, Malicious))];

    private Design[] Rated => [.. Designs.Where(design => design.Has(Reputation, Malicious)
        || (design.Has(Reputation, Honest) && design.Point.Settings.HasOwnJudgement))];

    /// <summary>Builds the sections on reputations and pay, without the sentences that the opening has.</summary>
    public ReportContent BuildSections(StudyAnswer opening) => ReportContent.TryBuild("reputations and payments", () =>
    {
        Figure[] reputation = [.. DrawReputation(Rated)];
        Figure[] earnings = [.. DrawEarnings(Paid)];
        ReportContent Build(Figure[] figures, IEnumerable<string> sentences) =>
            ReportContent.FromDetails("exclusion", sentences.Except(opening.Explanation)) with { Figures = figures };

        // If the verdict is about another deployment, these figures are only further ones.
        if (!opening.Points.IsEmpty)
        {
            return Build([.. reputation, .. earnings, .. Allocation], sentences: []);
        }

        return ReportContent.Join(
            Build(reputation, DescribeExclusion()).AsSection($"Are attackers recognised{Scope}?"),
            Build(earnings, DescribePay()).AsSection($"What does a device earn{Scope}?"),
            Build(Allocation, sentences: []).AsSection("How fast does each device work?"));
    });

    private string[] DescribePay() =>
        [.. DescribeAttacking(Paid), .. DescribeUnderpayment(Paid), .. Paid.SelectMany(DescribeRemedy).Distinct()];

    /// <summary>Names pay for fresh work where free riders make a profit, and its limits where it is on.</summary>
    private static IEnumerable<string> DescribeRemedy(Design design)
    {
        var point = design.Point;
        var totals = design.Has(Utility, Honest) ? design.SumUtilities() : null;
        if (!point.Settings.PaysForFreshWork)
        {
            var canHelp = point.Settings.PaysByIncentive && point.Settings.World.Privacy.Group == 0;
            if (canHelp && point.Attacks.RidesFree && totals is { HasAttackerProfit: true })
            {
                yield return $"A remedy is {CheatingAnswer.NameRemedy(point.Run.Scenario)}; "
                    + "compare --incentive stackelberg,contract measures it.";
            }
        }
        else if (!point.Run.ReportsScores)
        {
            yield return "Without training, every update counts as fresh work.";
        }
        else if (totals is { IsWorkUnderpaid: true } || (!design.IsAnyonePaid && point.Status.HasEpisodes()))
        {
            yield return "Honest updates can fail the test of fresh work, above all with noise or a small model.";
        }
        else if (point.Attacks.RidesFree && totals is { HasAttackerProfit: true })
        {
            yield return $"Free riders passed the test of fresh work. {CheatingAnswer.SmallGroups}";
        }
    }

    /// <summary>Reads one run's values by metric and episode. Tokens are added up over the episodes.</summary>
    private static Dictionary<string, double[]> Read(ReplicationResult run) => run.Measurements
        .Where(value => value is { Episode: not null, Value: not null } && Drawn.Contains(value.Metric.Name))
        .GroupBy(value => value.Metric)
        .ToDictionary(metric => metric.Key.Name, ListByEpisode);

    private static double[] ListByEpisode(IGrouping<Metric, Measurement> values)
    {
        var episodes = values.GroupBy(value => value.Episode, value => value.Value!.Value);
        double[] means = [.. episodes.OrderBy(episode => episode.Key).Select(episode => episode.Average())];
        if (values.Key.IsShare)
        {
            return means;
        }

        var sum = 0.0;
        return Array.ConvertAll(means, mean => sum += mean);
    }

    private static int CountShares(IEnumerable<ObservedPoint> points) =>
        points.DistinctBy(point => point.Attacks.MaliciousFraction).Count();

    private static string FormatMean(IEnumerable<double> tokens) => EstimateText.Significant(tokens.Average(), 2);

    private static string NoteOmitted(Design[] designs) =>
        designs.Length > MaxDesigns ? $" It shows the first {MaxDesigns} of {designs.Length} designs." : string.Empty;

    private IEnumerable<string> DescribeExclusion()
    {
        static string Share(Design design, string devices) =>
            EstimateText.Percent(design.List(Excluded, devices).Average(run => run[^1]));
        Design[] designs = [.. Designs.Where(one => one.Has(Excluded, Honest) && one.Has(Excluded, Malicious))];
        if (designs.Length == 0)
        {
            yield break;
        }

        var first = designs[0];
        var opening = $"In the last episode, {Name(first.Point)} keeps out {Share(first, Malicious)} of attackers "
            + $"and {Share(first, Honest)} of the honest";
        var others = designs.Skip(1)
            .Select(one => $"; {Name(one.Point)} {Share(one, Malicious)} and {Share(one, Honest)}");
        yield return $"{opening}{string.Concat(others)}.";
    }

    /// <summary>Compares the total utility of an attacker with that of an honest device, run by run.</summary>
    private IEnumerable<string> DescribeAttacking(Design[] designs) =>
        from design in designs
        where design.Has(Utility, Honest) && design.Has(Utility, Malicious) && design.Point.HasAttackingDevices
        where design.Obstacle is null
        let totals = design.SumUtilities()
        let isFreeRiding = design.Point.Attacks.UpdateAttack.StartsWith("free-rider", StringComparison.Ordinal)
        let kind = isFreeRiding ? "free riding" : "attack"
        let outcome = totals.HasAttackPaid switch
        {
            true => "Attackers earned more than honest devices",
            false when totals.HasAttackerProfit => $"Attacking paid {totals.Shortfall}",
            false => "Attacking did not pay",
            null => "The runs cannot confirm whether attacking paid",
        }
        group $"{FormatMean(totals.Attacker)} against {FormatMean(totals.Honest)}{Locate([design])}"
            by $"{outcome} ({kind}: {AttackText.Name(design.Point.Attacks)})" into same
        select $"{same.Key}; total pay less costs, attacker against honest device: {Phrases.JoinFirst(same)}.";

    private IEnumerable<string> DescribeUnderpayment(Design[] designs)
    {
        Design[] underpaid = [.. designs.Where(one => one.Has(Utility, Honest) && one.SumUtilities().IsWorkUnderpaid)];
        if (underpaid.Length > 0)
        {
            yield return $"The reward does not cover the cost of honest work{Locate(underpaid)}.";
        }

        foreach (var same in designs.Where(design => design.Obstacle is not null).GroupBy(design => design.Obstacle))
        {
            yield return $"The pay cannot be judged{Locate([.. same])}: {same.Key}.";
        }
    }

    /// <summary>Returns a phrase such as " in FLchain"; empty if the study has only one design.</summary>
    private string Locate(Design[] designs) =>
        _points.Length > 1 ? $" in {Phrases.JoinFirst(designs.Select(design => Name(design.Point)))}" : string.Empty;

    private IEnumerable<Figure> DrawReputation(Design[] designs)
    {
        if (designs.Length == 0)
        {
            yield break;
        }

        var axis = new FigureAxis(Reputation, "Mean reputation", Unit: "1")
        {
            Lowest = 0,
            Highest = 1,
            Includes = [0],
            TargetName = "threshold",
        };
        var description = "Mean reputation of honest and of malicious devices after each episode, with 95 % intervals. "
            + $"A threshold is that of the built-in selection.{NoteOmitted(designs)}";
        var figure = CurveChart.Create(
            Reputation, "Reputation by episode", description, Episodes, axis, ListCurves(designs, Reputation));
        var thresholds = designs.Select(design => OwnRuleText.FindThreshold(design.Point)).OfType<double>();
        yield return figure with { Targets = [.. thresholds.Distinct()], HasSummaryTable = false };
    }

    private IEnumerable<Figure> DrawEarnings(Design[] designs)
    {
        if (designs.Length == 0)
        {
            yield break;
        }

        string[] currencies = [.. designs.Take(MaxDesigns).Select(design => design.Currency).Distinct()];
        Figure Draw(int position, string title, string quantity, string currency) => CurveChart.Create(
            "earnings", $"({(char)('a' + position)}) {title}" + (currencies.Length > 1 ? $": {currency}" : ""),
            string.Empty, Episodes,
            new FigureAxis($"cumulative_{quantity}", "Tokens per device", Unit: "1") { Includes = [0] },
            ListCurves(designs, quantity, currency));
        Figure[] pay = [.. currencies.Select((currency, row) => Draw(2 * row, "Cumulative pay", Income, currency))];
        var utility =
            currencies.Select((currency, row) => Draw((2 * row) + 1, "Cumulative utility", Utility, currency));
        var note = currencies.Length > 1 ? " Each row has its own currency." : "";
        yield return pay[0] with
        {
            Title = "Pay and utility by episode",
            Description = "What an honest and a malicious device have earned on average, before and after the cost of "
                + $"their work, with 95 % intervals.{note}{NoteOmitted(designs)}",
            Curves = [.. pay.SelectMany(panel => panel.Curves, (_, curve) => curve with { Points = [] })],
            Subplots = [.. pay.Zip(utility).SelectMany(row => new[] { row.First, row.Second })],
            HasSummaryTable = false,
        };
    }

    private IEnumerable<Figure> DrawAllocation()
    {
        var isAllocated = Paid.Length > 0 || _points.Any(point => point.Settings.HasOwnAllocation);
        var runs =
            from design in Designs.Take(MaxDesigns).Index()
            where isAllocated && design.Item.First is not null
            let point = design.Item.Point
            let curve = CurveChart.Curve(Name(point), design.Index, CurveLine.Dotted, Array.Empty<(double, double)>())
            select new AllocatedRun(
                Identify(curve, point, suffix: "") with { HasLine = false }, design.Item.Currency, design.Item.First!);
        if (AllocationFigure.Draw(runs, NoteOmitted(Designs)) is { } figure)
        {
            yield return figure;
        }
    }

    private IEnumerable<Curve> ListCurves(Design[] designs, string quantity, string? currency = null) =>
        from design in designs.Take(MaxDesigns).Index()
        from devices in new[] { Honest, Malicious }
        where design.Item.Has(quantity, devices) && (currency is null || design.Item.Currency == currency)
        select CreateCurve(design.Item, design.Index, quantity, devices);

    private Curve CreateCurve(Design design, int index, string quantity, string devices)
    {
        var (point, runs) = (design.Point, design.List(quantity, devices));
        var means = runs[0].Select((_, i) => (i + 1.0, Estimate.OfMean([.. runs.Select(run => run[i])])));
        var curve = CurveChart.Curve(
            $"{Name(point)}, {devices}", index, devices == Honest ? CurveLine.Solid : CurveLine.Dashed, means);
        return Identify(curve, point, $"-{devices}");
    }

    /// <summary>Gives a curve its name in files and, unless incentives are compared, its design's colour.</summary>
    private Curve Identify(Curve curve, ObservedPoint point, string suffix)
    {
        var id = point.Run.Key.Scheme;
        if (HasSeveralIncentives(point))
        {
            return curve with { Scheme = $"{id}-{point.Settings.Incentive}{suffix}" };
        }

        return curve with { Scheme = id + suffix, Style = curve.Style with { Color = legend.Style(id).Color } };
    }

    private bool HasSeveralIncentives(ObservedPoint point) => _points.Count(other => other.Label == point.Label) > 1;

    private string Name(ObservedPoint point) =>
        HasSeveralIncentives(point) ? $"{point.Label} ({point.Settings.Incentive})" : point.Label;

    private sealed record Design(ObservedPoint Point, Dictionary<string, double[]>[] Runs, ReplicationResult? First)
    {
        public string Currency => Point.Settings.HasOwnReward
            ? $"reward of {Point.Label}"
            : SchemeStyle.Get(Point.Settings.Incentive).Label;

        public bool IsAnyonePaid => List(Income, Honest).Concat(List(Income, Malicious)).Any(run => run[^1] > 0);

        public string? Obstacle => Earnings.FindObstacle(Point.Status, IsAnyonePaid);

        public Earnings SumUtilities() => new(
            [.. List(Utility, Malicious).Select(run => Point.Attacks.SybilIdentities * run[^1])],
            [.. List(Utility, Honest).Select(run => run[^1])],
            List(Income, Honest).Average(run => run[^1]) - List(Utility, Honest).Average(run => run[^1]))
        {
            Obstacle = Obstacle,
        };

        public bool Has(string quantity, string devices) => List(quantity, devices).Length > 0;

        public double[][] List(string quantity, string devices) =>
            [.. Runs.Select(run => run.GetValueOrDefault($"{quantity}_{devices}")).OfType<double[]>()];
    }
}
