namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>A fault <c>partition</c> with the sites on its chosen side.</summary>
internal sealed record SitePartition(FaultSpec Fault, IReadOnlySet<int> Chosen)
{
    public bool Separates(int site, int other) => Chosen.Contains(site) != Chosen.Contains(other);

    /// <summary>Returns true if the messages from the other side still reach a site.</summary>
    public bool LetsReceive(int site) => Fault.OneWay && Chosen.Contains(site);
}

/// <summary>The partitions of a run's sites, and the side that goes on during each of them.</summary>
/// <param name="groups">The sites that exchange messages. Each site is in at most one group.</param>
/// <param name="validators">The sites that vote; empty if all do.</param>
internal sealed class SitePartitions(
    ImmutableArray<SitePartition> partitions, ImmutableArray<ImmutableArray<int>> groups, IReadOnlySet<int> validators)
{
    /// <summary>For each set of active partitions that has occurred, the result of <see cref="FindCentres"/>.</summary>
    private readonly Dictionary<string, Dictionary<int, int>> _centres = [];

    /// <summary>The share of its chain's stake that each site has; empty if all votes count the same.</summary>
    private readonly Dictionary<int, double> _stakes = [];

    public static SitePartitions None { get; } = new([], [], new HashSet<int>());

    /// <summary>The faults that separate any two sites of one group.</summary>
    public ImmutableArray<FaultSpec> Faults { get; } =
    [
        .. from partition in partitions
           where groups.Any(sites => sites.Any(site => partition.Separates(site, sites[0])))
           select partition.Fault,
    ];

    /// <summary>Notes the stake of a site, which then counts in place of its vote.</summary>
    public void Weigh(int site, double stake)
    {
        if (!partitions.IsEmpty)
        {
            _stakes[site] = stake;
            _centres.Clear();
        }
    }

    /// <summary>Lists the active partitions between a site and its server or, without one, the main side.</summary>
    public SitePartition[] ListObstacles(int site, int? server, Func<FaultSpec, bool> isActive)
    {
        SitePartition[] active = [.. partitions.Where(partition => isActive(partition.Fault))];
        if (active.Length == 0)
        {
            return [];
        }

        var centre = server ?? FindCentres(active).GetValueOrDefault(site, site);
        return Array.FindAll(active, partition => partition.Separates(site, centre));
    }

    /// <summary>Returns, for each site, one on the side of its group with the most votes, and then sites.</summary>
    private Dictionary<int, int> FindCentres(SitePartition[] active)
    {
        var key = string.Join(' ', active.Select(partition => partitions.IndexOf(partition)));
        if (_centres.TryGetValue(key, out var centres))
        {
            return centres;
        }

        string NameSide(int site) =>
            string.Concat(active.Select(partition => partition.Chosen.Contains(site) ? '1' : '0'));

        _centres[key] = centres = [];
        foreach (var sites in groups)
        {
            var mainSide = sites.GroupBy(NameSide).MaxBy(
                side => (side.Sum(_stakes.GetValueOrDefault), side.Count(validators.Contains), side.Count()))!;
            foreach (var site in sites)
            {
                centres[site] = mainSide.First();
            }
        }

        return centres;
    }
}
