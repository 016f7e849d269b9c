namespace TwoLayerChainSim.Model.Consensus.ProofOfWork;

/// <summary>The miners of a proof-of-work chain.</summary>
/// <param name="RatesHz">Each miner's rate in blocks per second; none is negative and at least one positive.</param>
/// <param name="Propagation">
/// Time that a block takes from its finder (first argument) to another miner (second).
/// </param>
/// <param name="Streams">One stream of random numbers for each miner.</param>
internal sealed record PowMiners(
    IReadOnlyList<double> RatesHz, Func<int, int, SimDuration> Propagation, IReadOnlyList<RandomStream> Streams)
{
    /// <summary>Tells whether a miner runs now, and until a block that it finds now has reached another.</summary>
    /// <remarks>
    /// A miner that is down finds no block. Only if no other could find one does its block end the race, which would
    /// otherwise never end. The caller then discards that block.
    /// </remarks>
    public Predicate<int> IsRunning { get; init; } = _ => true;

    public bool CanAnyMine => RatesHz.Where((rate, miner) => rate > 0 && IsRunning(miner)).Any();

    /// <summary>Counts the traffic of a block that a miner sends to the others.</summary>
    public Action<int> CountBlock { get; init; } = _ => { };
}

/// <summary>Result of one race for a block.</summary>
/// <param name="Winner">The miner that found its block first.</param>
/// <param name="Forks">
/// Miners that found a block of their own before the winner's reached them, in order of time.
/// </param>
/// <param name="Propagated">The time at which the winner's block had reached all miners, revealing any fork.</param>
internal sealed record PowAttempt(int Winner, SimTime Found, ImmutableArray<int> Forks, SimTime Propagated)
{
    /// <summary>
    /// True if another miner found a competing block. In BlockFL, such a miner does not acknowledge the winner's block.
    /// </summary>
    public bool IsForked => !Forks.IsEmpty;
}

/// <summary>
/// One race for a block: every miner starts when it is ready and finds a block after an exponential time; the first
/// block is sent to the others, and a miner that finds its own before it arrives makes a fork (Kim et al. 2020, steps 4
/// and 5).
/// </summary>
internal sealed class PowRace(Simulator simulator, PowMiners miners)
{
    /// <summary>Returns the label under which a miner's search time appears in explanations of delays.</summary>
    public static Cause CreateMiningCause(int miner) => new("miner {0} found a block", miner, With: "miner {0}");

    /// <summary>Runs one race, given each miner's start time. Several races may run concurrently.</summary>
    public async Task<PowAttempt> Run(IReadOnlyList<SimTime> ready)
    {
        var attempt = new Attempt(simulator, miners);
        attempt.Start(ready);
        await attempt.Ended;
        return attempt.Result;
    }

    private sealed class Attempt(Simulator simulator, PowMiners miners)
    {
        /// <summary>The time at which each miner would find a block if it kept mining.</summary>
        private readonly SimTime[] _findTimes = new SimTime[miners.RatesHz.Count];

        private readonly List<int> _forks = [];
        private int _winner;
        private SimTime _found;
        private int _pendingDeliveries;

        public Completion Ended { get; } = new(simulator);

        public PowAttempt Result => new(_winner, _found, [.. _forks], simulator.Now);

        public void Start(IReadOnlyList<SimTime> ready)
        {
            Require.That(miners.RatesHz.Any(rate => rate > 0), "no miner mines");
            for (var miner = 0; miner < _findTimes.Length; miner++)
            {
                _findTimes[miner] = DrawFindTime(miner, ready[miner]);
            }

            ScheduleFirstFinder();
        }

        /// <summary>The search is exponential with the miner's rate (Kim et al. 2020, Sec. III-B).</summary>
        private SimTime DrawFindTime(int miner, SimTime start)
        {
            var exponentialWithMean1 = miners.Streams[miner].NextExponential();
            var rate = miners.RatesHz[miner];
            return rate > 0 ? start + SimDuration.FromSeconds(exponentialWithMean1 / rate) : SimTime.MaxValue;
        }

        private void ScheduleFirstFinder()
        {
            _winner = Array.IndexOf(_findTimes, _findTimes.Min());
            Schedule(_findTimes[_winner], OnWon);
        }

        /// <summary>
        /// Sends the winner's block to the other miners, and schedules a fork for each that finds its own block first.
        /// </summary>
        private void OnWon()
        {
            if (!miners.IsRunning(_winner) && miners.CanAnyMine)
            {
                // The miner may be back in time for its next chance.
                _findTimes[_winner] = DrawFindTime(_winner, simulator.Now);
                ScheduleFirstFinder();
                return;
            }

            simulator.Causes?.Ended(CreateMiningCause(_winner));
            _found = simulator.Now;
            miners.CountBlock(_winner);
            _pendingDeliveries = _findTimes.Length - 1;
            Action onReceived = OnReceived; // One delegate serves all miners.
            for (var miner = 0; miner < _findTimes.Length; miner++)
            {
                if (miner == _winner)
                {
                    continue;
                }

                var arrival = simulator.Now + miners.Propagation(_winner, miner);
                if (_findTimes[miner] <= arrival)
                {
                    var rival = miner;
                    Schedule(_findTimes[rival], () => OnFork(rival));
                }

                Schedule(arrival, onReceived);
            }

            EndIfDelivered();
        }

        private void OnFork(int miner)
        {
            if (miners.IsRunning(miner))
            {
                simulator.Causes?.Ended(CreateMiningCause(miner));
                _forks.Add(miner);
            }
        }

        private void OnReceived()
        {
            simulator.Causes?.Ended(new Cause("the block of miner {0} reached the others", _winner));
            _pendingDeliveries--;
            EndIfDelivered();
        }

        private void EndIfDelivered()
        {
            if (_pendingDeliveries == 0)
            {
                Ended.Complete();
            }
        }

        private void Schedule(SimTime at, Action handler) => simulator.After(at - simulator.Now, handler);
    }
}

/// <summary>Result of a round of BlockFL's consensus.</summary>
/// <param name="Attempts">The races, the last of which was free of forks unless the limit was reached.</param>
/// <param name="IsDecided">False when the limit of attempts was reached.</param>
internal sealed record PowOutcome(ImmutableArray<PowAttempt> Attempts, bool IsDecided)
{
    /// <summary>The miner whose block was accepted; meaningful only if <see cref="IsDecided"/>.</summary>
    public int Winner => Attempts[^1].Winner;

    /// <summary>Number of races that ended in a fork.</summary>
    public int Forks => Attempts.Count(attempt => attempt.IsForked);

    /// <summary>The end time of the last race.</summary>
    public SimTime Finished => Attempts[^1].Propagated;
}

/// <summary>
/// One consensus round of BlockFL (Kim et al. 2020, step 5). After a fork, the round restarts from local training,
/// until all miners acknowledge one block.
/// </summary>
internal sealed class PowRound(PowRace race)
{
    /// <summary>Runs races until one has no fork or the limit is reached.</summary>
    /// <param name="prepare">
    /// Simulates the work before an attempt (numbered from 0), e.g. training, upload and cross-verification, and
    /// returns the start time of each miner.
    /// </param>
    /// <param name="attemptsMax">Maximum number of attempts.</param>
    public async Task<PowOutcome> Run(Func<int, Task<IReadOnlyList<SimTime>>> prepare, int attemptsMax = 1000)
    {
        var attempts = ImmutableArray.CreateBuilder<PowAttempt>();
        do
        {
            var startTimes = await prepare(attempts.Count);
            attempts.Add(await race.Run(startTimes));
        }
        while (attempts[^1].IsForked && attempts.Count < attemptsMax);
        return new PowOutcome(attempts.ToImmutable(), IsDecided: !attempts[^1].IsForked);
    }
}
