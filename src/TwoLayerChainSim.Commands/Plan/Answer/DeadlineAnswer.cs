using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Answer.Figures;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Tables;
using static System.FormattableString;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The report of a <see cref="DeadlineResult"/>: the verdict, the remedies and the headroom.</summary>
internal sealed class DeadlineAnswer : PlanAnswer
{
    private readonly DeadlineResult _result;
    private readonly PlanCandidate _chosen;
    private readonly DeadlineVerdict _verdict;

    /// <param name="chosen">The recommended candidate or, if there is none, the one that the advice is for.</param>
    public DeadlineAnswer(PlanStudy study, DeadlineResult result, PlanCandidate chosen)
        : base(study, result)
    {
        _result = result;
        _chosen = chosen;
        _verdict = new DeadlineVerdict(study, result, chosen);
    }

    /// <remarks>The search has ended once it has a candidate to analyse.</remarks>
    public override string? EarlyAdvice =>
        _result.Analysed is null ? base.EarlyAdvice : _verdict.DescribeOutcome();

    public override string? LikelyAnswer => _verdict.Outcome == DeadlineOutcome.LikelyMet ? _verdict.Text : null;

    protected override IEnumerable<PlanVariation> OfferedChanges =>
        _result.Advice.Recommended.Concat(_result.Advice.FoundHeadroom).Append(_result.FewerDevices?.Result)
            .OfType<LeverResult>().Select(change => change.Step);

    private PlanTarget Deadline => Study.Deadline;

    private string Title => $"Episodes with {Names(_chosen)}"
        + (NameOutage(Study) is { } outage ? $"; each change is tested with {outage}" : string.Empty);

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var options = ListOptions();
        var answer = new StudyAnswer(_verdict.Text, BuildOptionTable(options))
        {
            BriefTable = BuildBriefTable(options),
            Explanation = [.. Explain()],
            FigureId = DeadlineFigure.Id,
            Findings = [.. ListFindings()],
        };
        List<Figure> figures = [.. drawCandidates()];
        if (options.Length > 0)
        {
            figures.Insert(0, DeadlineFigure.Build(options, Deadline));
        }

        var content = new ReportContent(figures, answer) { Tables = Tables.With(_result.Assumptions, _result.Advice) };
        if (Study.SeeksSites)
        {
            var isMet = DeadlineDecision.FindAdvice(Study, _result) is not null;
            return new SiteAnswer(Study, State, _chosen) { IsDeadlineMet = isMet }.Extend(content);
        }

        if (_result.Shards is null)
        {
            return content;
        }

        // table.csv has the options only if there are remedies.
        var shards = new ShardTables(Study, _result.Shards, State.Answer);
        if (_result.Advice.Recommended.Length == 0 || Study.HasShardList)
        {
            answer = answer with { Table = shards.Rounded, FigureId = shards.Draw()?.Id ?? DeadlineFigure.Id };
        }

        var hasOtherOptions = (State.Best == State.Candidates[0] && options.Length > 1)
            || _result.Advice.Recommended.Length > 0 || Study.HasOutages || _result.FewerDevices is not null;
        if (!hasOtherOptions || Study.HasShardList)
        {
            answer = answer with { BriefTable = shards.Brief };
        }

        return shards.AddTo(content with { Answer = answer });
    }

    private static DeadlineOption CreateOption(LeverResult change, string briefLabel) =>
        new(change.Step.Words, change.Samples) { PlainLabel = SpellOut(change.Step), BriefLabel = briefLabel };

    private DeadlineOption CreatePlanned(string label, ImmutableArray<PlanSample> samples) =>
        new(Style.Name(label), samples) { PlainLabel = label, BriefLabel = label };

    private static string FormatUpdates(DeadlineOption option) =>
        Invariant($"{option.Samples.Average(run => run.Updates):N0}");

    private IEnumerable<string> Explain()
    {
        yield return _verdict.Outcome is DeadlineOutcome.Met or DeadlineOutcome.Missed ? Confirmed : string.Empty;
        yield return _verdict.DescribeOtherChain();
        yield return CapacityAnswer.DescribeFewer(_result.FewerDevices);
        if (IsAboutBackhaul(_chosen) && State.Best is not null && _verdict.NextLowerRate is null)
        {
            yield return "Slower links were not tried.";
        }
    }

    private IEnumerable<StudyFinding> ListFindings()
    {
        var search = new SearchFindings(Study, _result)
        {
            HasLikelyAnswer = _verdict.Outcome == DeadlineOutcome.LikelyMet,
        };

        // An assumption gets no sentence if no candidate meets the deadline before or after its change.
        var assumptions = _result.Assumptions
            .Where(effect => Findings.GetAnswerWithout(effect) is not null || effect.Choice is not null)
            .Take(SearchFindings.MaxSentences);
        return
        [
            .. search.ListResults(),
            new("model", Importance.Detail, $"The delays are for {DescribeModel()}."),
            .. new AdviceText(Study, _result.Advice).ListFindings(),
            .. search.ListMissingConfirmation(),
            .. AdviceCaveats.List(Study, _chosen, _result.Advice),
            .. search.ListOthers(),
            .. assumptions.Select(effect => Findings.DescribeAssumption(effect)),
            Setup.Describe(),
        ];
    }

    /// <summary>Lists the plan without changes, followed by the recommended remedies or by the headroom.</summary>
    private ImmutableArray<DeadlineOption> ListOptions()
    {
        var advice = _result.Advice;
        List<DeadlineOption> options = [];
        var outage = NameOutage(Study) is { } words ? $", {words}" : string.Empty;
        options.Add(CreatePlanned("as planned, all sites up", _chosen.AllSitesUp));
        options.Add(CreatePlanned($"as planned{outage}", [.. _chosen.Samples, .. advice.Unchanged]));
        if (State.Best is not null && _verdict.NextLowerRate is { } lower)
        {
            var shards = lower.Shards == _chosen.Shards ? "" : $" with {Phrases.Count([lower.Shards], "shard")}";
            options.Add(new DeadlineOption($"only {lower.Choices[0].Value}{shards}", [.. lower.Samples]));
        }

        options.AddRange(advice.Recommended.Select(way => CreateOption(way, MarkEstimate(SpellOut(way.Step), way))));
        options.AddRange(
            advice.FoundHeadroom.Select(room => CreateOption(room, $"room for {AdviceText.DescribeLimit(room)}")));
        return [.. options.Where(option => option.Samples.Any(run => !run.Delays.IsEmpty))];
    }

    private ResultTable BuildOptionTable(ImmutableArray<DeadlineOption> options) => ResultTable.Of(
        "options", Title,
        [
            new("Option", option => option.PlainLabel),
            new(SlowEpisode, option => FormatSlowEpisode(option, seconds => $"{Number(seconds)} s")),
            new(OnTime, option => FormatShareOnTime(Deadline, option.Samples)),
            new("Updates per episode", option => FormatUpdates(option)),
        ],
        options);

    private ResultTable BuildBriefTable(ImmutableArray<DeadlineOption> options)
    {
        if (_result.FewerDevices is var (candidate, fewer))
        {
            var shards = candidate.Key == _chosen.Key ? string.Empty : $" with {Names(candidate)}";
            var label = $"only {fewer.Step.Words}{WorkforceText.Qualify(fewer.Samples)}{shards}";
            options = options.Add(CreateOption(fewer, MarkEstimate(label, fewer)));
        }

        var format = CreateTimeFormat(options.Select(one => Deadline.Measure(one.Samples)), Deadline.LimitSeconds);
        return ResultTable.Of(
            "options", Title,
            [
                new("Option", option => option.BriefLabel),
                new(Percentile, option => FormatSlowEpisode(option, format)),
                new("On time", option => FormatShareOnTime(Deadline, option.Samples)),
                new("Updates", option => FormatUpdates(option)),
            ],
            options);
    }

    private string FormatSlowEpisode(DeadlineOption option, Func<double, string> format) =>
        option.Samples.All(run => run.HasStopped)
            ? DesignStatus.Stopped.ToWords()
            : format(Deadline.Measure(option.Samples));

    /// <summary>Names the tasks, the size of the model and the time until the last device has trained it.</summary>
    private string DescribeModel()
    {
        var world = Study.ScenarioOf(_chosen).Settings.World;
        var size = ScenarioWork.FormatModelSize(ScenarioWork.Parameters(world.Learning));
        var trainingSeconds = _chosen.Samples.Average(run => run.TrainingSeconds);
        var model = $"a model of {size} that trains in {Number(trainingSeconds)} s";
        if (world.Tasks == 1)
        {
            return model;
        }

        return Invariant($"{world.Tasks:N0} tasks of {world.DeviceCount / world.Tasks:N0} devices, each with {model}");
    }
}
