using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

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
    public string[] Explanation =>
        [.. _points.Any(point => point.Settings.HasOwnJudgement) ? DescribeExclusion(Designs) : [], .. DescribePay()];

    /// <summary>The figure that belongs beside a verdict on own rules; null without such rules.</summary>
    public string? LeadingFigureId =>
        Rated.Any(design => design.Point.Settings.HasOwnJudgement) ? Reputation
        : _points.Any(point => point.Settings.HasOwnAllocation) ? Allocation.FirstOrDefault()?.Id
        : null;

    private Figure[] Allocation => field ??= DrawAllocation() is { } figure ? [figure] : [];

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
        Figure[] reputation = Rated.Length > 0 ? [DrawReputation(Rated)] : [];
        Figure[] earnings = Paid.Length > 0 ? [DrawEarnings(Paid)] : [];
        ReportContent Build(Figure[] figures, string[] sentences) =>
            ReportContent.FromDetails("exclusion", sentences.Except(opening.Explanation)) with { Figures = figures };

        // If the verdict is about another deployment, these figures are only further ones.
        return !opening.Points.IsEmpty
            ? Build([.. reputation, .. earnings, .. Allocation], sentences: [])
            : ReportContent.Join(
                Build(reputation, DescribeExclusion(Designs)).AsSection($"Are attackers recognised{Scope}?"),
                Build(earnings, DescribePay()).AsSection($"What does a device earn{Scope}?"),
                Build(Allocation, sentences: []).AsSection("How fast does each device work?"));
    });

    private string[] DescribePay() =>
        [.. DescribeAttacking(Paid), .. DescribeUnderpayment(Paid), .. Paid.SelectMany(DescribeRemedy).Distinct()];

    /// <summary>Names pay for fresh work where free riders make a profit, and its limits where it is on.</summary>
    private static string[] DescribeRemedy(Design design)
    {
        var point = design.Point;
        var totals = design.Has(Utility, Honest) ? design.SumUtilities() : null;
        if (point.Settings.PaysForFreshWork)
        {
            return !point.Run.Trains ? ["Without training, every update counts as fresh work."]
                : totals is { IsWorkUnderpaid: true }
                    ? ["Honest updates can fail the test of fresh work, above all with noise or a small model."]
                : [];
        }

        var canHelp = point.Attacks.RidesFree && point.Settings is { PaysByIncentive: true, World.Privacy.Group: 0 };
        return canHelp && totals is { HasAttackerProfit: true }
            ? [$"A remedy is {CheatingAnswer.Remedy}; compare --incentive stackelberg,contract measures it."]
            : [];
    }

    /// <summary>Reads one run's values by metric and episode. Tokens are added up over the episodes.</summary>
    private static Dictionary<string, double[]> Read(ReplicationResult run) => run.Measurements
        .Where(value => value is { Episode: not null, Value: not null } && Drawn.Contains(value.Metric.Name))
        .GroupBy(value => value.Metric)
        .ToDictionary(metric => metric.Key.Name, metric =>
        {
            var sum = 0.0;
            var means = metric.GroupBy(value => value.Episode, value => value.Value!.Value)
                .OrderBy(episode => episode.Key).Select(episode => episode.Average());
            return means.Select(mean => metric.Key.IsShare ? mean : sum += mean).ToArray();
        });

    private static int CountShares(IEnumerable<ObservedPoint> points) =>
        points.DistinctBy(point => point.Attacks.MaliciousFraction).Count();

    private static string FormatMean(IEnumerable<double> tokens) => EstimateText.Significant(tokens.Average(), 2);

    private static string NoteOmitted(Design[] designs) =>
        designs.Length > MaxDesigns ? $" It shows the first {MaxDesigns} of {designs.Length} designs." : string.Empty;

    private string[] DescribeExclusion(Design[] designs)
    {
        static string Share(Design design, string devices) =>
            EstimateText.Percent(design.List(Excluded, devices).Average(run => run[^1]));
        var shares = designs.Where(design => design.Has(Excluded, Honest) && design.Has(Excluded, Malicious))
            .Select((design, i) => $"{Name(design.Point)} {(i == 0 ? "keeps out " : "")}{Share(design, Malicious)}"
                + (i == 0 ? " of attackers" : "") + $" and {Share(design, Honest)}" + (i == 0 ? " of the honest" : ""));
        return shares.Any() ? [$"In the last episode, {string.Join("; ", shares)}."] : [];
    }

    /// <summary>Compares the total utility of an attacker with that of an honest device, run by run.</summary>
    private IEnumerable<string> DescribeAttacking(Design[] designs) =>
        from design in designs
        where design.Has(Utility, Honest) && design.Has(Utility, Malicious) && design.Point.HasAttackingDevices
        let totals = design.SumUtilities()
        let outcome = totals.HasAttackPaid switch
        {
            true => "Attacking paid",
            false when totals.HasAttackerProfit => $"Attacking paid {totals.Shortfall}",
            false => "Attacking did not pay",
            null => "The runs cannot confirm whether attacking paid",
        }
        group $"{FormatMean(totals.Attacker)} against {FormatMean(totals.Honest)}"
            + (_points.Length > 1 ? $" in {Name(design.Point)}" : "")
            by $"{outcome} ({AttackText.Name(design.Point.Attacks)})" into same
        select $"{same.Key}; tokens kept, attacker against honest device: {Phrases.JoinFirst(same)}.";

    private string[] DescribeUnderpayment(Design[] designs)
    {
        var underpaid = Phrases.JoinFirst(
            designs.Where(design => design.Has(Utility, Honest) && design.SumUtilities().IsWorkUnderpaid)
                .Select(design => Name(design.Point)));
        var scope = _points.Length > 1 ? $" in {underpaid}" : "";
        return underpaid is "" ? [] : [$"The reward does not cover the cost of honest work{scope}."];
    }

    private Figure DrawReputation(Design[] designs)
    {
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
        return figure with { Targets = [.. thresholds.Distinct()], HasSummaryTable = false };
    }

    private Figure DrawEarnings(Design[] designs)
    {
        string[] currencies = [.. designs.Take(MaxDesigns).Select(design => design.Currency).Distinct()];
        Figure Draw(char letter, string title, string quantity, string currency) => CurveChart.Create(
            "earnings", $"({letter}) {title}" + (currencies.Length > 1 ? $": {currency}" : ""), string.Empty, Episodes,
            new FigureAxis($"cumulative_{quantity}", "Tokens per device", Unit: "1") { Includes = [0] },
            ListCurves(designs, quantity, currency)) with
        {
            Letter = letter,
        };
        Figure[] pay = [.. currencies.Select(currency => Draw('a', "Cumulative pay", Income, currency))];
        var utility = currencies.Select(currency => Draw('b', "Cumulative utility", Utility, currency));
        var note = currencies.Length > 1 ? " Each row has its own currency." : "";
        return pay[0] with
        {
            Title = "Pay and utility by episode",
            Description = "What an honest and a malicious device have earned on average, before and after the cost of "
                + $"their work, with 95 % intervals.{note}{NoteOmitted(designs)}",
            Curves = [.. pay.SelectMany(panel => panel.Curves, (_, curve) => curve with { Points = [] })],
            Subplots = [.. pay.Zip(utility).SelectMany(row => new[] { row.First, row.Second })],
            HasSummaryTable = false,
        };
    }

    private Figure? DrawAllocation()
    {
        var isAllocated = Paid.Length > 0 || _points.Any(point => point.Settings.HasOwnAllocation);
        var runs =
            from design in Designs.Take(MaxDesigns).Index()
            where isAllocated && design.Item.First is not null
            let point = design.Item.Point
            let curve = CurveChart.Curve(Name(point), design.Index, CurveLine.Dotted, Array.Empty<(double, double)>())
            select new AllocatedRun(
                Identify(curve, point, suffix: "") with { HasLine = false }, design.Item.Currency, design.Item.First!);
        return AllocationFigure.Draw(runs, NoteOmitted(Designs));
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
        var (id, isAlone) = (point.Run.Key.Scheme, Name(point) == point.Label);
        return curve with
        {
            Scheme = isAlone ? id + suffix : $"{id}-{point.Settings.Incentive}{suffix}",
            Style = isAlone ? curve.Style with { Color = legend.Style(id).Color } : curve.Style,
        };
    }

    /// <summary>Names a point. A design has several only if the study compares incentives.</summary>
    private string Name(ObservedPoint point) => _points.Count(other => other.Label == point.Label) > 1
        ? $"{point.Label} ({point.Settings.Incentive})"
        : point.Label;

    private sealed record Design(ObservedPoint Point, Dictionary<string, double[]>[] Runs, ReplicationResult? First)
    {
        public string Currency => Point.Settings.HasOwnReward
            ? $"reward of {Point.Label}"
            : SchemeStyle.Get(Point.Settings.Incentive).Label;

        public Earnings SumUtilities() => new(
            [.. List(Utility, Malicious).Select(run => Point.Attacks.SybilIdentities * run[^1])],
            [.. List(Utility, Honest).Select(run => run[^1])],
            List(Income, Honest).Average(run => run[^1]) - List(Utility, Honest).Average(run => run[^1]));

        public bool Has(string quantity, string devices) => List(quantity, devices).Length > 0;

        public double[][] List(string quantity, string devices) =>
            [.. Runs.Select(run => run.GetValueOrDefault($"{quantity}_{devices}")).OfType<double[]>()];
    }
}
