using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The devices that the user's attacks need to poison a model, and those that built-in ones need.</summary>
internal sealed record OwnAttackLimits(Limit Own, Limit BuiltIn)
{
    public bool NeedsMoreThanBuiltIn => (Own.Count ?? int.MaxValue) > BuiltIn.Count;

    public bool NeedsFewerThanBuiltIn => Own.Count < (BuiltIn.Count ?? int.MaxValue);
}

/// <summary>The limits of one design, with its status, accuracy and delay without attackers.</summary>
internal sealed record DesignLimits(
    string Id, DesignStatus Status, Limit[] Limits, double? Accuracy, double? DelaySeconds) : IOption
{
    public ScenarioSettings Settings => Limits[0].Question.System.Settings;

    public string Scheme => Settings.Scheme;

    /// <summary>The two parts of the devices' limit on the model; null unless the user has an attack.</summary>
    public OwnAttackLimits? OwnAttack { get; init; }

    /// <summary>Returns the lowest of the limits of some kinds; null if none was asked.</summary>
    /// <remarks>It is in doubt if fewer attackers broke some runs of any of these kinds.</remarks>
    public Limit? Find(Func<LimitQuestion, bool> isWanted) =>
        Limits.Where(limit => isWanted(limit.Question))
            .OrderBy(limit => limit.IsUnknown ? -1 : limit.Count ?? int.MaxValue)
            .ThenBy(limit => limit.LongEpisodes is not null)
            .ToArray() is [var lowest, .. var others]
            ? lowest with { Covered = [.. others.SelectMany(limit => limit.Samples)] }
            : null;

    public Limit? Find(bool ofSites) => Find(question => question.IsOfSites == ofSites);

    /// <summary>True for a server that withstands one malicious device or another site, but not its own.</summary>
    public bool FallsOnlyWithServer => Settings.TrustsOnlyServer
        && Find(ofSites: true) is { Count: 1 }
        && Find(ofSites: false) is { Count: null or > 1 };

    /// <summary>The accuracy that one compromised site costs; null unless that loss breaks the model.</summary>
    public double? LossToOneSite => Find(question => question.Kind == LimitKind.SitesModel)
        is { Count: 1, Break: { Typical.Outcome: AttackOutcome.Inaccurate } sample } ? sample.Harm : null;
}

/// <summary>The limits of all designs of a plain <c>stress</c>, and the design to choose.</summary>
internal sealed class LimitDecision
{
    public LimitDecision(LimitPlan plan, ResultFolder folder, PointStatuses statuses)
    {
        var results = folder.Results().ToLookup(result => result.Run.Point);
        double? Measure(IEnumerable<PlannedRun> points, Metric metric) => points
            .SelectMany(point => results[point.Key.Point])
            .Average(result => Measurement.GetFinal(result.Measurements, metric));
        Limit Conclude(LimitQuestion question) => new LimitJudge(question, folder.Find).Conclude();
        OwnAttackLimits? Compare(LimitQuestion question) =>
            question.Parts is [var own, var builtIn] ? new(Conclude(own), Conclude(builtIn)) : null;
        Plan = plan;
        DesignLimits[] designs =
        [
            .. from question in plan.Questions
               group Conclude(question) by question.Design into design
               let baselines = plan.ListBaselines(design.Key)
               select new DesignLimits(
                   design.Key, baselines.Max(run => StressStatus.Judge(run, statuses[run.Key])), [.. design],
                   Measure(baselines.Where(run => run.ReportsScores), plan.Score.Metric),
                   Measure(baselines.Where(run => !run.ReportsScores), Metrics.Delay))
               {
                   OwnAttack = design.Select(one => Compare(one.Question)).OfType<OwnAttackLimits>().SingleOrDefault(),
               },
        ];
        Designs = new(designs);
        Unreached =
        [
            .. from question in plan.Unasked
               let status = StressStatus.Judge(question.PlanBaseline(), DesignStatus.Worked)
               select new DesignLimits(question.Design, status, Limits: [], Accuracy: null, DelaySeconds: null),
        ];
        Breaks = [.. Designs.Eligible.SelectMany(design => design.Limits).Where(limit => limit.IsShownByAttack)];
        OwnBreaks = [.. Designs.Eligible.Select(design => design.OwnAttack?.Own).OfType<Limit>()
            .Where(limit => limit.IsShownByAttack)];

        // In a search, a design survives unless a single attacker breaks it.
        var survives = Designs.Eligible
            .Where(design => !design.Limits.Any(limit => limit.IsUnknown))
            .ToLookup(design => design.Limits.All(limit => limit.Count is null || (plan.IsSearch && limit.Count > 1)));
        Fallen = [.. survives[false]];
        Survivors = [.. survives[true].OrderByDescending(design => (CountHeld(design), -design.DelaySeconds))];
    }

    public LimitPlan Plan { get; }

    public Contest<DesignLimits> Designs { get; }

    /// <summary>The designs without runs: only devices attack, and these neither train nor vote there.</summary>
    public DesignLimits[] Unreached { get; }

    /// <summary>The survivors: those that take the most sites first, then the most devices, then the fastest.</summary>
    public DesignLimits[] Survivors { get; }

    public DesignLimits[] Fallen { get; }

    public DesignLimits? Choice => Survivors.FirstOrDefault();

    /// <summary>The survivors that take as many attackers as the choice.</summary>
    public DesignLimits[] Safest => [.. Survivors.Where(design => CountHeld(design) == CountHeld(Choice!))];

    /// <summary>The design that shows the price of the choice: its plain form, or else the fastest.</summary>
    public DesignLimits? Rival => Designs.Eligible.Where(design => design != Choice)
        .MinBy(design => (design.Id != BuiltInVariants.GetPlainForm(Choice!.Scheme), design.DelaySeconds));

    /// <summary>The limits that an attack shows, in the order of the designs.</summary>
    public Limit[] Breaks { get; }

    /// <summary>The same for the user's attacks alone.</summary>
    public Limit[] OwnBreaks { get; }

    /// <summary>The break that the answer shows; null if no design falls.</summary>
    /// <remarks>It is the user's attack on the strongest design that it breaks, or else the first design's.</remarks>
    public Limit? ShownBreak => OwnBreaks.MaxBy(limit => limit.Count)
        ?? Breaks.GroupBy(limit => limit.Question.Design).FirstOrDefault()
            ?.MinBy(limit => (limit.Count, !limit.Question.IsOfModel));

    /// <summary>Lists the robust designs whose model one site breaks, if a blockchain is among them.</summary>
    /// <remarks>A median may only just miss the threshold, while a server loses everything.</remarks>
    public DesignLimits[] ListRobustLosers()
    {
        DesignLimits[] losers =
        [
            .. Designs.Eligible.Where(design => design.LossToOneSite is not null)
                .Where(design => design.Settings is { SurvivesBadSite: true } or { TrustsOnlyServer: true }),
        ];
        return losers.Any(design => design.Settings.SurvivesBadSite == true) ? losers : [];
    }

    /// <summary>Lists the fewest sites that would break the first sharded ledger with fewer shards.</summary>
    public IEnumerable<(int Shards, int Sites)> ListSaferShards() =>
        from question in Plan.Questions.Where(one => one is { Bound: not null, System.Settings.HasAreaShards: true })
            .Take(1)
        from shards in new[] { question.System.Settings.World.Shards / 2, 1 }.Distinct()
        let fewer = question.System.With(Flag.Shards.Set(shards)).Scenario
        let bound = fewer is null ? null : LimitPlan.FindBound(fewer)
        where bound > question.Bound
        select (shards, bound.Value);

    /// <remarks>Devices without a vote cannot break a ledger, however many they are. They can break a model.</remarks>
    private (int? Sites, int Devices) CountHeld(DesignLimits design) => (
        design.Find(ofSites: true)?.Held,
        design.Find(ofSites: false)?.Held ?? (Plan.HasModels ? 0 : int.MaxValue));
}
