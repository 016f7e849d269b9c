using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes.SmartContract;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The nouns, in the singular, that an answer uses for the devices and MEC nodes of a study.</summary>
/// <remarks>
/// Reports are written in the terms of a mobile network. <see cref="Reword(string)"/> replaces these terms when a
/// text is shown, so that no sentence needs a version for each vocabulary. In every vocabulary it replaces "MEC node",
/// which the causes of a delay keep because they are also values in CSV, JSON and traces.
/// </remarks>
internal sealed record Vocabulary(string Device, string Node)
{
    public const string SiteDefinition = "A site is a base station with its edge server (MEC node).";

    public const string ChainDefinition =
        "In two-layer, the devices of each site keep a local chain (LMUC), and the sites keep the global chain (GMUC).";

    private const string MecNode = "MEC node";

    /// <summary>The terms for wired access, in the singular. A phrase precedes the words that it contains.</summary>
    /// <remarks>They have the nouns of <see cref="CrossSilo"/>, which another vocabulary replaces by its own.</remarks>
    private static readonly (string Mobile, string Wired)[] WiredTerms =
    [
        ("the radio link", "the cable"), ("cellular link", "local cable"), ("radio access", "local access"),
        ("cellular access", "local access"), ("radio transmission", "waiting"), ("radio, link", "link"),
        ("backhaul link", "backbone link"), ("backhaul", "backbone"), ("bottleneck: cell", "bottleneck: cable"),

        // These cells are the rectangles of a figure.
        ("winner of each cell", "winner of each point"), ("cells without a clear", "points without a clear"),
        ("an edge server", "a site"), ("edge server", "site"), ("base station", "site"), (MecNode, "site"),
        ("participating device", "active participant"),
        ("cell", "site"), ("site", "site"), ("device", "participant"), ("phone", "participant"),
    ];

    private static readonly string[] CommonNouns =
        [TwoLayerScheme.Entry.Style.Label, VanillaFl.Plain.Style.Label, VanillaFl.Ideal.Style.Label, "Central robust"];

    public static Vocabulary Mobile { get; } = new("device", "site");

    public static Vocabulary CrossSilo { get; } = new("participant", "site");

    public static Vocabulary Contract { get; } = new("client", "server");

    /// <summary>The sentences that give the papers' words for ours. They must not be reworded.</summary>
    public string Definitions { get; private init; } = string.Empty;

    /// <summary>The pattern of the terms to replace and of the user's texts to keep; null to change nothing.</summary>
    private Regex? Terms { get; init; }

    /// <summary>The same for the <see cref="CommonNouns"/>.</summary>
    private Regex? Designs { get; init; }

    /// <summary>The terms that <see cref="Terms"/> finds, each with its replacement.</summary>
    private (string Term, string Replacement)[] Replacements { get; init; } = [];

    /// <summary>Chooses the nouns that the field uses for the simulated system.</summary>
    /// <param name="quotations">Texts of the user that must stay as they are, besides the scenario's names.</param>
    public static Vocabulary Choose(
        IReadOnlyCollection<ScenarioSettings> points, IEnumerable<string>? quotations = null)
    {
        var isWired = points.Count > 0 && points.All(point => point.World.IsWired);
        var hasContract = points.Any(point => point.Scheme == SmartContractScheme.Entry.Name)
            && points.All(point => point.Environment != EnvironmentCatalog.CrossSiloName);
        var nouns = hasContract ? Contract : isWired ? CrossSilo : Mobile;
        var kept = points.SelectMany(ListOwnTexts).Concat(quotations ?? []).Concat(isWired ? ListSites(points) : []);
        (string Term, string)[] replacements = isWired
            ? [.. WiredTerms.Select(term => (term.Mobile, nouns.InsertNouns(term.Wired)))]
            : [(MecNode, Mobile.Node)];
        var terms = CreatePattern(replacements.Select(one => one.Term), kept);
        var designs = CreatePattern(CommonNouns, kept);
        var chosen = nouns with { Terms = terms, Designs = designs, Replacements = replacements };
        var hasTwoLayer = points.Any(point => point.Scheme == TwoLayerScheme.Entry.Name);
        var chains = hasTwoLayer ? chosen.Reword(ChainDefinition) : string.Empty;
        return chosen with { Definitions = isWired ? chains : $"{SiteDefinition} {chains}".TrimEnd() };
    }

    /// <summary>Replaces the mobile terms in a text. Keys, their values, paths and the user's names stay.</summary>
    public string Reword(string text)
    {
        // A lone word in lower case is an identifier, such as the value of a swept key.
        var isIdentifier = text.All(char.IsAsciiLetterLower);
        return Terms is null || isIdentifier ? text : Terms.Replace(text, Replace);
    }

    /// <summary>Also writes the labels of designs as common nouns: in lower case within a sentence.</summary>
    public string RewordSentences(string text)
    {
        text = Reword(text);
        return Designs is null ? text : Designs.Replace(text, match => ReplaceDesign(match, text));
    }

    public ResultTable Reword(ResultTable table) =>
        table.MapTexts(Reword) with { Title = RewordSentences(table.Title), Note = RewordSentences(table.Note) };

    /// <summary>Rewords the labels of a figure. The columns and values of its CSV file stay.</summary>
    public Figure Reword(Figure figure) => figure with
    {
        Title = Reword(figure.Title),
        Description = RewordSentences(figure.Description),
        X = Reword(figure.X),
        Y = Reword(figure.Y),
        CurveAxis = figure.CurveAxis is { } axis ? Reword(axis) : null,
        Quantities = [.. figure.Quantities.Select(Reword)],
        Curves = [.. figure.Curves.Select(Reword)],
        Subplots = [.. figure.Subplots.Select(Reword)],
    };

    private static string ReplaceDesign(Match match, string text)
    {
        if (!match.Groups["term"].Success || !char.IsUpper(match.Value[0]))
        {
            return match.Value;
        }

        var before = text.AsSpan(0, match.Index).TrimEnd();
        var needsArticle = match.Value.EndsWith("server", StringComparison.Ordinal)
            && !before.EndsWith("the", StringComparison.OrdinalIgnoreCase);
        var noun = (needsArticle ? "the " : string.Empty) + match.Value.ToLowerInvariant();
        return before.IsEmpty || before[^1] is '.' or '?' ? Phrases.Capitalise(noun) : noun;
    }

    /// <summary>Returns whether a variant has our name for a design, perhaps followed by its shards.</summary>
    private static bool IsBuiltIn(Variant variant) => BuiltInVariants.All.Any(known => known.Name == variant.Family)
        || SchemeCatalog.Entries.Any(scheme => scheme.Style.Label == variant.Family);

    private FigureAxis Reword(FigureAxis axis) => axis with
    {
        Title = Reword(axis.Title),
        Labels = axis.Names.IsEmpty ? axis.Labels : [.. axis.Names.Select((_, i) => Reword(axis.TextOf(i + 1)))],
    };

    private Curve Reword(Curve curve) => curve with { Style = curve.Style with { Label = Reword(curve.Style.Label) } };

    private static IEnumerable<string> ListOwnTexts(ScenarioSettings point) =>
        point.Compare.Variants.Concat(point.Compare.WhatIf).Concat(point.Compare.Studies)
                .Concat(point.Compare.TradeOff)
            .Where(variant => !IsBuiltIn(variant)).Select(variant => variant.Name)
            .Concat(point.World.Learning.Table?.Sites.Select(site => site.Name) ?? [])
            .Concat(point.World.Learning.Table?.ClassNames.Select(name => TableText.Quote([name])) ?? [])
            .Concat(point.World.Learning.Table?.AllWarnings.Add(point.World.Learning.Table.Data.Note) ?? [])
            .Concat([point.Description, $"Scenario {point.Name}"]);

    /// <summary>Returns the names of sites that contain a term, such as "Cell Tower 5".</summary>
    private static IEnumerable<string> ListSites(IEnumerable<ScenarioSettings> points) => points
        .Select(point => point.World.BackboneFile).OfType<string>().Distinct()
        .SelectMany(BackboneFile.ListNames)
        .Where(name => WiredTerms.Any(term => name.Contains(term.Mobile, StringComparison.OrdinalIgnoreCase)));

    private static Regex CreatePattern(IEnumerable<string> replaced, IEnumerable<string> ownTexts)
    {
        var own = ownTexts.Distinct().Where(text => text.Length > 0)
            .OrderByDescending(text => text.Length);
        var kept = string.Join('|', own.Select(Regex.Escape));
        var terms = string.Join('|', replaced);

        // A word that touches one of these characters is part of a key, a value, an option or a path.
        const string NotAfter = @"(?<![\w./\\=-]|= )", NotBefore = @"(?![\w/\\=]|[.-]\w)";
        return new Regex(
            $@"(?<!\w)(?:{kept})(?!\w)|{NotAfter}(?<term>(?i:{terms}))(?<plural>s?){NotBefore}",
            RegexOptions.CultureInvariant);
    }

    private string InsertNouns(string wired) => wired
        .Replace(CrossSilo.Node, Node, StringComparison.Ordinal)
        .Replace(CrossSilo.Device, Device, StringComparison.Ordinal);

    private string Replace(Match match)
    {
        if (match.Groups["term"] is not { Success: true, Value: var found })
        {
            return match.Value;
        }

        var (term, replacement) = Replacements.First(one => one.Term.Equals(found, StringComparison.OrdinalIgnoreCase));

        // An abbreviation has a capital anywhere, so only its place shows whether it opens a sentence or a
        // title. A text that begins with a numbered node is neither, but a step of an episode.
        var before = match.Result("$`").TrimEnd();
        var isNumbered = match.Result("$'") is [' ', >= '0' and <= '9', ..];
        var isOpening = before.EndsWith('.') || (before.Length == 0 && !isNumbered);
        var hasCapital = char.IsUpper(term[0]) ? isOpening : char.IsUpper(found[0]);
        return (hasCapital ? Phrases.Capitalise(replacement) : replacement) + match.Groups["plural"].Value;
    }
}
