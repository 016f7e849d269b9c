using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Studies.Storage.Ledger;

/// <summary>The words of entries.csv.</summary>
internal static class LedgerWords
{
    public const string Update = "update", Aggregate = "aggregate", Anchor = "anchor", Reputation = "reputation";

    /// <summary>The verdicts on an update.</summary>
    public const string Accepted = "accepted", Rejected = "rejected", Probation = "probation", Unused = "unused";

    /// <summary>The words of <see cref="TransactionKind"/> in the order of its codes, which start at 1.</summary>
    private static readonly string[] Kinds =
        ["task", Update, Aggregate, Anchor, Reputation, "payment", "registration", "background"];

    /// <summary>The words of <see cref="AccountOwner"/> in the order of its codes.</summary>
    private static readonly string[] Owners = ["publisher", "device", "site", "validator", "contract"];

    /// <summary>Returns the word of a kind, or the code of one that a user's design has invented.</summary>
    public static string Format(TransactionKind kind) => Kinds.ElementAtOrDefault((int)kind - 1) ?? $"{kind:D}";

    public static string Format(Account account) =>
        FormattableString.Invariant($"{Owners[(int)account.Owner]} {account.Number}");

    public static TransactionKind? ParseKind(string text)
    {
        if (byte.TryParse(text, CultureInfo.InvariantCulture, out var code))
        {
            return (TransactionKind)code;
        }

        return Kinds.Contains(text) ? (TransactionKind)(Array.IndexOf(Kinds, text) + 1) : null;
    }

    public static Account? ParseAccount(string text)
    {
        var words = text.Split(' ');
        var owner = Array.IndexOf(Owners, words[0]);
        return owner >= 0 && words.Length == 2 && int.TryParse(words[1], CultureInfo.InvariantCulture, out var number)
            ? new Account((AccountOwner)owner, number)
            : null;
    }
}
