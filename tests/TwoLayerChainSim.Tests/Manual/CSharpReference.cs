using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The generator of csharp.md, from the compiled assemblies and their XML documentation.</summary>
/// <remarks>Roslyn reads the assemblies, because it prints a signature as C# does, with nullable types.</remarks>
internal sealed class CSharpReference
{
    private const string Constructor = ".ctor";
    private const string UsualNamespace = "TwoLayerChainSim.Model.Schemes";

    /// <summary>The types of each section. Names after a type select its members; without them, it has all.</summary>
    private static readonly (string Heading, string[][] Types)[] Sections =
    [
        ("The program", [["TwoLayerChain"]]),
        ("A scheme",
        [
            ["SchemeEntry", Constructor, "Style", "Committees", "Metrics", "IgnoresAttacks"], ["SchemeContext"],
            ["IScheme"], ["FederatedTask", "Index", "Cells", "Learning"],
            [
                "Episode", "Number", "Task", "MecNodesUp", "DevicesIn", "ModelBits", "UpdateBits", "SizeOf",
                "ComputeUpdates", "Train", "Forwarding", "Store", "Clock", "Aggregated", "Own",
            ],
            ["UpdateCollections"], ["UpdateCollection"], ["EpisodeTransfers"], ["CheckedAggregation"],
            ["EpisodeClock", "Finish"],
            [
                "SimulatedWorld", "Options", "Simulator", "Streams", "DevicesOf", "DevicesIn", "CellOf", "IsMalicious",
                "ForEach", "Units", "TakeDown",
            ],
        ]),
        ("An aggregation rule", [["AggregationEntry"], ["IAggregationRule"], ["ModelUpdate"]]),
        ("Rules for devices",
        [
            ["DeviceRulesEntry"], ["DeviceRules"], ["IReputationRule"], ["ISelectionRule"], ["IRewardRule"],
            ["IAllocationRule"], ["DeviceChoice"], ["DeviceFrequencies"], ["RuleInput"], ["DeviceObservation"],
        ]),
        ("An attack",
        [
            ["LearningAttack", Constructor, "Label", "Update", "InformedUpdate"], ["TrueLabel"], ["HonestUpdate"],
            ["InformedAttacker"], ["AttackerKnowledge"],
        ]),
        ("A consensus protocol",
        [
            ["ConsensusEntry", Constructor, "Committee"], ["CommitteeProtocol"], ["IConsensusProtocol"],
            ["IReplicaContext"], ["IReplicaApplication"],
        ]),
        ("A metric", [["Metric`1"]]),
        ("A Sim# process", [["SimSharpProcess", Constructor]]),
    ];

    private static readonly string[] Assemblies = ["twolayerchain", "TwoLayerChainSim.Model"];

    private static readonly SymbolDisplayFormat SignatureFormat = SymbolDisplayFormat.MinimallyQualifiedFormat
        .RemoveMemberOptions(SymbolDisplayMemberOptions.IncludeContainingType)
        .AddParameterOptions(SymbolDisplayParameterOptions.IncludeExtensionThis);

    private readonly ILookup<string, INamedTypeSymbol> _types;
    private readonly Dictionary<string, XElement> _comments;

    private CSharpReference()
    {
        var files = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator);
        var compilation = CSharpCompilation.Create(
            "reference", references: files.Select(file => MetadataReference.CreateFromFile(file)));
        _types = compilation.SourceModule.ReferencedAssemblySymbols
            .Where(assembly => Assemblies.Contains(assembly.Name))
            .SelectMany(assembly => ListTypes(assembly.GlobalNamespace))
            .Where(IsPublic)
            .ToLookup(type => type.MetadataName);
        _comments = Assemblies
            .SelectMany(name => XDocument
                .Load(Path.Combine(AppContext.BaseDirectory, $"{name}.xml"), LoadOptions.PreserveWhitespace)
                .Descendants("member"))
            .DistinctBy(member => (string)member.Attribute("name")!)
            .ToDictionary(member => (string)member.Attribute("name")!);
    }

    public static string Write()
    {
        var reference = new CSharpReference();
        var introduction = FormatParagraph($"Types are in the namespace `{UsualNamespace}` unless stated below.");
        return introduction + string.Concat(Sections.Select(section =>
            $"## {section.Heading}\n\n"
            + string.Concat(section.Types.Select(names => reference.DescribeType(names[0], names[1..])))));
    }

    private string DescribeType(string name, string[] selection)
    {
        Assert.True(_types[name].Count() == 1, $"{_types[name].Count()} public types are called {name}");
        var type = _types[name].Single();
        var members = type.GetMembers().Where(IsPublic).Where(member => !IsPlumbing(member));
        Assert.Empty(selection.Except(members.Select(member => member.Name)));

        // A record's constructor documents the properties that it declares.
        var parameters = members.OfType<IMethodSymbol>().Where(method => method.Name == Constructor)
            .SelectMany(method => method.Parameters, (_, parameter) => parameter.Name);
        var shown = selection.Length > 0
            ? selection.SelectMany(selected => members.Where(member => member.Name == selected))
            : members.Where(member => !parameters.Contains(member.Name))
                .OrderBy(member => member.Name != Constructor);

        var text = new StringBuilder($"### {type.Name}\n\n");
        var space = type.ContainingNamespace.ToString();
        var spaceNote = space == UsualNamespace ? "" : $" Namespace: `{space}`.";
        text.Append(FormatParagraph(ReadText(type, "summary") + spaceNote));
        return text.AppendJoin("", shown.Select(DescribeMember)).Append('\n').ToString();
    }

    private string DescribeMember(ISymbol member)
    {
        var signature = member.ToDisplayString(SignatureFormat);
        if (member is IMethodSymbol { Parameters: [.., var last] } && HasAttribute(last, "ParamCollectionAttribute"))
        {
            // The tests' version of Roslyn knows params only on arrays.
            var parameter = last.ToDisplayString(SignatureFormat);
            signature = signature.Replace(parameter, $"params {parameter}", StringComparison.Ordinal);
        }

        var summary = ReadText(member, "summary");
        var isPrimaryConstructor = member.Name == Constructor && summary == ReadText(member.ContainingType, "summary");
        var returns = ReadText(member, "returns");
        string[] sentences =
        [
            isPrimaryConstructor ? "" : summary,
            .. FindComment(member).Elements("param")
                .Select(parameter => $"**{(string?)parameter.Attribute("name")}:** {ToMarkdown(parameter)}"),
            returns.Length == 0 ? "" : $"**Result:** {returns}",
        ];
        var isStatic = member.IsStatic && member is not IMethodSymbol { IsExtensionMethod: true };
        var prefix = member.Name == Constructor ? "new " : isStatic ? "static " : "";
        var meaning = string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
        var item = $"- {FormatCode(prefix + signature)}";
        return meaning.Length == 0 ? $"{item}\n" : $"{item}: {meaning}\n";
    }

    private string ReadText(ISymbol symbol, string tag) =>
        FindComment(symbol).Element(tag) is { } element ? ToMarkdown(element) : "";

    private XElement FindComment(ISymbol symbol) =>
        _comments.GetValueOrDefault(symbol.GetDocumentationCommentId()!) ?? new XElement("member");

    private static string ToMarkdown(XElement element)
    {
        var parts = element.Nodes().Select(node => node switch
        {
            XText text => Escape(text.Value),
            XElement inner when (string?)inner.Attribute("cref") is { } id => FormatCode(Shorten(id)),
            XElement inner =>
                FormatCode((string?)(inner.Attribute("name") ?? inner.Attribute("langword")) ?? inner.Value),
            _ => "",
        });
        return Regex.Replace(string.Concat(parts), @"\s+", " ").Trim();
    }

    /// <summary>Reduces <c>T:Space.Type</c> to the type, and <c>M:Space.Type.Member(...)</c> to both names.</summary>
    private static string Shorten(string id) =>
        string.Join('.', Regex.Replace(id, @"`+\d+|\(.*", "").Split('.').TakeLast(id[0] == 'T' ? 1 : 2));

    private static IEnumerable<INamedTypeSymbol> ListTypes(INamespaceSymbol space) =>
        space.GetTypeMembers().Concat(space.GetNamespaceMembers().SelectMany(ListTypes));

    private static bool IsPublic(ISymbol symbol) => symbol.DeclaredAccessibility == Accessibility.Public;

    /// <summary>Tells whether the compiler wrote a member: an accessor, or a part of a record or struct.</summary>
    private static bool IsPlumbing(ISymbol member) => member is IMethodSymbol method
        && (method.MethodKind is not (MethodKind.Ordinary or MethodKind.Constructor)
            || (method.MethodKind == MethodKind.Constructor && method.Parameters.IsEmpty)
            || HasAttribute(method, "CompilerGeneratedAttribute"));

    private static bool HasAttribute(ISymbol symbol, string name) =>
        symbol.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == name);
}
