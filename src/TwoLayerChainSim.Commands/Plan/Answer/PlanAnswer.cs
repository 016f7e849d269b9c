using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="PlanResult"/>. Each question has a subclass; this has what they share.</summary>
internal abstract class PlanAnswer(PlanStudy study, PlanResult result)
{
    /// <summary>The advice that is known before the remaining runs; null if there is none.</summary>
    public virtual string? EarlyAdvice =>
        State.Answer is { } answer ? $"Use {PlanWords.Names(answer)}{PlanWords.Likely}." : null;

    /// <summary>The verdict while it is likely but not confirmed; otherwise null.</summary>
    public virtual string? LikelyAnswer => null;

    /// <summary>The machine-readable verdict.</summary>
    public Verdict Verdict => CreateTargetVerdict();

    /// <summary>The answer without figures and map.</summary>
    public StudyAnswer Plain => AddSharedParts(Build(() => []).Answer);

    /// <summary>The loads of the advice; null if there is none, or if its runs recorded no loads.</summary>
    public DeploymentLoads? Loads => field ??= result.Chosen is { } advice
        ? DeploymentLoads.Create(Study.ScenarioOf(advice), NetworkLoads.Average(PlanSample.ListLoads(advice.UsualRuns)))
        : null;

    protected PlanStudy Study { get; } = study;

    protected PlanState State => result.State;

    protected PlanSetup Setup { get; } = new(study, result);

    protected PlanFindings Findings { get; } = new(study, result);

    protected PlanTables Tables { get; } = new(study, result.State);

    /// <summary>The candidates that the answer compares.</summary>
    protected virtual ImmutableArray<PlanCandidate> Rows => State.Candidates;

    /// <summary>The words before the verdict if it answers another question than was asked.</summary>
    protected virtual string Scope => Study.SeeksCapacity && State.Runs > 0
        ? $"No number of devices {Shortfall}, so this is for only {Study.Scenario.Settings.Plan.Devices:N0}. "
        : string.Empty;

    /// <summary>The caveat that fewer devices work than the answer counts; empty if about all do.</summary>
    protected string Workforce => WorkforceText.Describe(
        (result.Chosen ?? State.Candidates.LastOrDefault(row => row.Samples.Count > 0))?.Samples ?? []);

    /// <summary>The changes to the chosen candidate that the short answer offers.</summary>
    protected virtual IEnumerable<PlanVariation> OfferedChanges => [];

    protected VariantStyle Style => field ??= new(Study);

    /// <summary>The reason why no capacity was found. The fewest devices may still just meet the deadline.</summary>
    private string Shortfall => State.Best is not null ? "fits safely" : "was found to fit";

    public static PlanAnswer Create(PlanStudy study, PlanResult result) => result switch
    {
        CapacityResult capacity => new CapacityAnswer(study, capacity),
        ShardResult shards => new ShardAnswer(study, shards),
        LayoutResult layouts => new LayoutAnswer(study, layouts),
        DeadlineResult { Chosen: { } chosen } deadline => new DeadlineAnswer(study, deadline, chosen),

        // Without a candidate to advise on, a deadline is a target like any other.
        DeadlineResult undecided => new TargetAnswer(study, undecided, undecided.Shards),
        _ => new TargetAnswer(study, result, shards: null),
    };

    /// <summary>Builds the figures, findings, tables and map.</summary>
    /// <param name="table">The metrics of all runs, including those of the variations.</param>
    public ReportContent BuildContent(MetricTable table)
    {
        var sections = new OptionalSections();
        var content = Build(() => sections.TryBuild("the figures", () => DrawCandidates(table), fallback: []));
        var map = sections.TryBuild("the map", DrawMap, fallback: null);
        var members = StudyFinding.From("shard-members", Importance.Setup, Loads?.DescribeShards() ?? string.Empty);
        var shown = GetShownScenario();
        StudyFinding[] validators = shown.Settings.HasFewValidators ? [ValidatorText.Describe([shown])] : [];
        var answer = AddSharedParts(content.Answer.With(members).With(validators));
        return content with
        {
            Figures = [.. content.Figures.Select(Style.AddToTitle)],
            Answer = answer,
            Map = map,
            LeftOut = sections.LeftOut,
        };
    }

    /// <summary>Builds the verdict, the findings, the tables and the figures of the question.</summary>
    /// <param name="drawCandidates">Draws the candidates' metrics against the varied keys.</param>
    protected abstract ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates);

    private static bool HasTrouble(PlanCandidate candidate) => candidate.Samples.Any(
        run => run.Status.HasFailed() || run.Status == DesignStatus.ExcludesHonest || run.IsModelRuined);

    private ImmutableArray<Figure> DrawCandidates(MetricTable table)
    {
        if (!Study.HasTargets || Study.SeeksSites || Study.Scenario.Settings.World.Load.HasUnequalTasks)
        {
            return [];
        }

        var keys = table.SweptKeys.Where(key => key != PlanVariation.Column);
        var searchRows = table.Rows.Where(row => row.Run.GetSweptValue(PlanVariation.Column).Length == 0);
        return PlanFigures.Build(new MetricTable([.. keys], searchRows), Study, State.Candidates);
    }

    private ResolvedScenario GetShownScenario() => Study.ScenarioOf(result.Chosen ?? State.Candidates[0]);

    private IReportMap? DrawMap()
    {
        var shown = result.Chosen is { } chosen ? Study.GetFirstRun(chosen).Scenario : GetShownScenario();
        return WorldMap.Create(shown, Loads?.Loads);
    }

    private StudyAnswer AddSharedParts(StudyAnswer answer)
    {
        var check = BottleneckText.DescribeCheck(result.Bottleneck);
        var leftOut = CandidateCaveats.DescribeLeftOutShards(Study.HasShardList ? Rows : []);
        var load = new LoadText(Study, State);
        var validators = Findings.AdviseOnValidators();
        var variant = DescribeVariant();
        if (variant.Length > 0 && answer.ShownTable is { } table)
        {
            answer = answer with { BriefTable = table with { Note = $"{table.Note} {variant}".TrimStart() } };
        }

        var verdict = $"{Scope}{answer.Verdict} {validators.Result}".TrimEnd();
        var explanation = answer.Explanation.Prepend(validators.Advice).Append(variant).Concat(load.Explain())
            .Concat(leftOut).Concat(BottleneckText.Describe(Study, result.Bottleneck))
            .Append(BottleneckText.DescribeScenario(result))
            .Append(FailureText.Describe(result.Failures))
            .Where(sentence => sentence.Length > 0 && !verdict.Contains(sentence, StringComparison.Ordinal));
        answer = answer with { Findings = [.. Caveat.From(CaveatKind.Reversal, Workforce), .. answer.Findings] };
        answer = answer.With(Caveat.From(CaveatKind.FewSites, Findings.DescribeFewSites()));
        answer = answer.With(Caveat.From(CaveatKind.TransferError, TransferMargin.Describe(Study, result)));
        answer = answer.With(load.ListFindings()).With(Findings.ListLostUpdates());
        answer = answer.With(State.Runs == 0 ? [Setup.DescribeDeployment()] : []);
        var method = FailureText.DescribeMethod(result.Failures);
        answer = answer.With(StudyFinding.From("failures", Importance.Detail, method))
            .With(Caveat.From(CaveatKind.Failures, FailureText.DescribeStall(result)))
            .With(Caveat.From(CaveatKind.Failures, FailureText.DescribeWorstLink(result.Failures)));
        answer = answer.With(StudyFinding.From("bottleneck", Importance.Detail, check)) with
        {
            Verdict = verdict,

            // That the chains held under a fault is no answer to the question, and would displace it.
            NamesFailures = !(result.Chosen is { } chosen ? [chosen] : State.Candidates).Any(HasTrouble),
            Explanation = [.. explanation],
            FollowUps = DeadlineDecision.FindAdvice(Study, result) is null
                ? []
                : [new("run", RecommendedScenario.FileName)],
        };
        return answer
            .MoveToSection("What could change?", DeadlineFigure.Id, "remedies", "headroom", "refused-candidate")
            .MoveToSection("How safe is the global chain?", ShardFigure.Id, "capture")
            .MoveToSection("What if an assumption is wrong?", figureId: null, "assumption");
    }

    /// <summary>Says how to follow the advice for a user's variant; otherwise empty.</summary>
    private string DescribeVariant()
    {
        if (VariantText.Find(Study) is not { } variant)
        {
            return string.Empty;
        }

        // The search itself may have varied the design, or a key of the variant.
        List<PlanVariation> changes = [];
        if (State.Candidates.Length > 1 && result.Chosen is { } chosen)
        {
            var keys = chosen.Choices.Select(choice => new ScenarioOverride(choice.Key, choice.Value));
            var choice = new PlanVariation("choice", "the chosen option", [.. keys]);
            changes.AddRange(variant.IsMadeInVariant(choice) ? [choice] : []);
        }

        return variant.Describe([.. changes, .. OfferedChanges]);
    }

    private Verdict CreateTargetVerdict()
    {
        const string Claim = "A candidate meets all targets";
        if (State.Answer is { } answer)
        {
            return new Verdict(Claim, "holds", IsAsExpected: true, Evidence: string.Join(", ", answer.Key.Swept));
        }

        var outcome = State.Open.Length == 0 ? "does not hold" : "cannot tell";
        return new Verdict(Claim, outcome, IsAsExpected: false, Evidence: string.Empty);
    }
}
