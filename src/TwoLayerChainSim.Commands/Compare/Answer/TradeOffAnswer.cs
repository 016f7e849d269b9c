using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The blocks and the sections of the answer for <c>compare.trade-off</c>.</summary>
/// <remarks>It compares the rows in pairs: the first with the second, the third with the fourth.</remarks>
internal sealed class TradeOffAnswer(ComparisonResult results)
{
    private const int MaxPairs = 2;
    private const double MaxDrawnRatio = 10;

    private readonly Legend _legend = new(results.Settings.TradeOff);
    private readonly string[] _designs = [.. results.Settings.TradeOff.Select(design => design.Id)];

    private StudyResult[] Timed => field ??= ListColumns(Metrics.Delay);

    /// <summary>The columns of accuracy. An interrupted study may lack some.</summary>
    private StudyResult[] Trained => field ??=
        [.. ListColumns(Metrics.Accuracy).Where(column => HasAllRows(column) && HasAllRows(FindBaseline(column)))];

    /// <summary>The price of the robust blockchains; null without their server.</summary>
    private ChainPrice? Price => field ??= ChainPrice.FindRobust(Timed[0].Points[0]);

    /// <summary>The column in which the server's site is compromised; null if there is none.</summary>
    private StudyResult? AtServer => Trained.FirstOrDefault(column => HitsServer(column) == true);

    /// <summary>The column that spares the server. Beside <see cref="AtServer"/>, only one number matters.</summary>
    private StudyResult? Elsewhere => Price is null || AtServer is null
        ? null
        : Trained.FirstOrDefault(column => HitsServer(column) == false);

    private string[][] Pairs => [.. _designs.Chunk(2).Where(pair => pair.Length == 2).Take(MaxPairs)];

    public PlannedRun[] TimedDesigns => Timed[0].Points[0].Designs;

    /// <summary>Returns null if the scenario has no trade-off, or a column of delay lacks results.</summary>
    public static TradeOffAnswer? Create(ComparisonResult results)
    {
        var answer = new TradeOffAnswer(results);
        return answer._designs.Length > 1 && answer.Timed.Length > 0 && answer.Timed.All(answer.HasAllRows)
            ? answer
            : null;
    }

    /// <summary>Lists one block on time and traffic, and one on each attack.</summary>
    public IEnumerable<StudyAnswer> ListBlocks() =>
        Trained.Where(column => column != Elsewhere).Select(BuildAttackBlock).Prepend(BuildCostBlock());

    public ReportContent BuildSections()
    {
        var first = Timed[0].Points[0];
        var size = ReadableUnit.Choose("B", Math.Min(1e9, _designs.Max(MeasureBackbone)));
        var traffic = DrawBars(
            "trade-off", $"Traffic with {Timed[0].Study.Name}", new FigureAxis("traffic", "Per episode", size.Symbol),
            ("between-sites", "Between sites", id => [MeasureBackbone(id) / size.Size]),
            ("radio", "Radio", id => [MeasureRadio(id) / size.Size]));
        var delays = DrawBars(
            "trade-off-delay", "Delay", ComparisonFigures.Delay.Y,
            Timed.Select(column => Read(column.Study.Name, Phrases.Capitalise(column.Study.Name), column)));
        var warmUp = first.Designs[0].WarmUpEpisodes;
        var speed = new StudyAnswer(DescribeSpeeds())
        {
            Table = _legend.Tables[0],
            Findings =
            [
                .. StudyFinding.From("seen-by", Importance.Detail, DescribeExposure()),
                .. StudyFinding.From(
                    StudyAnswer.SetupId, Importance.Setup, SetupText.Describe(Observe(Timed[0])).Text,
                    warmUp > 0 ? $"Timed from episode {warmUp + 1} on." : ""),
            ],
        };
        return ReportContent.Join(
        [
            new ReportContent([delays, traffic], speed)
                .AsSection($"Which design is faster with {first.DescribeSize()}?"),
            ComparisonReport.BuildStages(first.Only(ListOnScale(_designs)), _legend),
            .. Trained.Select(BuildAttack),
        ]);
    }

    private static (string, string, Func<string, double[]>) Read(string name, string label, StudyResult column) =>
        (name, label, id => column.Points[0].Find(id, column.Metric)?.Values.Values.ToArray() ?? [0]);

    private static bool? HitsServer(StudyResult column) => column.Points[0].Settings.World.IsServerCompromised;

    private bool HasAllRows(StudyResult column) => column.Points.Length == 1 && _designs.All(column.Points[0].Has);

    private StudyAnswer BuildCostBlock()
    {
        var points = Observe(Timed[0]);
        var (question, verdict) = Price is null
            ? ("Which design is faster?", DescribeSpeeds())
            : ("What does a blockchain cost?",
                new ChainPriceAnswer(Price, _legend, isOfLastEpisode: true).DescribeCost());
        var ports = Timed.SelectMany(column => Pairs.Select(pair => RankingCaveats.DescribePort(
            column.Points[0], column.Points[0].Rank(Metrics.Delay, pair), _legend.Label,
            $" with {column.Study.Name}")));
        var unequal = RankingCaveats.DescribeUnequalServer(_legend.Label, Timed.Select(column => column.Points[0]));
        return new StudyAnswer(verdict, BuildTable())
        {
            Question = $"{question} ({SetupText.DescribeSizeAndAttackers(points)})",
            FigureId = "trade-off",
            Points = points,
            Findings =
            [
                .. Caveat.From(CaveatKind.UnequalChecks, unequal),
                .. Caveat.From(CaveatKind.AssumedPort, ports),
                new(StudyAnswer.SetupId, Importance.Setup, SetupText.DescribeBriefly(points, "Timed")) { Brief = "" },
            ],
        };
    }

    private StudyAnswer BuildAttackBlock(StudyResult column)
    {
        var point = column.Points[0];
        var isPriced = Price is not null && column == AtServer;
        var verdict = new SurvivalText(column, _legend, Price).Describe(_designs, id => Withstands(column, id));
        if (isPriced && Elsewhere is { } elsewhere)
        {
            var kept = elsewhere.Points[0].FindMean(Price!.Server.Id, elsewhere.Metric);
            verdict += $" If another site is compromised, the server has {kept:0.00}.";
        }

        var baselines = _designs.Select(id => MeasureAccuracy(column, id).Baseline).OfType<double>();
        var setup = $"Attacked: {point.DescribeSize()} with {column.Study.Name}; without the attack, the designs reach "
            + $"{Phrases.FormatRange(baselines.DefaultIfEmpty(double.NaN), "0.00")}.";
        return new StudyAnswer(verdict)
        {
            Question = isPriced
                ? $"What does it buy? ({point.DescribeSize()}; the server's site is compromised)"
                : $"What happens with {column.Study.Name}? ({point.DescribeSize()})",
            Findings =
            [
                .. Caveat.From(CaveatKind.UnequalChecks, RankingCaveats.DescribeUnequalServer(_legend.Label, point)),
                new(StudyAnswer.SetupId, Importance.Setup, setup) { Brief = "" },
            ],
        };
    }

    private ImmutableArray<ObservedPoint> Observe(StudyResult column) => results.Observe(column.Runs, _legend);

    private ReportContent BuildAttack(StudyResult column)
    {
        var figure = DrawBars(
            column.Study.Grid.Purpose!.Label, $"Final {results.Score.Name}",
            ComparisonFigures.GetLabels(results.Score).Y,
            Read($"with-{column.Study.Name}", $"With {column.Study.Name}", column),
            Read("without", "Without", FindBaseline(column)));
        string[] survivors = [.. _designs.Where(id => Survives(column, id)).Select(_legend.Label)];
        var limit = results.Plan.Scenario.Settings.Stress.MaxAccuracyLoss;
        var text = survivors is [] ? "No design survives." : $"At most {limit} is lost with {Phrases.Join(survivors)}.";
        var setup = new StudyFinding(
            StudyAnswer.SetupId, Importance.Setup, SetupText.DescribeBriefly(Observe(column), "Trained"));
        return new ReportContent([figure], new StudyAnswer(text).With(setup)).About(Observe(column))
            .AsSection($"What happens with {column.Study.Name}?");
    }

    /// <summary>Lists the designs whose bars do not dwarf those of the others.</summary>
    private string[] ListOnScale(string[] designs)
    {
        var delays = Timed[0].Points[0].Measure(Metrics.Delay).Where(design => designs.Contains(design.Id));
        var limit = MaxDrawnRatio * delays.Min(design => design.Mean);
        return [.. designs.Intersect(delays.Where(design => design.Mean <= limit).Select(design => design.Id))];
    }

    private Figure DrawBars(
        string id, string title, FigureAxis y,
        params IEnumerable<(string Name, string Label, Func<string, double[]> Read)> series)
    {
        var designs = y == ComparisonFigures.GetLabels(results.Score).Y ? _designs : ListOnScale(_designs);
        var omitted = Phrases.Join(_designs.Except(designs).Select(_legend.Label));
        var curves = series.Select((one, index) => CurveChart.Curve(
            one.Name, index % SchemeStyle.Colors.Count, CurveLine.Solid,
            designs.Select((design, i) => (i + 1.0, Estimate.OfMean(one.Read(design)))))
            .WithLabel(one.Label)).ToArray();
        var description = (curves[0].Points[0].Estimate.Count > 1 ? "Means with 95 % intervals." : "Means.")
            + (omitted is "" ? "" : $" Off the scale: {omitted}.");
        var x = _legend.CreateAxis("design", designs);
        return CurveChart.WithBars(CurveChart.Create(id, title, description, x, y, curves)) with
        {
            BarColors = [.. designs.Select(design => _legend.Style(design).Color)],
            HasSummaryTable = false,
        };
    }

    private StudyResult[] ListColumns(Metric metric) =>
        [.. results.List(StudyKind.TradeOff).Where(column => column.Study.Metric == metric)];

    private string DescribeSpeeds() =>
        string.Join(' ', Pairs.Select((pair, index) => DescribeSpeed(pair[0], pair[1], namesMechanism: index == 0)));

    private string DescribeSpeed(string one, string other, bool namesMechanism)
    {
        var outcomes = Timed.GroupBy(column => CompareDelays(column.Points[0], one, other)).ToArray();
        string Describe(IGrouping<string, StudyResult> same)
        {
            var names = string.Join(" or ", same.Select(column => column.Study.Name));
            var port = same.Select(column => column.Points[0])
                .Select(point => PortDependence.Find(point, point.Rank(Metrics.Delay, [one, other])))
                .FirstOrDefault(found => found is not null);
            var place = outcomes.Length == 1 ? "" : $" with {names}";
            return same.Key + place + (port is null ? "" : $" (given {RankingCaveats.NameGuess(port)})");
        }

        var speed = Phrases.Join(outcomes.Select(Describe));
        var movesTraffic = namesMechanism && Timed[0].Points[0].SendsFarLess(one, other)
            && MeasureRadio(one) > MeasureRadio(other);
        var mechanism = movesTraffic ? " needs less traffic between sites, but more radio. It" : "";
        return $"Compared with {_legend.Label(other)}, {_legend.Label(one)}{mechanism} is {speed}.";
    }

    private static string CompareDelays(PointResult point, string one, string other)
    {
        var ranking = point.Rank(Metrics.Delay, [one, other]);
        var best = ranking.Designs[0].Id;
        return ranking.Contenders.Length < 2 ? "not ranked"
            : ranking.ComputeLead(best) < Ranking.SimilarLead ? "about as fast"
            : (best == one ? "faster" : "slower") + (ranking.Winner is null ? " (unconfirmed)" : "");
    }

    private double MeasureBackbone(string id) =>
        Timed[0].Points[0].MeasureLastEpisode(id, Metrics.BytesBetweenSites);

    private double MeasureRadio(string id) =>
        TrafficMetrics.WithinSites.Sum(metric => Timed[0].Points[0].MeasureLastEpisode(id, metric));

    private (double? Attacked, double? Baseline) MeasureAccuracy(StudyResult column, string id) => (
        column.Points[0].FindMean(id, column.Metric),
        FindBaseline(column).Points[0].FindMean(id, column.Metric));

    private StudyResult FindBaseline(StudyResult column) =>
        results.List(StudyKind.TradeOffBaseline).First(baseline => baseline.Study.Name == column.Study.Name);

    private static bool Works(StudyResult column, string id) =>
        !column.Points[0].Find(id, Metrics.Delay)!.Status.HasFailed();

    private bool Survives(StudyResult column, string id) => MeasureAccuracy(column, id) is var (attacked, baseline)
        && Works(column, id)
        && baseline - attacked <= results.Plan.Scenario.Settings.Stress.MaxAccuracyLoss;

    /// <remarks>On non-IID data, a robust blockchain loses about as much as survival allows.</remarks>
    private bool Withstands(StudyResult column, string id) =>
        Survives(column, id) || (BuiltInVariants.RobustChains.Contains(id) && Works(column, id));

    private ResultTable BuildTable() => ResultTable.Of(
        "answer", title: "",
        [
            new("Design", id => _legend.Label(id)),
            .. Timed.Select(column => new Column<string>(
                $"Time per episode with {column.Study.Name}",
                id => ValueCell.CreateDelay(column.Points[0].Find(id, Metrics.Delay)))),
            new(
                ComparisonTable.BetweenSites,
                id => ComparisonTable.FormatLastEpisode(Timed[0].Points[0], id, Metrics.BytesBetweenSites)),
        ],
        _designs);

    private string DescribeExposure()
    {
        string[] counts =
        [
            .. from id in _designs
               let count = ComparisonTable.FormatExposure(Timed[0].Points[0], id)
               where count is not null
               select $"{count} in {_legend.Label(id)}",
        ];
        return counts.Length == 0 ? "" : $"Devices and sites that receive a raw update: {Phrases.Join(counts)}.";
    }
}
