using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Support;
using static TwoLayerChainSim.Tests.Support.RobustVectors;

namespace TwoLayerChainSim.Tests.Model.Consensus.Misbehaviour;

/// <summary>
/// The attacks that know other devices' updates or the defence: their formulas, and their use in runs.
/// </summary>
public class InformedAttackTests
{
    private static readonly string[] Attacked = [SchemeRuns.Training, "attacks.malicious-fraction=0.25"];

    [Fact]
    public void ALIE_matches_the_reference_vectors() => ForEach("alie", (input, output) =>
    {
        var z = input.TryGetProperty("z", out var given) ? given.GetDouble() : 0;

        AssertClose(output.At("update"), InformedAttacks.CraftAlie(ReadKnowledge(input), z));
    });

    [Theory]
    [InlineData(0, 3)]
    [InlineData(1, 5)]
    public void ALIE_does_not_shift_if_too_few_honest_updates_are_known(int honest, int attackers) =>
        Assert.Equal(0, InformedAttacks.ComputeAlieZ(honest, attackers));

    [Fact]
    public void IPM_matches_the_reference_vectors() => ForEach("ipm", (input, output) => AssertClose(
        output.At("update"), InformedAttacks.CraftInnerProduct(ReadKnowledge(input), input.Number("strength"))));

    [Fact]
    public void Min_max_matches_the_reference_vectors() => ForEach("min-max", (input, output) =>
        AssertClose(output.At("update"), InformedAttacks.CraftMinMax(ReadKnowledge(input), MinMaxDirection.Deviation)));

    [Fact]
    public void Min_max_against_the_mean_stops_at_the_largest_honest_distance()
    {
        var knowledge = CreateKnowledge([[1, 0], [2, 0], [6, 0]], attackers: 1);

        Assert.Equal(1, InformedAttacks.CraftMinMax(knowledge, MinMaxDirection.Mean)[0], 1e-9);
    }

    [Fact]
    public void Within_bounds_matches_the_reference_vectors() =>
        ForEach("within-bounds", (input, output) => AssertClose(
            output.At("update"),
            InformedAttacks.CraftWithinBounds(
                ReferenceData.Floats(input.At("harmful")), ReferenceData.Floats(input.At("reference")),
                input.Number("cosine"), input.Number("length"))));

    [Fact]
    public void Within_bounds_sends_zero_for_an_update_opposite_to_the_reference() => Assert.Equal(
        new float[3], InformedAttacks.CraftWithinBounds([-3, -6, -21], [1, 2, 7], cosine: 0, normRatio: 1.9));

    [Fact]
    public void The_replacement_factor_matches_the_reference_vectors() =>
        ForEach("backdoor-replacement", (input, output) =>
        {
            var attacker = input.At("attackers")[0].GetInt32();
            var updates = input.At("samples").EnumerateArray()
                .Select((samples, device) => new KnownUpdate(device, samples.GetInt32(), []))
                .ToLookup(update => update.Device == attacker);
            var knowledge = new AttackerKnowledge([], honest: [.. updates[false]], accomplices: [.. updates[true]]);

            Assert.Equal(output.Number("factor"), InformedAttacks.ComputeReplacementFactor(knowledge), 1e-9);
        });

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("flchain")]
    [InlineData("flchain", "flchain.mode=asynchronous")]
    [InlineData("blockfl-pow")]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    [InlineData("two-layer", "two-layer.quality-check=none")]
    public void Strong_IPM_makes_an_undefended_scheme_worse_than_guessing(string scheme, params string[] settings)
    {
        string[] attack = ["attacks.label-attack=none", "attacks.update-attack=ipm", "attacks.update-strength=20"];

        var run = SchemeRuns.Run(scheme, [.. Attacked, .. settings, .. attack]);

        Assert.True(run.Last.Loss > Math.Log(10), $"loss {run.Last.Loss}");
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blade-fl")]
    public void Within_bounds_passes_a_reference_check_that_rejects_flipped_labels(string scheme)
    {
        string[] strict =
        [
            .. Attacked, "aggregation.check=reference", "aggregation.reference-threshold=0.3",
            "aggregation.norm-bound=1.2",
        ];
        int CountRejected(string attack) => SchemeRuns.Run(scheme, [.. strict, $"attacks.update-attack={attack}"])
            .Reports.Sum(report => report.Counts.RejectedMalicious);

        Assert.True(CountRejected("none") > 0);
        Assert.Equal(0, CountRejected("within-bounds"));
    }

    [Fact]
    public void Within_bounds_without_a_label_attack_gets_a_warning()
    {
        var (_, diagnostics) =
            SchemeRuns.Read([.. Attacked, "attacks.update-attack=within-bounds", "attacks.label-attack=none"]);

        Assert.Contains(diagnostics, warning => warning.ToString().Contains("harmful", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("task", 12)]
    [InlineData("cell", 4)]
    public void An_attacker_sees_the_model_its_samples_and_the_updates_in_its_scope(string scope, int updateCount)
    {
        var run = SchemeRuns.Create("vanilla-plain", [.. Attacked, $"attacks.knowledge={scope}"]);
        var (world, task) = (run.World, run.Tasks[0].Task);
        var model = task.Learning.InitialModel;
        var episode = new Episode(world, task, number: 1, previous: new Dictionary<int, LocalUpdate>());
        var updates = episode.ComputeUpdates(model, world.DevicesOf(task));
        var own = updates.First(update => world.IsMalicious[update.Device]);

        var attacker =
            new AttackerIntelligence(world, task.Learning, model, episode: 1, updates, episode.Attacks.Strikes)
                .Inform(own, world.CellOf(own.Device), new RandomStream(1));

        var knowledge = attacker.Knowledge;
        Assert.Equal(model.Parameters, knowledge.GlobalModel);
        Assert.Equal(updateCount, knowledge.Honest.Count + knowledge.Accomplices.Count);
        Assert.Contains(attacker.Own, knowledge.Accomplices);
        Assert.DoesNotContain(knowledge.Honest, update => world.IsMalicious[update.Device]);
        Assert.Equal(own.Samples, attacker.ReadSamples().Count(sample => sample.Features.Any(pixel => pixel > 0)));
    }

    [Theory]
    [InlineData("alie", "learning.mode=timing-only")]
    [InlineData("alie", "attacks.malicious-fraction=1")]
    [InlineData("min-max", "attacks.malicious-fraction=1")]
    public void An_informed_attack_runs_without_honest_updates_to_know(string attack, string setting)
    {
        var run = SchemeRuns.Run("vanilla-plain", [.. Attacked, $"attacks.update-attack={attack}", setting]);

        Assert.Equal(12, run.Last.Counts.Aggregated);
    }

    [Fact]
    public void Fang_fills_the_four_intervals_of_the_paper()
    {
        // The means are positive, positive, negative and negative. The relevant extremes are 1, -1, 1 and -1.
        var knowledge = CreateKnowledge([[1, -1, 1, -1], [3, 5, -5, -3]], attackers: 1);
        (double Low, double High)[] intervals = [(0.5, 1), (-2, -1), (1, 2), (-1, -0.5)];
        var stream = new RandomStream(1);

        float[][] updates = [.. Enumerable.Range(0, 200).Select(_ => InformedAttacks.CraftFang(knowledge, stream))];

        Assert.All(intervals, (interval, i) =>
        {
            Assert.InRange(updates.Min(update => update[i]), interval.Low, interval.Low + 0.05);
            Assert.InRange(updates.Max(update => update[i]), interval.High - 0.05, interval.High);
        });
    }

    [Fact]
    public void Overstated_samples_widen_the_norm_bound_and_raise_the_weight()
    {
        EpisodeReport Run(int factor) => SchemeRuns.Run(
            "vanilla-plain", SchemeRuns.Training, "attacks.malicious-fraction=0.1", "aggregation.check=reference",
            "attacks.update-attack=within-bounds", $"attacks.overstated-samples={factor}").Last;

        var (truthful, overstating) = (Run(factor: 1), Run(factor: 20));

        Assert.Equal(0, overstating.Counts.RejectedMalicious);
        Assert.True(overstating.Loss > 1.5 * truthful.Loss, $"{overstating.Loss} against {truthful.Loss}");
    }

    private static AttackerKnowledge ReadKnowledge(JsonElement input) => CreateKnowledge(
        ReadRows(input.At("honest")), input.TryGetProperty("attackers", out var attackers) ? attackers.GetInt32() : 1);

    private static AttackerKnowledge CreateKnowledge(float[][] honest, int attackers)
    {
        var zeros = new float[honest[0].Length];
        return new AttackerKnowledge(
            globalModel: zeros,
            honest: [.. honest.Select((update, device) => new KnownUpdate(device, Samples: 1, update))],
            accomplices:
            [
                .. Enumerable.Range(honest.Length, attackers).Select(device => new KnownUpdate(device, 1, zeros)),
            ]);
    }
}
