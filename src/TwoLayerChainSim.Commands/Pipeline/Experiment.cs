using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Running.Faults;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The part of a study that belongs to its command: which runs it requests, and what they show.</summary>
/// <remarks><see cref="StudyPipeline"/> does everything else. The defaults suit a fixed list of runs.</remarks>
internal abstract class Experiment(ResolvedScenario scenario)
{
    public ResolvedScenario Scenario { get; } = scenario;

    /// <summary>Shows sentences and an optional table while the study runs; null if nobody watches.</summary>
    public Action<IEnumerable<string>, ResultTable?>? Show { get; set; }

    /// <summary>The runs that are known in advance. For a search, they cover the points that it describes.</summary>
    public abstract IReadOnlyList<PlannedRun> Runs { get; }

    public virtual Legend Legend { get; } = new(scenario.Settings.Compare.Variants);

    /// <summary>The start of the title of a question without a file.</summary>
    public virtual string Topic => "A study";

    /// <summary>True if failed designs are the subject of the study, so that its own verdict names them.</summary>
    public virtual bool ReportsFailures => false;

    /// <summary>True if the results so far decide which runs follow.</summary>
    public virtual bool IsSearch => false;

    /// <summary>True if a ledger that ends differently than <c>expect.verdicts</c> says is an error.</summary>
    public virtual bool ExpectsVerdicts => false;

    /// <summary>The columns that tell the points apart.</summary>
    public virtual IReadOnlyList<string> SweptKeys => PlannedRun.ListSweptKeys(Runs);

    /// <summary>The table of <c>--dry-run</c>, with one row for each point.</summary>
    public virtual ResultTable DryRunTable => ListWork(Runs, titlePrefix: string.Empty);

    /// <summary>The words for people in place of headings and cells of the <see cref="DryRunTable"/>.</summary>
    public virtual IReadOnlyDictionary<string, string> DryRunWords => ImmutableDictionary<string, string>.Empty;

    /// <summary>True if the study is to write devices.csv.</summary>
    public virtual bool WantsDevices => Scenario.Settings.DeviceTable == DeviceTable.Always;

    /// <summary>Returns the reason why the study cannot write devices.csv; null if it can.</summary>
    public string? FindObstacleToDevices()
    {
        var rows = Runs.Where(run => run.Trials is null)
            .Sum(run => (long)run.Scenario.Settings.Episodes * run.Scenario.Settings.World.DeviceCount);
        return IsSearch ? "a search does not know its number of runs; use the command run for one of its points"
            : rows <= DeviceCsv.MaxRows ? null
            : FormattableString.Invariant($"it would have {rows:N0} rows, and the limit is {DeviceCsv.MaxRows:N0}");
    }

    /// <summary>Says why a wanted devices.csv is left out; empty if it is not.</summary>
    public string DescribeMissingDevices() =>
        WantsDevices && FindObstacleToDevices() is { } obstacle ? $"No {DeviceCsv.FileName}: {obstacle}." : "";

    /// <summary>Checks the input and loads the data, before anything is written.</summary>
    /// <exception cref="InputException">The input is invalid.</exception>
    public virtual Preparation Prepare(StudyRunner runner)
    {
        Preparation.Refuse(Scenario, PrivacyConflicts.FindInStudy(Scenario));
        return runner.Prepare(Scenario, Runs);
    }

    /// <summary>Returns the text of config.yaml and the hash with which all run ids begin.</summary>
    /// <param name="recorded">The scenario with the hashes of its input files.</param>
    public virtual (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded) =>
        (StudyFacts.FormatConfig(recorded, comments: string.Empty), recorded.Configuration);

    /// <summary>Requests the runs of this process. Returns false if it was stopped, but has a partial answer.</summary>
    /// <exception cref="OperationCanceledException">The study was stopped, and has no answer.</exception>
    public virtual bool Run(StudyRunner runner, Preparation prepared)
    {
        try
        {
            if (runner.Part.Count == 1)
            {
                new StagedStudy(this, runner, prepared).Run(ListDecidingRuns());
            }
            else
            {
                runner.Run(Scenario, runner.Part.SelectRuns(prepared.Runs));
            }

            return true;
        }
        catch (OperationCanceledException) when (runner.Cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Lists the sets of runs after which a partial answer is worth showing, in order.</summary>
    public virtual IEnumerable<PlannedRun[]> ListFirstBatches(IReadOnlyList<PlannedRun> runs) => [];

    public abstract StudyAnalysis Analyse(StudyResults results);

    /// <summary>Returns the estimate of a run's processor seconds within a study.</summary>
    public static Func<PlannedRun, double> CreateTimeEstimator(IEnumerable<PlannedRun> study)
    {
        // A design trains once in its group, and about half of each further design's training comes from the cache.
        var repeats = study.CountBy(run => (run.TrainingGroup, run.Key.Scheme)).ToDictionary();
        var designs = repeats.Keys.CountBy(design => design.TrainingGroup).ToDictionary();
        return run =>
        {
            var group = run.TrainingGroup;
            var share = (1 + (1.0 / designs[group])) / 2 / repeats[(group, run.Key.Scheme)];
            return (run.Size with { TrainedSamples = share * run.Size.TrainedSamples }).Seconds;
        };
    }

    /// <summary>Lists the sets of runs that each decide a verdict, in order. All other runs follow them.</summary>
    protected virtual IEnumerable<PlannedRun[]> ListDecidingRuns() => [];

    /// <param name="countCopies">Returns the number of runs for which a run stands; null for one.</param>
    /// <param name="getWorkFactor">Returns their mean work as a multiple of that run's; null for one.</param>
    protected ResultTable ListWork(
        IReadOnlyList<PlannedRun> runs, string titlePrefix, Func<PlannedRun, int>? countCopies = null,
        Func<PlannedRun, double>? getWorkFactor = null)
    {
        countCopies ??= _ => 1;
        getWorkFactor ??= _ => 1;
        var estimateSeconds = CreateTimeEstimator(runs);
        double? SumWork(IEnumerable<PlannedRun> some) => some.Any(run => run.Size.IsTimeUnknown)
            ? null
            : some.Sum(run =>
                countCopies(run) * getWorkFactor(run) * (estimateSeconds(run) + RecoveredTimes.EstimateWork(run)));
        var time = SumWork(runs) is { } seconds
            ? $"about {WorkEstimate.FormatTime(seconds, runs.Sum(countCopies))}"
            : WorkEstimate.UnknownTime;
        return ResultTable.Of(
            "runs",
            $"{titlePrefix}{runs.Sum(countCopies)} runs, {time}",
            [
                new("scheme", point => point.First().Key.Scheme),
                .. SweptKeys.Select(
                    key => new Column<IEnumerable<PlannedRun>>(key, point => point.First().Key.GetSweptValue(key))),
                new("runs", point => point.Sum(countCopies)),
                new("core_seconds", point => SumWork(point)),
            ],
            runs.GroupBy(run => run.Key.Point));
    }
}

/// <summary>The ended runs of a study, as its command analyses them.</summary>
/// <param name="Runs">The prepared form of <see cref="Experiment.Runs"/>.</param>
/// <param name="CanReplay">True if a repeated run gives the stored result, and the user can wait for it.</param>
internal sealed record StudyResults(
    ResultFolder Folder, IReadOnlyList<PlannedRun> Runs, LedgerVerdicts Ledgers, bool CanReplay, int Threads)
{
    public IReadOnlyList<ReplicationResult> Results => field ??= Folder.Results();

    public PointStatuses Statuses => field ??= new(Runs, Results);

    public ImmutableArray<ObservedPoint> Observe(IEnumerable<PlannedRun> runs, Legend legend) =>
        ObservedPoint.Collect(runs, Results, legend, Statuses);
}

/// <summary>Builds the content of a report from the rows of metrics.csv and summary.csv.</summary>
internal delegate ReportContent ContentBuilder(MetricTable table, IReadOnlyList<SummaryRow> summary);

/// <summary>A command's instructions for its report.</summary>
/// <param name="BuildContent">Builds the figures and the answer from metrics.csv and summary.csv.</param>
internal sealed record StudyAnalysis(ContentBuilder BuildContent)
{
    /// <summary>Tells the runs that the answer's setup describes. Default: all.</summary>
    public Func<PlannedRun, bool> IsDescribed { get; init; } = _ => true;

    /// <summary>The runs that a search added, and that the setup describes instead; null for none.</summary>
    public IReadOnlyList<PlannedRun>? FoundRuns { get; init; }

    /// <summary>A collector of means over the runs, filled before <see cref="BuildContent"/> is called.</summary>
    public RunMeans? Means { get; init; }

    /// <summary>Chooses the terminal's tables. By default they are those of the report and of its figures.</summary>
    public Func<ReportContent, OutcomeTables> BuildTables { get; init; } =
        content => content.Tables.With(OutcomeTables.FromFigures(content.Figures));

    /// <summary>Adds the command's own verdicts or title to the facts for the manifest and the page.</summary>
    public Func<ExperimentFacts, ExperimentFacts> AdjustFacts { get; init; } = facts => facts;

    /// <summary>The loads of the deployment that the answer is about; null if it has none.</summary>
    public DeploymentLoads? Loads { get; init; }

    /// <summary>True if the report shows an animation of an episode.</summary>
    public bool HasPlayer { get; init; }

    /// <summary>True if the content already reports the success of backdoors.</summary>
    public bool CoversBackdoors { get; init; }

    /// <summary>The designs whose variant removes a defence on purpose, so that no caveat is due.</summary>
    public IReadOnlySet<string> Controls { get; init; } = ImmutableHashSet<string>.Empty;

    /// <summary>True if failed runs are expected, and do not fail the command.</summary>
    public bool ToleratesFailures { get; init; }
}
