using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer on how many malicious devices and compromised sites each design can take.</summary>
/// <param name="measure">Returns a design's mean of a metric without attackers; null if it was not measured.</param>
internal sealed class LimitAnswer(
    LimitPlan plan, LimitSearch search, StressSettings stress, Legend legend, Func<string, Metric, double?> measure)
{
    private const string Id = "limits";

    private readonly Limit[] _limits = [.. plan.Questions.Select(search.Evaluate)];

    private string[] Designs => [.. _limits.Select(limit => limit.Question.Design).Distinct()];

    private bool HasModels => _limits.Any(limit => limit.Question.IsOfModel);

    public ReportContent Build()
    {
        var all = BuildCsvTable();
        var attacks = plan.Questions.SelectMany(one => one.Series, (_, one) => one.Case.Attack).Distinct().ToArray();
        string[] caveats =
        [
            HasModels ? "" : "No model was attacked; add --set learning.mode=real --episodes 8 to train one.",
            HasModels && !plan.TriesBackdoors ? "No backdoor was tried: its trigger needs images from --data." : "",
            stress.Replications == 1 ? "Each number rests on one run." : "",
            HasModels ? $"A design holds only against the {attacks.Length} attacks tried, for this many episodes." : "",
        ];
        var meaning = $"A model is broken if it loses over {stress.MaxAccuracyLoss} of accuracy in its last "
            + $"{RunHealth.LastEpisodes} episodes, or if a backdoor then succeeds above {stress.MaxBackdoorSuccess}. "
            + "A ledger is broken if it stalls, splits or takes a forged block; for devices, a local chain counts. "
            + "Each site that attacks the model has a malicious device of its own.";
        var definitions = new StudyAnswer(meaning, all) { Question = "What counts as broken?" }.With(
            StudyFinding.From("attacks", Importance.Detail, attacks.Select(one => $"{one.Name}: {one.Meaning}.")));
        var help = plan.Given.Sites > 0 && plan.Questions.Any(one => !one.IsOfSites)
            ? "In the column 'Devices', the sites help them."
            : null;
        var answer = new StudyAnswer(Conclude(), BuildTable())
        {
            Explanation = [.. Designs.Select(DescribeLedgerBreak).Append(help).OfType<string>()],
            IsTableWhole = true,
            Findings = [.. StudyFinding.From(Id, Importance.Caveat, caveats)],
            Sections = [definitions],
        };
        return new ReportContent([.. Draw()], answer) { Tables = new([all], []) };
    }

    private static string NameHarm(Limit limit) => limit.Break switch
    {
        null or { Outcome: AttackOutcome.Stalled } => "stalls",
        { Outcome: AttackOutcome.Backdoored } => "backdoor",
        { Outcome: AttackOutcome.Inaccurate } => "accuracy",
        { Series.Case.Attack.Fault: not null } => "split chain",
        _ => "forged",
    };

    private static string CountAttackers(IEnumerable<int> counts, bool areSites) =>
        Phrases.Count(counts, areSites ? "compromised site" : "malicious device");

    /// <summary>Returns the lowest of a design's limits of some kinds; null if none was asked.</summary>
    private Limit? Find(string design, Func<LimitQuestion, bool> isWanted) => _limits
        .Where(limit => limit.Question.Design == design && isWanted(limit.Question))
        .MinBy(limit => limit.IsUnknown ? -1 : limit.Count ?? int.MaxValue);

    private Limit? Find(string design, bool ofSites) => Find(design, question => question.IsOfSites == ofSites);

    private string Name(IEnumerable<string> designs) => Phrases.JoinFirst(designs.Select(legend.Label), limit: 5);

    private string Conclude()
    {
        string[] known = [.. Designs.Where(design => Find(design, _ => true) is { IsUnknown: false })];
        string[] robust =
        [
            .. from design in known
               let sites = Find(design, ofSites: true)?.Count ?? int.MaxValue
               let devices = Find(design, ofSites: false)?.Count ?? int.MaxValue
               where Math.Min(sites, devices) > (plan.IsSearch ? 1 : int.MaxValue - 1)
               orderby sites descending, devices descending, measure(design, Metrics.Delay)
               select design,
        ];
        string Describe(string[] designs, Func<Limit, int?> read, string conjunction) => Phrases.Join(
            from ofSites in new[] { false, true }
            let counts = designs.Select(design => Find(design, ofSites)).OfType<Limit>().Select(read).OfType<int>()
            where counts.Any()
            select CountAttackers(counts, ofSites), conjunction);
        if (known is [])
        {
            return string.Empty;
        }

        if (!plan.IsSearch)
        {
            var attack = Describe(known, limit => limit.MostTried, "with");
            return robust is [] ? $"No design survives {attack}."
                : $"{Name(robust)} {(robust is [_] ? "survives" : "survive")} {attack}.{Recommend(robust[0], "")}";
        }

        string[] weak = [.. known.Except(robust)];
        var fall = weak is [] ? ""
            : $"{Name(weak)} {(weak is [_] ? "falls" : "fall")} to {Describe(weak, limit => limit.Count, "or")}.";
        return (fall + (robust is [var best, ..]
            ? Recommend(best, $": it holds against {Describe([best], limit => limit.Held, "or")}")
            : " None survives: one attacker of some kind suffices for each.")).Trim();
    }

    /// <summary>Names a design with its price, against its own scheme if that is a row, and else the fastest.</summary>
    private string Recommend(string design, string reason)
    {
        var other = Designs.Where(one => one != design)
            .MinBy(one => (one != DesignNames.GetScheme(design), measure(one, Metrics.Delay)));
        string? FormatTime(string id) => ComparisonTable.Format(measure(id, Metrics.Delay), "s");
        var price = other is null ? ""
            : $" Unattacked, it reaches an accuracy of {measure(design, Metrics.Accuracy):0.00} "
            + $"and takes {FormatTime(design)} per episode ({legend.Label(other)}: "
            + $"{measure(other, Metrics.Accuracy):0.00} and {FormatTime(other)}).";
        return HasModels ? $" Choose {legend.Label(design)}{reason}.{price}"
            : $" {legend.Label(design)} has the safest ledger{reason}.";
    }

    /// <summary>Gives the limit of the model where the table shows a lower one of the ledger.</summary>
    private string? DescribeLedgerBreak(string design) =>
        Find(design, ofSites: false) is { Question.IsOfModel: false, Count: not null }
        && Find(design, one => one.Kind == LimitKind.DevicesModel) is { Held: > 0 } model
            ? $"In {legend.Label(design)}, the devices first break a ledger; its model holds against {model.Held}."
            : null;

    private ResultTable BuildTable()
    {
        string Format(Limit? limit) => limit switch
        {
            null => CurveTable.Missing,
            { IsUnknown: true } => "failed runs",
            { Count: null } => plan.IsSearch ? $"over {limit.MostTried}{Mark(limit)}" : $"holds{Mark(limit)}",
            _ => $"{(plan.IsSearch ? limit.Count : "falls")}{Mark(limit)} ({NameHarm(limit)})",
        };
        static string Mark(Limit limit) => limit.IsUncertain ? SuiteWords.UncertainMark : "";
        (string Name, Func<LimitQuestion, bool> IsShown)[] columns =
        [
            ("Devices", one => !one.IsOfSites), ("Sites: model", one => one.Kind == LimitKind.SitesModel),
            ("Sites: ledger", one => one.Kind == LimitKind.SitesLedger),
        ];
        return ResultTable.Of(
            "answer", $"{(plan.IsSearch ? "Fewest attackers that break" : "Outcome of")} most runs; ? if runs disagree",
            [
                new("Design", design => legend.Label(design)),
                .. columns.Where(column => plan.Questions.Any(column.IsShown))
                    .Select(column => new Column<string>(column.Name, design => Format(Find(design, column.IsShown)))),
            ],
            Designs);
    }

    private ResultTable BuildCsvTable() => ResultTable.Of(
        Id, "The fewest attackers that break each design",
        [
            new("scheme", "string", "scheme or variant", one => one.Question.Design),
            new("attackers", "string", "devices or sites", one => one.Question.IsOfSites ? "sites" : "devices"),
            new("target", "string", "model or ledger", one => one.Question.IsOfModel ? "model" : "ledger"),
            new("breaks_at", "integer", "fewest attackers that break most runs; empty if none did", one => one.Count),
            new("holds_up_to", "integer", "the step below; empty if a run failed",
                one => one.IsUnknown ? null : (int?)one.Held),
            new("attack", "string", "the attack that broke it", one => one.Break?.Series.Case.Attack.Name),
            new("harm", "string", "what it did", one => one.Count is null ? null : NameHarm(one)),
            new("uncertain", "integer", "1 if the runs disagree", one => one.IsUncertain ? 1 : 0),
        ],
        _limits) with
    {
        KeyColumns = 3,
    };

    private IEnumerable<Figure> Draw()
    {
        const string Description = "Harm is the accuracy that an attack costs, or the success of its backdoor if that "
            + "is larger. A point shows the worst attack that ran there, often once. Attacks on ledgers are not drawn.";
        var y = new FigureAxis("harm", "Harm", "1") { Includes = [0, 1] };
        var harms = plan.Questions.Where(one => one.IsOfModel)
            .Select(one => (one.Design, one.IsOfSites, Points: search.MeasureHarm(one).ToArray()))
            .Where(one => one.Points.Length > 0).ToArray();
        Figure DrawPanel(bool ofSites, string title) => CurveChart.Create(
            Id, ofSites ? "(b) Lost accuracy" : "(a) Lost accuracy, or a backdoor's success", Description,
            new FigureAxis(ofSites ? "sites" : "devices", title, "1", IsLogarithmic: !ofSites),
            y with { TargetName = ofSites ? "limit" : "backdoor limit" },
            from harm in harms
            where harm.IsOfSites == ofSites
            let curve = CurveChart.Curve(harm.Design, 0, CurveLine.Solid, harm.Points)
            select curve with { Style = legend.Style(harm.Design) }) with
        {
            Targets = [ofSites ? stress.MaxAccuracyLoss : stress.MaxBackdoorSuccess],
            HasSummaryTable = false,
        };
        if (plan.IsSearch && harms.DistinctBy(harm => harm.IsOfSites).Count() == 2)
        {
            var devices = DrawPanel(ofSites: false, "Malicious devices");
            yield return devices with
            {
                Title = "Harm to the model",
                Curves = [.. devices.Curves.Select(curve => curve with { Points = [] })],
                Subplots = [devices, DrawPanel(ofSites: true, "Compromised sites")],
            };
        }
        else if (!plan.IsSearch
            && harms.GroupBy(one => one.Design, one => one.Points[0].Harm).ToArray() is [_, ..] rows)
        {
            var x = legend.CreateAxis("design", [.. rows.Select(row => row.Key)]);
            var bars = CurveChart.Curve("Harm", 0, CurveLine.Solid, rows.Select((row, i) => (i + 1.0, row.Max())));
            yield return CurveChart.WithBars(CurveChart.Create(Id, "Harm to the model", Description, x, y, bars)) with
            {
                BarColors = [.. rows.Select(row => legend.Style(row.Key).Color)],
                HasSummaryTable = false,
            };
        }
    }
}
