using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The time that the full devices need for early validation. They do not wait for the slowest phone:
/// each starts after its own training and handles every update when it arrives.
/// </summary>
/// <remarks>
/// A device's processor is a queue. The first job prepares the reference. Each update then adds one job: verify the
/// signature, run the check, and add the update to the cell's mean. The queues are evaluated after the last arrival,
/// from the recorded times.
/// </remarks>
internal sealed class IncrementalValidation(LocalRound round, QualityCheck check, string cellRule)
{
    private readonly Simulator _simulator = round.Episode.World.Simulator;
    private readonly Dictionary<int, SimTime> _readyAtByDevice = [];
    private readonly List<(LocalUpdate Update, SimTime At)> _arrivals = [];

    /// <summary>Records that a device can start now: it has trained or, as a substitute, has the updates.</summary>
    public void RecordReady(int device) => _readyAtByDevice[device] = _simulator.Now;

    /// <summary>Records that an update has reached all full devices now.</summary>
    public void RecordArrival(LocalUpdate update) => _arrivals.Add((update, _simulator.Now));

    /// <summary>Counts the energy of all full devices' validation, and waits until the slowest has finished.</summary>
    /// <param name="referenceAt">
    /// The time at which the devices had an uncorrupted reference from a MEC node, or knew that they would get none.
    /// </param>
    /// <param name="referenceOperations">
    /// The arithmetic operations with which a device tests that reference or, without one, trains its own.
    /// </param>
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
        var slowest = (Device: -1, DoneAt: _simulator.Now); // The device stays -1 if all have finished by now.
        foreach (var device in round.FullDevices)
        {
            var frequencyHz = episode.Participation.ConsensusHz(device);
            var doneAt = _readyAtByDevice.GetValueOrDefault(device, episode.StartedAt);
            foreach (var job in jobs)
            {
                doneAt = SimTime.Max(doneAt, job.ReleasedAt) + SimDuration.FromSeconds(job.Cycles / frequencyHz);
            }

            episode.Energy.Compute(device, totalCycles, frequencyHz, fullSpeedHz: episode.World.FrequencyHz(device));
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

        // The total cost of the check includes the reference, which is a job of its own.
        var operationsBefore = learning.ReferenceOperations(check);
        for (var count = 1; count <= _arrivals.Count; count++)
        {
            // Each update is charged the operations that it adds to the total. The cosine check needs the median of
            // all updates, so it cannot run before the last one, which is charged for all.
            var isCheckDeferred = check == QualityCheck.Cosine && count < _arrivals.Count;
            var operationsAfter = isCheckDeferred ? operationsBefore : learning.JudgingOperations(check, count);
            var (update, arrivedAt) = _arrivals[count - 1];
            var checkCycles = episode.Participation.Cycles(operationsAfter - operationsBefore);
            yield return (arrivedAt, checkCycles + episode.Processing.CountAveragingCycles(update, cellRule));
            operationsBefore = operationsAfter;
        }
    }
}
