using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Papers.Games;

/// <summary>An item of the list <c>clients</c>: clients with equal or drawn works of training.</summary>
internal class ClientGroup
{
    public const int ClientsMost = 10_000;

    [Setting("Number of clients of this kind", "[P]", 1, ClientsMost)]
    public int Count { get; init; } = 1;

    [Setting("Training work mu in GHz min (1 GHz min is 6e10 cycles)", "arXiv:2202.10938 (10)", 0, 1e9)]
    public double TrainingGhzMin { get; init; } = 10;

    [Setting("Draw training work uniformly between training-ghz-min and this; 0 gives all clients training-ghz-min", "[P]", 0, 1e9)]
    public double TrainingToGhzMin { get; init; }

    /// <summary>The clients of a game one by one with their works of training; null after errors were reported.</summary>
    public static (GameFile Item, double Training)[]? Of(GameFile file)
    {
        var clients = new List<(GameFile, double)>();
        foreach (var (index, item) in file.Clients.Index())
        {
            var group = (ClientGroup)item.Record;
            var (low, high) = (group.TrainingGhzMin, group.TrainingToGhzMin);
            if (high != 0 && high < low)
            {
                item.Refuse(FormattableString.Invariant($"0, or at least training-ghz-min = {low}"), "training-to-ghz-min");
            }

            var draws = new RandomStreams(file.Game.Seed, 0).Stream("client-work", index);
            clients.AddRange(Enumerable.Range(0, group.Count)
                .Select(_ => (item, high == 0 ? low : low + ((high - low) * draws.NextDouble()))));
        }

        if (clients.Count > ClientsMost)
        {
            file.Diagnostics.Error(file.Origin, "clients", $"found {clients.Count} clients", $"at most {ClientsMost} in sum");
        }

        return file.Diagnostics.HasErrors ? null : [.. clients];
    }

    /// <summary>Rows that differ in the number of the client alone, one below the other, as one row for people.</summary>
    /// <param name="table">A table whose first column is the number of the client.</param>
    public static ResultTable Merged(ResultTable table)
    {
        var rows = ImmutableArray.CreateBuilder<ImmutableArray<ResultCell>>();
        for (var first = 0; first < table.Rows.Length;)
        {
            var last = first;
            while (last + 1 < table.Rows.Length && table.Rows[last + 1].Skip(1).SequenceEqual(table.Rows[first].Skip(1)))
            {
                last++;
            }

            rows.Add(table.Rows[first].SetItem(0, first == last ? $"{first + 1}" : $"{first + 1}-{last + 1}"));
            first = last + 1;
        }

        return table with { Rows = rows.DrainToImmutable() };
    }
}
