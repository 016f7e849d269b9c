using System.Numerics;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>
/// The message sizes and the work of secure aggregation (Bonawitz et al. 2017), for a device that splits its secrets
/// into a number of shares: one for each member of its group.
/// </summary>
/// <param name="WordBits">The size of one masked parameter.</param>
internal sealed record SecureSumCosts(int Parameters, int WordBits)
{
    private const int MaxWordBits = 32;
    private const int DeviceIdBytes = 8;

    // OpenSSL's P-256 and AES on a 2 GHz Xeon.
    private const double AgreementCycles = 230_000;
    private const double MaskCyclesPerParameter = 5;

    public int KeyBytes { get; init; } = 32;

    public int EncryptedSharesBytes { get; init; } = 64;

    public int SeedShareBytes { get; init; } = 32;

    public int KeyShareBytes { get; init; } = 32;

    /// <summary>The size of a masked update. Its extra word is the number of samples.</summary>
    public long UpdateBits => (Parameters + 1L) * WordBits;

    /// <summary>Returns the bits that a word needs beyond those of a value, so that a sum cannot overflow.</summary>
    public static int CountCarryBits(int members) => BitOperations.Log2((uint)Math.Max(2, members) - 1) + 1;

    /// <summary>Returns the bits of a rounded parameter: the requested ones, as far as a word has room.</summary>
    public static int CountValueBits(int requested, int members) =>
        Math.Min(requested, MaxWordBits - CountCarryBits(members));

    /// <summary>Returns the number of members that must remain for a group's sum to be unmasked.</summary>
    public static int CountRequired(double threshold, int members) => Rounding.Up(threshold * members);

    /// <summary>Returns a device's traffic in the four rounds: keys, shares, masked update and unmasking.</summary>
    /// <param name="dropped">The members that sent shares but no update.</param>
    public (long DownBits, long UpBits)[] ListRounds(int shares, int dropped)
    {
        var sharesBits = 8L * (shares - 1) * EncryptedSharesBytes;
        return
        [
            (0, 8L * 2 * KeyBytes),
            (8L * 2 * shares * KeyBytes, sharesBits),
            (sharesBits, UpdateBits),
            (8L * shares * DeviceIdBytes, 8L * (((shares - dropped) * SeedShareBytes) + (dropped * KeyShareBytes))),
        ];
    }

    /// <summary>Returns a device's work to encrypt its shares.</summary>
    public static MaskingWork CountSharingWork(int shares) => new(Agreements: shares - 1, Masks: 0);

    /// <summary>Returns a device's work to add a mask for each other member, and one of its own.</summary>
    public static MaskingWork CountMaskingWork(int shares) => new(Agreements: shares - 1, Masks: shares);

    /// <summary>Returns the collector's work to remove the senders' own masks and those of the drop-outs.</summary>
    public static MaskingWork CountUnmaskingWork(int shares, int senders, int dropped) =>
        new(Agreements: dropped * (shares - 1L), Masks: senders + (dropped * (shares - 1L)));

    public double CountCycles(MaskingWork work) =>
        (work.Agreements * AgreementCycles) + (work.Masks * MaskCyclesPerParameter * Parameters);
}

/// <summary>Numbers of key agreements, and of masks that are as long as the model.</summary>
internal readonly record struct MaskingWork(long Agreements, long Masks);
