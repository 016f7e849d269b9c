using TwoLayerChainSim.Model.Incentives.ReputationTrials;

namespace TwoLayerChainSim.Commands.Papers.Kang2019;

/// <summary>
/// The reproduction of the reputation results of Kang et al. 2019: how unreliable workers lose and regain reputation,
/// how often they are selected, and what they earn.
/// </summary>
/// <remarks>
/// Publishers give learning tasks to workers and form opinions of them. A recommender is a publisher that shares its
/// opinions. "Flippers" are workers that flip labels. "Low-quality" workers have only a few classes of data.
/// A trial simulates these publishers and workers for several weeks, and has one result per week.
/// The paper's multi-weight logic, which favours recent opinions and similar recommenders, is compared with the
/// traditional, unweighted logic.
/// </remarks>
internal sealed class ReputationFigure() : Reproduction(
    "kang2019/reputation", "Reputation, selection and income of unreliable workers",
    $"{ContractFigure.Paper}, Fig. 3 and Sec. VII")
{
    /// <summary>Maximum number of replications; more do not visibly change the figures.</summary>
    private const int MaxReplications = 30;

    /// <summary>
    /// The trial in which flippers misbehave temporarily. Default: in weeks 7 to 10, with all workers selected.
    /// </summary>
    public ReputationTrialOptions TemporaryAttack { get; init; } = ReputationTrialOptions.OnAndOff;

    /// <summary>The trial in which flippers always misbehave. Default: the paper's setting.</summary>
    public ReputationTrialOptions PermanentAttack { get; init; } = new() { Weeks = 10 };

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // Indexed by reputation scheme, replication and week.
        var trials = ReputationScheme.All.Select(scheme => RunTrials(TemporaryAttack, scheme, settings)).ToArray();
        var permanentTrials = RunTrials(PermanentAttack, ReputationScheme.MultiWeight, settings);
        return new ReproductionResult(
            [
                PlotReputations(trials),
                PlotByGroup("selection", "Selection rate", permanentTrials, group => group.SelectionRate),
                PlotByGroup("income", "Weekly income (tokens)", permanentTrials, group => group.Income),
            ],
            [.. CompareSchemes(trials), .. CheckUnreliableWorkers(permanentTrials)],
            $"At most {MaxReplications} replications; all schemes see the same workers and tasks.",
            "The paper does not state how often the update check rejects: 2 % of honest updates, 50 % of "
                + "low-quality ones.");
    }

    private static IReadOnlyList<ReputationWeek>[] RunTrials(
        ReputationTrialOptions options, ReputationScheme scheme, ReproductionSettings settings) =>
        settings.Replicate(streams => new ReputationTrial(options, scheme, streams).Run(), MaxReplications);

    /// <summary>Plots the weekly reputations under each of the three reputation schemes.</summary>
    private static Figure PlotReputations(IReadOnlyList<ReputationWeek>[][] trials) => CurveChart.Create(
        "kang2019-reputation",
        "Reputation of workers that misbehave for some weeks",
        "Mean reputation, as honest publishers see it, of workers that flip labels for some weeks, and of honest "
            + "workers, against the week, for three ways to make reputations of opinions. Bands are 95 % intervals of "
            + "the mean over replications.",
        new FigureAxis("week", "Week", Unit: "1"),
        new FigureAxis("reputation", "Reputation", Unit: "1") { Lowest = 0, Highest = 1 },
        ReputationScheme.All.SelectMany((scheme, i) => new[]
        {
            CreateCurve(
                $"flippers, {scheme.Name}", i, CurveLine.Solid, trials[i], week => week.LabelFlipper.Reputation),
            CreateCurve($"honest, {scheme.Name}", i, CurveLine.Dotted, trials[i], week => week.Honest.Reputation),
        }));

    private static Figure PlotByGroup(
        string name, string title, IReadOnlyList<ReputationWeek>[] trials,
        Func<GroupWeek, double> quantity) => CurveChart.Create(
        $"kang2019-reputation-{name}",
        $"{title} of workers, multi-weight reputation",
        $"{title} of honest workers, of workers with few classes of data, and of workers that flip labels, with honest "
            + "publishers, against the week. Bands are 95 % intervals of the mean over replications.",
        new FigureAxis("week", "Week", Unit: "1"),
        new FigureAxis(name, title, Unit: "1") { Lowest = 0 },
        CreateCurve("honest", color: 0, CurveLine.Solid, trials, week => quantity(week.Honest)),
        CreateCurve("low quality", color: 1, CurveLine.Dashed, trials, week => quantity(week.LowQuality)),
        CreateCurve("flippers", color: 2, CurveLine.Dotted, trials, week => quantity(week.LabelFlipper)));

    private static Curve CreateCurve(
        string label, int color, CurveLine line, IReadOnlyList<ReputationWeek>[] trials,
        Func<ReputationWeek, double> quantity) =>
        CurveChart.Curve(
            label, color, line,
            trials[0].Select(
                (week, i) => ((double)week.Week, Estimate.OfMean([.. trials.Select(trial => quantity(trial[i]))]))));

    private Claim[] CompareSchemes(IReadOnlyList<ReputationWeek>[][] trials)
    {
        // The trials are in the order of ReputationScheme.All: multi-weight, direct opinions only, unweighted.
        var multiWeight = trials[0];
        var unweighted = trials[2];
        var lastAttackWeek = Math.Min(TemporaryAttack.FlipsUntil, TemporaryAttack.Weeks);
        var lastWeek = TemporaryAttack.Weeks;
        return
        [
            Compare(
                source: "Fig. 3",
                says: "Misbehaviour costs more reputation under the multi-weight logic than under the traditional one",
                subject: $"flippers in week {lastAttackWeek}, traditional minus multi-weight", lastAttackWeek,
                week => week.LabelFlipper.Reputation, sign: 1),
            Compare(
                source: "Fig. 3", says: "After it the reputation comes back more slowly under the multi-weight logic",
                subject: $"flippers in week {lastWeek}, traditional minus multi-weight", lastWeek,
                week => week.LabelFlipper.Reputation, sign: 1),
            // Compromised publishers report the opposite of what they saw.
            Compare(
                source: "Sec. VII",
                says: "Compromised publishers harm honest workers less under the multi-weight logic",
                subject: $"honest workers in week {lastWeek}, multi-weight minus traditional", lastWeek,
                week => week.Honest.Reputation, sign: -1),
        ];

        // Checks that sign × (traditional - multi-weight) is positive, paired by replication.
        Claim Compare(
            string source, string says, string subject, int week, Func<ReputationWeek, double> reputation, int sign)
        {
            var differences = multiWeight.Select((trial, i) =>
                sign * (reputation(unweighted[i][week - 1]) - reputation(trial[week - 1])));
            return new Claim(
                source, says, $"mean reputation of {subject}, paired, with 95 % interval",
                Judge.Positive(reading: "with recommendations", Estimate.OfMean([.. differences]), what: "difference"));
        }
    }

    private Claim[] CheckUnreliableWorkers(IReadOnlyList<ReputationWeek>[] permanentTrials)
    {
        return
        [
            ClaimGap(
                "Workers that flip labels are no longer chosen, honest ones are", "selection rates", "flippers",
                week => week.Honest.SelectionRate - week.LabelFlipper.SelectionRate),
            ClaimGap("Misbehaviour does not pay", "income in tokens", "flippers", week =>
                week.Honest.Income - week.LabelFlipper.Income),
            ClaimGap(
                "Workers with few classes of data are chosen less often than honest ones", "selection rates",
                "low-quality",
                week => week.Honest.SelectionRate - week.LowQuality.SelectionRate),
        ];

        // Checks that honest workers lead another group in the last week. A worker with a reputation below 0.5 is not
        // selected.
        Claim ClaimGap(string says, string quantity, string group, Func<ReputationWeek, double> gap) => new(
            "Sec. VII", says, $"{quantity} in week {PermanentAttack.Weeks}, honest minus {group}, with 95 % interval",
            Judge.Positive(
                reading: "threshold 0.5",
                Estimate.OfMean([.. permanentTrials.Select(trial => gap(trial[PermanentAttack.Weeks - 1]))]),
                what: "difference"));
    }
}
