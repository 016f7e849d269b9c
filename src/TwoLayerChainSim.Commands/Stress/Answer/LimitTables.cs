using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The table of a <see cref="LimitDecision"/>: limits.csv and its displayed form.</summary>
internal sealed class LimitTables(LimitDecision decision, Legend legend)
{
    public const string Id = "limits";

    private const string Accomplice = "A site that attacks the model has a malicious device too.";

    private const string OwnAttacks = "Each column has its own attacks, and a design must survive all.";

    private const string Doubt = $"{SuiteWords.UncertainMark} Runs disagree.";

    private const string LongMark = "*";

    private static readonly (string Name, Func<LimitQuestion, bool> IsShown)[] Columns =
    [
        ("Malicious devices", question => !question.IsOfSites),
        ("Sites to ruin model", question => question.Kind == LimitKind.SitesModel),
        ("Sites to break ledger", question => question.Kind == LimitKind.SitesLedger),
    ];

    public ResultTable Rounded => ResultTable.Of<DesignLimits>(
        "answer", "Fewest attackers that broke most runs, tried in steps (? = runs disagreed)",
        [
            new("Design", design => legend.Label(design.Id)),
            .. ShownColumns
                .Select(column => new Column<DesignLimits>(column.Name, row => Format(row, row.Find(column.IsShown)))),
        ],
        Rows);

    public ResultTable OfOwnAttack => ResultTable.Of<DesignLimits>(
        "answer",
        $"Fewest devices that break most runs, and the lost {decision.Plan.Score.Name} (? = runs disagreed)",
        [
            new("Design", design => legend.Label(design.Id)),
            new("Your attack", design => FormatOwn(design)),
            new("Built-in attacks", design => Format(design, FindBuiltIn(design))),
        ],
        Rows);

    public ResultTable Exact => ResultTable.Of(
        Id, "The fewest attackers that break each design",
        [
            new("scheme", "string", "scheme or variant", one => one.Question.Design),
            new("attackers", "string", "devices or sites", one => one.Question.IsOfSites ? "sites" : "devices"),
            new("target", "string", "model or ledger", one => one.Question.IsOfModel ? "model" : "ledger"),
            new("breaks_at", "integer", "fewest attackers that break most runs; empty if none did", one => one.Count),
            new("holds_up_to", "integer", "the step below; empty if a run failed, or the model without attackers",
                one => FindHeld(one)),
            new("attack", "string", "the attack that broke it", one => one.Break?.Attack.Name),
            new("harm", "string", "what it did", one => NameHarm(one)),
            new("uncertain", "integer", "1 if the runs disagree", one => one.IsUncertain ? 1 : 0),
            new("confirmed", "integer", "1 if the runs agree, also longer ones with new random numbers",
                one => one.IsConfirmed && FindHeld(one) is not null ? 1 : 0),
            new("scenario", "string", "the file with which run repeats the attack",
                one => decision.Breaks.Contains(one) ? AttackScenario.GetPath(one) : null),
            new("own_breaks_at", "integer", "breaks_at of your own attack alone, for devices and the model",
                one => FindParts(one)?.Own.Count),
            new("own_holds_up_to", "integer", "its holds_up_to; empty without an attack of your own",
                one => FindParts(one) is { } parts ? FindHeld(parts.Own) : null),
            new("built_in_breaks_at", "integer", "beside your own attack, breaks_at of the built-in ones alone",
                one => FindParts(one)?.BuiltIn.Count),
            new("disputed_at", "integer", "attackers with which runs disagree; empty if they agree",
                one => one.Dispute?.Trial.Count),
            new("broken_runs", "integer", "the runs that those attackers broke", one => one.Dispute?.Broken.Length),
            new("disputed_runs", "integer", "all runs of that attack with those attackers",
                one => one.Dispute?.Runs.Length),
        ],
        decision.Designs.All.SelectMany(design => design.Limits)) with
    {
        KeyColumns = 3,
    };

    private IEnumerable<DesignLimits> Rows => decision.Designs.EligibleFirst.Concat(decision.Unreached);

    private IEnumerable<(string Name, Func<LimitQuestion, bool> IsShown)> ShownColumns => Columns.Where(
        (column, index) => decision.Plan.Questions.Any(column.IsShown) || (index == 0 && decision.Unreached is not []));

    /// <summary>Builds the table of the short answer, which names only the attack of the devices.</summary>
    public ResultTable BuildBrief(IEnumerable<string> notes)
    {
        List<Column<DesignLimits>> columns = [];
        foreach (var (heading, isShown) in ShownColumns)
        {
            columns.Add(new(heading, design => FormatBriefly(design, design.Find(isShown))));
            if (heading == Columns[0].Name)
            {
                columns.Add(new("Their attack", design => NameAnyAttack(design, design.Find(isShown))));
            }
        }

        var scope = decision.Designs.Eligible.Any(FallsToSameAttackersAsHeld) ? OwnAttacks : string.Empty;
        return BuildBrief("attackers", columns, [DescribeHelpers(), scope, DescribeMissingVotes(), .. notes]);
    }

    public ResultTable BuildBriefOfOwnAttack(IEnumerable<string> notes) => BuildBrief(
        "malicious devices",
        [
            new("Your attack", design => FormatBriefly(design, design.OwnAttack?.Own)),
            new($"Lost {decision.Plan.Score.Name}", design => FormatLoss(design) ?? CurveTable.Missing),
            new("Built-in", design => FormatBriefly(design, FindBuiltIn(design))),
            new("Their attack", design => NameAnyAttack(design, FindBuiltIn(design))),
        ],
        [DescribeHelpers(showsSites: false), .. notes]);

    /// <summary>Names the attackers that took part besides the counted ones; empty for none.</summary>
    public string DescribeHelpers(bool showsSites = true)
    {
        var questions = decision.Plan.Questions;
        static string Name(IEnumerable<LimitQuestion> helped, string noun)
        {
            int[] counts = [.. helped.SelectMany(question => question.Counts.Select(question.CountHelpers))];
            return $"{Phrases.Count(counts, noun)} {(counts.Max() == 1 ? "helps" : "help")}";
        }

        LimitQuestion[] devices = [.. questions.Where(one => one.HasHelpingSites)];
        LimitQuestion[] sites = [.. questions.Where(one => showsSites && one.Kind == LimitKind.SitesModel)];
        return (devices, sites) switch
        {
            ([], []) => string.Empty,
            ([], _) => Accomplice,
            (_, []) => $"{Name(devices, "compromised site")} the devices.",
            _ => $"{Name(devices, "site")} the devices; {Name(sites, "device")} sites ruin the model.",
        };
    }

    /// <summary>Names the way in which a design was broken, in a few plain words.</summary>
    public static string NameAttack(Limit limit) => limit switch
    {
        { Count: 0 } => "no attack",
        { Question.IsCensored: true } => "censorship",
        { Question: { Kind: LimitKind.SitesLedger, IsOfServer: true } } => "server forges",
        { Break: null } => "protocol's bound",
        { Question.Kind: LimitKind.SitesModel, Break.Typical.HasStopped: true } => "chain stops",
        _ => limit.Break.Attack.Words,
    };

    /// <summary>Returns the range in which a limit lies, because the search tries the counts in steps.</summary>
    public static string FormatRange(Limit limit) =>
        limit.Held + 1 < limit.Count ? $"{limit.Held + 1} to {limit.Count}" : $"{limit.Count}";

    /// <summary>Returns whether the given attackers break a design as devices, although it holds as sites.</summary>
    private static bool FallsToSameAttackersAsHeld(DesignLimits design) =>
        design.Find(ofSites: false) is { Count: not null, Question.Given.Sites: > 0 }
        && design.Find(question => question.Kind == LimitKind.SitesModel) is { Count: null };

    private static Limit? FindBuiltIn(DesignLimits design) =>
        design.OwnAttack?.BuiltIn ?? design.Find(question => question.Kind == LimitKind.DevicesModel);

    private static string NameAnyAttack(DesignLimits design, Limit? limit) =>
        design.Status.IsEligible() && limit is { IsUnknown: false, Count: not null }
            ? NameAttack(limit)
            : CurveTable.Missing;

    /// <remarks>The loss shows whether the threshold alone separates a design that holds from one that falls.</remarks>
    private static string? FormatLoss(DesignLimits design)
    {
        if (!design.Status.IsEligible() || design.OwnAttack?.Own is not { IsUnknown: false, Decisive: { } sample })
        {
            return null;
        }

        var loss = sample.BreaksMostRuns ? sample.Broken.Average(run => run.Harm) : sample.Harm;
        return $"{Math.Max(0, loss):0.00}";
    }

    private static string GetMark(Limit limit) => limit.IsUncertain ? SuiteWords.UncertainMark : "";

    private static string FormatBreak(Limit limit) => FormatRange(limit) + GetMark(limit);

    /// <summary>Gives the share of broken runs where they disagree; empty if they agree.</summary>
    private static string DescribeDispute(Limit limit)
    {
        if (limit.Dispute is not { } sample)
        {
            return string.Empty;
        }

        var attackers = sample == limit.Break ? "" : $" with {sample.Trial.Count}";
        return $" ({sample.Broken.Length} of {sample.Runs.Length} runs{attackers})";
    }

    private static string? NameHarm(Limit limit) => limit.Break switch
    {
        _ when limit.Count is null => null,
        _ when limit is { Question.IsCensored: true, Count: > 0 } => "censored",
        null or { Typical.Outcome: AttackOutcome.Stalled } => "stalls",
        { Typical.Outcome: AttackOutcome.Backdoored } => "backdoor",
        { Typical.Outcome: AttackOutcome.Inaccurate } => "accuracy",
        { Attack.Definition.Fault: not null } => "split chain",
        _ => "forged",
    };

    /// <summary>Explains the empty cells in the devices' column, if it has others too.</summary>
    private string DescribeMissingVotes() =>
        decision.Designs.All.Any(design => design.Find(ofSites: false) is not null)
        && Rows.Any(design => design.Status.IsEligible() && design.Find(ofSites: false) is null)
            ? $"{CurveTable.Missing} Devices do not vote there, so they cannot attack a ledger."
            : string.Empty;

    private DesignLimits GetDesign(Limit limit) => decision.Designs.All.First(row => row.Id == limit.Question.Design);

    private OwnAttackLimits? FindParts(Limit limit) =>
        limit.Question.Kind == LimitKind.DevicesModel ? GetDesign(limit).OwnAttack : null;

    private int? FindHeld(Limit limit)
    {
        var design = GetDesign(limit);
        var hasNoModel = limit.Question.IsOfModel && design.Status.HasFailed();
        return limit.IsUnknown || hasNoModel || design.Status == DesignStatus.Unattacked ? null : limit.Held;
    }

    private string Format(DesignLimits design, Limit? limit) =>
        Format(design, limit, one => $"{FormatBreak(one)}: {NameAttack(one)}");

    private ResultTable BuildBrief(string attackers, List<Column<DesignLimits>> columns, IEnumerable<string> notes)
    {
        var isModelSmall = decision.Plan.IsModelSmall && decision.Plan.HasModels;
        var title = $"Fewest {attackers} that broke most runs{(isModelSmall ? ", tried on a small model" : "")}";
        var table = ResultTable.Of<DesignLimits>(
            "answer", title, [new("Design", design => legend.Label(design.Id)), .. columns], Rows);
        var cells = string.Concat(table.Rows.SelectMany(row => row.Skip(1)));
        var lengths = decision.Designs.Eligible.Select(design => design.Limits[0].Question.LongEpisodes);
        string[] sentences =
        [
            cells.Contains(SuiteWords.UncertainMark, StringComparison.Ordinal) ? Doubt : "",
            cells.Contains(LongMark, StringComparison.Ordinal)
                ? $"{LongMark} Only in runs of {Phrases.Count(lengths, "episode")}."
                : "",
            .. notes,
        ];
        return table with { Note = string.Join(' ', sentences.Except([""])), ListsAskedValues = true };
    }

    private string FormatBriefly(DesignLimits design, Limit? limit) =>
        FormatCount(design, limit, broken => FormatBreak(broken) + (broken.LongEpisodes is null ? "" : LongMark));

    private string FormatOwn(DesignLimits design)
    {
        var limit = design.OwnAttack?.Own;
        var count = FormatCount(design, limit, FormatBreak);
        return FormatLoss(design) is { } loss ? $"{count}: loses {loss}{DescribeDispute(limit!)}" : count;
    }

    private string Format(DesignLimits design, Limit? limit, Func<Limit, string> describeBreak) =>
        FormatCount(design, limit, describeBreak)
        + (design.Status.IsEligible() && limit is { IsUnknown: false } ? DescribeDispute(limit) : "");

    private string FormatCount(DesignLimits design, Limit? limit, Func<Limit, string> describeBreak) => limit switch
    {
        null => CurveTable.Missing,
        _ when !design.Status.IsEligible() => design.Status.ToWords(),
        { IsUnknown: true } => "failed runs",
        { Count: null } when decision.Plan.IsSearch => $"over {limit.MostTried}{GetMark(limit)}",
        { Count: null } => $"holds{GetMark(limit)}",
        _ => describeBreak(limit),
    };
}
