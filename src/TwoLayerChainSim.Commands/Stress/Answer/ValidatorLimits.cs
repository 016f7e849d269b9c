using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The sentences of <c>stress</c> on chains with a few validators, which attackers take first.</summary>
internal static class ValidatorLimits
{
    /// <summary>Returns one sentence for each outcome; none if all sites validate.</summary>
    public static IEnumerable<string> Describe(LimitDecision decision, Legend legend)
    {
        var outcomes = (
            from design in decision.Designs.Eligible
            where design.Settings.HasFewValidators
            let ledger = design.Find(question => question.Kind == LimitKind.SitesLedger)
            where ledger is { IsUnknown: false }
            group legend.Label(design.Id) by DescribeLedger(ledger, design.Settings.World)).ToArray();
        return outcomes.Select(designs => "Attackers take the validators first"
            + (outcomes.Length > 1 ? $" in {Phrases.JoinFirst(designs)}" : "") + $". {designs.Key}".TrimEnd());
    }

    private static string DescribeLedger(Limit ledger, WorldOptions world)
    {
        var shards = ShardLayout.ListFewValidators(world);
        List<string> sentences = [];
        if (ledger.Question.Given.Sites is > 0 and var given)
        {
            var validators = ShardLayout.OrderFewValidators(world, site: 0).Length;
            sentences.Add(ValidatorText.CountAmong([given], "compromised", [Math.Min(given, validators)]));
        }

        List<string> effects = [];
        if (ledger is { IsShownByAttack: true, Break: { Typical.Outcome: AttackOutcome.Stalled } stall })
        {
            effects.Add($"{stall.Trial.Count} can stop the chain");
        }

        if (ledger.CapturedAt is { } captors)
        {
            effects.Add($"{captors} can capture {(effects.Count > 0 ? "it" : "the chain")}");
        }

        if (effects.Count > 0)
        {
            var owner = shards.Length > 1 ? "a shard's" : "the";
            sentences.Add($"Of {owner} {Phrases.Count([shards[0].Length], "validator")}, {Phrases.Join(effects)}.");
        }

        return string.Join(' ', sentences);
    }
}
