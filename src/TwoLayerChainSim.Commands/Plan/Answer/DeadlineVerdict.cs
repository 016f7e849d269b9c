using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The words for a <see cref="DeadlineDecision"/>: which design meets the deadline, and how surely.</summary>
/// <param name="chosen">The recommended candidate or, if there is none, the one that the advice is for.</param>
internal sealed class DeadlineVerdict(PlanStudy study, DeadlineResult result, PlanCandidate chosen)
{
    private readonly PlanState _state = result.State;
    private readonly PlanDesign _design = new(study.ScenarioOf(chosen));

    public DeadlineOutcome Outcome { get; } = DeadlineDecision.Judge(study, result);

    /// <remarks>The outcome gives up its details before the remedy drops out of the headline.</remarks>
    public string Text
    {
        get
        {
            var (full, ways) = (DescribeOutcome(), DescribeWays());
            if (ways.Length == 0)
            {
                return $"{full} {DescribeLargestModel()}".TrimEnd();
            }

            // A deadline that is likely met needs no remedy.
            if (Outcome == DeadlineOutcome.LikelyMet)
            {
                return full;
            }

            // The sites are the answer, so the remedy gives way to them.
            if (study.SeeksSites && _state.Best is not null)
            {
                return ChooseFitting($"{full} {ways}", full);
            }

            // No shorter form says that the miss is only the worse case.
            if (_state.Candidates.Any(row => row.HasOpenDoubt))
            {
                return $"{full} {ways}";
            }

            var brief = DescribeOutcome(_design.Name, isBrief: true);
            string[] outcomes = [full, brief, OutagePrefix + ShortestOutcome, ShortestOutcome];
            return ChooseFitting([.. outcomes.Select(outcome => $"{Phrases.Capitalise(outcome)} {ways}")]);
        }
    }

    /// <summary>The fastest candidate with the next lower rate between sites; null if there is none.</summary>
    public PlanCandidate? NextLowerRate => !IsAboutBackhaul(chosen) ? null : _state.Candidates
        .GroupBy(row => row.Choices[0].Value).TakeWhile(rate => rate.Key != chosen.Choices[0].Value).LastOrDefault()
        ?.MinBy(row => row.Samples.Count > 0 ? study.Deadline.Measure(row.Samples) : double.PositiveInfinity);

    private string OutagePrefix => NameOutage(study) is { } outage ? $"with {outage}, " : string.Empty;

    private string ShortestOutcome => Outcome switch
    {
        DeadlineOutcome.Missed => "the deadline is missed.",
        DeadlineOutcome.LikelyMissed or DeadlineOutcome.MissedSoFar => "the deadline seems missed.",
        _ => "the deadline is not confirmed.",
    };

    /// <summary>If the plan varies the scheme, the names of the candidates include the design.</summary>
    private bool IsDesignVaried => PlanStudy.IsVaried(study.Scenario, DesignNames.Key);

    /// <summary>The design and its configuration, such as "two-layer with 2 shards".</summary>
    private string Option => IsDesignVaried || chosen.SoleDesign is not null
        ? Names(chosen)
        : $"{_design.Name} with {(HasFixedShards ? $"{Shards} and " : string.Empty)}{Names(chosen)}";

    /// <summary>True if the advised rate holds only for the number of shards that the user gave.</summary>
    private bool HasFixedShards => IsAboutBackhaul(chosen) && chosen.Choices.Length == 1 && _design.HasShards;

    private string Shards => Phrases.Count([study.ScenarioOf(chosen).Settings.World.Shards], "shard");

    private bool HasOtherTargets => study.Targets.Length > 1;

    /// <summary>Returns the first sentences of the verdict, which need no runs of remedies.</summary>
    /// <remarks>If they are too long, they omit the design, or else the varied keys.</remarks>
    public string DescribeOutcome()
    {
        string[] options = [Option, Names(chosen), "the option of the table"];
        var outcomes = options.Select(option => DescribeOutcome(option, isBrief: false));
        return ChooseFitting([.. outcomes.Select(outcome => outcome + DescribeCheaper())]) + DescribeUntriedRates();
    }

    /// <summary>Says whether the other chain alone meets a missed deadline; empty if it was not tried.</summary>
    public string DescribeOtherChain()
    {
        var remedy = result.Advice.Remedies.FirstOrDefault(one => one.Lever.Name == LeverCatalog.OtherChainName);
        if (remedy is null || _design.FindOtherChain() is not { } other)
        {
            return string.Empty;
        }

        string[] terms = [other.HasShards ? Shards : "", VariantText.Find(study)?.OtherKeys ?? ""];
        var kept = Phrases.Join(terms.Where(term => term.Length > 0));
        var name = Phrases.Capitalise(other.Name) + (kept.Length > 0 ? $" with {kept}" : string.Empty);
        var seconds = study.Deadline.Measure(remedy.Samples);
        var duringOutage = study.Scenario.Settings.Plan.Outages > 0 ? " even with the outage" : string.Empty;
        var success = $"meets it{duringOutage}, in {Number(seconds)} s";

        // The other chain ran with the keys of a variant, which the option would drop.
        var planned = study.ScenarioOf(chosen);
        if (DesignNames.Identify(planned) == _design.Scheme && planned.Settings.Compare.Variants.IsEmpty)
        {
            var check = _design.KeepCheckAgainstAttackers().Select(change => $" --set {change.Key}={change.Value}");
            var options = $"{Flag.Designs.Option} {other.Scheme}{string.Concat(check)}";
            success += HintUnlessChosen(study, DesignNames.Key, $" ({options})");
        }

        return remedy.Status switch
        {
            LeverStatus.Confirmed => $"{name} {success}.",
            LeverStatus.Estimated => $"{name} likely {success}.",
            _ when seconds > study.Deadline.LimitSeconds => $"{name} is too slow as well (about {Number(seconds)} s).",
            _ => $"{name} does not meet it reliably either.",
        };
    }

    private string DescribeOutcome(string option, bool isBrief)
    {
        var deadline = NameDeadline(study);
        var targets = (HasOtherTargets ? $"{deadline} and the other targets" : deadline) + NameDespiteOutage(study);
        var success = $"{Phrases.Capitalise(option)} meets {targets}";
        var miss = isBrief ? $"{option} misses {deadline}" : DescribeMiss(deadline);
        miss = Phrases.Capitalise(OutagePrefix + miss);
        return Outcome switch
        {
            DeadlineOutcome.Met when chosen.SoleDesign is not null => $"{success}.",
            DeadlineOutcome.Met => $"Use {option}: {DescribeRank()} {targets}.",
            DeadlineOutcome.LikelyMet => $"{success}{Likely}.",
            DeadlineOutcome.MetSoFar when study.HasOutages => $"{success} (not confirmed).",
            DeadlineOutcome.MetSoFar => $"{success}{SoFar}.",
            DeadlineOutcome.TooClose =>
                Phrases.Capitalise($"{OutagePrefix}{option} is too close to {deadline} to tell."),
            _ when _state.Candidates.Any(row => row.HasOpenDoubt) =>
                $"{miss} in the worse case of the attackers' exclusion (not confirmed).",
            DeadlineOutcome.MissedSoFar => $"{miss}{SoFar}.",
            DeadlineOutcome.LikelyMissed => $"{miss}{Likely}.",
            _ => $"{miss}.",
        };
    }

    private string DescribeRank()
    {
        var isOpen = _state.Open.Length > _state.CloseCalls.Length;
        var soFar = isOpen || _state.UntriedSites is not null ? " so far" : string.Empty;
        var hasDoubt = _state.Candidates.Any(row => row.Verdict == PlanVerdict.Refused && row.HasOpenDoubt);
        var clearly = hasDoubt || DescribeCheaper().Length > 0 ? " clearly" : string.Empty;
        var best = IsAboutBackhaul(chosen) ? "the lowest rate tried" : "the cheapest option";
        return study.SeeksSites ? $"the fewest sites{soFar} that{clearly} meet" : $"{best}{soFar} that{clearly} meets";
    }

    /// <summary>Says that an option below the confirmed one is a close call; empty if none is.</summary>
    private string DescribeCheaper()
    {
        if (Outcome == DeadlineOutcome.Met && SiteAnswer.ListCloseCalls(_state, chosen).Length > 0)
        {
            return " A smaller number is too close to tell.";
        }

        return _state.CloseCalls.Length > 0 ? $" {CheaperIsClose}" : string.Empty;
    }

    /// <summary>The steps between rates are wide, so a rate between two of them may suffice.</summary>
    private string DescribeUntriedRates() => Outcome == DeadlineOutcome.Met && NextLowerRate is { } lower
        ? $" The next lower rate was {lower.Choices[0].Value}."
        : string.Empty;

    private string DescribeMiss(string deadline)
    {
        var targets = HasOtherTargets ? $"{deadline} or another target" : deadline;
        var scope = DescribeScopeOfMiss();
        return chosen switch
        {
            _ when IsDesignVaried => $"every candidate{scope} misses {targets}",
            { IsOverloaded: true } when study.HasOutages =>
                $"the transactions overload a chain, so {_design.Name} misses {targets}",
            _ when _state.Candidates.Length == 1 => $"{_design.Name} misses {targets}",
            _ when study.SeeksSites => $"{_design.Name} misses {targets} with "
                + Phrases.Count(_state.Candidates.Where(row => row.Samples.Count > 0).Select(row => row.Sites), "site"),
            _ when IsAboutShards(chosen) => $"{_design.Name} misses {targets} with any number of shards{scope}",
            _ when IsAboutBackhaul(chosen) => $"{_design.Name} misses {targets} with any backhaul{scope}",
            _ => $"{_design.Name} misses {targets} with every candidate{scope}",
        };
    }

    private string DescribeScopeOfMiss()
    {
        if (_state.Open.Any(candidate => candidate.Samples.Count == 0))
        {
            return " that was tried";
        }

        if (study.HasShardList)
        {
            return _state.Candidates.Any(row => row.IsUnsafe) ? " that is listed and safe" : " that is listed";
        }

        return _state.HasRiskyCandidate ? " that is safe" : string.Empty;
    }

    /// <summary>Says how large the model may be; empty if the user has given its size, or without headroom.</summary>
    private string DescribeLargestModel()
    {
        var scenario = study.ScenarioOf(chosen);
        var learning = scenario.Settings.World.Learning;
        var isSizeGiven = learning.Parameters > 0 || scenario.Settings.Plan.ModelSizeBits > 0
            || !learning.Program.IsNone;
        var room = result.Advice.Headroom.FirstOrDefault(limit => limit.Lever.Name == LeverCatalog.ModelName);
        if (isSizeGiven || room is null)
        {
            return string.Empty;
        }

        if (room.Status == LeverStatus.Insufficient)
        {
            return $"The model can hardly be larger than {FormatModelSize(scenario)}.";
        }

        // The search leaves a margin, so a somewhat larger model may fit too.
        var about = room.Status == LeverStatus.Estimated ? "about " : string.Empty;
        return $"A model of {about}{FormatModelSize(scenario.Changed(room.Step.Changes))} still fits.";
    }

    private static string FormatModelSize(ResolvedScenario scenario) =>
        ScenarioWork.FormatModelSize(ScenarioWork.Parameters(scenario.Settings.World.Learning));

    /// <summary>Says whether a change meets a missed deadline; empty if none was tried.</summary>
    private string DescribeWays()
    {
        var remedies = result.Advice.Recommended;
        if (remedies.Length == 0)
        {
            var change = result.FewerDevices is null ? "No change" : "Besides fewer devices, no change";
            return result.Advice.Remedies.IsEmpty ? string.Empty : $"{change} that was tried meets it.";
        }

        var likely = remedies[0].Status == LeverStatus.Estimated ? "likely " : string.Empty;
        return $"One {likely}way to meet it: {SpellOut(remedies[0].Step)}.";
    }
}
