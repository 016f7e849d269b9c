using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// One execution of a plan: one run of each cheap candidate, then the search. For an operator's question, an
/// <see cref="OperatorAnalysis"/> then runs the answer with changed settings (variations).
/// </summary>
internal sealed class PlanSession
{
    /// <summary>
    /// The number of cheapest candidates that get one run before the search, so that a first table appears early.
    /// </summary>
    private const int FirstLook = 16;

    private const int MaximumTrialRounds = 20;

    private readonly PlanStudy _study;
    private readonly TimeProvider _clock;
    private readonly ImmutableArray<PlanCandidate> _candidates;

    /// <summary>
    /// The indexes in <see cref="_candidates"/> of the candidates that get runs: those of the search, then
    /// the risky ones, which a survey of shards shows too.
    /// </summary>
    /// <remarks>The search, the forecast and the runs identify a candidate by its position k in this array.</remarks>
    private readonly int[] _tried;
    private readonly int _searched;
    private readonly Dictionary<string, int> _positions;
    private readonly PlanBudget _budget;
    private readonly PlanForecast _forecast;

    /// <summary>The part of the budget that is reserved for the variations.</summary>
    private readonly int _reserved;

    /// <summary>The runs of each variation of a candidate, so that none is repeated; null if it cannot run.</summary>
    private readonly Dictionary<(RunKey Candidate, string Variation), PlanRuns?> _variationRuns = [];

    public PlanSession(PlanStudy study, TimeProvider clock)
    {
        _study = study;
        _clock = clock;
        _candidates = study.Candidates();
        var indexes = Enumerable.Range(0, _candidates.Length);
        _tried = [.. indexes.Where(i => _candidates[i].Verdict != PlanVerdict.LeftOut)];
        _searched = _tried.Length;

        // Simulated attackers could stall a risky shard, whose delay would then say nothing.
        var surveys = study.Survey != SurveyKind.None;
        if (surveys && _searched > 0 && study.Scenario.Settings.World.Attacks.MaliciousMecNodes == 0)
        {
            _tried = [.. _tried, .. indexes.Where(i => _candidates[i].Reason == PlanCandidate.TooRisky)];
        }

        _positions = _tried.Index().ToDictionary(tried => _candidates[tried.Item].Key.Point, tried => tried.Index);
        _budget = new PlanBudget(study.Scenario.Settings.Plan.Runs);
        _reserved = Math.Min(OperatorAnalysis.ExpectRuns(study.Scenario, hasAnswer: true), _budget.Runs / 4);
        _forecast = new PlanForecast(
            study.Targets, [.. _tried.Select(i => study.Points[i].Work)], _budget.Runs - _reserved, study.IsQuick)
        {
            Searched = _searched,
            SurveyRuns = [.. _tried.Select((_, k) => surveys ? CountFirstRuns(k) : 0)],
        };

        // A risky candidate cannot be the advice, so one run suffices for its row.
        int CountFirstRuns(int k) => k < _searched ? SurveyDecision.CountFirstRuns(study) : 1;
    }

    /// <summary>The state before any run.</summary>
    public PlanState Beforehand => new(_candidates, Runs: 0);

    /// <summary>Predicts the work on each candidate, from the scores of a few runs that are not kept.</summary>
    /// <param name="limit">The limit on the estimated time of those runs.</param>
    public ImmutableArray<(PlanCandidate Candidate, int Runs, double? Seconds)> Estimate(TimeSpan limit)
    {
        var secondsLeft = limit.TotalSeconds;
        var trials =
            from round in Enumerable.Range(0, MaximumTrialRounds)
            from k in Enumerable.Range(0, Math.Min(FirstLook, _searched))
            select (k, _study.Points[_tried[k]].WithReplication(round));
        try
        {
            foreach (var (k, run) in trials.TakeWhile(trial => (secondsLeft -= trial.Item2.Work) > 0))
            {
                if (_study.Runner.Simulate(_study.Scenario, [run], _study.Measure) is [{ IsFinished: true } result])
                {
                    _forecast.Add(k, PlanSample.FromResult(result));
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The runs so far give the forecast.
        }

        if (_tried.Length == 0)
        {
            return [];
        }

        // A survey also times the public network, and often has a close call.
        var added = !_study.IsEstimate || _study.Survey == SurveyKind.Layouts ? 0
            : PlanVariation.OfPublicNetwork(_study.Scenario).Count()
                + (_study.IsQuick || _searched == 1 ? 0 : SurveyDecision.AddedRuns);
        var runCounts = _forecast.Runs(ExpectVariationRuns).Select((runs, k) => k < _searched ? runs + added : runs);
        return [.. runCounts.Select((runs, k) => (_candidates[_tried[k]], runs, runs * EstimateSeconds(k)))];

        double? EstimateSeconds(int k) =>
            _study.Points[_tried[k]].Size.IsTimeUnknown ? null : _forecast.SecondsPerRun(k);
    }

    /// <summary>Finds the answer, or the best one so far when it is cancelled or out of runs.</summary>
    /// <param name="onRun">Called after each run with functions that compute the state and the seconds left.</param>
    /// <param name="onSurvey">Called when a survey of shards has ended and the search begins.</param>
    public PlanState Run(Action<Func<PlanState>, Func<double>> onRun, Action<PlanState>? onSurvey = null)
    {
        if (_tried.Length == 0)
        {
            return Beforehand;
        }

        var runs = new PlanRuns([.. _tried.Select(i => _study.Points[i])], _study.Runner, MeasureTimed, _budget);
        var search = new PlanSearch(
            _searched, [.. _study.Targets.Select(target => target.Demand)],
            (k, first) => runs.EnumerateFrom(k, first)
                .Select(run => _study.Targets.Select(target => target.Score(run)).ToImmutableArray()),
            _budget.Runs - _reserved);
        runs.Sampled += _forecast.Add;
        runs.Sampled += (_, _) => ReportProgress();
        var analysis = new OperatorAnalysis(
            _study, (candidate, variation, first) => RunVariation(candidate, variation, first, ReportProgress));
        if (_study.Survey == SurveyKind.Shards)
        {
            var surveyed = Survey(runs, search);
            if (_study.IsEstimate)
            {
                return Conclude(analysis.AddToSurvey(
                    analysis.AddAllVoting(Recommend(surveyed)),
                    (rows, variation) => RunEachOnce(rows, variation, ReportProgress)));
            }

            onSurvey?.Invoke(surveyed);
        }

        double? secondsAlone = null;
        if (_study.Survey == SurveyKind.Layouts)
        {
            runs.EnsureInTurns(_forecast.SurveyRuns.Index());
            var alone = PlanVariation.KeepSmallestTask(_study.Scenario.Settings.World);
            secondsAlone = RunVariation(_candidates[_tried[0]], alone, firstReplication: 0, ReportProgress)
                .Take(_forecast.SurveyRuns[0]).Average(run => (double?)run.MeanSeconds);
            if (_study.IsEstimate)
            {
                return Conclude(Recommend(Snapshot(runs, search)) with { SecondsAlone = secondsAlone });
            }
        }

        if (_study.IsQuick)
        {
            // The snapshot recognises the likely answer by its runs.
            _ = search.FindLikely();
        }
        else
        {
            if (OperatorQuestion.IsAsked(_study.Scenario))
            {
                // The cheapest candidate gets these runs in any case. Making them first shows a likely answer sooner.
                runs.Ensure(
                    candidate: 0, PlanSearch.LikelyRuns,
                    stopsAfter: run => !_study.Targets.All(target => target.Score(run) >= target.Least));
            }

            EnsureRuns(candidates: FirstLook, minimum: 1);
            search.Run();
            EnsureRuns(candidates: _searched, minimum: PlanForecast.RunsToShow);
        }

        return Conclude(_study.Survey == SurveyKind.Layouts
            ? Snapshot(runs, search) with { SecondsAlone = secondsAlone }
            : analysis.AddTo(analysis.AddAllVoting(Snapshot(runs, search))));

        void EnsureRuns(int candidates, int minimum)
        {
            for (var k = 0; k < Math.Min(candidates, _searched); k++)
            {
                runs.Ensure(k, minimum);
            }
        }

        void ReportProgress() => onRun(() => Snapshot(runs, search), () => EstimateSecondsLeft(runs));
    }

    private PlanState Conclude(PlanState state) =>
        state with { Runs = _budget.Used, IsInterrupted = _budget.IsCancelled, IsOutOfRuns = _budget.Left == 0 };

    /// <summary>Runs all candidates in turns. An estimate adds runs while its recommendation is in doubt.</summary>
    private PlanState Survey(PlanRuns runs, PlanSearch search)
    {
        // The quickest rows come first, unless an early end needs the fewest shards for its answer.
        var order = Enumerable.Range(0, _tried.Length);
        if (_study.IsEstimate && _budget.Left >= _tried.Length)
        {
            order = order.OrderBy(k => _study.Points[_tried[k]].Work);
        }

        int used;
        do
        {
            used = _budget.Used;
            runs.EnsureInTurns(order.Select(k => (k, _forecast.SurveyRuns[k])));
            var survey = new SurveyDecision(_study, Snapshot(runs, search).Candidates);
            foreach (var (row, wanted) in _study.IsEstimate ? survey.ListOpenRows() : [])
            {
                ref var planned = ref _forecast.SurveyRuns[_positions[row.Key.Point]];
                planned = Math.Max(planned, wanted);
            }
        }
        while (_budget.Used > used);

        return Snapshot(runs, search);
    }

    /// <summary>Gives the safe candidates of an estimate their verdicts, if all have run.</summary>
    private PlanState Recommend(PlanState state) =>
        state with { Candidates = [.. state.Candidates.Select(new SurveyDecision(_study, state.Candidates).Judge)] };

    private double EstimateSecondsLeft(PlanRuns runs)
    {
        // Runs that belong to no candidate of the search are those of the variations.
        var variationRuns = _budget.Used - Enumerable.Range(0, _tried.Length).Sum(k => runs.Used(k).Count);
        return _forecast.Runs(hasAnswer => Math.Max(1, ExpectVariationRuns(hasAnswer) - variationRuns))
            .Select((total, k) => Math.Max(0, total - runs.Used(k).Count) * _forecast.SecondsPerRun(k)).Sum();
    }

    /// <summary>Estimates the number of runs that follow the search.</summary>
    private int ExpectVariationRuns(bool hasAnswer)
    {
        // A search without an answer usually ends early and leaves most of the budget.
        var expected = OperatorAnalysis.ExpectRuns(_study.Scenario, hasAnswer);
        return Math.Min(expected, hasAnswer ? _reserved : _budget.Runs * 3 / 4);
    }

    /// <summary>Enumerates a changed candidate's runs from a replication on; none if the change is invalid.</summary>
    private IEnumerable<PlanSample> RunVariation(
        PlanCandidate candidate, PlanVariation variation, int firstReplication, Action onRun)
    {
        var id = (candidate.Key, variation.Name);
        if (!_variationRuns.TryGetValue(id, out var runs))
        {
            _variationRuns[id] = runs = _budget.IsOpen && _study.PrepareVariation(candidate, variation) is { } first
                ? new PlanRuns([first], _study.Runner, _study.Measure, _budget)
                : null;
            runs?.Sampled += (_, _) => onRun();
        }

        return runs?.EnumerateFrom(candidate: 0, firstReplication) ?? [];
    }

    /// <summary>Returns changed candidates with their first run, or without any if the change is invalid.</summary>
    private IEnumerable<PlanCandidate> RunEachOnce(
        ImmutableArray<PlanCandidate> candidates, PlanVariation variation, Action onRun)
    {
        ImmutableArray<PlannedRun> first = _budget.IsOpen
            ? [.. candidates.Select(one => _study.PrepareVariation(one, variation)).OfType<PlannedRun>()]
            : [];
        if (first.Length < candidates.Length)
        {
            return candidates.Select(one => one with { Samples = [] });
        }

        var runs = new PlanRuns(first, _study.Runner, _study.Measure, _budget);
        runs.Sampled += (_, _) => onRun();
        runs.EnsureInTurns(first.Select((_, k) => (k, Runs: 1)));
        return candidates.Select((one, k) => one with { Samples = runs.Used(k) });
    }

    private ReplicationResult MeasureTimed(RunKey key, RunFactory factory, CancellationToken cancellation)
    {
        var start = _clock.GetTimestamp();
        var result = _study.Measure(key, factory, cancellation);
        lock (_forecast)
        {
            // Runs execute in parallel, so each adds only a share of its time to the wait.
            _forecast.AddTime(_positions[key.Point], _clock.GetElapsedTime(start).TotalSeconds / _study.Runner.Threads);
        }

        return result;
    }

    private PlanState Snapshot(PlanRuns runs, PlanSearch search)
    {
        var candidates = _candidates.ToBuilder();
        foreach (var (k, index) in _tried.Index())
        {
            var samples = runs.Used(k);
            var candidate = candidates[index] with
            {
                Samples = samples,
                Trial = search.Trials.ElementAtOrDefault(k),
                HasFailed = runs.HasFailed(k),
                LooksGood = samples.Count > 0 && !_study.IsEstimate
                    && _study.Targets.All(target => samples.Average(target.Score) >= target.Least),
            };

            candidates[index] = candidate switch
            {
                { Verdict: PlanVerdict.LeftOut } => candidate,
                _ when k == search.Best => candidate with { Verdict = PlanVerdict.Answer },
                { Trial: { Meets: false } trial } => candidate.Reject(_study.Targets[trial.Worst].Reason),
                _ => candidate with { Verdict = search.Best < k ? PlanVerdict.Dearer : PlanVerdict.Open },
            };
        }

        return new PlanState(candidates.ToImmutable(), _budget.Used);
    }
}
