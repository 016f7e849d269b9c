namespace TwoLayerChainSim.Commands.Swarm.Twins;

/// <summary>
/// The enumeration of all Twins schedules for four replicas, one of which runs as two nodes (Bano et al., "Twins: BFT
/// systems made robust", OPODIS 2021).
/// </summary>
/// <remarks>
/// Twins imitates a Byzantine replica by two correct nodes, the twins, which share one identity. Each twin may talk to
/// different replicas, so together they can send conflicting messages.
/// A configuration fixes the leader of one view and a partition of the five nodes into the sides 0 and 1. A schedule is
/// an integer with one configuration per view, view 0 in the lowest bits.
/// </remarks>
internal static class TwinsSpace
{
    /// <summary>
    /// Nodes: 0 and 1 are the twins, which share the identity 0; 2, 3 and 4 are the identities 1, 2 and 3.
    /// </summary>
    public const int Nodes = 5;

    /// <summary>Number of replicas, in which the twins count as one.</summary>
    public const int Identities = 4;

    /// <summary>Configurations of one view: 4 leaders times 16 partitions.</summary>
    public const int Configurations = Identities * (1 << PartitionBits);

    /// <summary>The low 4 bits of a configuration give the sides of nodes 1 to 4. Node 0 is always on side 0.</summary>
    private const int PartitionBits = Nodes - 1;

    /// <summary>The partition bits, and above them 2 bits for the leader's identity.</summary>
    private const int BitsPerView = PartitionBits + 2;

    /// <summary>
    /// The 12 renamings, which permute the nodes 2 to 4 and may swap the twins. <c>Renamings[r][c]</c> is the
    /// configuration that c becomes under renaming r.
    /// </summary>
    private static readonly int[][] Renamings = [.. EnumerateRenamings()];

    /// <summary>
    /// Returns one schedule per class of schedules that differ only by a renaming: the smallest, comparing
    /// configurations from view 0 on.
    /// </summary>
    public static List<int> EnumerateSchedules(int views)
    {
        var schedules = new List<int>();
        var allRenamings = (1 << Renamings.Length) - 1;
        Extend(schedule: 0, view: 0, views, tiedRenamings: allRenamings, schedules);
        return schedules;
    }

    /// <summary>Returns the configuration of a view in a schedule.</summary>
    public static int GetConfiguration(int schedule, int view) =>
        (schedule >> (BitsPerView * view)) & (Configurations - 1);

    /// <summary>Returns the identity that leads in a configuration.</summary>
    public static int GetLeader(int configuration) => configuration >> PartitionBits;

    /// <summary>Returns true if two nodes are on the same side in a configuration.</summary>
    public static bool AreTogether(int configuration, int node, int other) =>
        GetSide(configuration, node) == GetSide(configuration, other);

    /// <summary>
    /// Extends a schedule whose views before <paramref name="view"/> are fixed, and adds the completed schedules to the
    /// list. It skips a configuration if a renaming turns the extended schedule into a smaller one, which represents
    /// the class instead.
    /// </summary>
    /// <param name="tiedRenamings">
    /// The bit set of the renamings that leave the fixed views unchanged. Any other renaming already makes those views
    /// larger, so only these can make the extended schedule smaller.
    /// </param>
    private static void Extend(int schedule, int view, int views, int tiedRenamings, List<int> schedules)
    {
        if (view == views)
        {
            schedules.Add(schedule);
            return;
        }

        for (var configuration = 0; configuration < Configurations; configuration++)
        {
            var isSmallest = true;
            var stillTied = 0;
            for (var renaming = 0; renaming < Renamings.Length && isSmallest; renaming++)
            {
                if ((tiedRenamings >> renaming & 1) != 0)
                {
                    var renamed = Renamings[renaming][configuration];
                    isSmallest = renamed >= configuration;
                    stillTied |= renamed == configuration ? 1 << renaming : 0;
                }
            }

            if (isSmallest)
            {
                Extend(schedule | (configuration << (BitsPerView * view)), view + 1, views, stillTied, schedules);
            }
        }
    }

    /// <summary>Returns 0 for a node on the side of node 0, and 1 for a node on the other side.</summary>
    private static int GetSide(int configuration, int node) => node == 0 ? 0 : (configuration >> (node - 1)) & 1;

    /// <summary>Combines the 6 orders of the nodes 2 to 4 with keeping or swapping the twins.</summary>
    private static IEnumerable<int[]> EnumerateRenamings()
    {
        int[][] twinOrders = [[0, 1], [1, 0]];
        int[][] otherNodeOrders = [[2, 3, 4], [2, 4, 3], [3, 2, 4], [3, 4, 2], [4, 2, 3], [4, 3, 2]];
        foreach (var twinOrder in twinOrders)
        {
            foreach (var otherNodeOrder in otherNodeOrders)
            {
                int[] names = [.. twinOrder, .. otherNodeOrder];
                yield return
                [
                    .. Enumerable.Range(0, Configurations).Select(configuration => Rename(configuration, names)),
                ];
            }
        }
    }

    /// <summary>Returns a configuration after each node is renamed to its entry in <paramref name="names"/>.</summary>
    private static int Rename(int configuration, int[] names)
    {
        var sides = 0;
        for (var node = 0; node < Nodes; node++)
        {
            sides |= GetSide(configuration, node) << names[node];
        }

        // Swap the sides if node 0 is now on side 1. Its bit is then always 0 and is not stored.
        sides = (sides & 1) == 0 ? sides : ~sides & ((1 << Nodes) - 1);
        var partition = sides >> 1;

        // The identity i > 0 is node i + 1. The twins' identity 0 never changes.
        var leader = GetLeader(configuration);
        var renamedLeader = leader == 0 ? 0 : names[leader + 1] - 1;
        return (renamedLeader << PartitionBits) | partition;
    }
}
