using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan.Answer;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan;

/// <summary>The display of a running plan: the time left, the likely answer and the candidates.</summary>
/// <param name="show">Shows sentences and an optional table.</param>
/// <param name="timeLimit">The time after which the caller will cancel. It only caps the forecast.</param>
internal sealed class PlanProgress(
    PlanStudy study, IProgress<ExperimentProgress> progress, Action<IEnumerable<string>, ResultTable?> show,
    TimeProvider clock, TimeSpan timeLimit)
{
    /// <summary>
    /// The number of runs before the time left is forecast. The first runs are slow while code is being compiled, and
    /// would overstate it.
    /// </summary>
    private const int RunsBeforeForecast = 6;

    private static readonly TimeSpan ForecastInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FirstRowDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan FirstTableDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(30);

    private readonly long _start = clock.GetTimestamp();
    private readonly HashSet<RunKey> _shownRows = [];
    private readonly HashSet<string> _shownAnswers = [];
    private TimeSpan _nextForecast = ForecastInterval;
    private TimeSpan _nextTable = FirstTableDelay;

    public void Start() => progress.Report(new ExperimentProgress(Done: 0, Total: 1, "first runs"));

    /// <summary>Shows the first result of a survey, or a verdict that precedes its side results.</summary>
    public void ShowEarlyResult(PlanResult result)
    {
        if (PlanAnswer.Create(study, result).EarlyAdvice is { } advice)
        {
            ShowOnce(advice);
        }
        else if (result is DeadlineResult { Shards: { } survey })
        {
            show([], new ShardTables(study, survey, result.State.Answer).Brief);
        }
    }

    /// <summary>Shows what is due after a run.</summary>
    public void Update(Func<PlanState> getState, Func<double> getSecondsLeft)
    {
        var elapsed = clock.GetElapsedTime(_start);
        if (study.Survey == SurveyKind.Shards && elapsed >= FirstRowDelay && _shownRows.Count < study.Points.Length)
        {
            ShowNewRows(getState());
        }

        if (elapsed < _nextForecast)
        {
            return;
        }

        _nextForecast = elapsed + ForecastInterval;
        var state = getState();
        ReportForecast(state, elapsed, getSecondsLeft());
        ShowLikelyAnswer(state);
        var isSurveying = (study.Survey != SurveyKind.None || study.SeeksCapacity) && !HasSearchBegun(state);

        // Further tables would push an early headline, which the answer does not repeat, out of the screen.
        if (elapsed >= _nextTable && !isSurveying && !study.SeeksSites && state.Answer is null)
        {
            _nextTable = elapsed + TableInterval;
            show([], new PlanTables(study, state).Rounded with { Title = $"After {DescribeState(state)}" });
        }
    }

    private static bool HasSearchBegun(PlanState state) => state.Candidates.Any(row => row.Trial is not null);

    private void ShowNewRows(PlanState state)
    {
        if (HasSearchBegun(state))
        {
            return;
        }

        var survey = new SurveyDecision(study, state.Candidates);
        foreach (var row in survey.Rows.Where(survey.HasDelay))
        {
            if (_shownRows.Add(row.Key))
            {
                var remark = survey.Safe.Contains(row) ? string.Empty : " (unsafe)";
                var seconds = PlanWords.Number(survey.EstimateDelay(row).Mean!.Value);
                show([$"So far, {PlanWords.Names(row)}{remark}: {seconds} s per episode."], null);
            }
        }
    }

    private void ReportForecast(PlanState state, TimeSpan elapsed, double secondsLeft)
    {
        var limitSeconds = timeLimit > elapsed ? timeLimit.TotalSeconds : double.MaxValue;
        var totalSeconds = Math.Min(elapsed.TotalSeconds + secondsLeft, limitSeconds);

        // Reporting zero seconds done suppresses the forecast.
        var doneSeconds = state.Runs < RunsBeforeForecast || study.SeeksCapacity ? 0 : elapsed.TotalSeconds;
        progress.Report(new ExperimentProgress(doneSeconds, totalSeconds, DescribeState(state)));
    }

    private void ShowLikelyAnswer(PlanState state)
    {
        var likely = PlanAnswer.Create(study, PlanResult.Create(study, state)).LikelyAnswer;
        if (!study.IsQuick && likely is not null)
        {
            ShowOnce(likely);
        }
    }

    private void ShowOnce(string answer)
    {
        if (_shownAnswers.Add(answer))
        {
            show([new StudyAnswer(answer).Headline, StagedStudy.Continuation], null);
        }
    }

    private string DescribeState(PlanState state)
    {
        if (!study.HasTargets || study.SeeksCapacity)
        {
            return $"run {state.Runs}";
        }

        var best = state.Best is null ? "none" : PlanWords.Names(state.Best);
        return $"run {state.Runs}, best so far: {best}";
    }
}
