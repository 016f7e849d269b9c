using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The finished runs that several studies of one process share. The oldest ones give way.</summary>
/// <param name="capacity">The most measurements and ledgers to keep. The default takes about 20 MB.</param>
internal sealed class RunCache(int capacity = 400_000)
{
    private readonly OrderedDictionary<object, ReplicationResult> _results = [];
    private readonly Lock _gate = new();
    private int _size;

    public ReplicationResult? Find(PlannedRun run)
    {
        lock (_gate)
        {
            return _results.TryGetValue(Identify(run), out var result) ? result with { Run = run.Key } : null;
        }
    }

    public void Add(PlannedRun run, ReplicationResult result)
    {
        // A user's code may change while the settings stay the same.
        var isReusable = result.IsFinished && run.Trials is null && !run.Scenario.Settings.HasOwnCode;
        lock (_gate)
        {
            _size += isReusable && _results.TryAdd(Identify(run), result) ? Weigh(result) : 0;
            while (_size > capacity)
            {
                _size -= Weigh(_results.GetAt(0).Value);
                _results.RemoveAt(0);
            }
        }
    }

    private static int Weigh(ReplicationResult result) => result.Measurements.Count + result.Ledgers.Count;

    private static object Identify(PlannedRun run) =>
        (EqualRuns.Identify(run), run.Scenario.Settings.Episodes, run.WarmUpEpisodes, run.TrainsOnlyForTimes);
}
