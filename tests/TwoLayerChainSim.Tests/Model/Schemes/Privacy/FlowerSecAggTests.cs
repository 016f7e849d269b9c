using System.Text.Json;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes.Privacy;

/// <summary>The formulas of secure aggregation against measured runs of Flower's SecAgg+.</summary>
public class FlowerSecAggTests
{
    private static readonly JsonElement[] Runs = [.. ReferenceData.Load("secagg.json").At("runs").EnumerateArray()];

    public static TheoryData<int> Completed => Select(run => GetOutcome(run) == "success");

    public static TheoryData<int> Ended => Select(run => GetOutcome(run) != "exception");

    /// <summary>Flower lets users choose a word that is too narrow for the sum, which ruins it.</summary>
    public static TheoryData<int> WithWideWords => Select(run => GetOutcome(run) == "success"
        && Get(run, "modulus_bits") >= Get(run, "bits") + SecureSumCosts.CountCarryBits(Get(run, "clients")));

    [Theory]
    [MemberData(nameof(Completed))]
    public void Bytes_and_operations_agree(int index)
    {
        var run = Runs[index];
        var (clients, shares, dropped) = (Get(run, "clients"), Get(run, "shares"), Get(run, "dropouts"));
        var senders = clients - dropped;
        var costs = new SecureSumCosts(Get(run, "parameters"), WordBits: 64)
        {
            KeyBytes = 233,
            EncryptedSharesBytes = 625,
            SeedShareBytes = 64,
            KeyShareBytes = 337,
        };
        var bits = costs.ListRounds(shares, dropped * shares / clients)
            .Select((round, i) => (i < 2 ? clients : senders) * (round.DownBits + round.UpBits)).Sum();
        var (sharing, masking) = (SecureSumCosts.CountSharingWork(shares), SecureSumCosts.CountMaskingWork(shares));

        Assert.Equal(1, bits / 8.0 / run.Number("bytes"), costs.Parameters >= 25_450 ? 0.01 : 0.05);
        Assert.Equal(
            new MaskingWork(Count("client_agreements"), Count("client_masks")),
            new((clients * sharing.Agreements) + (senders * masking.Agreements), senders * masking.Masks));
        Assert.Equal(
            new MaskingWork(Count("server_agreements"), Count("server_masks")),
            SecureSumCosts.CountUnmaskingWork(shares, senders, dropped));

        long Count(string name) => run.At("calls").TryGetProperty(name, out var count) ? count.GetInt64() : 0;
    }

    [Theory]
    [MemberData(nameof(Ended))]
    public void The_threshold_predicts_whether_a_run_halts(int index)
    {
        var run = Runs[index];
        var remaining = ToNumbers(run.At("remaining"));
        var neighbourhoods = run.TryGetProperty("neighbours", out var lists)
            ? lists.EnumerateArray().Select(ToNumbers)
            : [Enumerable.Range(0, Get(run, "clients"))];
        var required = Get(run, "shares") == Get(run, "clients")
            ? SecureSumCosts.CountRequired(2.0 / 3, Get(run, "clients"))
            : Get(run, "threshold");

        Assert.Equal(
            GetOutcome(run) == "halted",
            neighbourhoods.Any(members => members.Intersect(remaining).Count() < required));

        static IEnumerable<int> ToNumbers(JsonElement list) => list.EnumerateArray().Select(item => item.GetInt32());
    }

    [Theory]
    [MemberData(nameof(WithWideWords))]
    public void The_rounding_error_agrees(int index)
    {
        const int Parameters = 20_000;
        const double Weight = 0.3; // Flower scales each update by this share of its largest weight before rounding.
        var run = Runs[index];
        var senders = Get(run, "clients") - Get(run, "dropouts");
        var grid = new RoundingGrid(Get(run, "bits"), Limit: 8, Clips: true);
        var stream = new RandomStreams(seed: 1, 0).Stream("test");
        var errors = new double[Parameters];
        for (var sender = 0; sender < senders; sender++)
        {
            float[] update = [.. errors.Select(_ => (float)(Weight * 0.035 * (stream.NextDouble() - 0.5)))];
            var rounded = new UpdateCompression(new()).Compress(sender, update, stream, grid);
            errors = [.. errors.Select((sum, i) => sum + ((rounded[i] - update[i]) / Weight / senders))];
        }

        Assert.Equal(1, Math.Sqrt(errors.Average(error => error * error)) / run.Number("rms_error"), 0.06);
    }

    [Theory]
    [InlineData(10, 20, 1.73)]
    [InlineData(14, 24, 1.98)]
    public void The_default_sizes_give_the_expansion_of_Bonawitz_et_al(int log2Members, int log2Size, double published)
    {
        var members = 1 << log2Members;
        var costs = new SecureSumCosts(1 << log2Size, WordBits: 16 + SecureSumCosts.CountCarryBits(members));

        var bits = costs.ListRounds(members, dropped: 0).Sum(round => round.DownBits + round.UpBits);

        Assert.Equal(published, bits / (16.0 * costs.Parameters), 0.02);
    }

    private static TheoryData<int> Select(Func<JsonElement, bool> isWanted) =>
        [.. Enumerable.Range(0, Runs.Length).Where(index => isWanted(Runs[index]))];

    private static int Get(JsonElement run, string name) => run.At(name).GetInt32();

    private static string GetOutcome(JsonElement run) => run.At("outcome").GetString()!;
}
