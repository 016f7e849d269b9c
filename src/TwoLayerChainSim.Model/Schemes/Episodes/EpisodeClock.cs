using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The clock that divides an episode's duration into stages.</summary>
/// <remarks>
/// Cells pass through the stages at different times. A stage is therefore counted from the moment when the last cell
/// finished the earlier stages until the last cell finishes this one. So the durations add up to the episode's length.
/// </remarks>
public sealed class EpisodeClock(Simulator simulator)
{
    private readonly SimTime _start = simulator.Now;

    /// <summary>For each stage, the latest time at which a device or node finished it.</summary>
    private readonly SimTime[] _ends = new SimTime[Enum.GetValues<Stage>().Length];

    /// <summary>The time of the latest restart, or the episode's start if there was none.</summary>
    private SimTime _attemptStart = simulator.Now;

    /// <summary>For each stage, the time that <see cref="Count"/> has assigned to it.</summary>
    private readonly SimDuration[] _counted = new SimDuration[Enum.GetValues<Stage>().Length];
    private SimTime _countedUntil = simulator.Now;

    /// <summary>The index of the last stage whose end is fixed; -1 if none is.</summary>
    private int _lastClosedStage = -1;

    /// <summary>The time at which the last update left an uplink; null if no updates are copied to voters.</summary>
    private SimTime? _uplinksEnd;

    /// <summary>True once the episode is over. Some of its transfers may still be waiting.</summary>
    internal bool HasEnded { get; set; }

    /// <summary>Null unless an episode under a load is being explained.</summary>
    internal StageCauses? Causes { get; init; }

    /// <summary>Counts a wait before the episode's start as part of its training.</summary>
    internal void AddWaitSince(SimTime since) => _counted[(int)Stage.Train] += _start - since;

    /// <summary>Records that a device or node has finished <paramref name="stage"/> now.</summary>
    public void Finish(Stage stage)
    {
        Causes?.Finish(stage);
        Finish(stage, simulator.Now);
    }

    /// <summary>Records that a device or node finishes <paramref name="stage"/> at a given time.</summary>
    public void Finish(Stage stage, SimTime at)
    {
        if ((int)stage > _lastClosedStage)
        {
            _ends[(int)stage] = SimTime.Max(_ends[(int)stage], at);
        }
    }

    /// <summary>Records the time from which a cell's upload stage only copied updates to its voters.</summary>
    internal void FinishUplink(SimTime at) => _uplinksEnd = SimTime.Max(_uplinksEnd ?? at, at);

    /// <summary>
    /// Assigns the time since the previous call to a stage. It serves schemes whose stages recur within an episode.
    /// </summary>
    internal void Count(Stage stage, SimTime until)
    {
        until = SimTime.Max(until, _countedUntil);
        _counted[(int)stage] += until - _countedUntil;
        _countedUntil = until;
    }

    /// <summary>
    /// Fixes the ends of all stages up to <paramref name="last"/>, so that stragglers no longer extend them.
    /// </summary>
    public void Close(Stage last) => _lastClosedStage = (int)last;

    /// <summary>
    /// Starts the stages again, as after a fork of a mined chain. All uncounted time is reported as
    /// <see cref="DelayParts.Restarts"/>.
    /// </summary>
    public void Restart()
    {
        Array.Clear(_ends);
        _attemptStart = simulator.Now;
    }

    /// <summary>Returns the latest time at which a device or node finished a stage; null if none did.</summary>
    internal SimTime? FindEnd(Stage stage) => _ends[(int)stage] > _start ? _ends[(int)stage] : null;

    /// <summary>Returns the duration of each stage so far.</summary>
    public DelayParts Parts()
    {
        var parts = new SimDuration[_ends.Length];
        var previousEnd = SimTime.Max(_attemptStart, _countedUntil);
        for (var stage = 0; stage < parts.Length; stage++)
        {
            var end = SimTime.Max(previousEnd, _ends[stage]);
            parts[stage] = _counted[stage] + (end - previousEnd);
            previousEnd = end;
        }

        SimDuration GetPart(Stage stage) => parts[(int)stage];
        return new DelayParts(
            Collect: GetPart(Stage.Collect),
            Train: GetPart(Stage.Train),
            Upload: GetPart(Stage.Upload),
            LocalChain: GetPart(Stage.LocalChain),
            CrossChain: GetPart(Stage.CrossChain),
            Recovery: GetPart(Stage.Recovery) + GetPart(Stage.SecondDownload),
            GlobalChain: GetPart(Stage.GlobalChain),
            Download: GetPart(Stage.Download),
            Restarts: SimTime.Max(_attemptStart, _countedUntil) - _countedUntil)
        {
            Scoring = GetPart(Stage.Score),
            ToVoters = MeasureCopying(upload: GetPart(Stage.Upload)),
        };
    }

    private SimDuration MeasureCopying(SimDuration upload)
    {
        if (_uplinksEnd is not { } start)
        {
            return SimDuration.Zero;
        }

        // Copies that are sent while a device still trains delay nothing.
        var copying = SimTime.Max(start, _ends[(int)Stage.Upload]) - start;
        return copying < upload ? copying : upload;
    }
}
