using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The result files of one replication of <c>run</c>, read without the program's own code.</summary>
internal sealed class RunFiles
{
    private readonly ILookup<(string, string), Row> _entries;
    private readonly ILookup<(int, int), Row> _devices;
    private readonly ILookup<(int, int), Row> _metrics;
    private readonly ILookup<string, Row> _series;
    private readonly Dictionary<((int, int), string), Row> _values;

    /// <param name="label">Tells this run's rows from those of related runs, in messages.</param>
    public RunFiles(string folder, string label = "")
    {
        Row[] Read(string name) => File.Exists(Path.Combine(folder, name))
            ? [.. ResultFolderCheck.Rows(Path.Combine(folder, name)).Select(cells => new Row(label + name, cells))]
            : [];

        Label = label;
        Keys = new StoredKeys(File.ReadAllText(Path.Combine(folder, "config.yaml")));
        Blocks = Read("blocks.csv");
        Entries = Read("entries.csv");

        // With pooled data only the server trains, so the metrics do not describe devices.
        Devices = Keys["scheme"] == "pooled" ? [] : Read("devices.csv");
        Verdicts = Read("verdicts.csv");
        var values = Array.FindAll(Read("metrics.csv"), row => row.Has("value"));
        Metrics = [.. values.Where(row => row.Has("task") && row.Has("episode"))];
        Totals = values.Where(row => !row.Has("episode")).ToLookup(row => row["metric"]);
        Links = Read("link-loads.csv");
        SiteLoads = Read("site-loads.csv");
        Sites = new SiteRoles(Keys, SiteLoads);
        _series = Metrics.ToLookup(metric => metric["metric"]);
        _values = Metrics.ToDictionary(metric => (metric.Round, metric["metric"]));
        _entries = Entries.ToLookup(entry => entry.Place);
        _devices = Devices.ToLookup(device => device.Round);
        _metrics = Metrics.ToLookup(metric => metric.Round);
    }

    public string Label { get; }

    /// <summary>The source of related runs; null if only the folder is known.</summary>
    public Deployment? Deployment { get; init; }

    public StoredKeys Keys { get; }

    public SiteRoles Sites { get; }

    public Row[] Blocks { get; }

    public Row[] Entries { get; }

    public Row[] Devices { get; }

    public Row[] Verdicts { get; }

    /// <summary>The values of single episodes.</summary>
    public Row[] Metrics { get; }

    /// <summary>The values of the whole run, by metric.</summary>
    public ILookup<string, Row> Totals { get; }

    public Row[] Links { get; }

    public Row[] SiteLoads { get; }

    public bool IsWired => this.ReadKey("network.wired-rate") > 0;

    public bool HasSeveralTasks => Keys["load.tasks"] is not ("0" or "1");

    /// <summary>A task runs on, unreported, until other tasks or the measurement of transactions have ended.</summary>
    public bool HasUnreportedEpisodes => HasSeveralTasks || Keys["transactions.total"] != "0";

    public bool DoDevicesTrain => Keys["scheme"] is not ("crowdsensing" or "pooled");

    public bool IgnoresFaults => Keys["scheme"] is "local" or "vanilla-ideal";

    public bool IsAsynchronous => Keys["scheme"] == "flchain" && Keys["flchain.mode"] == "asynchronous";

    public bool IsTwoLayer => Keys["scheme"] is "two-layer" or "two-layer-capped";

    public bool IsFlChain => Keys["scheme"] is "flchain" or "flchain-edge";

    public bool HasChainOfSites => IsTwoLayer || IsFlChain || Keys["scheme"] == "crowdsensing";

    /// <summary>The blocks of reported episodes. Other users' transactions belong to no episode.</summary>
    public IEnumerable<Row> ReportedBlocks => Blocks.Where(block =>
        _metrics.Contains(GetRound(block)) && ListEntries(block).All(entry => entry["kind"] != "background"));

    public static bool IsLocal(Row block) => block["layer"] == "local";

    public static bool AreClose(double one, double other) => Math.Abs(one - other) <= 1e-7 * (1 + Math.Abs(one));

    public IEnumerable<Row> ListEntries(Row block) => _entries[block.Place];

    public IEnumerable<Row> ListDevices((int Task, int Episode) round) => _devices[round];

    public IEnumerable<Row> ListMetrics((int Task, int Episode) round) => _metrics[round];

    public IEnumerable<Row> ListSeries(string metric) => _series[metric];

    public Row[] ListUsed((int Task, int Episode) round) =>
        [.. _devices[round].Where(device => device["update"] == "used")];

    public Row? FindDevice((int Task, int Episode) round, int device) =>
        _devices[round].FirstOrDefault(row => row.ReadInt("device") == device);

    /// <summary>Returns the row of a node in the episode of a block; null for a site.</summary>
    public Row? FindNode(Row block, int node) => FindDevice(GetRound(block), node - Sites.Count);

    /// <summary>Returns a device's row of the episode before; null in the first.</summary>
    public Row? FindPrevious(Row device) =>
        FindDevice((device.Round.Task, device.Round.Episode - 1), device.ReadInt("device"));

    public double? FindMetric((int Task, int Episode) round, string name) =>
        _values.GetValueOrDefault((round, name))?.Value;

    public Row GetRow((int Task, int Episode) round, string metric) => _values[(round, metric)];

    public double GetMetric((int Task, int Episode) round, string name) => GetRow(round, name).Value;

    public double GetDelay((int Task, int Episode) round) => GetMetric(round, "delay");

    /// <summary>Leaves out the stages of a race, whose luck differs between related runs.</summary>
    public double GetDelayWithoutMining((int Task, int Episode) round)
    {
        var delay = GetDelay(round) - GetMetric(round, "delay_restart");
        if (Keys["scheme"] is "blockfl-pow" or "blade-fl")
        {
            return delay - GetMetric(round, "delay_gmuc");
        }

        return IsTwoLayer && GetProtocol(isLocal: true) == "pow" ? delay - GetMetric(round, "delay_lmuc") : delay;
    }

    /// <summary>Measures an episode, and adds the earlier ones if asynchronous work may have begun in them.</summary>
    public double SumOverlapping((int Task, int Episode) round, Func<(int Task, int Episode), double> measure) =>
        IsAsynchronous
            ? Enumerable.Range(1, round.Episode).Sum(episode => measure((round.Task, episode)))
            : measure(round);

    /// <summary>Returns the episode of a block's first entry. The chain's name gives an empty one's task.</summary>
    public (int Task, int Episode) GetRound(Row block)
    {
        var task = Regex.Match(block["chain"], @"(?<=(task|blockfl)-)\d+");
        return ListEntries(block).FirstOrDefault(entry => entry.Has("task"))?.Round
            ?? (task.Success ? int.Parse(task.Value) : 0, block.ReadInt("episode"));
    }

    public double GetStartSeconds((int Task, int Episode) round) =>
        Enumerable.Range(1, round.Episode - 1).Sum(episode => FindMetric((round.Task, episode), "delay")!.Value);

    public double GetEndSeconds((int Task, int Episode) round) => GetStartSeconds(round) + GetDelay(round);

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
