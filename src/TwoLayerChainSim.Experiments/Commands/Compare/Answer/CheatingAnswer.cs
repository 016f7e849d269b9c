using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict of a comparison of incentives with attackers, from <see cref="CheatingStudies"/>.</summary>
/// <remarks>Each incentive has its own currency, so amounts are multiples of the cost of honest work.</remarks>
internal sealed class CheatingAnswer
{
    public const string Remedy = "--set pay-for=fresh-work";

    private const string FigureId = "cheating";

    /// <summary>The share of an honest device's pay below which a poisoner counts as shut out.</summary>
    private const double ShutOutShare = 0.5;

    private readonly ComparisonResult _results;
    private readonly Option[] _options;

    private CheatingAnswer(ComparisonResult results, NamedStudy poisoners)
    {
        _results = results;
        var designs = poisoners.Designs.Values;
        _options =
        [
            .. from design in designs
               from point in results.Find(StudyKind.Incentives)!.Points
               where point.Has(design)
               let option = new Option(design, point)
               {
                   Poisoned = Measure(StudyKind.Poisoners, design, point).FirstOrDefault(),
                   Unchecked = Measure(StudyKind.UncheckedPoisoners, design, point).FirstOrDefault(),
                   Ridden = [.. Measure(StudyKind.FreeRiders, design, point)],
                   Tested = [.. Measure(StudyKind.TestedFreeRiders, design, point)],
               }
               where option.Poisoned is not null || (design == designs[0] && !option.HasOwnReward)
               orderby option.HasOwnReward descending
               select option,
        ];

        // An own reward replaces the payments of every incentive, so one row suffices if it also ran without any.
        var alone = _options.Where(option => option is { HasOwnReward: true, HasIncentive: false }).ToArray();
        _options = [.. _options.Where(option => !option.HasIncentive || alone.All(one => one.Design != option.Design))];
    }

    private Option[] Paid => field ??= [.. _options.Where(option => option.Poisoned is not null)];

    /// <summary>Builds the verdict, its table and its figure; null unless attackers could have been paid.</summary>
    public static ReportContent? Build(ComparisonResult results) =>
        results.Find(StudyKind.Poisoners) is { } poisoners
        && new CheatingAnswer(results, poisoners.Study) is { Paid.Length: > 0 } answer
            ? answer.Conclude()
            : null;

    private static string Format(double multiple) => $"{Math.Round(multiple, 2) + 0:0.00}".Replace('-', '−');

    private IEnumerable<Takings> Measure(StudyKind kind, string design, PointResult main) =>
        from result in _results.List(kind)
        from point in result.Points
        where point.Settings.Incentive == main.Settings.Incentive
        let takings = Takings.Measure(point, design + result.Study.Grid.ControlSuffix)
        where takings is not null
        select takings;

    private ReportContent Conclude()
    {
        var design = SchemeStyle.Get(Paid[0].Point.GetSettings(Paid[0].Design).Scheme).Label;
        design = _options.DistinctBy(one => one.Design).Count() > 1 ? design : _results.Legend.Label(Paid[0].Design);
        var verdict = $"In {design}, poisoning ({Paid[0].Poisoned!.Attack}) {Judge(option => option.Poisoned)}.";
        if (Paid.Select(option => option.BestRider).OfType<Takings>().ToArray() is [_, ..] riders)
        {
            var attack = Phrases.Join(riders.Select(rider => rider.Attack).Distinct(), "or");
            verdict += $" Free riding ({attack}) {Judge(option => option.BestRider)}.";
        }

        var underpaid = Phrases.Join(Paid.Where(option => option.Poisoned!.Kept.IsWorkUnderpaid).Select(Name));

        // Beside a user's reward, the short answer has no room for the protection of the other incentives.
        var protections = Paid.Where(option => option.Unchecked is not null).GroupBy(FindProtector)
            .ToLookup(same => same.First().HasOwnReward == Paid[0].HasOwnReward, DescribeProtection);
        string[] explanation =
        [
            DescribeRemedy(),
            ExplainLowestPrice(),
            .. protections[true],
            underpaid is "" ? "" : $"With {underpaid}, the reward does not cover the cost of honest work.",
        ];
        return new([Draw()], new StudyAnswer(verdict, BuildTable())
        {
            FigureId = FigureId,
            Explanation = [string.Join(' ', explanation.Where(sentence => sentence.Length > 0))],
            Findings = [.. StudyFinding.From("protection", Importance.Detail, protections[false])],
        });
    }

    /// <summary>Says what pay for fresh work does to the best free rider, and at worst to honest devices.</summary>
    private string DescribeRemedy()
    {
        const string Limit = "Riders that adapt can pass.";
        Option[] options = [.. Paid.Where(one => one is { BestRider.Kept.HasAttackerProfit: true, Tested: not [] })];
        if (options.Length == 0)
        {
            var isOn = Paid.Any(option => option.Poisoned!.Settings.PaysForFreshWork);
            return isOn ? $"The incentive pays only for fresh work. {Limit}" : "";
        }

        var profits = options.Select(option =>
            $"{Format(option.Tested.Max(rider => rider.Kept.Attacker.Average()))} with {Name(option)}");
        var loss = options.SelectMany(option => option.Ridden.Zip(option.Tested))
            .Max(pair => 1 - (pair.Second.HonestPay.Average() / pair.First.HonestPay.Average()));
        var honest = loss >= 0.005 ? $"lose up to {100 * loss:0} % of" : "keep";
        return $"Paying only for fresh work ({Remedy}) leaves a free rider a profit of {Phrases.Join(profits)}; "
            + $"honest devices {honest} their pay. {Limit}";
    }

    private string ExplainLowestPrice() => Paid.Any(option => option.Poisoned is
    {
        Kept.DoesWorkBreakEven: true,
        Settings: { Incentive: "stackelberg", HasOwnReward: false, Incentives.Stackelberg.Leader: LeaderRule.Exact },
    })
        ? "Under Stackelberg, an honest device keeps nothing: the leader pays the lowest price that is accepted."
        : "";

    /// <summary>Returns a phrase such as "pays with Contract, and does not pay with Stackelberg".</summary>
    private string Judge(Func<Option, Takings?> getTakings)
    {
        var outcomes = Paid.Where(option => getTakings(option) is not null)
            .GroupBy(option => getTakings(option)! switch
            {
                { Kept.HasAttackPaid: true } => "pays",
                { Kept.HasAttackPaid: null } => "may pay (too few replications)",
                { Kept: { HasAttackerProfit: true } kept } => $"pays {kept.Shortfall}",
                { PayShare: >= ShutOutShare } => "pays no better than honest work",
                _ => "does not pay",
            });
        return string.Join(", and ", outcomes.Select(same => $"{same.Key} with {Phrases.Join(same.Select(Name))}"));
    }

    private static Protector FindProtector(Option option) =>
        option.Poisoned!.PayShare >= ShutOutShare ? Protector.None
        : option.Unchecked!.PayShare >= ShutOutShare ? Protector.Check
        : Protector.Incentive;

    private string DescribeProtection(IGrouping<Protector, Option> options)
    {
        var scope = options.Count() < Paid.Length ? $"With {Phrases.Join(options.Select(Name))}, " : "";
        string Describe(Func<Option, Takings?> get) =>
            $"a poisoner gets {Phrases.FormatRange(options.Select(one => Math.Round(100 * get(one)!.PayShare)))} % "
            + "of an honest device's pay";
        var settings = options.First().Poisoned!.Settings;
        var hasCheck = SchemeCatalog.Find(settings.Scheme).Check(settings.World, settings.Schemes) != QualityCheck.None;
        return Phrases.Capitalise(scope + options.Key switch
        {
            Protector.Check => "the update check stops poisoners, not the incentive: without the check, "
                + $"{Describe(one => one.Unchecked)} and the {_results.Score.Name} is "
                + $"{Phrases.FormatRange(options.Select(one => one.Unchecked!.Accuracy), "0.00")} instead of "
                + $"{Phrases.FormatRange(options.Select(one => one.Poisoned!.Accuracy), "0.00")}.",
            Protector.Incentive =>
                $"the incentive itself stops poisoners: without the update check, {Describe(one => one.Unchecked)}.",
            _ => (hasCheck
                    ? "neither the update check nor the incentive stops poisoners"
                    : "no update is checked, and the incentive does not stop poisoners")
                + $": {Describe(one => one.Poisoned)}.",
        });
    }

    private string Name(Option option) => Name(option, Legend.OfSchemes.Label, _results.Legend.Label);

    /// <remarks>The words for an own reward also identify rows of the figure's CSV file, so they must stay.</remarks>
    private string Name(Option option, Func<string, string> nameIncentive, Func<string, string> nameDesign)
    {
        string Describe(Option one) => (one.HasOwnReward, one.Point.Settings.Incentive) switch
        {
            (true, _) when !one.HasIncentive => "Your reward",
            (true, var name) => $"Your reward on {nameIncentive(name)}",
            (false, var name) => nameIncentive(name),
        };
        return _options.Count(other => Describe(other) == Describe(option)) > 1
            ? $"{Describe(option)} ({nameDesign(option.Design)})"
            : Describe(option);
    }

    private ResultTable BuildTable()
    {
        static string Describe(double[]? earned, double[]? kept) =>
            earned is null ? "0" : $"{Format(earned.Average())} {Math.Round(kept!.Average(), 2):+0.00;−0.00;±0.00}";
        return ResultTable.Of(
            "answer",
            "Pay and profit (±) of a device, and the publisher's bill; honest work costs 1",
            [
                new("Incentive", option => Name(option)),
                new("Honest", option => Describe(option.Poisoned?.HonestPay, option.Poisoned?.Kept.Honest)),
                new("Poisoner", option => Describe(option.Poisoned?.AttackerPay, option.Poisoned?.Kept.Attacker)),
                new("Free rider", option => Describe(option.BestRider?.AttackerPay, option.BestRider?.Kept.Attacker)),
                new("Publisher", option => option.Poisoned is { } paid ? Format(paid.PublisherPay) : "0"),
                new("Episode", option =>
                    EstimateText.WithUnit(option.Point.FindMean(option.Design, Metrics.Delay)!.Value, "s")),
            ],
            _options);
    }

    private Figure Draw()
    {
        var bars =
            from option in Paid.Index()
            let poisoned = option.Item.Poisoned!
            from bar in option.Item.Ridden
                .Select(rider =>
                    (Name: $"free-rider-{rider.Attack}", Label: $"Free rider ({rider.Attack})",
                        Kept: rider.Kept.Attacker))
                .Prepend((Name: "poisoner", Label: "Poisoner", Kept: poisoned.Kept.Attacker))
                .Prepend((Name: "honest", Label: "Honest", Kept: poisoned.Kept.Honest))
            group (option.Index + 1.0, Estimate.OfMean(bar.Kept)) by (bar.Name, bar.Label);
        var figure = CurveChart.Create(
            FigureId, "What a device keeps",
            "Pay less the cost of the device's own work, in multiples of the cost of an honest device's work, with "
                + "95 % intervals. Each kind of attacker has its own runs.",
            new FigureAxis("incentive", "Incentive", Unit: "1")
            {
                Names = [.. Paid.Select(option => Name(option, FileWords.Identify, _results.Legend.Identify))],
                Labels = [.. Paid.Select(Name)],
            },
            new FigureAxis("kept", "Kept, per cost of honest work", Unit: "1"),
            bars.Select((devices, i) =>
                CurveChart.Curve(devices.Key.Name, i, CurveLine.Solid, devices).WithLabel(devices.Key.Label)));
        return CurveChart.WithBars(figure) with { HasSummaryTable = false };
    }

    private enum Protector
    {
        None,
        Check,
        Incentive,
    }

    /// <summary>A design under one incentive. Its takings are missing if nobody is paid.</summary>
    private sealed record Option(string Design, PointResult Point)
    {
        public Takings? Poisoned { get; init; }

        public Takings? Unchecked { get; init; }

        public Takings[] Ridden { get; init; } = [];

        /// <summary>The takings of the free riders if only fresh work is paid.</summary>
        public Takings[] Tested { get; init; } = [];

        public Takings? BestRider => Ridden.MaxBy(rider => rider.Kept.Attacker.Average());

        public bool HasIncentive => Point.Settings.Incentive != NoIncentive.Entry.Name;

        public bool HasOwnReward => Point.GetSettings(Design).HasOwnReward;
    }
}
