using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The result files of one replication of <c>run</c>, read without the program's own code.</summary>
internal sealed class RunFiles
{
    private readonly ILookup<(string, string), Row> _entries;
    private readonly ILookup<(int, int), Row> _devices;
    private readonly ILookup<(int, int), Row> _metrics;

    public RunFiles(string folder)
    {
        Row[] Read(string name) => File.Exists(Path.Combine(folder, name))
            ? [.. ResultFolderCheck.Rows(Path.Combine(folder, name)).Select(cells => new Row(name, cells))]
            : [];

        Keys = new StoredKeys(File.ReadAllText(Path.Combine(folder, "config.yaml")));
        Blocks = Read("blocks.csv");
        Entries = Read("entries.csv");

        // With pooled data only the server trains, so the metrics do not describe devices.
        Devices = Keys["scheme"] == "pooled" ? [] : Read("devices.csv");
        Verdicts = Read("verdicts.csv");
        Metrics = [.. Read("metrics.csv").Where(row => row.Has("task") && row.Has("episode") && row.Has("value"))];
        Sites = new SiteRoles(Keys, Read("site-loads.csv"));
        _entries = Entries.ToLookup(entry => entry.Place);
        _devices = Devices.ToLookup(device => device.Round);
        _metrics = Metrics.ToLookup(metric => metric.Round);
    }

    public StoredKeys Keys { get; }

    public SiteRoles Sites { get; }

    public Row[] Blocks { get; }

    public Row[] Entries { get; }

    public Row[] Devices { get; }

    public Row[] Verdicts { get; }

    /// <summary>The values of single episodes.</summary>
    public Row[] Metrics { get; }

    public bool IsTwoLayer => Keys["scheme"] is "two-layer" or "two-layer-capped";

    public bool IsFlChain => Keys["scheme"] is "flchain" or "flchain-edge";

    public bool HasChainOfSites => IsTwoLayer || IsFlChain || Keys["scheme"] == "crowdsensing";

    /// <summary>The blocks of reported episodes. A fast task runs on, unreported, until the others end.</summary>
    public IEnumerable<Row> ReportedBlocks => Blocks.Where(block => _metrics.Contains(GetRound(block)));

    public static bool IsLocal(Row block) => block["layer"] == "local";

    public static bool AreClose(double one, double other) => Math.Abs(one - other) <= 1e-7 * (1 + Math.Abs(one));

    public IEnumerable<Row> ListEntries(Row block) => _entries[block.Place];

    public IEnumerable<Row> ListDevices((int Task, int Episode) round) => _devices[round];

    public IEnumerable<Row> ListMetrics((int Task, int Episode) round) => _metrics[round];

    public Row? FindDevice((int Task, int Episode) round, int device) =>
        _devices[round].FirstOrDefault(row => row.ReadInt("device") == device);

    /// <summary>Returns the row of a node in the episode of a block; null for a site.</summary>
    public Row? FindNode(Row block, int node) => FindDevice(GetRound(block), node - Sites.Count);

    /// <summary>Returns a device's row of the episode before; null in the first.</summary>
    public Row? FindPrevious(Row device) =>
        FindDevice((device.Round.Task, device.Round.Episode - 1), device.ReadInt("device"));

    public double? FindMetric((int Task, int Episode) round, string name) =>
        _metrics[round].FirstOrDefault(row => row["metric"] == name)?.ReadNumber("value");

    /// <summary>Returns the episode of a block's first entry. The chain's name gives an empty one's task.</summary>
    public (int Task, int Episode) GetRound(Row block)
    {
        var task = Regex.Match(block["chain"], @"(?<=(task|blockfl)-)\d+");
        return ListEntries(block).FirstOrDefault()?.Round
            ?? (task.Success ? int.Parse(task.Value) : 0, block.ReadInt("episode"));
    }

    public double GetStartSeconds((int Task, int Episode) round) =>
        Enumerable.Range(1, round.Episode - 1).Sum(episode => FindMetric((round.Task, episode), "delay")!.Value);

    public string GetProtocol(bool isLocal)
    {
        if (IsTwoLayer)
        {
            return Keys[isLocal ? "two-layer.lmuc-consensus" : "gmuc.consensus"];
        }

        return Keys[$"{Keys["scheme"].Split('-')[0]}.consensus"];
    }

    /// <summary>Lists the entries of global blocks and of the local blocks that they anchor.</summary>
    public IEnumerable<Row> ListFinalEntries()
    {
        var anchored = Entries.Where(entry => entry["kind"] == "anchor").Select(entry => entry["payload_digest"]);
        var digests = anchored.ToHashSet();
        return Blocks.Where(block => !IsLocal(block) || digests.Contains(block["digest"])).SelectMany(ListEntries);
    }
}
