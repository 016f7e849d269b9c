using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The variants for a list in <c>--shards</c>: one per number, for each design that has shards.</summary>
internal static class ShardVariants
{
    /// <exception cref="InputException">The scenario's designs cannot take the list.</exception>
    public static void Expand(ScenarioLayers layers, int[] shards)
    {
        if (shards.Length < 2)
        {
            return;
        }

        var (compare, listed) = (layers.Draft.Settings.Compare, layers.Draft[Variant.Key]);
        if (!compare.TradeOff.IsEmpty)
        {
            throw Reject("this scenario compares fixed pairs of designs; give one number, or leave the scenario out");
        }

        if (compare.Variants.IsEmpty)
        {
            var key = compare.HasDesigns ? CompareSettings.DesignsKey : "compare.delay-schemes";
            listed = VariantReader.ReadTyped(layers, Axis.FromList(DesignNames.Key, layers.Draft, key).Values);
        }

        List<Variant> variants = [];
        foreach (var design in listed.Value.Variants)
        {
            var copies = TakesShards(design, layers.Draft) ? shards.Select(count => Shard(design, count)) : [design];
            foreach (var copy in copies)
            {
                variants.Add(copy with { Id = Variant.CreateId(copy.Name, variants) });
            }
        }

        if (variants.Count == listed.Value.Variants.Length)
        {
            throw Reject("the list applies to none of these designs; add two-layer or flchain to --designs");
        }

        if (variants.Count > Variant.MaxCount)
        {
            throw Reject($"the list gives {variants.Count} curves, and the limit is {Variant.MaxCount}; use sweep");
        }

        var stated = layers.Draft[Variant.Key].Stated;
        layers.Set([listed with { Value = Variant.ToValue(variants), Stated = stated, Overlay = Overlay.Implied }]);
    }

    private static bool TakesShards(Variant design, ResolvedScenario scenario)
    {
        var layers = ScenarioLayers.CreateEmpty(scenario.Stored);
        layers.Set(scenario.Values);
        layers.Set(design.Changes);
        return layers.Draft.Settings.HasAreaShards && !design.Sets(Flag.Shards.Key);
    }

    private static Variant Shard(Variant design, int count)
    {
        var name = design.NameWithShards(count);
        return name.Length > Variant.MaxNameLength
            ? throw Reject($"the name '{name}' has more than {Variant.MaxNameLength} characters; shorten the variant's")
            : design with
            {
                Name = name,
                QuotedName = ScenarioWriter.Quote(name),
                Flags = design.Flags.Add(new(Flag.Shards.Name, $"{count}", Flag.Shards.Option)),
            };
    }

    private static InputException Reject(string problem) => new($"{Flag.Shards.Option}: {problem}");
}
