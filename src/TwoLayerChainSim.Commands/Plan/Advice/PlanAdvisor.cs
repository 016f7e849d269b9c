using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>
/// The advice that follows the answer to an operator's question. If the question names outages, all runs behind it have
/// that number of sites down.
/// </summary>
internal sealed record PlanAdvice
{
    /// <summary>The changes that were tried because the deadline is missed, the recommended ones first.</summary>
    public ImmutableArray<LeverResult> Remedies { get; init; } = [];

    /// <summary>The estimates that tested remedies have superseded. Only changes.csv has them.</summary>
    public ImmutableArray<LeverResult> Superseded { get; init; } = [];

    /// <summary>The largest model and number of devices with which a met deadline still holds.</summary>
    public ImmutableArray<LeverResult> Headroom { get; init; } = [];

    /// <summary>The runs without any change that were made because no candidate meets the deadline.</summary>
    public ImmutableArray<PlanSample> Unchanged { get; init; } = [];

    /// <summary>A deadline that 95 % of the episodes meet without any change, with 95 % confidence.</summary>
    public double? AchievableSeconds { get; init; }

    /// <summary>The confirmed remedies or, if the plan stopped before it confirmed any, the estimated ones.</summary>
    public ImmutableArray<LeverResult> Recommended
    {
        get
        {
            var advisable = Remedies.RemoveAll(remedy => !remedy.IsAdvisable);
            var confirmed = advisable.RemoveAll(remedy => remedy.Status != LeverStatus.Confirmed);
            return confirmed.IsEmpty ? advisable : confirmed;
        }
    }

    /// <summary>The levers that have room to grow.</summary>
    public ImmutableArray<LeverResult> FoundHeadroom =>
        Headroom.RemoveAll(result => result.Status == LeverStatus.Insufficient);
}

/// <summary>Finds the changes that would meet a missed deadline, or the headroom of a deadline that is met.</summary>
/// <param name="scenario">The scenario of the candidate that the advice is about.</param>
/// <param name="targets">The targets of the plan. The first one is the deadline.</param>
/// <param name="runs">Enumerates the runs of that candidate with a change, from a given replication on.</param>
/// <param name="catalog">The levers of that candidate.</param>
internal sealed class PlanAdvisor(
    ResolvedScenario scenario,
    ImmutableArray<PlanTarget> targets,
    Func<PlanVariation, int, IEnumerable<PlanSample>> runs,
    LeverCatalog catalog)
{
    /// <summary>The usual number of runs that the search for remedies takes.</summary>
    private const int TypicalRemedyRuns = 300;

    /// <summary>The same if the remedies are only estimated.</summary>
    private const int TypicalQuickRemedyRuns = 40;

    /// <summary>The usual number of runs that the search for the headroom takes.</summary>
    private const int TypicalHeadroomRuns = 95;

    /// <summary>
    /// The maximum number of confirmed remedies. Further remedies are only estimated, which saves time. A quick plan
    /// stops after as many estimated ones.
    /// </summary>
    private const int MaxRemedies = 3;

    /// <summary>Pairs of changes are tried as long as fewer than this number of remedies are found.</summary>
    private const int MinRemedies = 2;

    /// <summary>
    /// The number of runs whose maximum exceeds the 95th percentile with 95 % confidence: 0.95^59 is below 0.05.
    /// </summary>
    private const int RunsForAchievableDeadline = 59;

    private readonly bool _confirms = scenario.Settings.Plan.Confirm;

    private int UnchangedRuns =>
        _confirms ? RunsForAchievableDeadline : OutageRounds.CountLikelyRuns(scenario);

    /// <summary>Estimates the number of runs that the advice takes, given whether the search finds an answer.</summary>
    public static int ExpectRuns(ResolvedScenario scenario, bool hasAnswer) => scenario.Settings.Plan.Confirm
        ? (hasAnswer ? TypicalHeadroomRuns : TypicalRemedyRuns)
        : (hasAnswer ? 0 : TypicalQuickRemedyRuns);

    /// <summary>Finds the deadline that can be met without any change, and then the remedies.</summary>
    /// <param name="searched">The earlier runs of the candidate, whose replications are not used again.</param>
    public PlanAdvice AdviseOnMissedDeadline(IReadOnlyCollection<PlanSample> searched)
    {
        ImmutableArray<PlanSample> unchanged =
            [.. runs(PlanVariation.Unchanged, searched.Max(run => run.Replication) + 1).Take(UnchangedRuns)];
        if (unchanged.Length < UnchangedRuns)
        {
            return new PlanAdvice { Unchanged = unchanged };
        }

        // A run that failed meets no deadline, however short its episodes were.
        var isAchievable = _confirms && !unchanged.Any(run => run.HasFailed);
        var longest = unchanged.SelectMany(run => run.Delays).Max(delay => (double?)delay);
        return FindRemedies(unchanged) with
        {
            Unchanged = unchanged,
            AchievableSeconds = isAchievable ? longest : null,
        };
    }

    /// <summary>Estimates the effect of every lever, and confirms the first few that meet the deadline.</summary>
    /// <param name="baseline">Runs without any change.</param>
    private PlanAdvice FindRemedies(IReadOnlyCollection<PlanSample> baseline)
    {
        var search = CreateSearch(baseline);
        List<LeverResult> results = [];
        var sought = _confirms ? LeverStatus.Confirmed : LeverStatus.Estimated;
        int CountFound() => results.Count(result => result.Status == sought);

        void Try(IEnumerable<PlanLever> levers)
        {
            if (!_confirms)
            {
                foreach (var lever in levers.TakeWhile(_ => CountFound() < MaxRemedies))
                {
                    results.AddRange(search.Estimate(lever) is { } estimate ? [estimate] : []);
                }

                return;
            }

            // All estimates come first, so that an interrupted plan still names them.
            foreach (var estimate in levers.Select(search.Estimate).OfType<LeverResult>().ToArray())
            {
                var isWorthConfirming = estimate.Status == LeverStatus.Estimated && CountFound() < MaxRemedies;
                results.Add(isWorthConfirming ? search.Confirm(estimate) : estimate);
            }
        }

        Try(catalog.ListRemedies());

        // If both training and transfers take too long, a change to one of them cannot suffice.
        PlanLever[] insufficient =
            [.. results.Where(result => result.Status == LeverStatus.Insufficient).Select(result => result.Lever)];
        foreach (var second in catalog.ListSecondChanges().TakeWhile(_ => CountFound() < MinRemedies))
        {
            Try(insufficient.Where(lever => lever.Name != second.LeverName).Select(lever => lever.CombineWith(second)));
        }

        return new PlanAdvice { Remedies = [.. results.OrderByDescending(result => result.Status)] };
    }

    /// <summary>Finds the first sufficient upgrade of the network, and the first such change of software.</summary>
    /// <param name="baseline">Runs without any change.</param>
    /// <param name="refines">True to seek the mildest step that passes the test, which takes more runs.</param>
    public PlanAdvice FindFirstChanges(IReadOnlyCollection<PlanSample> baseline, bool refines)
    {
        var search = CreateSearch(baseline);
        PlanLever[][] groups = [[.. catalog.ListUpgrades()], [.. catalog.ListSoftwareChanges()]];

        // All estimates come first, so that an interrupted plan still names them.
        LeverResult[] estimates = [.. groups.SelectMany(levers => TryInOrder(levers, search.EstimateWithCloseCall))];
        if (!_confirms)
        {
            return new PlanAdvice { Remedies = [.. estimates] };
        }

        LeverResult[] tested = [.. groups.SelectMany(levers => TryInOrder(levers, Test))];
        var superseded = estimates.Except(tested).Where(estimate => !estimate.IsCloseCall);
        return new PlanAdvice { Remedies = [.. tested], Superseded = [.. superseded] };

        LeverResult? Test(PlanLever lever)
        {
            var estimate = estimates.FirstOrDefault(one => one.Lever == lever) ?? search.EstimateWithCloseCall(lever);

            // A lever that barely suffices at its extreme is worse advice than the next one.
            if (estimate?.Status != LeverStatus.Estimated || (estimate.IsCloseCall && lever.Steps.Length > 1))
            {
                return estimate;
            }

            return refines ? search.ConfirmMildest(estimate) : search.Confirm(estimate);
        }
    }

    /// <summary>
    /// Finds how large the model may become and, separately, how large the number of devices may become.
    /// </summary>
    /// <param name="baseline">Runs without any change.</param>
    /// <param name="confirmsModel">False to leave the largest model an estimate.</param>
    public PlanAdvice FindHeadroom(IReadOnlyCollection<PlanSample> baseline, bool confirmsModel)
    {
        var search = CreateSearch(baseline);

        // Some of the delay does not depend on the model, so the model can grow by a larger factor than the delay. The
        // search therefore tries up to 4 times the allowed slowdown, but at most 1000 times the model's size.
        var allowedSlowdown = targets[0].LimitSeconds / targets[0].Measure(baseline);
        var model = search.Estimate(catalog.CreateLargerModel(maxFactor: Math.Min(4 * allowedSlowdown, 1000)));
        if (confirmsModel && model is { Status: LeverStatus.Estimated })
        {
            model = search.Confirm(model);
        }

        // Runs with more devices take several times as long, so their number stays an estimate.
        LeverResult?[] results = [model, search.Estimate(catalog.CreateMoreDevices())];
        return new PlanAdvice { Headroom = [.. results.OfType<LeverResult>()] };
    }

    /// <summary>Judges levers until one can be advised.</summary>
    private static IEnumerable<LeverResult> TryInOrder(PlanLever[] levers, Func<PlanLever, LeverResult?> judge)
    {
        foreach (var result in levers.Select(judge).OfType<LeverResult>())
        {
            yield return result;
            if (result.IsAdvisable)
            {
                yield break;
            }
        }
    }

    private LeverSearch CreateSearch(IReadOnlyCollection<PlanSample> baseline) =>
        new(targets, baseline, runs) { SkipsOutliers = scenario.Settings.World.MeasuredRates is not null };
}
