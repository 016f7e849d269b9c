using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The time that the full devices (the voters of a local chain) need for validation in a measured environment. They do
/// not wait for the slowest phone: each starts after its own training and handles every update when it arrives.
/// </summary>
/// <remarks>
/// A device's processor is a queue. Its first job is to test or train the reference update of the quality check. Each
/// update then adds one job: verify the signature, run the check, and add the update to the cell's mean. The times are
/// collected while the updates travel, and the queues are evaluated after the last arrival.
/// </remarks>
internal sealed class IncrementalValidation(LocalRound round, QualityCheck check)
{
    private readonly Simulator _simulator = round.Episode.World.Simulator;
    private readonly Dictionary<int, SimTime> _trainedAtByDevice = [];
    private readonly List<(LocalUpdate Update, SimTime At)> _arrivals = [];

    /// <summary>Records that a device has finished its training now.</summary>
    public void RecordTrained(int device) => _trainedAtByDevice[device] = _simulator.Now;

    /// <summary>Records that an update has reached all full devices now.</summary>
    public void RecordArrival(LocalUpdate update) => _arrivals.Add((update, _simulator.Now));

    /// <summary>Counts the energy of all full devices' validation, and waits until the slowest has finished.</summary>
    /// <param name="referenceAt">The time at which the devices had a correct reference, or knew there is none.</param>
    /// <param name="referenceOperations">The arithmetic operations to test that reference or to train one.</param>
    public async Task Finish(SimTime referenceAt, double referenceOperations)
    {
        if (_arrivals.Count == 0)
        {
            return;
        }

        var episode = round.Episode;
        var referenceJob = (ReleasedAt: referenceAt, Cycles: episode.Participation.Cycles(referenceOperations));
        (SimTime ReleasedAt, double Cycles)[] jobs = [referenceJob, .. ListUpdateJobs()];
        var totalCycles = jobs.Sum(job => job.Cycles);
        var slowest = (Device: -1, DoneAt: _simulator.Now);
        foreach (var device in round.FullDevices)
        {
            var frequencyHz = episode.Participation.ConsensusHz(device);
            var doneAt = _trainedAtByDevice.GetValueOrDefault(device, episode.StartedAt);
            foreach (var job in jobs)
            {
                doneAt = SimTime.Max(doneAt, job.ReleasedAt) + SimDuration.FromSeconds(job.Cycles / frequencyHz);
            }

            episode.Energy.Compute(totalCycles, frequencyHz, episode.World.FrequencyHz(device));
            slowest = doneAt > slowest.DoneAt ? (device, doneAt) : slowest;
        }

        if (slowest.DoneAt > _simulator.Now)
        {
            await _simulator.Delay(slowest.DoneAt - _simulator.Now, EpisodeCauses.Judged(slowest.Device));
        }
    }

    /// <summary>Lists one job per update in order of arrival: its earliest start and its processor cycles.</summary>
    private IEnumerable<(SimTime ReleasedAt, double Cycles)> ListUpdateJobs()
    {
        var episode = round.Episode;
        var learning = episode.Task.Learning;
        var countedOperations = learning.ReferenceOperations(check);
        for (var count = 1; count <= _arrivals.Count; count++)
        {
            // An update's share of the check is the growth of its total cost. The cosine check compares with the
            // median of all updates, so all of it falls to the last one.
            var mustWait = check == QualityCheck.Cosine && count < _arrivals.Count;
            var totalOperations = mustWait ? countedOperations : learning.JudgingOperations(check, count);
            var (update, arrivedAt) = _arrivals[count - 1];
            var checkCycles = episode.Participation.Cycles(totalOperations - countedOperations);
            yield return (arrivedAt, checkCycles + episode.Processing.CountAveragingCycles(update));
            countedOperations = totalOperations;
        }
    }
}
