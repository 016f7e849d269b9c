using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Stackelberg;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The words, the table and the figure of a <see cref="CheatingDecision"/>.</summary>
/// <remarks>Each incentive has its own currency, so amounts are multiples of the cost of honest work.</remarks>
internal sealed class CheatingAnswer
{
    public static readonly string SmallGroups =
        $"The test passes all updates if it sees fewer than {FreshWork.MinUpdates}, as it can at a small site.";

    private const string FigureId = "cheating";

    private readonly ComparisonResult _results;
    private readonly CheatingOption[] _options;

    private CheatingAnswer(ComparisonResult results)
    {
        _results = results;
        _options = CheatingDecision.ListOptions(results.Studies);
    }

    /// <summary>The options of the verdict, followed by those of the other designs.</summary>
    private CheatingOption[] Rows => field ??= [.. _options, .. CheatingDecision.ListOtherDesigns(_results.Studies)];

    private CheatingOption[] Paid => field ??= [.. _options.Where(option => option.Poisoned is not null)];

    public static string NameRemedy(params IEnumerable<ResolvedScenario> points) =>
        KeyAdvice.Format("pay-for", "fresh-work", points);

    /// <summary>Builds the verdict, its table and its figure; null unless attackers could have been paid.</summary>
    public static ReportContent? Build(ComparisonResult results)
    {
        var answer = new CheatingAnswer(results);
        return answer.Paid.Length > 0 ? answer.Conclude() : null;
    }

    private static string Format(double multiple) => $"{Math.Round(multiple, 2) + 0:0.00}".Replace('-', '−');

    private static ResultCell AddIntervals(string text, params double[][] multiples)
    {
        // At the lowest price that is accepted, a profit differs from 0 only far below the table's two decimals.
        static Estimate Summarise(double[] runs)
        {
            var estimate = Estimate.OfMean(runs);
            return estimate.HalfWidth >= 0.005 ? estimate : Estimate.OfMean([Math.Round(runs.Average(), 2)]);
        }

        return ValueCell.AddIntervals(text, unit: "1", Array.ConvertAll(multiples, Summarise));
    }

    private ReportContent Conclude()
    {
        var design = SchemeStyle.Get(Paid[0].Point.GetSettings(Paid[0].Design).Scheme).Label;
        design = _options.DistinctBy(one => one.Design).Count() > 1 ? design : _results.Legend.Label(Paid[0].Design);
        List<string> outcomes = [$"poisoning {DescribeOutcomes(option => option.Poisoned)}."];
        var votes = Paid[0].Poisoned!.Settings.World.Attacks.MaliciousVotes ? string.Empty : ", and vote honestly";
        var attacks = $"Poisoners use {Paid[0].Poisoned!.Attack}{votes}.";
        if (Paid.Select(option => option.BestRider).OfType<Takings>().ToArray() is [_, ..] riders)
        {
            // The headline may have room for only one sentence, which must be about the user's attack.
            var isAsked = Paid[0].AsAsked!.Settings.World.Attacks.RidesFree;
            outcomes.Insert(isAsked ? 0 : 1, $"free riding {DescribeOutcomes(option => option.BestRider)}.");
            attacks += $" Free riders send {Phrases.Join(riders.Select(rider => rider.Attack).Distinct(), "or")}.";
        }

        var verdict = $"In {design}, {outcomes[0]} {Phrases.Capitalise(string.Concat(outcomes.Skip(1)))}".TrimEnd();
        var underpaid = Phrases.Join(Paid.Where(option => option.Poisoned!.Kept.IsWorkUnderpaid).Select(Name));

        // Beside a user's reward, the short answer has no room for the protection of the other incentives.
        var protections = Paid.Where(one => one is { Unchecked.Kept.Obstacle: null, Poisoned.Kept.Obstacle: null })
            .GroupBy(CheatingDecision.FindProtector)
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
            BriefTable = BuildBriefTable(),
            FigureId = FigureId,
            Explanation = [string.Join(' ', explanation.Where(sentence => sentence.Length > 0))],
            Findings =
            [
                .. StudyFinding.From("protection", Importance.Detail, protections[false]),
                .. StudyFinding.FromSetting("cheaters", attacks),
            ],
        });
    }

    /// <summary>Says what pay for fresh work does to the best free rider, and at worst to honest devices.</summary>
    private string DescribeRemedy()
    {
        var arePassed = Paid.SelectMany(option => option.Ridden.Concat(option.Tested))
            .Any(rider => rider is { Settings.PaysForFreshWork: true, Kept.HasAttackerProfit: true });
        var limit = arePassed ? SmallGroups : "Riders that adapt can pass.";
        var options = Paid.Where(one => one is { BestRider.Kept.HasAttackerProfit: true, Tested: not [] }).ToArray();
        if (options.Length == 0)
        {
            var isOn = Paid.Any(option => option.Poisoned!.Settings.PaysForFreshWork);
            return isOn ? $"The incentive pays only for fresh work. {limit}" : "";
        }

        var profits = options.Select(option =>
            $"{Format(option.Tested.Max(rider => rider.Kept.Attacker.Average()))} with {Name(option)}");
        var loss = options.SelectMany(option => option.Ridden.Zip(option.Tested))
            .Max(pair => 1 - (pair.Second.HonestPay.Average() / pair.First.HonestPay.Average()));
        var honest = loss >= 0.005 ? $"lose up to {100 * loss:0} % of" : "keep";
        var remedy = NameRemedy(options.Select(option => option.Point.GetScenario(option.Design)));
        return $"Paying only for fresh work ({remedy}) leaves a free rider a profit of {Phrases.Join(profits)}; "
            + $"honest devices {honest} their pay. {limit}";
    }

    private string ExplainLowestPrice() => Paid.Any(option => option.Poisoned is
    {
        Kept.DoesWorkBreakEven: true,
        Settings: { Incentive: "stackelberg", HasOwnReward: false, Incentives.Stackelberg.Leader: LeaderRule.Exact },
    })
        ? "Under Stackelberg, an honest device keeps nothing: the leader pays the lowest price that is accepted."
        : "";

    /// <summary>Returns a phrase such as "pays with Contract, and does not pay with Stackelberg".</summary>
    private string DescribeOutcomes(Func<CheatingOption, Takings?> getTakings)
    {
        var outcomes = Paid.Where(option => getTakings(option) is not null)
            .GroupBy(option => DescribeOutcome(getTakings(option)!));
        return outcomes.Count() == 1 && outcomes.First().Count() == Paid.Length && Paid.Length > 1
            ? outcomes.First().Key
            : string.Join(", and ", outcomes.Select(same => $"{same.Key} with {Phrases.Join(same.Select(Name))}"));
    }

    private static string DescribeOutcome(Takings attack) => CheatingDecision.Judge(attack) switch
    {
        CheatingOutcome.Pays => "pays",
        CheatingOutcome.MayPay => "may pay (too few replications)",
        CheatingOutcome.MakesProfit => $"pays {attack.Kept.Shortfall}",
        CheatingOutcome.IsStillPaid => "pays no better than honest work",
        CheatingOutcome.Unknown => $"cannot be judged ({attack.Kept.Obstacle})",
        _ => "does not pay",
    };

    private string DescribeProtection(IGrouping<Protector, CheatingOption> options)
    {
        var scope = options.Count() < Paid.Length ? $"With {Phrases.Join(options.Select(Name))}, " : "";
        string Describe(Func<CheatingOption, Takings?> get) =>
            $"a poisoner gets {Phrases.FormatRange(options.Select(one => Math.Round(100 * get(one)!.PayShare)))} % "
            + "of an honest device's pay";
        var settings = options.First().Poisoned!.Settings;
        var hasCheck = settings.Check != QualityCheck.None;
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

    private string Name(CheatingOption option)
    {
        static string Describe(CheatingOption one) => (one.HasOwnReward, one.Point.Settings.Incentive) switch
        {
            (true, _) when !one.HasIncentive => "Your reward",
            (true, var name) => $"Your reward on {Legend.OfSchemes.Label(name)}",
            (false, var name) => Legend.OfSchemes.Label(name),
        };
        return !_options.Contains(option) || _options.Count(other => Describe(other) == Describe(option)) > 1
            ? $"{Describe(option)} ({_results.Legend.Label(option.Design)})"
            : Describe(option);
    }

    /// <summary>Returns the option's id in the figure's CSV file, such as <c>two-layer-contract</c>.</summary>
    private static string Identify(CheatingOption option) =>
        $"{option.Design}-{option.Point.Settings.Incentive}{(option.HasOwnReward ? "-own-reward" : "")}";

    private ResultTable BuildTable()
    {
        static ResultCell Describe(double[] earned, double[] kept) => AddIntervals(
            $"{Format(earned.Average())} {Math.Round(kept.Average(), 2):+0.00;−0.00;±0.00}", earned, kept);
        const string Title = "Pay and then profit of a device, and the publisher's bill; honest work costs 1";
        return BuildTable(Title, Describe, "Publisher", seconds => EstimateText.WithUnit(seconds, "s"));
    }

    private ResultTable BuildBriefTable()
    {
        var times = ColumnFormat.Choose(
            Metrics.Delay, Rows.Where(option => option.HasEpisodes).Select(option => option.Delay.Mean));
        return BuildTable(
            "Profit of a device, and the publisher's bill, if honest work costs 1",
            (_, kept) => Format(kept.Average()), "Bill", times.Format);
    }

    /// <param name="describe">Formats a device's pay and profit in each run.</param>
    private ResultTable BuildTable(
        string title, Func<double[], double[], ResultCell> describe, string bill, Func<double, string> formatTime)
    {
        ResultCell Describe(CheatingOption option, Takings? takings, Func<Takings, ResultCell> format)
        {
            var untried = option.AsAsked is null ? "0" : CurveTable.Missing;
            return takings is null ? untried : format(takings);
        }

        ResultCell DescribeAttacker(Takings takings) => describe(takings.AttackerPay, takings.Kept.Attacker);
        static ResultCell DescribeBill(Takings takings) =>
            AddIntervals(Format(takings.PublisherPay.Average()), takings.PublisherPay);
        ResultCell DescribeEpisode(CheatingOption option) => option.HasEpisodes
            ? ValueCell.AddInterval(formatTime(option.Delay.Mean), option.Delay, Metrics.Delay)
            : option.Delay.Status.ToWords();
        return ResultTable.Of(
            "answer",
            title,
            [
                new("Incentive", option => Name(option)),
                new("Honest", one => Describe(one, one.AsAsked, own => describe(own.HonestPay, own.Kept.Honest))),
                new("Poisoner", option => Describe(option, option.Poisoned, DescribeAttacker)),
                new("Free rider", option => Describe(option, option.BestRider, DescribeAttacker)),
                new(bill, option => Describe(option, option.AsAsked, DescribeBill)),
                new("Episode", DescribeEpisode),
            ],
            Rows) with
        {
            ListsAskedValues = true,
        };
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
                .Prepend((Name: "honest", Label: "Honest", Kept: option.Item.AsAsked!.Kept.Honest))
            group (option.Index + 1.0, Estimate.OfMean(bar.Kept)) by (bar.Name, bar.Label);
        var figure = CurveChart.Create(
            FigureId, "What a device keeps",
            "Pay less the cost of the device's own work, in multiples of the cost of an honest device's work, with "
                + "95 % intervals. Each kind of attacker has its own runs.",
            new FigureAxis("option", "Incentive", Unit: "1")
            {
                Names = [.. Paid.Select(Identify)],
                Labels = [.. Paid.Select(Name)],
            },
            new FigureAxis("kept", "Kept, per cost of honest work", Unit: "1"),
            bars.Select((devices, i) =>
                CurveChart.Curve(devices.Key.Name, i, CurveLine.Solid, devices).WithLabel(devices.Key.Label)));
        return CurveChart.WithBars(figure) with { HasSummaryTable = false };
    }
}
