namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The names of nodes and chains in the player's narration.</summary>
internal static class NodeWords
{
    private const int MaxListed = 6;

    /// <summary>Returns "device 3", "devices 1 and 4", "devices 0 to 7", or the first numbers and a count.</summary>
    public static string List(string noun, IEnumerable<int> numbers)
    {
        int[] sorted = [.. numbers.Distinct().Order()];
        var isRange = sorted.Length > 2 && sorted[^1] - sorted[0] == sorted.Length - 1;
        var texts = sorted.Select(number => number.ToString(CultureInfo.InvariantCulture));
        var list = isRange ? $"{sorted[0]} to {sorted[^1]}" : Phrases.JoinFirst(texts, MaxListed);
        return sorted.Length == 1 ? $"{noun} {list}" : $"{noun}s {list}";
    }

    /// <summary>Lists sites by their numbers, and also by their names if the network has any.</summary>
    public static string ListSites(SimulatedWorld world, IEnumerable<int> sites)
    {
        if (world.Topology.Backbone.IsFullMesh)
        {
            return List("site", sites);
        }

        string[] names = [.. sites.Distinct().Order().Select(world.Topology.NumberSite)];
        return $"{(names.Length == 1 ? "site" : "sites")} {Phrases.JoinFirst(names, MaxListed)}";
    }

    /// <summary>Returns "device 3 (an attacker)" or "device 3 (honest)". The designs do not know which it is.</summary>
    public static string NameDevice(SimulatedWorld world, int device) =>
        $"device {device} ({(world.IsMalicious[device] ? "an attacker" : "honest")})";

    /// <summary>Returns "shard 1" for the ledger <c>gmuc-shard-1</c>, as result tables name it.</summary>
    public static string NameShard(string ledger) => $"shard {ledger[(ledger.LastIndexOf('-') + 1)..]}";
}
