using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Scenarios.Settings;
using static System.FormattableString;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>
/// Formatting of candidates and their numbers for the sentences and tables of the command <c>plan</c>.
/// </summary>
internal static partial class PlanWords
{
    public const string Likely = " (likely, but not confirmed)";
    public const string SoFar = " so far (not confirmed)";
    public const string Confirmed = "The runs confirm this with 95 % confidence.";
    public const string CloseCall = "too close to call";
    public const string CheaperIsClose = "A cheaper one is too close to tell.";
    public const string Use = "<- use";
    public const string Percentile = "95 % within";
    public const string SlowEpisode = "Slow episode (95th percentile)";
    public const string OnTime = "Episodes on time";

    private const string Shards = "gmuc.shards";
    private const string Backhaul = PlanFlags.BackhaulKey;

    /// <summary>Lists candidates by their varied values, such as "1, 2 or 3 shards".</summary>
    public static string Names(params IReadOnlyList<PlanCandidate> candidates)
    {
        if (candidates[0].SoleDesign is { } design)
        {
            return design;
        }

        if (candidates[0].Choices is [(Shards, _), ("gmuc.chains", _)])
        {
            return Phrases.Join(candidates.Select(NameLayout), "or");
        }

        if (candidates[0].IsOfSiteSearch)
        {
            return Phrases.JoinFirst(candidates.Select(NameSites));
        }

        if (candidates[0].Choices is [(Backhaul, _), (Shards, _)])
        {
            return Phrases.JoinFirst(candidates.Select(
                row => $"{Describe(Shards, $"{row.Shards}")} and {Describe(Backhaul, row.Choices[0].Value)}"));
        }

        if (candidates[0].Choices is [var (key, _)])
        {
            return Describe(key, Phrases.Join(candidates.Select(candidate => candidate.Choices[0].Value), "or"));
        }

        return string.Join(", or ", candidates.Select(
            candidate => Phrases.Join(candidate.Choices.Select(choice => Describe(choice.Key, choice.Value)))));
    }

    /// <summary>Names a candidate in a CSV file, with values in SI units.</summary>
    public static string Identify(PlanCandidate candidate) => candidate.Key.Swept switch
    {
        [{ Key: Shards } shards] => Describe(Shards, shards.Value),
        [var only] => $"{only}",
        var all => $"({string.Join(", ", all)})",
    };

    /// <summary>Returns the first of some sentences that fits a headline, or else the last.</summary>
    public static string ChooseFitting(params string[] sentences) =>
        sentences.FirstOrDefault(StudyAnswer.FitsHeadline, sentences[^1]);

    /// <summary>Creates the format of a column of times, which gives the shortest of them two digits.</summary>
    /// <param name="limitSeconds">A deadline, which gets three digits so that a near miss shows.</param>
    public static Func<double, string> CreateTimeFormat(
        IEnumerable<double> times, double limitSeconds = double.PositiveInfinity)
    {
        var shortest = times.Where(seconds => seconds > 0).Append(limitSeconds / 10).Min();
        var decimals = Math.Max(0, 1 - Math.Floor(Math.Log10(shortest)));
        return seconds => $"{seconds.ToString($"N{decimals}", CultureInfo.InvariantCulture)} s";
    }

    /// <summary>Returns the axis title for a varied key.</summary>
    public static string Axis(string key) => key == Shards ? "number of shards" : PlainNames.NameKey(key);

    /// <summary>Formats a candidate's measured value for a target, with its unit.</summary>
    public static string Measured(PlanTarget target, PlanCandidate candidate) =>
        $"{Number(target.Measure(candidate.Samples))} {target.Unit}".TrimEnd();

    /// <summary>Describes a candidate's result for a target, such as "90 % of episodes finish within 3.44 s".</summary>
    public static string Achieved(PlanTarget target, PlanCandidate candidate) => target.Task is not null
        ? $"{target.Name} is {Measured(target, candidate)}"
        : target.IsQuantile ? Invariant($"{target.Least:0.# %} of episodes finish within {Measured(target, candidate)}")
        : $"the {(target.IsMean ? "mean delay" : target.Name)} is {Measured(target, candidate)}";

    /// <summary>Names an operator's deadline as it was written.</summary>
    public static string NameDeadline(PlanStudy study) => $"your {study.Scenario["plan.deadline"].Value.Yaml} deadline";

    /// <summary>Returns a phrase such as "2 sites down"; null if the question names no outages.</summary>
    public static string? NameOutage(PlanStudy study) =>
        study.HasOutages ? PlanVariation.Outage(study.Scenario).Words : null;

    /// <summary>Returns the end of a headline's claim; empty without outages. Its table has their number.</summary>
    public static string NameDespiteOutage(PlanStudy study) => study.Scenario.Settings.Plan.Outages switch
    {
        0 => string.Empty,
        1 => " despite the outage",
        _ => " despite the outages",
    };

    /// <summary>Adds the question's outage to the title of a table.</summary>
    public static string AddOutage(PlanStudy study, string title) => NameOutage(study) is { } outage
        ? Phrases.Capitalise($"{title}{(title.Length > 0 ? ", " : "")}with {outage}")
        : title;

    /// <summary>Says that the outages of the question can stop a design with a server.</summary>
    public static string DescribeLostServer(PlanStudy study) => "Learning stops if the "
        + $"{StatusText.NameServer(study.Scenario.Settings)}'s site is down, so no plan survives {NameOutage(study)}.";

    /// <summary>Says why a candidate is not the answer.</summary>
    public static string DescribeReason(PlanCandidate candidate) => candidate.Reason switch
    {
        PlanReason.None => string.Empty,
        PlanReason.Overloaded when candidate.Overload.Length > 0 => $"overloaded: {candidate.Overload}",
        PlanReason.NoDecision => "impossible: its chains reach no decision; raise consensus.view-timeout",
        PlanReason.CommitteeTooSmall => $"unsafe-committee: less than {PlanSettings.MinSites} members",
        PlanReason.TooRisky => "unsafe-committee: capture probability",
        PlanReason.RiskUnknown => "unsafe-committee: its sites do not vote, so its risk of capture is unknown",
        PlanReason.StoppedByOutages => "unsafe-committee: the outages could stop a shard",
        PlanReason.LostServer => "impossible: the outages could stop its server",
        PlanReason.TooFewSites => "impossible: more shards than sites",
        var reason => KeyChoice.Word($"{reason}"),
    };

    /// <summary>Describes a change more fully than its own words, which must fit below a bar.</summary>
    public static string SpellOut(PlanVariation change) =>
        BitUpdates().Replace(change.Words, "updates compressed to $1 bits per parameter");

    /// <summary>Adds a remark to the words for a change that was not confirmed.</summary>
    public static string MarkEstimate(string words, LeverResult change) =>
        change.Status == LeverStatus.Estimated ? $"{words} (estimated)" : words;

    /// <summary>Formats the share of the episodes that meet a deadline. Only all of them read as 100 %.</summary>
    public static string FormatShareOnTime(PlanTarget deadline, IEnumerable<PlanSample> runs)
    {
        var onTime =
            deadline.ListDelays(runs.Where(run => !run.HasStopped && !run.IsOverloaded))
                .Count(delay => delay <= deadline.LimitSeconds);
        return Invariant($"{100 * onTime / Math.Max(1, deadline.ListDelays(runs).Count())} %");
    }

    public static string ListSettings(PlanVariation variation) =>
        string.Join("; ", variation.Changes.Select(change => $"{change.Key}={change.Value}"));

    /// <summary>Says how to get the runs that an unconfirmed result lacks.</summary>
    public static string NameWayToConfirm(PlanStudy study, PlanState state)
    {
        if (study.IsQuick)
        {
            return "leave out --quick (plan.confirm)";
        }

        return state.IsInterrupted ? "resume the plan" : "raise plan.runs";
    }

    /// <summary>Returns a hint with an option; empty if the user has set its key, which cannot be set twice.</summary>
    public static string HintUnlessChosen(PlanStudy study, string key, string hint) =>
        study.Scenario.IsSet(key) ? string.Empty : hint;

    /// <summary>Names the sites that risks count, such as "2 compromised sites and 1 failed site".</summary>
    public static string CountFaultySites(params ChainSafety[] safeties) =>
        Phrases.Count(safeties.Select(one => one.Compromised), "compromised site")
        + (safeties.Max(one => one.Down) is > 0 and var down ? $" and {Phrases.Count([down], "failed site")}" : "");

    /// <summary>Says how many chosen sites break a shard and, with attackers, how likely random ones do.</summary>
    public static string DescribeSafety(ChainSafety safety, bool hasAttackers)
    {
        var needed = safety.Capture.NodesToBreakOne;
        var duringOutage = safety.Down > 0 ? ", less any of its sites that are down" : string.Empty;
        var chooses = safety is { HasFewValidators: true, Validators: > 1 }
            ? $"among the {safety.Validators} validators"
            : "the sites";
        var chosen = $"An attacker who chooses {chooses} needs {needed} to break a shard{duringOutage}.";
        var sites = CountFaultySites(safety);
        var placed = safety.HasNamedFailures ? $"{sites}, the former at random places" : $"{sites} at random places";
        return !hasAttackers ? chosen
            : safety.Risk.Probability == 0 ? $"{sites} cannot break a shard; that takes {needed}."
            : $"With {placed}, the risk that a shard breaks is {FormatRisk(safety.Risk)}. {chosen}";
    }

    /// <summary>Says how many compromised sites of one shard do which harm.</summary>
    public static string DescribeThresholds(FaultThresholds sites) =>
        $"It takes {Phrases.Count([sites.Halt], "compromised site")} to halt a shard, {sites.Fork} to fork it, and "
        + $"{sites.Forge} to forge a block.";

    /// <summary>Formats a risk with two significant digits. Only a certain capture reads as 100 %.</summary>
    public static string FormatRisk(Risk risk) => risk.Probability switch
    {
        0 => "0",
        < 1e-9 => "below 0.0000001 %",
        >= 0.995 and < 1 - 1e-12 when !risk.IsUpperBound => "over 99 %",
        var share => $"{(risk.IsUpperBound ? "at most " : "")}{EstimateText.Significant(100 * share, digits: 2)} %",
    };

    /// <summary>Formats the accepted risk with the digits that the user gave.</summary>
    public static string FormatLimit(double risk) => Invariant($"{100 * risk:0.################} %");

    /// <summary>Names a kind of shared resource in the plural.</summary>
    public static string Stations(StationKind kind) => kind switch
    {
        StationKind.Cell => "uplinks of cells",
        StationKind.Chain => "chains",

        _ => $"{KeyChoice.Word($"{kind}")}s of the sites",
    };

    /// <summary>
    /// Formats a number below 100 with three significant digits, and any larger one as a whole number.
    /// </summary>
    public static string Number(double value) =>
        value.ToString(value < 100 ? "G3" : "N0", CultureInfo.InvariantCulture);

    public static string FormatRough(Estimate delay) => EstimateText.Significant(delay.Mean!.Value, digits: 2);

    /// <summary>Returns whether the number of shards is the only key that varies.</summary>
    public static bool IsAboutShards(PlanCandidate candidate) =>
        candidate is { SoleDesign: null, Key.Swept: [{ Key: Shards }] };

    /// <summary>Returns whether only the rate between sites varies, and perhaps the shards.</summary>
    public static bool IsAboutBackhaul(PlanCandidate candidate) =>
        candidate.Key.Swept is [{ Key: Backhaul }] or [{ Key: Backhaul }, { Key: Shards }];

    private static string NameSites(PlanCandidate candidate) => Phrases.Count([candidate.Sites], "site")
        + (candidate.Safety is null ? string.Empty : $" in {Phrases.Count([candidate.Shards], "shard")}");

    [GeneratedRegex(@"(\d+)-bit updates")]
    private static partial Regex BitUpdates();

    private static string NameLayout(PlanCandidate candidate) => candidate.Choices switch
    {
        [_, (_, "task")] => "a chain per task",
        [(_, "1"), _] => "one chain for all",
        var choices => $"{choices[0].Value} shards by area",
    };

    private static string Describe(string key, string value) => key switch
    {
        Shards => value == "1" ? "1 shard" : $"{value} shards",
        "network.mec-nodes" => value == "1" ? "1 site" : $"{value} sites",
        Backhaul => $"{value} between sites",
        _ => $"{key} = {value}",
    };
}
