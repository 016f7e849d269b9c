using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Swarm.Shrinking;

/// <summary>
/// The reproduction file of a minimized failing scenario: its record as YAML, with the failure and a short event log as
/// comments. The command <c>campaign replay</c> runs it again.
/// </summary>
internal static class ReproFile
{
    /// <summary>Name of the campaign's subfolder for these files.</summary>
    public const string Folder = "repro";

    /// <summary>
    /// Writes the file <c>repro/CHECKER-HASH.yaml</c> and returns its path. Equal records get equal names.
    /// </summary>
    /// <param name="campaign">The campaign's output folder.</param>
    public static string Write(string campaign, ShrunkRecord shrunk, SwarmRunOptions? options = null)
    {
        var path = Path.Combine(campaign, Folder, GetFileName(shrunk));
        Directory.CreateDirectory(Path.Combine(campaign, Folder));
        return FileOwnership.WriteUnderFreeName(path, CreateText(shrunk, options));
    }

    public static string GetFileName(ShrunkRecord shrunk)
    {
        // The signature is "CHECKER: RULE" or just the verdict.
        var checkerOrVerdict = shrunk.Result.Signature.Split(':')[0].ToLowerInvariant();

        // The upper 32 bits of the record's hash give the eight hexadecimal digits of the name.
        var shortHash = StableHash.Of(SwarmRecordText.Write(shrunk.Record)) >> 32;
        return string.Create(CultureInfo.InvariantCulture, $"{checkerOrVerdict}-{shortHash:x8}.yaml");
    }

    /// <summary>Runs the record again to get its event log, and returns the content of the file.</summary>
    public static string CreateText(ShrunkRecord shrunk, SwarmRunOptions? options = null)
    {
        var eventLog = new ShortEventLog();
        SwarmRunner.Run(shrunk.Record, (options ?? new SwarmRunOptions()) with { Observer = eventLog });

        var failure = $"{shrunk.Result.Signature} {shrunk.Result.Reason}".TrimEnd();
        var firstViolation = shrunk.Result.Violations.IsEmpty ? "" : $"{shrunk.Result.Violations[0].Details}\n";
        var remark = $"{failure}\n"
            + firstViolation
            + "run it again with: twolayerchain campaign replay FILE\n"
            + string.Join('\n', eventLog.Lines);
        return SwarmRecordText.Write(shrunk.Record, remark);
    }
}
