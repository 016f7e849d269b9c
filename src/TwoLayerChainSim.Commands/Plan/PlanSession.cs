using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan;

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

    /// <summary>The stand-in for the runs of each row that a survey only approximates, by position.</summary>
    private readonly Dictionary<int, ImmutableArray<PlanSample>> _approximations = [];

    public PlanSession(PlanStudy study, TimeProvider clock)
    {
        _study = study;
        _clock = clock;
        _candidates = CrowdedSites.Apply(study, LoadScreen.Apply(study, study.Candidates()));
        var indexes = Enumerable.Range(0, _candidates.Length);
        _tried = [.. indexes.Where(i => _candidates[i].Verdict != PlanVerdict.LeftOut)];
        _searched = _tried.Length;

        // Simulated attackers could stall a risky shard, whose delay would then say nothing.
        var surveys = study.Survey != SurveyKind.None;
        if (surveys && _searched > 0 && study.Scenario.Settings.World.Attacks.MaliciousMecNodes == 0)
        {
            _tried = [.. _tried, .. indexes.Where(i => study.SurveysUnsafe(_candidates[i]))];
        }

        _positions = Enumerable.Range(0, _tried.Length).ToDictionary(k => GetFirstRun(k).Key.Point);
        _budget = new PlanBudget(study.Scenario.Settings.Plan.Runs);
        _reserved = Math.Min(OperatorAnalysis.ExpectRuns(study.Scenario, hasAnswer: true), _budget.Runs / 4);
        _forecast = new PlanForecast(
            study.Targets, [.. _tried.Select(i => _candidates[i].Work)], SearchRuns, study.IsQuick)
        {
            Searched = _searched,
            ScansInOrder = study.SeeksSites || study.SeeksBackhaul,
            CountLikelyRuns = CountLikelyRuns,
            MayUseMargin = MayUseMargin,
            SurveyRuns = [.. _tried.Select((_, k) => surveys ? CountFirstRuns(k) : 0)],
        };

        // A risky candidate cannot be the advice, so one run suffices for its row.
        int CountFirstRuns(int k) => k < _searched ? SurveyDecision.CountFirstRuns(study, _candidates[_tried[k]]) : 1;
    }

    /// <summary>The result before any run.</summary>
    public PlanResult Beforehand => PlanResult.Create(_study, new PlanState(_candidates, Runs: 0));

    private int SearchRuns => _budget.Runs - _reserved;

    /// <summary>Predicts the work on each candidate, from the scores of a few runs that are not kept.</summary>
    /// <param name="limit">The limit on the estimated time of those runs.</param>
    public ImmutableArray<(PlanCandidate Candidate, int Runs, double? Seconds)> Estimate(TimeSpan limit)
    {
        if (_study.SeeksCapacity && _searched > 0 && limit > TimeSpan.Zero
            && new CapacityForecast(_study, _candidates[_tried[0]]).Predict() is { } work)
        {
            // The search tries each further candidate about once.
            var others = _tried.Skip(1).Select(i => (_candidates[i], 1, (double?)(work.Seconds / work.Runs)));
            return [(_candidates[_tried[0]], work.Runs, work.Seconds), .. others];
        }

        var secondsLeft = limit.TotalSeconds;
        var trials =
            from round in Enumerable.Range(0, MaximumTrialRounds)
            from k in Enumerable.Range(0, Math.Min(FirstLook, _searched))
            select (k, GetFirstRun(k).WithReplication(round));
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
        var added = _study.HasTargets || _study.HasTotalLoad || _study.Survey == SurveyKind.Layouts ? 0
            : PlanVariation.OfPublicNetwork(_study.Scenario).Count()
                + (_study.IsQuick || _searched == 1 ? 0 : SurveyDecision.AddedRuns);
        var runCounts = _forecast.Runs(ExpectVariationRuns).Select((runs, k) => k < _searched ? runs + added : runs);
        return [.. runCounts.Select((runs, k) => (_candidates[_tried[k]], runs, runs * EstimateSeconds(k)))];

        double? EstimateSeconds(int k) =>
            _study.Points[_tried[k]].Size.IsTimeUnknown ? null : _forecast.SecondsPerRun(k);
    }

    /// <summary>Finds the answer, or the best one so far when it is cancelled or out of runs.</summary>
    /// <param name="onRun">Called after each run with functions that compute the state and the seconds left.</param>
    /// <param name="onEarlyResult">Called with the first result of a survey, and with an early verdict.</param>
    public PlanResult Run(Action<Func<PlanState>, Func<double>> onRun, Action<PlanResult>? onEarlyResult = null)
    {
        if (_tried.Length == 0)
        {
            return Beforehand;
        }

        var runs = new PlanRuns([.. _tried.Select((_, k) => GetFirstRun(k))], _study.Runner, MeasureTimed, _budget);
        var search = new PlanSearch(
            _searched, [.. _study.Targets.Select(target => target.Demand)],
            (k, first) => runs.EnumerateFrom(k, first)
                .Select(run => _study.Targets.Select(target => target.Score(run)).ToImmutableArray()),
            SearchRuns)
        {
            ScansInOrder = _study.SeeksBackhaul,
            CountLikelyRuns = CountLikelyRuns,
            HasWideMargin = k => MayUseMargin(k) && DeadlineMargin.IsWide(_study.Targets, runs.EnumerateFrom(k, 0)),
        };
        runs.Sampled += _forecast.Add;
        runs.Sampled += (_, _) => ReportProgress();
        var variations = new VariationRuns(_study, _budget, ReportProgress);
        var analysis = new OperatorAnalysis(_study, variations, onEarlyResult);
        if (_study.SeeksCapacity && analysis.FindCapacity(Beforehand.State) is { } capacity)
        {
            return Conclude(capacity, variations);
        }

        if (_study.Survey != SurveyKind.None)
        {
            var surveyed = Survey(runs, variations, () => Snapshot(runs, search), ReportEarlyResult);
            if (!_study.HasTargets)
            {
                return Conclude(analysis.Analyse(Recommend(surveyed)), variations);
            }

            ReportEarlyResult(surveyed);
        }

        if (_study.IsQuick || _study.SeeksSites)
        {
            // The snapshot recognises the likely answer by its runs. A scan of the sites confirms its own answer.
            _ = search.FindLikely();
        }
        else
        {
            if (_study.IsOperatorQuestion)
            {
                // The cheapest candidate gets these runs in any case. Making them first shows a likely answer sooner.
                runs.Ensure(
                    candidate: 0, PlanSearch.LikelyRuns,
                    stopsAfter: run => !_study.Targets.All(target => target.Score(run) >= target.Least));
            }

            EnsureRuns(candidates: FirstLook, minimum: 1);
            search.Run();

            // The rates above the answer, each with all its shards, are too many to show.
            var shown = _study.SeeksBackhaul ? search.Best ?? 0 : _searched;
            EnsureRuns(candidates: shown, minimum: search.RestsOnMargin ? 1 : PlanForecast.RunsToShow);
        }

        var searched = Snapshot(runs, search);
        if (_study.SeeksSites)
        {
            var scan = new SiteScan(_study, _budget, _reserved, ReportProgress);
            searched = scan.Complete(searched, runs, _tried.Select(i => _candidates[i].Key));
        }

        return Conclude(analysis.Analyse(searched), variations);

        void EnsureRuns(int candidates, int minimum)
        {
            for (var k = 0; k < Math.Min(candidates, _searched); k++)
            {
                runs.Ensure(k, minimum);
            }
        }

        void ReportProgress() => onRun(() => Snapshot(runs, search), () => EstimateSecondsLeft(runs));

        void ReportEarlyResult(PlanState state) => onEarlyResult?.Invoke(PlanResult.Create(_study, state));
    }

    private PlannedRun GetFirstRun(int k) => _study.GetFirstRun(_candidates[_tried[k]]);

    private int FindPosition(PlanCandidate row) => Array.FindIndex(_tried, index => _candidates[index].Key == row.Key);

    private int CountLikelyRuns(int k) => OutageRounds.CountLikelyRuns(_study.Points[_tried[k]].Scenario);

    private bool MayUseMargin(int k) => DeadlineMargin.AppliesTo(_study, _candidates[_tried[k]]);

    private PlanResult Conclude(PlanResult result, VariationRuns variations)
    {
        var isStep = _study.Step is not null;
        var bottleneck = _study.HasTotalLoad || isStep ? null : Bottleneck.Find(_study, result, variations);
        var failures = isStep ? null : FailureAnalysis.Find(_study, result, variations);
        var state = result.State with
        {
            Runs = _budget.Used,
            IsInterrupted = _budget.IsCancelled,
            IsOutOfRuns = _budget.Left == 0,
        };
        return result with { State = state, Bottleneck = bottleneck, Failures = failures };
    }

    /// <summary>Runs the rows that decide the advice, and then gives every other row a value.</summary>
    private PlanState Survey(
        PlanRuns runs, VariationRuns variations, Func<PlanState> getState, Action<PlanState> onAdvice)
    {
        if (!_study.HasTargets)
        {
            RunWhileOpen(survey => survey.ListOpenRows());
            onAdvice(Recommend(getState()));
        }
        else
        {
            runs.EnsureInTurns(_forecast.SurveyRuns.Index().Take(_searched));
        }

        if (_study.UsesBriefRuns)
        {
            ApproximateOtherRows(new SurveyDecision(_study, getState().Candidates), variations);
        }
        else
        {
            runs.EnsureInTurns(_forecast.SurveyRuns.Index());
        }

        // Fewer shards are not always slower, so one of the other rows can reopen the advice.
        RunWhileOpen(survey => _study.HasTargets ? [] : [.. survey.ListOpenRows(), .. survey.ListQuotedRows()]);
        return getState();

        void RunWhileOpen(Func<SurveyDecision, IEnumerable<(PlanCandidate Row, int Runs)>> listOpen)
        {
            int used;
            do
            {
                used = _budget.Used;
                var open = listOpen(new SurveyDecision(_study, getState().Candidates))
                    .GroupBy(one => FindPosition(one.Row), (k, same) => (k, same.Max(one => one.Runs)));
                runs.EnsureInTurns(open);
            }
            while (_budget.Used > used);
        }
    }

    private void ApproximateOtherRows(SurveyDecision survey, VariationRuns variations)
    {
        foreach (var (index, row) in survey.Rows.Index().Reverse())
        {
            var nearest = survey.Rows.Where(survey.HasWorked).MinBy(one => Math.Abs(survey.Rows.IndexOf(one) - index));
            if (nearest is not null && !survey.HasDelay(row) && FindPosition(row) is >= 0 and var k)
            {
                _approximations[k] = variations.Approximate(row, variation: null, nearest);
                _forecast.SurveyRuns[k] = 0;
            }
        }
    }

    /// <summary>Judges the safe candidates of a survey without targets, once the advice is known.</summary>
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
            var samples =
                runs.Used(k).Count == 0 && _approximations.TryGetValue(k, out var rough) ? rough : runs.Used(k);
            var candidate = candidates[index] with
            {
                Samples = samples,
                Trial = search.Trials.ElementAtOrDefault(k),
                HasFailed = runs.HasFailed(k),
                LooksGood = samples.Count > 0 && _study.HasTargets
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
