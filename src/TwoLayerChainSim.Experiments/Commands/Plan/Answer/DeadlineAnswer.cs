using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Results;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using static System.FormattableString;
using static TwoLayerChainSim.Experiments.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Answer;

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
        _result.Analysed is null ? base.EarlyAdvice : Workforce + _verdict.DescribeOutcome();

    public override string? LikelyAnswer => _verdict.Outcome == DeadlineOutcome.LikelyMet ? _verdict.Text : null;

    /// <remarks>A deadline that is missed only with failed sites does not change the exit code.</remarks>
    public override IEnumerable<Verdict> Verdicts
    {
        get
        {
            if (_result.Outage is not { } outage)
            {
                return base.Verdicts;
            }

            var claim = $"The deadline is met with {outage.Variation.Words}";
            var evidence = outage.StopsServer
                ? DescribeLostServer(Study)
                : $"{Number(outage.Seconds)} s in {outage.Samples.Length} runs";
            return base.Verdicts.Append(!outage.MissesDeadline
                ? new Verdict(claim, "holds", IsAsExpected: true, evidence)
                : new Verdict(claim, "does not hold", IsAsExpected: null, evidence));
        }
    }

    protected override ImmutableArray<ScenarioOverride> MappedChanges => _result.Outage?.Variation.Changes ?? [];

    private PlanTarget Deadline => Study.Deadline;

    private AdviceText Advice => new(Study, _result.Advice);

    protected override ReportContent Build(Func<ImmutableArray<Figure>> drawCandidates)
    {
        var options = ListOptions();
        var answer = new StudyAnswer(_verdict.Text, BuildOptionTable(options))
        {
            Explanation = [.. Explain(options)],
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
            return new SiteAnswer(Study, State, _chosen).Extend(content);
        }

        if (_result.Shards is null)
        {
            return content;
        }

        // The table of options says more than the sentences only if it has remedies.
        var shards = new ShardTables(Study, _result.Shards, State.Answer);
        if (_result.Advice.Recommended.Length == 0 || Study.HasShardList)
        {
            answer = answer with { Table = shards.Rounded, FigureId = shards.Draw()?.Id ?? DeadlineFigure.Id };
        }

        return shards.AddTo(content with { Answer = answer });
    }

    private IEnumerable<string> Explain(ImmutableArray<DeadlineOption> options)
    {
        yield return CapacityAnswer.DescribeFewer(_result.FewerDevices);
        yield return DescribeDelay(options);
        if (IsAboutBackhaul(_chosen) && State.Best == State.Candidates[0])
        {
            yield return "Slower links were not tried.";
        }

        yield return Advice.DescribeRemedies();
        yield return Advice.DescribeHeadroom();
    }

    private IEnumerable<StudyFinding> ListFindings()
    {
        var search = new SearchFindings(Study, _result)
        {
            Outage = _result.Outage,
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
            .. Advice.ListFindings(),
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
        var sitesUp = string.Empty;
        if (NameOutage(Study) is { } outage)
        {
            sitesUp = ", all sites up";
            options.Add(new DeadlineOption($"as planned{sitesUp}", [.. _chosen.Samples]));
            options.Add(new DeadlineOption($"as planned, {outage}", _result.Outage?.Samples ?? advice.Unchanged));
        }
        else
        {
            options.Add(new DeadlineOption("as planned", [.. _chosen.Samples, .. advice.Unchanged]));
        }

        var cheaper = State.Candidates.TakeWhile(candidate => candidate != _chosen).LastOrDefault();
        if (IsAboutBackhaul(_chosen) && State.Best is not null && cheaper is not null)
        {
            options.Add(new DeadlineOption($"only {cheaper.Choices[0].Value}{sitesUp}", [.. cheaper.Samples]));
        }

        var changes = advice.Recommended.Concat(advice.FoundHeadroom);
        options.AddRange(changes.Select(
            change => new DeadlineOption(change.Step.Words, change.Samples) { PlainLabel = SpellOut(change.Step) }));
        return [.. options.Where(option => option.Samples.Any(run => !run.Delays.IsEmpty))];
    }

    private ResultTable BuildOptionTable(ImmutableArray<DeadlineOption> options)
    {
        var title = $"Episodes with {Names(_chosen)}{_verdict.Voters}";
        if (NameOutage(Study) is { } outage)
        {
            title += $"; each change is tested with {outage}";
        }

        return ResultTable.Of(
            "options", title,
            [
                new("Option", option => option.PlainLabel),
                new(SlowEpisode, option => FormatSlowEpisode(option)),
                new(OnTime, option => FormatShareOnTime(Deadline, option.Samples)),
                new("Updates per episode", option => Invariant($"{option.Samples.Average(run => run.Updates):N0}")),
            ],
            options);
    }

    private string FormatSlowEpisode(DeadlineOption option) => option.Samples.All(run => run.HasStopped)
        ? DesignStatus.Stopped.ToWords()
        : $"{Number(Deadline.Measure(option.Samples))} s";

    /// <summary>Names the tasks, the size of the model and the time until the last device has trained it.</summary>
    private string DescribeModel()
    {
        var world = Study.ScenarioOf(_chosen).Settings.World;
        var kind = PlanAssumptions.HasAssumedModel(Study.Scenario) ? "an assumed model" : "a model";
        var size = ScenarioWork.FormatModelSize(ScenarioWork.Parameters(world.Learning));
        var trainingSeconds = _chosen.Samples.Average(run => run.TrainingSeconds);
        var model = $"{kind} of {size} that trains in {Number(trainingSeconds)} s";
        if (world.Tasks == 1)
        {
            return model;
        }

        return Invariant($"{world.Tasks:N0} tasks of {world.DeviceCount / world.Tasks:N0} devices, each with {model}");
    }

    /// <summary>Gives the delay and the model. If the deadline is missed, it also names the longest stage.</summary>
    private string DescribeDelay(ImmutableArray<DeadlineOption> options)
    {
        var outage = _result.Outage;
        if (outage is { MissesDeadline: true } || _chosen.Status == DesignStatus.Stopped)
        {
            return $"This is for {DescribeModel()}.";
        }

        if (State.Best is not null)
        {
            var duringOutage = outage is null ? "" : $" ({Number(outage.Seconds)} s with {outage.Variation.Words})";
            return $"{Achieved(Deadline, _chosen)}{duringOutage}, for {DescribeModel()}.";
        }

        if (options.IsEmpty)
        {
            return string.Empty;
        }

        var asPlanned = options[0];
        var delay = $"{Number(Deadline.Measure(asPlanned.Samples))} s";
        var (stage, seconds) = asPlanned.ListStagesAtQuantile(Deadline).MaxBy(stage => stage.Seconds);

        // The description of the model already gives the time of training.
        if (stage != DelayStage.Training)
        {
            delay += $" ({stage.Label.ToLowerInvariant()}: {Number(seconds)} s)";
        }

        // The sentence before may name fewer devices.
        var opening = _result.FewerDevices is null ? "" : "With all your devices, ";
        return $"{opening}95 % of episodes finish within {delay}, for {DescribeModel()}.";
    }
}
