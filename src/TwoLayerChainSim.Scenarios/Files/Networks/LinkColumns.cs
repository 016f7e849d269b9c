using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>The columns that describe one end of the links in a table; null for those that it lacks.</summary>
internal sealed record EndColumns(int Id, int? Label, int? Latitude, int? Longitude);

/// <summary>The columns of both ends in a table of links. All other columns are attributes of the links.</summary>
internal sealed partial record LinkColumns(EndColumns Source, EndColumns Target)
{
    private const string Nouns = "(?:site|node|endpoint|end|side|point|city|town|place|location|station|router|switch"
        + "|host|pop|vertex|standort|knoten|region|zone|id|code|name|label){0,3}";

    private const string Sources = "source|src|from|start|origin|von|a|u|1";
    private const string Targets = "target|tgt|dst|dest|destination|to|end|nach|b|z|v|2";
    private const string AnyEnd = $"{Nouns}(?:{Sources}|{Targets})?{Nouns}";

    /// <summary>True if the table has one position per row, as a list of sites has.</summary>
    public bool HasOnePosition { get; private init; }

    /// <summary>True if the ends are regions or zones of a cloud.</summary>
    public bool JoinsRegions { get; private init; }

    public IEnumerable<(int? Column, string Use)> Uses =>
        from end in new[] { (Name: "first end", Columns: Source), (Name: "second end", Columns: Target) }
        from use in new (int? Column, string Part)[]
        {
            (end.Columns.Id, ""), (end.Columns.Label, "label of the "), (end.Columns.Latitude, "latitude of the "),
            (end.Columns.Longitude, "longitude of the "),
        }
        select (use.Column, use.Part + end.Name);

    /// <summary>Finds the columns in a row of headings; returns null if the row does not name both ends.</summary>
    public static LinkColumns? Find(string[] headings)
    {
        string[] words = [.. headings.Select(JoinWords).Select(word => NodeNames.IsNumber(word) ? "" : word)];
        if (FindEnd(words, SourceHeading(), order: 0) is not { } source
            || FindEnd(words, TargetHeading(), order: 1) is not { } target)
        {
            return null;
        }

        var latitudes = headings.SelectMany(ColumnHeading.SplitWords).Count(word => word is "lat" or "latitude");
        return new LinkColumns(source, target)
        {
            HasOnePosition = latitudes == 1 && source.Latitude is null,
            JoinsRegions = IsRegion(words[source.Id]),
        };
    }

    /// <summary>Returns true for a column that describes an end.</summary>
    public bool Contains(int column) => new[] { Source, Target }.Any(
        end => column == end.Id || column == end.Label || column == end.Latitude || column == end.Longitude);

    /// <param name="order">The end's place among two coordinates with the same heading.</param>
    private static EndColumns? FindEnd(string[] words, Regex side, int order)
    {
        var columns = Enumerable.Range(0, words.Length).ToArray();

        // Beside the id of a site, a column with its region only describes it.
        int[] named =
        [
            .. columns.Where(column => side.IsMatch(words[column])).OrderBy(column => IsRegion(words[column]))
                .ThenBy(IsLabel),
        ];
        if (named.Length == 0)
        {
            return null;
        }

        var label = named.Skip(1).Where(IsLabel).Cast<int?>().FirstOrDefault();
        return new EndColumns(named[0], label, FindCoordinate(Latitude()), FindCoordinate(Longitude()));

        bool IsLabel(int column) => words[column].Contains("name", StringComparison.Ordinal)
            || words[column].Contains("label", StringComparison.Ordinal);

        int? FindCoordinate(Regex coordinate)
        {
            var candidates = Array.FindAll(columns, column => coordinate.IsMatch(words[column]));
            string[] rests = [.. candidates.Select(column => coordinate.Replace(words[column], "$1$2"))];
            var index = rests is ["", ""] ? order : Array.FindIndex(rests, side.IsMatch);
            return index < 0 ? null : candidates[index];
        }
    }

    private static bool IsRegion(string word) =>
        word.Contains("region", StringComparison.Ordinal) || word.Contains("zone", StringComparison.Ordinal);

    private static string JoinWords(string heading) =>
        string.Concat(NodeNames.Fold(UserText.Quote(heading)).Where(char.IsLetterOrDigit));

    [GeneratedRegex($@"\A{Nouns}(?:{Sources}){Nouns}\z")]
    private static partial Regex SourceHeading();

    // In "end A" and "end 1", the word "end" is a noun.
    [GeneratedRegex($@"\A{Nouns}(?:{Targets}){Nouns}\z")]
    private static partial Regex TargetHeading();

    [GeneratedRegex($@"\A({AnyEnd})(?:latitude|lat)({AnyEnd})(?:deg|degrees)?\z")]
    private static partial Regex Latitude();

    [GeneratedRegex($@"\A({AnyEnd})(?:longitude|long|lon|lng)({AnyEnd})(?:deg|degrees)?\z")]
    private static partial Regex Longitude();
}
