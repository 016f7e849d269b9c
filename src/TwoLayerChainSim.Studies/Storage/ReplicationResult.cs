using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage.Ledger;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The result of one planned run: its measurements, or the reason why it has none.</summary>
internal sealed record ReplicationResult
{
    private Func<IReadOnlyList<Measurement>> _readMeasurements;

    private ReplicationResult(RunKey run, IReadOnlyList<Measurement> measurements, RunOutcome outcome)
    {
        Run = run;
        _readMeasurements = () => measurements;
        Outcome = outcome;
    }

    public RunKey Run { get; init; }

    /// <summary>The measurements; none for a censored run, so that no metric mixes finished and broken runs.</summary>
    /// <remarks>Each access may read them from the journal again.</remarks>
    public IReadOnlyList<Measurement> Measurements => _readMeasurements();

    public RunOutcome Outcome { get; init; }

    public bool IsFinished => Outcome.Status == RunStatus.Finished;

    /// <summary>False if the study was stopped before this run.</summary>
    public bool HasEnded => Outcome.Status != RunStatus.Unfinished;

    /// <summary>The final state of each ledger.</summary>
    public IReadOnlyList<ChainVerdict> Ledgers { get; init; } = [];

    /// <summary>
    /// Number of blocks whose content a malicious coalition chose, without breaking safety or liveness.
    /// </summary>
    public int Captured { get; init; }

    /// <summary>The duration of each episode in seconds. Only the command <c>plan</c> keeps them.</summary>
    public ImmutableArray<double> Delays { get; init; } = [];

    /// <summary>The attacks and defences that acted; null if the run failed or an earlier release made it.</summary>
    public RunActivity? Activity { get; init; }

    /// <summary>The loads of the links and sites; null if the run did not record them.</summary>
    public NetworkLoads? Loads { get; init; }

    /// <summary>Reads the run's compressed rows of devices.csv; null if it has none.</summary>
    public Func<byte[]>? ReadDevices { get; init; }

    /// <summary>The run's blocks and their entries; null if it did not record them.</summary>
    public Lazy<RecordedLedger>? RecordedLedger { get; init; }

    /// <summary>What the user's rules printed, even if the run failed; null for nothing.</summary>
    public string? Printed { get; init; }

    /// <summary>A remark for the user, such as that a mobility trace moved no device; empty if there is none.</summary>
    public string Remark { get; init; } = string.Empty;

    /// <summary>Creates the result of a run that reached its end.</summary>
    /// <param name="measurements">Its measurements, one for each metric, episode and task.</param>
    public static ReplicationResult Finished(RunKey run, IReadOnlyList<Measurement> measurements) =>
        new(run, [.. measurements], RunOutcome.Finished);

    /// <summary>Creates the result of a run without measurements.</summary>
    public static ReplicationResult Censored(RunKey run, RunOutcome outcome)
    {
        Require.That(outcome.Reason is { Length: > 0 }, "a censored run needs a reason");
        return new ReplicationResult(run, [], outcome);
    }

    /// <summary>Creates the result of a run that threw an exception. The reason names the run and the error.</summary>
    public static ReplicationResult Failed(RunKey run, Exception exception)
    {
        var swept = string.Concat(run.Swept.Select(value => $"{value}, "));
        var name = $"{run.Scenario}, {run.Scheme}, {swept}replication {run.Replication}, seed {run.Seed}";
        return Censored(run, new RunOutcome(RunStatus.Failed, $"{name}: {LocalPaths.Shorten(exception.Message)}"));
    }

    /// <summary>Returns true if an exception ends only its own run, and false if it must end the whole study.</summary>
    public static bool EndsOnlyItsRun(Exception exception) =>
        exception is not (OperationCanceledException or ResultFolderException) && !MemoryShortage.IsCauseOf(exception);

    public ReplicationResult WithConfiguration(string configuration) =>
        Run.Configuration == configuration ? this : this with { Run = Run with { Configuration = configuration } };

    /// <summary>Returns a copy with only the measurements of the selected metrics.</summary>
    public ReplicationResult KeepMetrics(Func<Metric, bool> isKept) =>
        WithMeasurements([.. Measurements.Where(measurement => isKept(measurement.Metric))]);

    public ReplicationResult WithMeasurements(Measurement[] others) => this with { _readMeasurements = () => others };

    /// <summary>Returns a copy that reads its measurements and devices from the journal on demand.</summary>
    public ReplicationResult OnDisk(Func<ReplicationResult> read) => this with
    {
        _readMeasurements = () => read().Measurements,
        ReadDevices = ReadDevices is null ? null : () => read().ReadDevices!(),
    };

    /// <summary>
    /// Returns the run's rows of metrics.csv. They include <see cref="Metrics.Completed"/>, which is 1 for a finished
    /// run and 0 for a censored one.
    /// </summary>
    public IEnumerable<MetricRow> Rows() => CreateRows(Measurements);

    private IEnumerable<MetricRow> CreateRows(IEnumerable<Measurement> measurements) =>
        measurements
            .Append(new Measurement(Metrics.Completed, IsFinished ? 1 : 0))
            .Select(measurement => new MetricRow(Run, measurement));
}
