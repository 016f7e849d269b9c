using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>What an attack earns in comparison with honest work.</summary>
internal enum CheatingOutcome
{
    Pays,

    /// <summary>The replications are too few to tell whether it pays.</summary>
    MayPay,

    /// <summary>The attacker makes a profit, but no more than an honest device.</summary>
    MakesProfit,

    /// <summary>The attacker makes no profit, although it is not shut out.</summary>
    IsStillPaid,

    DoesNotPay,

    /// <summary>The runs say nothing about the incentive, as when the chain has stopped.</summary>
    Unknown,
}

/// <summary>The mechanism that keeps poisoners from being paid.</summary>
internal enum Protector
{
    None,
    Check,
    Incentive,
}

/// <summary>A design under one incentive. Its takings are missing if nobody is paid.</summary>
internal sealed record CheatingOption(string Design, PointResult Point)
{
    public Takings? Poisoned { get; init; }

    public Takings? Unchecked { get; init; }

    public Takings[] Ridden { get; init; } = [];

    /// <summary>The takings of the free riders if only fresh work is paid.</summary>
    public Takings[] Tested { get; init; } = [];

    public Takings? BestRider => Ridden.MaxBy(rider => rider.Kept.Attacker.Average());

    /// <summary>The takings under the scenario's own attack, which all designs face; null if nobody is paid.</summary>
    public Takings? AsAsked => Takings.Measure(Point, Design) ?? Poisoned;

    public DesignResult Delay => Point.Find(Design, Metrics.Delay)!;

    public bool HasEpisodes => Delay.Status.HasEpisodes();

    public bool HasIncentive => Point.Settings.Incentive != NoIncentive.Entry.Name;

    public bool HasOwnReward => Point.GetSettings(Design).HasOwnReward;
}

/// <summary>Whether cheating pays under each incentive of the <see cref="CheatingStudies"/>.</summary>
internal static class CheatingDecision
{
    /// <summary>The share of an honest device's pay below which a poisoner counts as shut out.</summary>
    private const double ShutOutShare = 0.5;

    /// <summary>Lists the designs under their incentives, those with a user's own reward first.</summary>
    public static CheatingOption[] ListOptions(IReadOnlyList<StudyResult> studies)
    {
        IEnumerable<StudyResult> List(StudyKind kind) => studies.Where(result => result.Study.Kind == kind);
        if (List(StudyKind.Poisoners).FirstOrDefault() is not { } poisoners)
        {
            return [];
        }

        var designs = poisoners.Study.Designs.Values;
        CheatingOption[] options =
        [
            .. from design in designs
               from point in List(StudyKind.Incentives).First().Points
               where point.Has(design)
               let option = new CheatingOption(design, point)
               {
                   Poisoned = Measure(List(StudyKind.Poisoners), design, point).FirstOrDefault(),
                   Unchecked = Measure(List(StudyKind.UncheckedPoisoners), design, point).FirstOrDefault(),
                   Ridden = [.. Measure(List(StudyKind.FreeRiders), design, point)],
                   Tested = [.. Measure(List(StudyKind.TestedFreeRiders), design, point)],
               }
               where option.Poisoned is not null || (design == designs[0] && !option.HasOwnReward)
               orderby option.HasOwnReward descending
               select option,
        ];

        // An own reward replaces the payments of every incentive, so one row suffices if it also ran without any.
        var alone = options.Where(option => option is { HasOwnReward: true, HasIncentive: false }).ToArray();
        return [.. options.Where(option => !option.HasIncentive || alone.All(one => one.Design != option.Design))];
    }

    /// <summary>Lists the paying options of the designs that ran only with the scenario's own attackers.</summary>
    public static IEnumerable<CheatingOption> ListOtherDesigns(IReadOnlyList<StudyResult> studies)
    {
        var main = studies.First(result => result.Study.Kind == StudyKind.Incentives);
        var tried = studies.First(result => result.Study.Kind == StudyKind.Poisoners).Study.Designs.Values;
        return
            from design in main.Runs.Select(run => run.Design).Except(tried)
            from point in main.Points
            where point.Has(design)
            let takings = Takings.Measure(point, design)
            where takings is not null
            select takings.Settings.World.Attacks.RidesFree
                ? new CheatingOption(design, point) { Ridden = [takings] }
                : new CheatingOption(design, point) { Poisoned = takings };
    }

    public static CheatingOutcome Judge(Takings attack) => attack switch
    {
        { Kept.Obstacle: not null } => CheatingOutcome.Unknown,
        { Kept.HasAttackPaid: true } => CheatingOutcome.Pays,
        { Kept.HasAttackPaid: null } => CheatingOutcome.MayPay,
        { Kept.HasAttackerProfit: true } => CheatingOutcome.MakesProfit,
        { PayShare: >= ShutOutShare } => CheatingOutcome.IsStillPaid,
        _ => CheatingOutcome.DoesNotPay,
    };

    /// <param name="option">An option whose poisoners ran both with and without the update check.</param>
    public static Protector FindProtector(CheatingOption option)
    {
        if (option.Poisoned!.PayShare >= ShutOutShare)
        {
            return Protector.None;
        }

        return option.Unchecked!.PayShare >= ShutOutShare ? Protector.Check : Protector.Incentive;
    }

    private static IEnumerable<Takings> Measure(IEnumerable<StudyResult> studies, string design, PointResult main) =>
        from result in studies
        from point in result.Points
        where point.Settings.Incentive == main.Settings.Incentive
        let takings = Takings.Measure(point, design)
        where takings is not null
        select takings;
}
