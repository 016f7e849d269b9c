using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The names in a column, each of which may have several spellings.</summary>
/// <remarks>
/// Punctuation around a name never matters. Case does not matter in words or in rare spellings, but it does in common
/// codes such as K and k.
/// </remarks>
internal sealed partial class Spellings
{
    /// <summary>The share of the commonest case's rows below which another case is a typing error.</summary>
    private const double RareShare = 0.1;

    private const int MinimumCommonRows = 3;

    private readonly Dictionary<string, string> _nameOfSpelling = [];

    public Spellings(IEnumerable<string> cells)
    {
        Spelling[] all = [.. cells.CountBy(cell => cell).Select(one => new Spelling(one.Key, one.Value))];

        // A family has the spellings that differ at most in case. Its commonest case comes first.
        var families = all.GroupBy(spelling => Strip(spelling.Text), (stem, same) => new Case(stem, [.. same]))
            .OrderByDescending(one => one.Rows)
            .GroupBy(one => one.Stem, (_, cases) => cases.ToArray(), StringComparer.OrdinalIgnoreCase).ToList();
        var caseMatters = families.Select(ListCommon).Any(common => common.Length > 1 && !common.All(IsWord));
        foreach (var family in families)
        {
            var apart = caseMatters ? ListCommon(family)[1..] : [];
            Merge([.. family.Except(apart).SelectMany(one => one.Spellings)]);
            foreach (var other in apart)
            {
                Merge(other.Spellings);
                KeptApart.Add($"{TableText.Quote([family[0].Stem])} and {TableText.Quote([other.Stem])}");
            }
        }
    }

    /// <summary>The names in any order.</summary>
    public List<string> Names { get; } = [];

    /// <summary>A phrase for each spelling that is read as another.</summary>
    public List<string> Merged { get; } = [];

    /// <summary>A phrase for each pair of names that differ only in case.</summary>
    public List<string> KeptApart { get; } = [];

    /// <summary>Returns the name of a spelling; null if the column does not have it.</summary>
    public string? FindName(string spelling) => _nameOfSpelling.GetValueOrDefault(spelling);

    /// <summary>Removes what programs add to a name, as in b'yes', "yes." and 1.00, and unifies hyphens.</summary>
    private static string Strip(string spelling)
    {
        var standard = UnicodeForms.Compose(UnicodeForms.MakeNarrow(spelling));
        var stem = Quoted().Replace(standard.TrimEnd('.', ',', ';', ' ', '\0'), "$2");
        stem = WordJoint().Replace(ZeroFraction().Replace(stem, ""), " ");
        return stem.Length == 0 ? spelling : stem;
    }

    private static Case[] ListCommon(Case[] family)
    {
        var minimum = Math.Max(MinimumCommonRows, RareShare * family[0].Rows);
        return [family[0], .. family.Skip(1).Where(one => one.Rows >= minimum)];
    }

    private static bool IsWord(Case one) => Word().IsMatch(one.Stem) && !MixedCase().IsMatch(one.Stem);

    private void Merge(Spelling[] same)
    {
        var name = same.MaxBy(spelling => (spelling.Rows, -spelling.Text.Length)).Text;
        Names.Add(name);
        foreach (var spelling in same)
        {
            _nameOfSpelling[spelling.Text] = name;
            if (spelling.Text != name)
            {
                Merged.Add($"{TableText.Quote([spelling.Text])} as {TableText.Quote([name])}");
            }
        }
    }

    [GeneratedRegex(@"\Ab?(['""])(.+)\1\z")]
    private static partial Regex Quoted();

    /// <summary>Matches a fraction of zeros, except three, which may be thousands.</summary>
    [GeneratedRegex(@"(?<=\A-?[0-9]{1,18})[.,](0{1,2}|0{4,})\z")]
    private static partial Regex ZeroFraction();

    [GeneratedRegex(@"(?<=\p{L})[-_](?=\p{L})")]
    private static partial Regex WordJoint();

    /// <summary>Matches three letters in a row, or a short answer.</summary>
    [GeneratedRegex(@"\p{L}{3}|\A(?i:y|n|no|ok)\z", RegexOptions.CultureInvariant)]
    private static partial Regex Word();

    /// <summary>Matches a capital that neither begins a word nor stands among capitals, as in AaBb or AAb.</summary>
    [GeneratedRegex(@"\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}")]
    private static partial Regex MixedCase();

    private readonly record struct Spelling(string Text, int Rows);

    /// <summary>The spellings that have the same letters in the same case.</summary>
    private sealed record Case(string Stem, Spelling[] Spellings)
    {
        public int Rows { get; } = Spellings.Sum(spelling => spelling.Rows);
    }
}
