using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentences that say which rules a user has replaced, and which built-in defences remain.</summary>
internal static class OwnRuleText
{
    private const string Id = "own-rules";
    private const string FreeScoring = "Scoring models in your rules takes no simulated time.";

    public static IEnumerable<StudyFinding> ListFindings(
        ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results)
    {
        var trainsAndRules = points.Any(point => point.Run.ReportsScores && GetProgram(point)
            is { HasOnlyRules: false, KeepsState: false }
            and ({ Aggregates: true } or { Attacks: true } or { Rules: not RuleKinds.None }));
        var processes = "Your training and your rules run in separate processes and share no variables"
            + (points.Any(point => point.Settings.HasOwnRules) ? "; read losses from devices.last_loss." : ".");
        var scoresInAggregate = points.Any(point =>
            GetProgram(point) is { Aggregates: true } && point.Counts.Any(run => run.HasRuleScored));
        var printed = $"What your rules printed is in {RuleLogFile.FileName}, beside the report.";
        return
        [
            .. Caveat.From(CaveatKind.UnnamedDrops, DescribeUnnamedDrops(points).Distinct()),
            .. Caveat.From(CaveatKind.InactiveSetting, DescribeIdleAttack(points)),
            .. StudyFinding.From(Id, Importance.Setup, DescribeAggregation(points)),
            .. StudyFinding.From(Id, Importance.Setup, Describe(points)),
            .. StudyFinding.From(Id, Importance.Setup, trainsAndRules ? processes : ""),
            .. StudyFinding.From(Id, Importance.Setup, scoresInAggregate ? FreeScoring : ""),
            .. StudyFinding.From(Id, Importance.Setup, results.Any(run => run.Printed is not null) ? printed : ""),
        ];
    }

    /// <summary>Returns the reputation that the built-in selection demands; null if it does not act.</summary>
    public static double? FindThreshold(ObservedPoint point) =>
        HasReputations(point) && !point.Settings.OwnRules.HasFlag(RuleKinds.Selection)
            ? point.Settings.Schemes.TwoLayer.SelectionThreshold
            : null;

    private static ProgramFacts? GetProgram(ObservedPoint point) => point.Settings.World.Learning.ProgramFacts;

    /// <summary>Says why the attack of a program acts in no point; empty if it acts, or if there is none.</summary>
    private static string DescribeIdleAttack(ImmutableArray<ObservedPoint> points)
    {
        ObservedPoint[] able = [.. points.Where(point => GetProgram(point) is { Attacks: true })];
        if (able.Length == 0 || able.Any(point => point.Run.ReportsScores && point.Attacks.AsksProgram))
        {
            return string.Empty;
        }

        var point = able.MaxBy(one => (one.Run.ReportsScores, one.Attacks.MaliciousFraction))!;
        var (stress, own) = (point.Settings.Stress, InformedAttacks.OfProgram.Name);
        var isOfStress = point.Run.Scenario[Flag.Attackers.Key].Origin.Source == AttackSuite.Key;
        var cause = point switch
        {
            { Run.ReportsScores: false } => "no model is trained; set learning.mode=real",
            _ when isOfStress && stress.Suite != SuiteVersion.None && !stress.Attacks.Contains(own) =>
                $"the suite has its own attacks; add --set 'stress.attacks=[{own}]'",

            // The points of stress may be only those without attackers.
            _ when isOfStress => null,
            { Attacks.MaliciousFraction: 0 } => "no device is malicious; add --attackers 20%",
            { Attacks.UpdateStrength: 0 } => "attacks.update-strength is 0",
            _ => $"{AttackSuite.UpdateKey} is {point.Attacks.UpdateAttack}; set it to {own}",
        };
        return cause is null ? string.Empty : $"Your attack did not act, because {cause}.";
    }

    /// <summary>Says where a program's aggregation rule acts.</summary>
    private static IEnumerable<string> DescribeAggregation(IEnumerable<ObservedPoint> points) =>
        from point in points.Where(point => point.Run.ReportsScores).DistinctBy(point => point.Label)
        let world = point.Settings.World
        where world.HasOwnGlobalRule || (world.HasOwnSiteRule && point.CombinesAtSites)
        group point.Label by DescribePlaces(world, point.CombinesAtSites) into designs
        select $"{Phrases.JoinFirst(designs)}: your rule {designs.Key}.";

    private static string DescribePlaces(WorldOptions world, bool combinesAtSites)
    {
        var options = world.Aggregation;
        static string Name(string rule) => rule == UpdateProcessing.AveragingRule ? "mean" : rule;
        return (world.HasOwnSiteRule, world.HasOwnGlobalRule) switch
        {
            _ when !combinesAtSites => $"replaces the {Name(options.Rule)}",
            (true, true) when options.HasTwoMedians => "replaces both medians (off with aggregation.program-rule=none)",
            (true, true) => "acts at each site and over the sites",
            (true, false) => $"acts at each site, and the {Name(options.Rule)} over the sites",
            _ => $"gets only the {Name(options.CellRuleName)} of each site",
        };
    }

    /// <summary>Warns if payments or a selection rest on the assumption that an own rule uses every update.</summary>
    private static IEnumerable<string> DescribeUnnamedDrops(IEnumerable<ObservedPoint> points) =>
        from point in points
        where point.Run.ReportsScores && point.Settings.World.HasOwnAggregation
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
        var hasContract = IncentiveCatalog.HasContract(settings.Incentive);
        string GetText(string key) => point.Run.Scenario[key].Value.Text;
        (bool Acts, string Name)[] defences =
        [
            (settings.Check != QualityCheck.None, "the update check"),
            (point.Scheme.Majorities(settings.World, settings.Schemes) is { Scorers: > 0 }, "peer scoring"),
            (HasReputations(point) && !own.HasFlag(RuleKinds.Reputation), "reputations"),
            (FindThreshold(point) is not null, "the reputation threshold"),
            (isRated && hasContract && GetText("contract.reputation-min") != "0", "the contract's minimum reputation"),
            (!point.Run.Scenario.HasDefault("aggregation.rule") && !settings.World.HasOwnGlobalRule,
                GetText("aggregation.rule")),
            (settings.World.Aggregation.CellRuleName != UpdateProcessing.AveragingRule
                && !settings.World.HasOwnSiteRule, "the cells' robust rule"),
        ];
        var rules = Enum.GetValues<RuleKinds>().Where(kind => (own & kind) != 0)
            .Select(one => KeyChoice.Word($"{one}"));
        var acting = defences.Where(defence => defence.Acts).Select(defence => defence.Name).DefaultIfEmpty("none");
        return $"your {Phrases.Join(rules)}, computed in no simulated time."
            + (settings.HasOwnJudgement ? $" Built-in defences that still act: {Phrases.Join(acting)}." : "");
    }
}
