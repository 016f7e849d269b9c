using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// An item of a game file's list <c>clients</c>: a number of clients whose training work is equal or drawn at random.
/// </summary>
internal class ClientGroup
{
    public const int MaxClients = 10_000;

    [Setting("Number of clients of this kind", "[P]", 1, MaxClients)]
    public int Count { get; init; } = 1;

    [Setting("Training work mu in GHz min (1 GHz min is 6e10 cycles)", "arXiv:2202.10938 (10)", 0, 1e9)]
    public double TrainingGhzMin { get; init; } = 10;

    [Setting(
        "Draw training work uniformly between training-ghz-min and this; 0 gives all clients training-ghz-min", "[P]",
        0, 1e9)]
    public double TrainingToGhzMin { get; init; }

    /// <summary>
    /// Expands all groups of a game file into single clients, each with its list item and its training work. Returns
    /// null after reporting errors.
    /// </summary>
    public static (GameFile Item, double Training)[]? Expand(GameFile file)
    {
        var clients = new List<(GameFile, double)>();
        foreach (var (index, item) in file.Clients.Index())
        {
            var group = (ClientGroup)item.Record;
            var (low, high) = (group.TrainingGhzMin, group.TrainingToGhzMin);
            if (high != 0 && high < low)
            {
                item.Reject(
                    allowed: FormattableString.Invariant($"0, or at least training-ghz-min = {low}"),
                    "training-to-ghz-min");
            }

            var draws = new RandomStreams(file.Game.Seed, replication: 0).Stream("client-work", index);
            double DrawTraining() => high == 0 ? low : low + ((high - low) * draws.NextDouble());
            clients.AddRange(Enumerable.Range(0, group.Count).Select(_ => (item, DrawTraining())));
        }

        if (clients.Count > MaxClients)
        {
            file.Diagnostics.Error(
                file.Origin, "clients", $"found {clients.Count} clients", $"at most {MaxClients} in sum");
        }

        return file.Diagnostics.HasErrors ? null : [.. clients];
    }

    /// <summary>
    /// Merges consecutive rows that differ only in the client number into one row with a range of numbers.
    /// </summary>
    /// <param name="table">A table whose first column is the number of the client.</param>
    public static ResultTable MergeEqualRows(ResultTable table)
    {
        var rows = ImmutableArray.CreateBuilder<ImmutableArray<ResultCell>>();
        for (var first = 0; first < table.Rows.Length;)
        {
            var last = first;
            while (last + 1 < table.Rows.Length
                && table.Rows[last + 1].Skip(1).SequenceEqual(table.Rows[first].Skip(1)))
            {
                last++;
            }

            rows.Add(table.Rows[first].SetItem(0, first == last ? $"{first + 1}" : $"{first + 1}-{last + 1}"));
            first = last + 1;
        }

        return table with { Rows = rows.DrainToImmutable() };
    }
}
