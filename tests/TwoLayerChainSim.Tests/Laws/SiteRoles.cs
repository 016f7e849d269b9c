using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The shards, validators and faulty sites of a run, from config.yaml and site-loads.csv.</summary>
internal sealed class SiteRoles(StoredKeys keys, Row[] loads)
{
    public int Count { get; } = int.Parse(keys["network.mec-nodes"]);

    /// <summary>The faults of sites. The questions of the laws always list their victims.</summary>
    public SiteFault[] Faults { get; } =
        [.. Regex.Matches(keys["faults"], @"\{[^}]+nodes: \[[^}]+\}").Select(match => new SiteFault(match.Value))];

    /// <summary>True if a site may fail in the middle of an episode: at a time, or by another task's count.</summary>
    public bool HasOutagesWithinEpisodes => keys["faults"].Contains("-down", StringComparison.Ordinal)
        && (keys["faults"].Contains("start:", StringComparison.Ordinal) || keys["load.tasks"] is not ("0" or "1"));

    /// <summary>Lists the victims of faults, with the leaf of a <see cref="RingNetwork"/> whose link is cut.</summary>
    public IEnumerable<int> ListVictims()
    {
        var listed = Faults.SelectMany(fault => fault.Sites);
        var isLeafCut = keys["faults"].Contains($"between: [{Count - 2}, {Count - 1}]", StringComparison.Ordinal);
        return isLeafCut ? listed.Append(Count - 1) : listed;
    }

    public int[] ListSites(string chain)
    {
        var shard = Regex.Match(chain, @"(?<=shard-)\d+");
        var sites = loads.Where(site => !shard.Success || site["shard"].Split(' ').Contains(shard.Value));
        return [.. sites.Select(site => site.ReadInt("site"))];
    }

    public int[] ListValidators(string chain)
    {
        var sites = ListSites(chain);
        if (keys["scheme"] == "crowdsensing" || !int.TryParse(keys["gmuc.validators"], out var validators))
        {
            return sites;
        }

        return [.. Enumerable.Range(0, validators).Select(rank => sites[rank * sites.Length / validators]).Distinct()];
    }
}

/// <summary>A fault of listed sites, as config.yaml writes it.</summary>
internal sealed class SiteFault(string yaml)
{
    public string Kind { get; } = Regex.Match(yaml, "(?<=kind: )[a-z-]+").Value;

    public int[] Sites { get; } = [.. Regex.Match(yaml, @"(?<=nodes: \[)[^]]+").Value.Split(',').Select(int.Parse)];

    public bool Lasts => Find("to-episode") is null && Find("stop") is null;

    public bool Lies => Kind is not ("mec-down" or "crash" or "silent" or "partition");

    public bool IsActive(int episode, double seconds) =>
        episode >= (Find("from-episode") ?? 0) && episode <= (Find("to-episode") ?? int.MaxValue)
        && seconds >= (Find("start") ?? 0) && seconds < (Find("stop") ?? double.MaxValue) - 1e-9;

    private double? Find(string name) =>
        Regex.Match(yaml, $@"(?<={name}: )[\d.]+") is { Success: true } number ? double.Parse(number.Value) : null;
}
