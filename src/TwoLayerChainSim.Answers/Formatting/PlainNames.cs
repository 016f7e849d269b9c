namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The names of keys and metrics in words, as they stand inside a sentence.</summary>
internal static class PlainNames
{
    /// <summary>The keys and metrics for which the rules give no clear name.</summary>
    private static readonly Dictionary<string, string> Exceptions = new()
    {
        ["scheme"] = "design",
        ["network.mec-nodes"] = "sites",
        ["attacks.malicious-mec-nodes"] = "compromised sites",
        ["backbone.rate"] = "backhaul",
        ["compromised"] = "compromised sites",
        ["crashed"] = "crashed sites",
        ["two-layer.lmuc-committee"] = "voters",
        ["gmuc.validators"] = "validators",
        ["network.devices-per-mec"] = "devices per site",
        ["learning.parameters"] = "model parameters",
        ["compression.keep"] = "share of parameters kept",
        ["consensus.processing"] = "time per consensus message",
        ["consensus.store"] = "time to store a block",
        ["radio.access-mean"] = "mean access delay",
        ["two-layer.selection-threshold"] = "reputation threshold",
        ["two-layer.selection-threshold+contract.reputation-min"] = "reputation thresholds",
        ["stackelberg.budget"] = "Stackelberg budget",
        ["gmuc.shards"] = "shards",
        ["delay_upload"] = "delay of upload and copying",
        ["delay_to_voters"] = "delay of copying to voters",
        ["bytes_total"] = "traffic",
        ["bytes_between_shards"] = "traffic between shards",
        ["ledger_bytes"] = "ledger growth",
        ["updates_lost_handover"] = "updates lost in handovers",
        ["transaction_throughput"] = "transaction throughput per chain",
        ["transactions_dropped"] = "dropped transactions per chain",
        ["transactions.rate"] = "transaction rate per chain",
        ["transactions"] = "transactions per second",
        ["transactions.total"] = "transactions per second",
        ["transactions.cross-shard"] = "cross-shard share",
        ["transactions.hot-share"] = "hot share",
        ["reputation_honest"] = "reputation of honest devices",
        ["reputation_malicious"] = "reputation of attackers",
        ["excluded_honest"] = "share of honest devices excluded",
        ["excluded_malicious"] = "share of attackers excluded",
        ["utility_honest"] = "utility of honest devices",
        ["utility_malicious"] = "utility of attackers",
        ["utility_publisher"] = "utility of the publisher",
        ["lost"] = "lost blocks",
        ["captured"] = "captured blocks",
        ["throughput_updates"] = "rate of aggregated updates",
        ["selection_honest"] = "share of honest devices taking part",
        ["selection_malicious"] = "share of attackers taking part",
        ["honest_used"] = "share of honest updates used",
        ["malicious_kept_out"] = "share of malicious updates kept out",
        ["used_slowest"] = "share of the slowest devices used",
        ["used_middle"] = "share of the mid-speed devices used",
        ["used_fastest"] = "share of the fastest devices used",
        ["busy_port"] = "utilisation of the busiest port",
        ["busy_processor"] = "utilisation of the busiest processor",
        ["busy_store"] = "utilisation of the busiest store",
        ["busy_chain"] = "utilisation of the busiest chain",
    };

    /// <summary>The keys whose names end in a phrase, which a value cannot follow directly.</summary>
    private static readonly Dictionary<string, string> PhrasalNames = new()
    {
        ["collection.drop-out"] = "chance that a device drops out",
        ["collection.sample"] = "share of devices drawn per episode",
        ["collection.share"] = "share of updates waited for",
        ["collection.minimum"] = "least share of updates needed",
        ["collection.deadline"] = "time limit for updates",
        ["movement.churn"] = "chance that a device is absent",
        ["learning.proximal"] = "weight of the proximal term",
        ["privacy.clip"] = "clipping bound for privacy",
    };

    private static readonly Dictionary<string, string> Abbreviations = new()
    {
        ["blockfl"] = "BlockFL",
        ["bs"] = "base station",
        ["bytes"] = "traffic",
        ["cpu"] = "CPU",
        ["d2d"] = "D2D",
        ["gmuc"] = "global chain",
        ["lmuc"] = "local chain",
        ["max"] = "maximum",
        ["mec"] = "MEC",
        ["min"] = "minimum",
        ["train"] = "training",
    };

    /// <summary>The sections whose keys are clear without the section's name.</summary>
    private static readonly string[] SilentSections = ["network", "learning", "attacks", "load"];

    /// <summary>The nouns that begin a metric's name and end its words, as in <c>devices_late</c>.</summary>
    private static readonly string[] Nouns = ["bytes", "delay", "devices", "energy", "income", "messages", "updates"];

    /// <summary>Names a key, such as "mean backbone delay", or several keys that are joined by "+".</summary>
    public static string NameKey(string key) =>
        Exceptions.GetValueOrDefault(key) ?? Phrases.Join(key.Split('+').Select(NameOneKey));

    /// <summary>Names the share or count of a flag, such as "20 % attackers" or "1 crashed site".</summary>
    public static string NameAmount(string flag, string amount) =>
        $"{amount} {(amount == "1" ? NameKey(flag)[..^1] : NameKey(flag))}";

    /// <summary>Names a metric, such as "uplink traffic".</summary>
    public static string NameMetric(Metric metric)
    {
        var words = metric.Name.Split('_');
        return Exceptions.GetValueOrDefault(metric.Name)
            ?? SpellOut(Nouns.Contains(words[0]) ? [.. words[1..], words[0]] : words);
    }

    /// <summary>Returns whether a key's name ends in a phrase, which a value cannot follow directly.</summary>
    public static bool EndsInPhrase(string key) => PhrasalNames.ContainsKey(key.Split('+')[^1]);

    /// <summary>Names a metric's value for a run, such as "forks per episode" or "final accuracy".</summary>
    public static string NameSummary(Metric metric) => metric.Summary switch
    {
        RunSummary.Mean => IsPerEpisode(metric) ? $"{NameMetric(metric)} per episode" : $"mean {NameMetric(metric)}",
        RunSummary.Final => $"final {NameMetric(metric)}",
        _ => NameMetric(metric),
    };

    /// <summary>Returns whether a metric is an amount that each episode adds, unlike a share or a latency.</summary>
    public static bool IsPerEpisode(Metric metric) => metric switch
    {
        { Summary: not RunSummary.Mean } or { IsShare: true } => false,
        { Name: "staleness" or "d2d_share" or "selection_honest" or "selection_malicious" } => false,
        _ when DelayStage.IsDelay(metric) => true,
        _ => metric.Unit is "1" or "B" or "J" or "token",
    };

    private static string NameOneKey(string key)
    {
        var name = key[(key.LastIndexOf('.') + 1)..];
        var section = key[..^name.Length].TrimEnd('.');
        string[] words = section.Length == 0 || SilentSections.Contains(section)
            ? name.Split('-')
            : [NameSection(section), .. name.Split('-')];
        return Exceptions.GetValueOrDefault(key)
            ?? PhrasalNames.GetValueOrDefault(key)
            ?? SpellOut(words[^1] is "mean" or "min" or "max" ? [words[^1], .. words[..^1]] : words);
    }

    private static string NameSection(string section) =>
        SchemeCatalog.Entries.FirstOrDefault(scheme => scheme.Name == section)?.Style.Label
        ?? (section is "devices" or "transactions" ? section[..^1] : section);

    private static string SpellOut(string[] words) =>
        string.Join(' ', words.Select(word => Abbreviations.GetValueOrDefault(word, word)));
}
