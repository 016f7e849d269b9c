using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Serialization;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The chains of one run, from which blocks.csv, entries.csv and their section of the page are made.</summary>
/// <remarks>Journals store these types, so their members keep their names.</remarks>
/// <param name="Episodes">The number of recorded episodes.</param>
/// <param name="IsCut">True if the limit on rows left later episodes out.</param>
/// <param name="Sites">The number of sites. They have the first node numbers, and the devices follow.</param>
/// <param name="Blocks">The blocks in the order of their decisions.</param>
/// <param name="Devices">The devices that the page can follow, in the episodes that it shows.</param>
internal sealed record RecordedLedger(
    int Episodes, bool IsCut, int Sites, RecordedChain[] Chains, RecordedBlock[] Blocks, RecordedStall[] Stalls,
    RecordedDevice[] Devices)
{
    public static RecordedLedger Decompress(byte[] stored)
    {
        using var json = new DeflateStream(new MemoryStream(stored), CompressionMode.Decompress);
        return JsonSerializer.Deserialize(json, LedgerJson.Default.RecordedLedger)!;
    }

    public byte[] Compress()
    {
        using var stored = new MemoryStream();
        using (var json = new DeflateStream(stored, CompressionLevel.Fastest))
        {
            JsonSerializer.Serialize(json, this, LedgerJson.Default.RecordedLedger);
        }

        return stored.ToArray();
    }
}

/// <param name="Site">The site of a local chain; null for a global chain.</param>
/// <param name="Shard">The global chain that anchors a local chain's blocks; null for a global chain.</param>
internal sealed record RecordedChain(string Name, string HeaderName, int? Site, string? SiteName, string? Shard)
{
    [JsonIgnore]
    public string Layer => KeyChoice.Word(Site is null ? nameof(ChainLayers.Global) : nameof(ChainLayers.Local));
}

/// <summary>A row of blocks.csv. <see cref="LedgerFiles"/> describes the members.</summary>
internal sealed record RecordedBlock(
    string Chain, long Height, int Episode, long TimeNs, long DecidedNs, int Proposer, string Previous,
    string MerkleRoot, string Digest, int[]? Signers, int? Quorum, bool IsCaptured, RecordedEntry[] Entries);

/// <summary>A row of entries.csv. <see cref="LedgerFiles"/> describes the members.</summary>
internal sealed record RecordedEntry(string Kind, int Sender, long PayloadBits, string PayloadDigest)
{
    public int? Task { get; set; }

    public int? Episode { get; set; }

    public int? Device { get; set; }

    public string? Verdict { get; set; }

    public int[]? Passed { get; set; }

    public int[]? Failed { get; set; }

    public RecordedPayment? Payment { get; set; }
}

/// <param name="Amount">The exact number of tokens.</param>
internal sealed record RecordedPayment(long Number, string Payer, string Payee, string Amount);

/// <summary>A block that was due but not decided.</summary>
internal sealed record RecordedStall(string Chain, int Task, int Episode, long EndedNs);

/// <summary>A device after an episode, with the values of devices.csv, which a study need not write.</summary>
internal sealed record RecordedDevice(
    int Device, string Name, bool IsMalicious, int Task, int Episode, int Site, string Update, double? Reputation,
    double Payment, bool IsKeptOut);

[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RecordedLedger))]
internal sealed partial class LedgerJson : JsonSerializerContext;
