using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Commands.Swarm.Shrinking;

/// <summary>The minimizer of a failing record.</summary>
/// <remarks>
/// It first removes replicas, heights, faults and partitions, and simplifies links and numbers. It then lists the
/// randomly drawn message faults explicitly and removes as many as possible (ddmin: Zeller and Hildebrandt, IEEE TSE
/// 28(2), 2002), or replaces several with one partition. A candidate is kept only if it fails with the same signature,
/// i.e. violates the same rule.
/// </remarks>
/// <param name="optionsOf">
/// Returns the options with which to run a record, e.g. with a planted bug in the protocol; null for the defaults.
/// </param>
/// <param name="runsMax">Maximum number of runs, at least 1.</param>
internal sealed class RecordShrinker(Func<SwarmRecord, SwarmRunOptions>? optionsOf = null, int runsMax = 10_000)
{
    /// <summary>Maximum number of simulated events over all runs of a search: about a minute of computing.</summary>
    private const long EventsMax = 150_000_000;

    private readonly int _runsMax = runsMax;

    /// <summary>Returns the smallest record found that fails in the same way.</summary>
    /// <exception cref="ArgumentException">The record does not fail.</exception>
    public ShrunkRecord Shrink(SwarmRecord record)
    {
        var result = Run(record, listMessageFaults: true);
        if (result.IsAsExpected)
        {
            throw new ArgumentException($"the record does not fail: {result.Verdict}", nameof(record));
        }

        var search = new Search(this, record, result);
        search.Simplify();

        // Listed message faults, unlike randomly drawn ones, can be removed one by one in the second pass.
        search.ListDrawnMessageFaults();
        search.Simplify();
        return new ShrunkRecord(search.Best, search.Result, search.Runs);
    }

    /// <summary>Runs a record.</summary>
    /// <param name="listMessageFaults">True to list all dropped, held and duplicated messages in the result.</param>
    private SwarmResult Run(SwarmRecord record, bool listMessageFaults, ICommitteeObserver? observer = null)
    {
        var options = optionsOf?.Invoke(record) ?? new SwarmRunOptions();
        return SwarmRunner.Run(record, options with { ListMessageFaults = listMessageFaults, Observer = observer });
    }

    private sealed class Search(RecordShrinker shrinker, SwarmRecord record, SwarmResult result)
    {
        private readonly string _signature = result.Signature;
        private readonly int _runsMax = shrinker._runsMax;
        private long _events;

        public SwarmRecord Best { get; private set; } = record;

        public SwarmResult Result { get; private set; } = result;

        /// <summary>The number of runs so far. It starts at 1, because the original record has been run.</summary>
        public int Runs { get; private set; } = 1;

        /// <summary>True if the search has reached its limit on runs or on simulated events.</summary>
        private bool IsBudgetSpent => Runs >= _runsMax || _events >= EventsMax;

        /// <summary>Applies all shrinking steps until none succeeds or the budget is spent.</summary>
        public void Simplify()
        {
            SwarmRecord before;
            do
            {
                before = Best;
                ApplyGreedily(SmallerRecords.GenerateCandidates);
                RemoveItems(Best.Partitions, (best, partitions) => best with { Partitions = partitions });
                RemoveItems(Best.Faults, (best, replicaFaults) => best with { Faults = replicaFaults });

                RemoveItems(Best.MessageFaults, (best, messageFaults) => best with { MessageFaults = messageFaults });
                ApplyGreedily(ReplaceDropsWithPartitions);

                ApplyGreedily(SimplerRecords.GenerateCandidates);
            }
            while (Best != before && !IsBudgetSpent);
        }

        /// <summary>Replaces the random message faults with an explicit list of those that were drawn.</summary>
        public void ListDrawnMessageFaults()
        {
            var resultWithFaults = shrinker.Run(Best, listMessageFaults: true);
            Runs++;

            var recordWithListedFaults = SwarmRunner.Freeze(Best, resultWithFaults);
            TryAccept(recordWithListedFaults);
        }

        /// <summary>Runs a candidate, and keeps it as the best record if it fails with the same signature.</summary>
        private bool TryAccept(SwarmRecord candidate)
        {
            if (IsBudgetSpent || candidate == Best || SwarmRecordRules.FindProblems(candidate).Any())
            {
                return false;
            }

            Runs++;
            var tried = shrinker.Run(candidate, listMessageFaults: false);
            _events += tried.Events;
            if (tried.IsAsExpected || tried.Signature != _signature)
            {
                return false;
            }

            Best = candidate;
            Result = tried;
            return true;
        }

        /// <summary>
        /// Returns candidates in which one partition replaces several dropped messages. A single fault is easier to
        /// understand. The record is run once more to learn when the messages were sent.
        /// </summary>
        private IEnumerable<SwarmRecord> ReplaceDropsWithPartitions(SwarmRecord record)
        {
            if (record.MessageFaults.Length < 2)
            {
                return [];
            }

            var times = new SendTimes(record.Replicas);
            shrinker.Run(record, listMessageFaults: false, observer: times);
            Runs++;
            return PartitionsForDrops.GenerateCandidates(record, times);
        }

        /// <summary>
        /// Accepts the first candidate that fails in the same way, and repeats from it until none does.
        /// </summary>
        private void ApplyGreedily(Func<SwarmRecord, IEnumerable<SwarmRecord>> generateCandidates)
        {
            bool hasImproved;
            do
            {
                hasImproved = generateCandidates(Best).Any(TryAccept);
            }
            while (hasImproved);
        }

        /// <summary>
        /// Removes as many items from a list of the best record as possible. It tries chunks from the end to the start,
        /// and halves the chunk size down to single items.
        /// </summary>
        /// <param name="replace">Returns a record with the list replaced by a shorter one.</param>
        private void RemoveItems<T>(ImmutableArray<T> items, Func<SwarmRecord, ImmutableArray<T>, SwarmRecord> replace)
        {
            for (var chunkSize = items.Length; chunkSize > 0; chunkSize /= 2)
            {
                for (var end = items.Length; end > 0; end -= chunkSize)
                {
                    // Near the start of the list, the chunk keeps its size and may overlap the one tried before.
                    var start = Math.Max(0, end - chunkSize);
                    var fewer = items.RemoveRange(start, Math.Min(chunkSize, items.Length - start));
                    if (fewer.Length < items.Length && TryAccept(replace(Best, fewer)))
                    {
                        items = fewer;
                    }
                }
            }
        }
    }
}

/// <summary>A minimized record that fails in the same way as the original.</summary>
/// <param name="Runs">Number of runs that the search took.</param>
internal sealed record ShrunkRecord(SwarmRecord Record, SwarmResult Result, int Runs)
{
    /// <summary>
    /// Number of injected faults that remain: faulty replicas, partitions, and dropped, held or duplicated messages.
    /// </summary>
    public int FaultCount => Record.Faults.Length + Record.Partitions.Length + Record.MessageFaults.Length;
}
