using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Words;

/// <summary>The search for what an unknown option, key, choice, metric or design may mean.</summary>
/// <remarks>A term scores by its name, by its <see cref="Synonyms"/>, or by the words of its description.</remarks>
internal sealed partial class WordLookup
{
    private const int MaxLength = 100;

    private const double SameName = 110;
    private const double Synonym = 100;
    private const double SameWords = 90;
    private const double Typo = 80;
    private const double AllWords = 70;
    private const double OwnUnit = 60;
    private const double PartOfName = 45;
    private const double PartOfDescription = 40;
    private const double OtherUnit = 35;
    private const double SimilarSpelling = 33;
    private const double LeastScore = 28;

    /// <summary>A term with this score makes all mere resemblances needless.</summary>
    private const double Certain = 95;

    /// <summary>A term with less than this share of the best score would only distract.</summary>
    private const double ShareOfBest = 0.8;

    /// <summary>A shorter stem would be the beginning of too many words.</summary>
    private const int MinPrefixLength = 4;

    private static readonly string[] Fillers =
        ["n", "num", "number", "of", "the", "a", "per", "use", "type", "avg", "average"];

    private readonly string _text;
    private readonly string[] _words;
    private readonly string[] _wordsOfLeaf;

    private WordLookup(string text)
    {
        _text = text.TrimStart('-').ToLowerInvariant();
        _words = Split(text);
        _wordsOfLeaf = Split(GetLeaf(text));
    }

    /// <summary>Lists the terms that a text may mean, the likeliest first.</summary>
    /// <param name="terms">The known terms, in order of preference.</param>
    public static Term[] Find(string text, IEnumerable<Term> terms)
    {
        if (text.Length > MaxLength || Split(text).Length == 0)
        {
            return [];
        }

        var matches = new WordLookup(text).ScoreAll([.. terms])
            .Where(match => match.Score >= LeastScore).OrderByDescending(match => match.Score).ToArray();
        var best = matches.FirstOrDefault().Score;
        var least = best >= Certain ? Certain : ShareOfBest * best;
        return [.. from match in matches where match.Score >= least select match.Term];
    }

    /// <summary>Lists all terms whose name, description or unit has a text, and those that it may mean.</summary>
    /// <param name="terms">The known terms, in order of preference.</param>
    public static Term[] Search(string text, Term[] terms)
    {
        if (text.Length > MaxLength || Split(text).Length == 0)
        {
            return [];
        }

        // Capitals part the words of shardNum, but not those of FLOPs.
        string[] spellings = [.. new[] { text, text.ToLowerInvariant() }.Distinct()];
        var matches =
            from spelling in spellings
            let lookup = new WordLookup(spelling)
            from match in lookup.ScoreAll(terms)
            let mention = lookup.ScoreMention(match.Term)
            where mention > 0 || match.Score > Typo
            orderby Math.Max(match.Score, mention) descending, mention descending
            select match.Term;
        Term[] found = [.. matches.Distinct()];
        return found.Length > 0 ? found : Find(text, terms);
    }

    /// <summary>Returns the name of the likeliest term; null if there is none.</summary>
    public static string? FindName(string text, IEnumerable<Term> terms) => Find(text, terms).FirstOrDefault()?.Name;

    /// <summary>Returns whether a text differs from a name by no more than a slip of the fingers.</summary>
    public static bool IsTypo(string text, string name)
    {
        var allowed = 1 + (name.Length / 10);
        return text.Length > 3 && Math.Abs(text.Length - name.Length) <= allowed
            && Suggestion.Distance(text.ToLowerInvariant(), name) <= allowed;
    }

    /// <summary>Splits a text, such as <c>shardNum</c> or <c>num_shards</c>, into the stems of its words.</summary>
    private static string[] Split(string text) =>
    [
        .. from match in Word().Matches(text)
           let word = match.Value.ToLowerInvariant()
           where !Fillers.Contains(word)
           select GetStem(word),
    ];

    private static string GetLeaf(string path) => path[(path.LastIndexOf('.') + 1)..];

    private static bool AreSame(string[] words, string text) => string.Concat(words) == string.Concat(Split(text));

    /// <summary>Returns a word without its ending, in this program's vocabulary.</summary>
    private static string GetStem(string word)
    {
        var singular = word.Length > 3 ? word.TrimEnd('s') : word;
        var ownWord = Synonyms.OfParts.GetValueOrDefault(singular)?.TrimEnd('s') ?? singular;
        return Ending().Replace(ownWord, "");
    }

    /// <summary>Returns how clearly a term has each of the words, from 0 to 1.</summary>
    private double[] MatchWords(Term term)
    {
        (string[] Words, double Weight)[] places =
        [
            (Split(term.Name), 1),
            ([.. Synonyms.ByTerm[term.Id].SelectMany(synonym => Split(synonym.Word))], 0.9),
            (Split(term.Description), 0.7),
        ];
        return Array.ConvertAll(_words, word => Array.Find(places, place => place.Words.Contains(word)).Weight);
    }

    /// <remarks>A word counts by its inverse document frequency, so that a rare one decides.</remarks>
    private IEnumerable<(Term Term, double Score)> ScoreAll(Term[] terms)
    {
        var matches = Array.ConvertAll(terms, MatchWords);
        var counts = _words.Select((_, index) => matches.Count(match => match[index] > 0));
        double[] weights = [.. counts.Select(count => Math.Log(1 + (terms.Length / (1.0 + count))))];
        foreach (var (term, match) in terms.Zip(matches))
        {
            var share = match.Zip(weights, (clarity, weight) => clarity * weight).Sum() / weights.Sum();
            // Of equal terms, that with the shorter name wins.
            yield return (term, Math.Max(ScoreName(term), (AllWords * share) - Split(term.Id).Length));
        }
    }

    /// <summary>Returns 0 unless the text is a unit of a term, or the term has the beginning of each word.</summary>
    private double ScoreMention(Term term)
    {
        var units = Synonyms.OfUnits;
        var symbol = units.GetValueOrDefault(_text) ?? units.GetValueOrDefault(_text.TrimEnd('s'));
        bool IsUnit(string unit) => unit.Equals(symbol ?? _text, StringComparison.OrdinalIgnoreCase);
        if (IsUnit(term.Unit))
        {
            return OwnUnit;
        }

        var synonyms = string.Join(' ', Synonyms.ByTerm[term.Id].Select(synonym => synonym.Word));
        if (HasAllWords($"{term.Name} {synonyms}"))
        {
            return PartOfName;
        }

        if (HasAllWords($"{term.Name} {synonyms} {term.Description}"))
        {
            return PartOfDescription;
        }

        return term.Kind == TermKind.Key && term.Key!.Dimension?.Units.Any(unit => IsUnit(unit.Symbol)) == true
            ? OtherUnit
            : 0;
    }

    private bool HasAllWords(string text)
    {
        // Neighbours are also joined, so that dropout finds "drop out".
        var stems = Split(text);
        string[] known = [.. stems, .. stems.Zip(stems.Skip(1), (first, second) => first + second)];
        return _words.All(word => known.Contains(word)
            || (word.Length >= MinPrefixLength && stems.Any(stem => stem.StartsWith(word, StringComparison.Ordinal))));
    }

    private double ScoreName(Term term)
    {
        var name = term.Name.TrimStart('-');
        // Many choices are everyday words, such as "round", so a synonym comes before them.
        if (name == _text && term.Kind != TermKind.Choice)
        {
            return SameName;
        }

        var synonyms = Synonyms.ByTerm[term.Id];
        foreach (var (synonym, rank) in synonyms)
        {
            if (AreSame(_words, synonym))
            {
                return Synonym - rank;
            }
        }

        // A typo in a whole path is likelier than a right name in a wrong section.
        var isTypo = IsTypo(_text, name);
        if (AreSame(_words, name) || (isTypo && _text.Contains('.')))
        {
            return SameWords + 1;
        }

        if (AreSame(_wordsOfLeaf, GetLeaf(name)))
        {
            return SameWords;
        }

        if (isTypo)
        {
            return Typo;
        }

        return Suggestion.FindClosest(_text, [name]) is null ? 0 : SimilarSpelling;
    }

    [GeneratedRegex("(?<=.{4})((?<=p)p)?(ing|ed|er|e)$")]
    private static partial Regex Ending();

    [GeneratedRegex(@"\p{Lu}?[\p{Ll}\d]+|[\p{Lu}\d]+(?!\p{Ll})")]
    private static partial Regex Word();
}
