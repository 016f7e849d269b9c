using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What a plan knows at some moment.</summary>
/// <param name="Candidates">The cheapest first.</param>
internal sealed record PlanState(ImmutableArray<PlanCandidate> Candidates, int Runs)
{
    /// <summary>The answer, or else the cheapest open candidate whose runs meet the targets so far; null for none.</summary>
    public PlanCandidate? Best => Candidates.FirstOrDefault(one => one.Verdict == PlanVerdict.Answer)
        ?? Candidates.FirstOrDefault(one => one is { Verdict: PlanVerdict.Open, LooksGood: true, HasFailed: false });

    /// <summary>Whether a signal or the time limit ended it.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>Whether it has used up plan.runs.</summary>
    public bool IsOutOfRuns { get; init; }

    public OutageEffect? Outage { get; init; }

    /// <summary>The candidate whose assumptions were tried; null for none.</summary>
    public PlanCandidate? Varied { get; init; }

    public ImmutableArray<AssumptionEffect> Assumptions { get; init; } = [];
}

/// <summary>One execution of a plan: a first look at the candidates, the search, then the variations of its answer.</summary>
internal sealed class PlanSession
{
    /// <summary>The cheapest candidates get one run each before the search, so that a first table comes early.</summary>
    private const int FirstLook = 16;

    private const int TrialRounds = 20;

    private readonly PlanStudy _study;
    private readonly TimeProvider _clock;
    private readonly CancellationToken _cancellation;
    private readonly ImmutableArray<PlanCandidate> _candidates;
    private readonly int[] _tried;
    private readonly PlanBudget _budget;
    private readonly PlanForecast _forecast;
    private readonly int _reserved;

    public PlanSession(PlanStudy study, TimeProvider clock, CancellationToken cancellation)
    {
        (_study, _clock, _cancellation, _candidates) = (study, clock, cancellation, study.Candidates());
        _tried = [.. Enumerable.Range(0, _candidates.Length).Where(k => _candidates[k].Verdict != PlanVerdict.LeftOut)];
        _budget = new(study.Scenario.Settings.Plan.Runs);
        _reserved = Math.Min(PlanSensitivity.ExpectedRuns(study.Scenario), _budget.Runs / 4);
        _forecast = new(study.Targets, [.. _tried.Select(k => study.Points[k].Work)], _budget.Runs - _reserved);
    }

    /// <summary>What is known before any run.</summary>
    public PlanState Beforehand => new(_candidates, 0);

    /// <summary>Times a few runs, which are not kept, and predicts the work on each candidate.</summary>
    /// <param name="enough">After this time and two rounds of runs, no further round begins; zero for no run at all.</param>
    public ImmutableArray<(PlanCandidate Candidate, int Runs, double Seconds)> Estimate(TimeSpan enough)
    {
        var start = _clock.GetTimestamp();
        var rounds = enough > TimeSpan.Zero ? TrialRounds : 0;
        for (var round = 0; round < rounds && (round < 2 || _clock.GetElapsedTime(start) < enough); round++)
        {
            for (var k = 0; k < Math.Min(FirstLook, _tried.Length); k++)
            {
                var key = _candidates[_tried[k]].Key.At(round);
                var (factory, began, used) = (_study.Factories[_tried[k]], _clock.GetTimestamp(), Environment.CpuUsage.TotalTime);
                if (PlanRuns.Attempt(key, () => _study.Make(factory, key, _cancellation)) is { CensoredBecause: null } run)
                {
                    // Other programs inflate the wall time, and the compiler's threads the processor time.
                    _forecast.AddTime(k, new[] { _clock.GetElapsedTime(began), Environment.CpuUsage.TotalTime - used }.Min().TotalSeconds);
                    _forecast.Add(k, PlanSample.Of(run));
                }
            }
        }

        return _tried.Length == 0 ? []
            : [.. _forecast.Runs(_reserved).Select((runs, k) => (_candidates[_tried[k]], runs, runs * _forecast.SecondsPerRun(k)))];
    }

    /// <summary>Finds the answer, or the best one so far when it is cancelled or out of runs.</summary>
    /// <param name="onRun">Called after each run with ways to get the state and the seconds left.</param>
    public PlanState Run(ResultFolder folder, int threads, Action<Func<PlanState>, Func<double>> onRun)
    {
        if (_tried.Length == 0)
        {
            return Beforehand;
        }

        var runs = new PlanRuns([.. _tried.Select(k => _candidates[k].Key)], (k, key) => Timed(k, key, threads), folder, threads, _budget);
        PlanSearch? search = null;
        search = new(
            _tried.Length, [.. _study.Targets.Select(target => target.Demand)],
            (k, first) => Watched(k, first).Select(run => _study.Targets.Select(target => target.Score(run)).ToImmutableArray()),
            _budget.Runs - _reserved);
        Fill(FirstLook, 1);
        search.Run();
        Fill(_tried.Length, PlanForecast.RunsToShow);
        var state = WithVariations(State(runs, search), (one, variation) => Varied(one, variation, folder, threads).Select(Reported));
        return state with { Runs = _budget.Used, IsInterrupted = _budget.IsCancelled, IsOutOfRuns = _budget.Left == 0 };

        void Fill(int candidates, int least)
        {
            foreach (var k in Enumerable.Range(0, _tried.Length).Take(candidates).Where(k => runs.Used(k).Count < least))
            {
                _ = Watched(k, 0).Take(least).Count();
            }
        }

        IEnumerable<PlanSample> Watched(int k, int first) => runs.From(k, first).Select(run =>
        {
            _forecast.Add(k, run);
            return Reported(run);
        });

        PlanSample Reported(PlanSample run)
        {
            onRun(() => State(runs, search!), () => SecondsLeft(runs));
            return run;
        }
    }

    private double SecondsLeft(PlanRuns runs)
    {
        var varied = _budget.Used - Enumerable.Range(0, _tried.Length).Sum(k => runs.Used(k).Count);
        return _forecast.Runs(Math.Max(1, _reserved - varied))
            .Select((total, k) => Math.Max(0, total - runs.Used(k).Count) * _forecast.SecondsPerRun(k)).Sum();
    }

    private PlanState WithVariations(PlanState state, Func<PlanCandidate, PlanVariation, IEnumerable<PlanSample>> runs)
    {
        PlanCandidate[] ran = [.. state.Candidates.Where(one => one.Samples.Count > 0)];
        if (!OperatorQuestion.IsAsked(_study.Scenario) || ran.Length == 0)
        {
            return state;
        }

        var chosen = state.Best ?? ran.MinBy(one => _study.Targets[0].Measure(one.Samples))!;
        var trial = new PlanSensitivity(_study.Scenario, _study.Targets[0], chosen, runs);
        return state with { Varied = chosen, Outage = state.Best is null ? null : trial.Outage(), Assumptions = trial.Assumptions(ran) };
    }

    private IEnumerable<PlanSample> Varied(PlanCandidate candidate, PlanVariation variation, ResultFolder folder, int threads) =>
        !_budget.IsCancelled && _study.Varied(candidate, variation) is var (first, factory)
            ? new PlanRuns([first], (_, key) => _study.Make(factory, key, _cancellation), folder, threads, _budget).From(0, 0)
            : [];

    private ReplicationResult Timed(int k, RunKey key, int threads)
    {
        var start = _clock.GetTimestamp();
        var result = _study.Make(_study.Factories[_tried[k]], key, _cancellation);
        lock (_forecast)
        {
            _forecast.AddTime(k, _clock.GetElapsedTime(start).TotalSeconds / threads);
        }

        return result;
    }

    private PlanState State(PlanRuns runs, PlanSearch search)
    {
        var candidates = _candidates.ToBuilder();
        foreach (var (k, place) in _tried.Index())
        {
            var samples = runs.Used(k);
            var one = candidates[place] with
            {
                Samples = samples,
                Trial = search.Trials.ElementAtOrDefault(k),
                HasFailed = runs.HasFailed(k),
                LooksGood = samples.Count > 0 && _study.Targets.All(target => samples.Average(target.Score) >= target.Least),
            };
            candidates[place] = k == search.Best ? one with { Verdict = PlanVerdict.Answer }
                : one.Trial?.Meets == false ? one.RefusedFor(_study.Targets[one.Trial.Worst].Reason)
                : one with { Verdict = search.Best < k ? PlanVerdict.Dearer : PlanVerdict.Open };
        }

        return new(candidates.ToImmutable(), _budget.Used);
    }
}
