namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The totals of a chain with background transactions, from the start of its run to some moment.</summary>
internal sealed record ChainCounters
{
    /// <summary>The outcomes of its entries, among which a relayed transaction is a new one.</summary>
    public TransactionCounts Entries { get; init; }

    /// <summary>The entries that have joined its queue.</summary>
    public long Queued { get; init; }

    /// <summary>The relayed transactions that are on their way to it.</summary>
    public long RelaysInTransit { get; init; }

    /// <summary>The blocks that were stored or lost.</summary>
    public long Blocks { get; init; }

    /// <summary>The blocks that had no room for all waiting entries.</summary>
    public long FullBlocks { get; init; }

    /// <summary>The blocks that each <see cref="BlockClosing"/> has closed.</summary>
    public ImmutableArray<long> Closings { get; init; } = [.. Enum.GetValues<BlockClosing>().Select(_ => 0L)];

    public long FailedLeaders { get; init; }

    /// <summary>The time of the votes that faults have made slow.</summary>
    public double DisturbedSeconds { get; init; }

    /// <summary>The time at which the latest block was stored.</summary>
    public double StoredAtSeconds { get; init; }

    /// <summary>The time that the leaders' links need for the blocks, without any other traffic.</summary>
    public double SendingSeconds { get; init; }

    /// <summary>The time of the busiest member for messages and storage.</summary>
    public double OverheadSeconds { get; init; }
}

/// <summary>The work of a chain between two moments.</summary>
internal sealed record ChainPeriod(ChainCounters Start, ChainCounters End)
{
    private const double MinFullShare = 0.9;

    /// <summary>The share of a link from which a backlog needs hundreds of episodes to settle, if it does.</summary>
    private const double MaxLinkShare = 0.98;

    public TransactionCounts Entries => End.Entries.Subtract(Start.Entries);

    public long Blocks => End.Blocks - Start.Blocks;

    public long FullBlocks => End.FullBlocks - Start.FullBlocks;

    /// <summary>The time between the last blocks before the two moments, which covers only whole blocks.</summary>
    public double Seconds => End.StoredAtSeconds - Start.StoredAtSeconds;

    /// <summary>The stored entries per second.</summary>
    public double Rate => Seconds > 0 ? Entries.Committed / Seconds : 0;

    /// <summary>The share of the new entries by which the backlog has grown.</summary>
    public double Deficit => 1 - ((double)Entries.Committed / (End.Queued - Start.Queued));

    /// <summary>True if the queue hardly ever emptied, so that the blocks cannot grow any further.</summary>
    public bool IsSaturated => FullBlocks >= MinFullShare * Blocks;

    /// <summary>The share of the time that the leaders' links have needed for the blocks.</summary>
    public double SendingShare => (End.SendingSeconds - Start.SendingSeconds) / Seconds;

    /// <summary>True if the backlog has grown, and the arrivals need nearly all the time of one link.</summary>
    /// <remarks>A share above 1 shows leaders that send at the same time, each on its own link.</remarks>
    public bool FillsLink => IsSaturated && Deficit > 0 && SendingShare <= 1
        && SendingShare / (1 - Deficit) >= MaxLinkShare;

    public double DisturbedShare => (End.DisturbedSeconds - Start.DisturbedSeconds) / Seconds;

    public bool HasFailedLeaders => End.FailedLeaders > Start.FailedLeaders;

    public long CountBlocks(BlockClosing limit) => End.Closings[(int)limit] - Start.Closings[(int)limit];
}
