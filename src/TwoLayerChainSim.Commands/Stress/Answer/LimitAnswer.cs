using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The answer on how many malicious devices and compromised sites each design can take.</summary>
internal sealed class LimitAnswer(LimitDecision decision, Legend legend)
{
    private readonly LimitPlan _plan = decision.Plan;
    private readonly StressSettings _stress = decision.Plan.Settings;

    private bool HasModels => _plan.HasModels;

    private bool HasRivals => decision.Designs.Eligible.Length > 1;

    /// <param name="trained">The designs without attackers, with the attacked model.</param>
    /// <param name="timed">The same without training.</param>
    public ReportContent Build(ImmutableArray<ObservedPoint> trained, ImmutableArray<ObservedPoint> timed)
    {
        var tables = new LimitTables(decision, legend);
        var attacks = decision.Designs.All.SelectMany(design => design.Limits).SelectMany(limit => limit.Samples)
            .Select(sample => sample.Attack.Definition).DistinctBy(attack => attack.Name).ToArray();
        var backdoor = attacks.Any(attack => attack.PlantsBackdoor)
            ? $", or if a backdoor then succeeds over {_stress.MaxBackdoorSuccess} more often than in a clean model"
            : string.Empty;
        var meaning = $"A model is broken if it loses over {_stress.MaxAccuracyLoss} of {_plan.Score.Name} in its last "
            + $"{RunHealth.LastEpisodes} episodes{backdoor}. "
            + "A ledger is broken if it splits or takes a forged block, or if over "
            + $"{EstimateText.Percent(_stress.MaxUndecided)} of its episodes stall or are censored. For devices, a "
            + $"local chain counts. {tables.DescribeHelpers()}".TrimEnd();
        var meanings = attacks.Select(one => $"{one.Name}: {one.Meaning}.")
            .Concat(HasModels ? LimitAttacks.Excluded.Select(one => $"{one.Name} was not tried: {one.Reason}.") : [])
            .Concat(ListStoppedLeaders());
        var definitions = new StudyAnswer(meaning, tables.Exact) { Question = "What counts as broken?" }
            .With(StudyFinding.From("attacks", Importance.Detail, meanings));
        var answer = BuildBuiltInVerdict() with
        {
            Points = trained.IsEmpty ? timed : trained,
            Findings =
            [
                .. UnattackedText.List(decision.Designs.All.Concat(decision.Unreached), design => design.Id, legend),
                .. Caveat.From(CaveatKind.Unsettled, DescribeSlowerLearning()),
                .. Caveat.From(CaveatKind.Unconfirmed, DescribeSingleRuns(attacks.Length)),
                .. ReferenceDataCaveat.List(trained),
                .. Caveat.From(CaveatKind.ScopeOfLimits, ListCaveats(attacks.Length)),
                .. ListSetup(trained, timed),
            ],
            Sections = [definitions],
        };
        answer = new OwnAttackAnswer(decision, legend).Lead(answer);
        return new ReportContent(Figures: [], answer) { Tables = new([tables.Exact], []) };
    }

    /// <summary>Builds the verdict and its table, which no run of a side result changes.</summary>
    public StudyAnswer BuildVerdict() => new OwnAttackAnswer(decision, legend).Lead(BuildBuiltInVerdict());

    /// <summary>Returns one sentence on a design whose searches have ended; empty if runs failed.</summary>
    public string DescribeLimits(DesignLimits design)
    {
        if (design.Limits.Any(limit => limit.IsUnknown))
        {
            return string.Empty;
        }

        // Given devices and sites attack together, so neither count alone says what broke the design.
        var attackers = _plan.Given is ( > 0, > 0) && decision.Fallen.Contains(design)
            ? ListAttackers([design], limit => limit.MostTried, "with")
            : ListAttackers([design], limit => limit.Count, "or");
        return $"{legend.Label(design.Id)} {(attackers.Length > 0 ? $"is broken by {attackers}" : "holds")}.";
    }

    public static string CountAttackers(IEnumerable<int> counts, bool areSites) =>
        Phrases.Count(counts, areSites ? "compromised site" : "malicious device");

    private static string ListAttackers(DesignLimits[] designs, Func<Limit, int?> read, string conjunction) =>
        Phrases.Join(
            from ofSites in new[] { false, true }
            let counts = designs.Select(design => design.Find(ofSites)).OfType<Limit>().Select(read).OfType<int>()
            where counts.Any()
            select CountAttackers(counts, ofSites),
            conjunction);

    /// <summary>Says which single attackers break a design that has fallen in a search.</summary>
    private static string NameBreakers(DesignLimits design)
    {
        if (design.Limits.Any(limit => limit.Count == 0))
        {
            return "Even a run without attackers";
        }

        if (design.FallsOnlyWithServer)
        {
            return "One compromised site, that of the server,";
        }

        var attackers = ListAttackers([design], limit => limit.Count == 1 ? 1 : null, "or");
        return Phrases.Capitalise(attackers.Replace("1 ", "one ", StringComparison.Ordinal));
    }

    private static string DescribeDispute(params DesignLimits[] designs) =>
        designs.Any(design => design.Find(ofSites: false) is { IsUncertain: true }
            || design.Find(ofSites: true) is { IsUncertain: true })
            ? " in most runs"
            : string.Empty;

    /// <summary>Gives the length of the runs if only the longer ones showed some breaks; otherwise empty.</summary>
    private static string DescribeLength(IEnumerable<Limit> breaks) =>
        breaks.Select(limit => limit.LongEpisodes).ToArray() is [_, ..] lengths && !lengths.Contains(null)
            ? $" in runs of {Phrases.Count(lengths.OfType<int>(), "episode")}"
            : string.Empty;

    private StudyAnswer BuildBuiltInVerdict()
    {
        var tables = new LimitTables(decision, legend);
        string[] validators = [.. ValidatorLimits.Describe(decision, legend)];
        return new(string.Join(' ', _plan.IsSearch ? ListSearchVerdicts() : ListGivenVerdicts()), tables.Rounded)
        {
            BriefTable = tables.BuildBrief(validators),
            Explanation = [.. validators, .. ListExplanations()],
            FigureId = LimitTables.Id,
            FollowUps = decision.ShownBreak is { } first ? [new("run", AttackScenario.GetPath(first))] : [],
        };
    }

    private string Name(IEnumerable<DesignLimits> designs) =>
        Phrases.JoinFirst(designs.Select(design => legend.Label(design.Id)));

    private string Recommend(DesignLimits choice) => decision.Safest switch
    {
        _ when HasModels => $"Choose {Name([choice])}.",
        [_] => $"{Name([choice])} has the safest ledger.",
        var equals => $"{Name(equals)} have the safest ledgers.",
    };

    private string DescribeHold(DesignLimits design) =>
        $"{(HasModels ? "" : "The ledger of ")}{Name([design])} holds against "
        + $"{ListAttackers([design], limit => limit.Held, "or")}{DescribeDispute(design)}.";

    private IEnumerable<string> ListSearchVerdicts()
    {
        var choice = decision.Choice;
        var fallen = decision.Fallen.GroupBy(design =>
            (Breakers: NameBreakers(design), Length: DescribeLength(design.Limits.Where(limit => limit.Count <= 1))))
            .ToArray();
        if (choice is not null && HasRivals)
        {
            yield return Recommend(choice);
        }

        if (fallen.Length > 1 && decision.Fallen.Length == decision.Designs.Eligible.Length)
        {
            yield return "A single attacker breaks every design.";
        }

        foreach (var designs in fallen)
        {
            yield return $"{designs.Key.Breakers} breaks {Name(designs)}{designs.Key.Length}.";
        }

        if (choice is not null)
        {
            yield return DescribeHold(choice);
        }
    }

    private IEnumerable<string> ListGivenVerdicts()
    {
        var (survivors, fallen) = (decision.Survivors, decision.Fallen);
        DesignLimits[] unreached = [.. decision.Unreached.Where(design => design.Status.IsEligible())];
        var given = ListAttackers([.. survivors, .. fallen], limit => limit.MostTried, "with");
        if (survivors.Length > 0)
        {
            var verb = survivors.Length == 1 ? "survives" : "survive";
            yield return $"{Name(survivors)} {verb} {given}{DescribeDispute(survivors)}.";
        }
        else if (fallen.Length > 0)
        {
            var outcome = fallen switch
            {
                [_] => $"{Name(fallen)} does not survive",
                _ when unreached is [] => "No design survives",
                _ => $"{Name(fallen)} do not survive",
            };
            var breaks = fallen.SelectMany(design => design.Limits).Where(limit => limit.Count is not null);
            yield return $"{outcome} {given}{DescribeLength(breaks)}.";
        }

        if (unreached is not [])
        {
            yield return $"Devices have no vote to abuse in {Name(unreached)}.";
        }

        // All surviving ledgers have taken the same attackers, so none is the safest.
        if (decision.Choice is { } choice && HasRivals && HasModels)
        {
            yield return Recommend(choice);
        }
    }

    private IEnumerable<string> ListExplanations()
    {
        if (HasModels && decision.Choice is { } choice && decision.Rival is { } rival)
        {
            static string? FormatDelay(DesignLimits design) => ReadableUnit.Format(design.DelaySeconds, "s");
            yield return $"Unattacked, {Name([choice])} reaches {_plan.Score.WithArticle} of {choice.Accuracy:0.00} "
                + $"and takes {FormatDelay(choice)} per episode ({Name([rival])}: {rival.Accuracy:0.00} and "
                + $"{FormatDelay(rival)}).";
        }

        if (decision.ListSaferShards().Select(one => $"{one.Sites} sites with {Phrases.Count([one.Shards], "shard")}")
            .ToArray() is [_, ..] safer)
        {
            yield return $"Fewer shards are safer: the ledger would break only at {Phrases.Join(safer, "or")}.";
        }

        foreach (var server in decision.Fallen.Where(design => _plan.IsSearch && design.FallsOnlyWithServer))
        {
            var devices = CountAttackers([server.Find(ofSites: false)!.Held], areSites: false);
            yield return $"{legend.Label(server.Id)} holds against {devices}.";
        }

        if (decision.ListRobustLosers() is [_, ..] losers)
        {
            var losses = losers.Select(design => $"{design.LossToOneSite:0.00} in {legend.Label(design.Id)}");
            yield return $"The {_plan.Score.Name} lost to 1 compromised site is {Phrases.Join(losses)}; "
                + $"over {_stress.MaxAccuracyLoss} counts as broken.";
        }

        foreach (var limit in decision.Breaks.Where(one => one.LongEpisodes is not null))
        {
            var question = limit.Question;
            yield return $"With {CountAttackers([limit.Count!.Value], question.IsOfSites)}, the "
                + $"{(question.IsOfModel ? "model" : "ledger")} of {legend.Label(question.Design)} broke only"
                + $"{DescribeLength([limit])}.";
        }

        // The table shows only the lower of the devices' two limits.
        foreach (var design in decision.Designs.Eligible)
        {
            if (design.Find(ofSites: false) is { Question.IsOfModel: false, Count: { } count }
                && design.Find(one => one.Kind == LimitKind.DevicesModel) is { HasHeldInLongRuns: true } model)
            {
                yield return $"{legend.Label(design.Id)} loses a chain to "
                    + $"{Phrases.Count([count], "device")}, but its model holds against {model.Held}.";
            }
        }

        if (_plan.Questions.Any(question => question.HasHelpingSites))
        {
            yield return "The compromised sites also help the malicious devices against the model.";
        }
    }

    /// <summary>Says where the protocol stops a leader that omits the updates of other sites.</summary>
    private IEnumerable<string> ListStoppedLeaders()
    {
        string[] designs =
        [
            .. from question in _plan.Questions
               where question is { Kind: LimitKind.SitesModel, IsCensored: false, Bound: > 1 }
               where !LimitAttacks.CanLeaderOmit(question.System.Settings)
               select legend.Label(question.Design),
        ];
        if (designs is [_, ..])
        {
            yield return $"omitting-leader was not tried on {Phrases.Join(designs)}: every voting site receives all "
                + "updates itself, and refuses a block that lacks one.";
        }
    }

    /// <summary>Names the designs whose limit on devices rests on the length of the runs; empty for none.</summary>
    /// <remarks>Longer runs have fewer attackers than the limit, so nothing is known of other attacks at it.</remarks>
    private string DescribeSlowerLearning()
    {
        static Limit?[] ListShown(DesignLimits design) =>
            design.OwnAttack is { } parts ? [parts.Own, parts.BuiltIn] : [design.Find(ofSites: false)];
        Limit[] slowed =
            [.. decision.Designs.Eligible.SelectMany(ListShown).OfType<Limit>().Where(limit => limit.IsOnlySlower)];
        if (slowed.Length == 0)
        {
            return string.Empty;
        }

        var designs = Phrases.JoinFirst(slowed.Select(limit => legend.Label(limit.Question.Design)), limit: 2);
        var attacks = Phrases.JoinFirst(slowed.Select(LimitTables.NameAttack), limit: 2);
        var episodes = slowed[0].Question.LongEpisodes;
        return $"Under {attacks}, {designs} only learned more slowly. Other attacks by as many devices may do "
            + $"lasting harm; to test that, add --episodes {episodes}.";
    }

    private bool HasAttackedDesign(int attacks) =>
        attacks > 0 && decision.Designs.All.Any(design => design.Status != DesignStatus.Unattacked);

    /// <summary>Warns that chance decides the limits near a threshold; empty if runs were repeated.</summary>
    private string DescribeSingleRuns(int attacks) => _stress.Replications == 1 && HasAttackedDesign(attacks)
        ? "Each number rests on one run. Further runs can change the verdict."
        : string.Empty;

    private IEnumerable<string> ListCaveats(int attacks)
    {
        if (!HasModels)
        {
            yield return "No model was attacked; add --set learning.mode=real --episodes 8 to train one.";
        }
        else if (!_plan.TriesBackdoors)
        {
            yield return "No backdoor was tried: its trigger needs images from --data.";
        }

        if (!HasAttackedDesign(attacks))
        {
            yield break;
        }

        var tried = decision.Designs.All.SelectMany(design => design.Limits)
            .SelectMany(limit => limit.Samples.Select(sample => (limit.Question, sample.Trial)))
            .DistinctBy(one => (one.Trial.Attack!.Name, one.Trial.IsLong))
            .Select(one => one.Question.Plan(one.Trial).Scenario.Settings).ToArray();
        var identities = tried.Select(run => run.World.Attacks.SybilIdentities).Distinct().Order().ToArray() switch
        {
            [.., var each, LimitAttacks.ManyIdentities] =>
                $" A device has up to {each} identities, or {LimitAttacks.ManyIdentities} if it attacks alone.",
            [.., > 1 and var each] => $" A device has up to {each} identities.",
            _ => " A device has one identity.",
        };
        var episodes = Phrases.Count([tried.Max(run => run.Episodes)], "episode");
        yield return $"A design holds only against the {attacks} attacks tried, for up to {episodes}.{identities}";
    }

    /// <summary>Lists the setting. The short answer has that of the attacked runs, not that of the delays.</summary>
    private IEnumerable<StudyFinding> ListSetup(
        ImmutableArray<ObservedPoint> trained, ImmutableArray<ObservedPoint> timed)
    {
        if (!legend.HasVariants && decision.Designs.All.Any(one => BuiltInVariants.Hardened.Contains(one.Id)))
        {
            yield return new("variant", Importance.Setup, BuiltInVariants.HardenedText);
        }

        string[] incentives = [.. trained.Concat(timed).Select(SetupText.NameIncentive).OfType<string>().Distinct()];
        foreach (var incentive in SetupText.DescribePay(incentives))
        {
            yield return incentive;
        }

        if (trained is [var first, ..])
        {
            var text = $"Attacked: {(_plan.IsModelSmall ? "a small" : "your")} model, for "
                + $"{Phrases.Count([first.Settings.Episodes], "episode")} on {SetupText.DescribeData(first)}.";
            yield return SetupText.Describe(trained) with { Text = text };
        }

        if (!timed.IsEmpty)
        {
            var brief = trained.IsEmpty ? SetupText.Describe(timed).Brief : string.Empty;
            yield return SetupText.Describe(timed, "Delays") with { Brief = brief };
        }
    }
}
