using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>The config.yaml of the command <c>reproduce</c>: the figures, the seed and the replications.</summary>
/// <param name="Images">The description of the training images; null for generated digits.</param>
internal sealed record ReproductionConfig(ImmutableArray<string> Ids, ulong Seed, int Replications, string? Images)
{
    private const int MaximumReplications = 100_000;

    public string ToYaml() => string.Create(
        CultureInfo.InvariantCulture,
        $"reproduce: [{string.Join(", ", Ids)}]\nseed: {Seed}\n"
            + $"replications: {Replications}\n{(Images is null ? "" : $"data: {Images}\n")}");

    /// <exception cref="InputException">The file is unreadable, or is not the config.yaml of this command.</exception>
    public static ReproductionConfig Read(string file)
    {
        var diagnostics = new DiagnosticList();
        var text = ScenarioText.Load(file, diagnostics);
        var root = text is null ? null : YamlTree.Parse(text, file, isFile: true, diagnostics);
        if (diagnostics.HasErrors)
        {
            throw new InputException([.. diagnostics.Sorted()]);
        }

        ImmutableArray<string> ids = Find("reproduce") is ListNode list
            ? [.. list.Items.OfType<TextNode>().Select(item => item.Value)]
            : throw Reject("reproduce", "a list of figures, as in the config.yaml that reproduce writes");
        return new ReproductionConfig(
            ids,
            ReadNumber("seed", minimum: 0, maximum: long.MaxValue),
            (int)ReadNumber("replications", minimum: 2, MaximumReplications),
            (Find("data") as TextNode)?.Value);

        ScenarioNode? Find(string key) =>
            (root as SectionNode)?.Entries.Where(entry => entry.Key.Value == key).Select(entry => entry.Value)
                .FirstOrDefault();

        ulong ReadNumber(string key, ulong minimum, ulong maximum) =>
            ulong.TryParse((Find(key) as TextNode)?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
                && n >= minimum && n <= maximum
                ? n
                : throw Reject(key, $"a whole number from {minimum} to {maximum}");

        InputException Reject(string key, string allowed)
        {
            var node = Find(key);
            var problem = node is null ? "is missing" : $"found {node.Quoted}";
            return new InputException([new(Severity.Error, node?.Origin ?? new(file), key, problem, allowed)]);
        }
    }
}
