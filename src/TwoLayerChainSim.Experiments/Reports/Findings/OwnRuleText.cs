using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences that say which rules a user has replaced, and which built-in defences remain.</summary>
internal static class OwnRuleText
{
    private const string Id = "own-rules";
    private const string FreeScoring = "Scoring models in your rules takes no simulated time.";
    private const string OneProfile = "The energy of a slower clock rests on one phone's power profile (Pixel 3a).";

    public static IEnumerable<StudyFinding> ListFindings(
        ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results)
    {
        var trainsAndRules = points.Any(point => point.Run.Trains && GetProgram(point)
            is { HasOnlyRules: false, KeepsState: false } and ({ Aggregates: true } or { Rules: not RuleKinds.None }));
        var processes = "Your training and your rules run in separate processes and share no variables"
            + (points.Any(point => point.Settings.HasOwnRules) ? "; read losses from devices.last_loss." : ".");
        var scoresInAggregate = points.Any(point =>
            GetProgram(point) is { Aggregates: true } && point.Counts.Any(run => run.HasRuleScored));
        var printed = $"What your rules printed is in {RuleLogFile.FileName}, beside the report.";
        return
        [
            .. StudyFinding.From("all-used", Importance.Caveat, DescribeUnnamedDrops(points).Distinct()),
            .. StudyFinding.From(Id, Importance.Setup, Describe(points)),
            .. StudyFinding.From(Id, Importance.Setup, trainsAndRules ? processes : ""),
            .. StudyFinding.From(Id, Importance.Setup, scoresInAggregate ? FreeScoring : ""),
            .. StudyFinding.From("one-profile", Importance.Caveat, points.Any(RestsOnOnePhone) ? OneProfile : ""),
            .. StudyFinding.From(Id, Importance.Setup, results.Any(run => run.Printed is not null) ? printed : ""),
        ];
    }

    /// <summary>Returns the reputation that the built-in selection demands; null if it does not act.</summary>
    public static double? FindThreshold(ObservedPoint point) =>
        HasReputations(point) && !point.Settings.OwnRules.HasFlag(RuleKinds.Selection)
            ? point.Settings.Schemes.TwoLayer.SelectionThreshold
            : null;

    private static bool RestsOnOnePhone(ObservedPoint point) => point.Settings
        is { HasOwnAllocation: true, World.Devices: { Power: PowerModel.Measured, EnergyCoefficient: 0 } };

    private static ProgramFacts? GetProgram(ObservedPoint point) => point.Settings.World.Learning.ProgramFacts;

    /// <summary>Warns if payments or a selection rest on the assumption that an own rule uses every update.</summary>
    private static IEnumerable<string> DescribeUnnamedDrops(IEnumerable<ObservedPoint> points) =>
        from point in points
        where point.Run.Trains && GetProgram(point) is { Aggregates: true }
        where !point.Counts.Any(run => run.NamesDropped)
        let isPaid = IncentiveCatalog.Pays(point.Settings.Incentive)
        where isPaid || point.Settings.HasOwnJudgement
        select "Your aggregation does not say which updates it drops, so all that it gets count as used"
            + (isPaid ? " and are paid." : ".") + (GetProgram(point)!.KeepsState ? "" : " Set task.dropped in it.");

    private static IEnumerable<string> Describe(IEnumerable<ObservedPoint> points) =>
        from point in points.DistinctBy(point => point.Label)
        where point.Settings.HasOwnRules
        group point.Label by Describe(point) into designs
        select $"{Phrases.JoinFirst(designs)}: {designs.Key}";

    private static bool HasReputations(ObservedPoint point) => point.Scheme.Reads("reputation");

    private static string Describe(ObservedPoint point)
    {
        var (settings, own) = (point.Settings, point.Settings.OwnRules);
        var isRated = HasReputations(point) || own.HasFlag(RuleKinds.Reputation);
        var hasContract = settings.Incentive is "contract" or "combined";
        string GetText(string key) => point.Run.Scenario[key].Value.Text;
        (bool Acts, string Name)[] defences =
        [
            (settings.Check != QualityCheck.None, "the update check"),
            (point.Scheme.Majorities(settings.World, settings.Schemes) is { Scorers: > 0 }, "peer scoring"),
            (HasReputations(point) && !own.HasFlag(RuleKinds.Reputation), "reputations"),
            (FindThreshold(point) is not null, "the reputation threshold"),
            (isRated && hasContract && GetText("contract.reputation-min") != "0", "the contract's minimum reputation"),
            (!point.Run.Scenario.HasDefault("aggregation.rule"), GetText("aggregation.rule")),
            (settings.World.Aggregation.CellRuleName != UpdateProcessing.AveragingRule, "the cells' robust rule"),
        ];
        var rules = Enum.GetValues<RuleKinds>().Where(kind => (own & kind) != 0)
            .Select(one => KeyChoice.Word($"{one}"));
        var acting = defences.Where(defence => defence.Acts).Select(defence => defence.Name).DefaultIfEmpty("none");
        return $"your {Phrases.Join(rules)}, computed in no simulated time."
            + (settings.HasOwnJudgement ? $" Built-in defences that still act: {Phrases.Join(acting)}." : "");
    }
}
