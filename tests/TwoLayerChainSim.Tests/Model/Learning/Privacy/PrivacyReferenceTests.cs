using System.Text.Json;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Learning.Privacy;

/// <summary>
/// Accountants and the Gaussian mechanism against values of other libraries, recomputed from the definitions.
/// </summary>
public class PrivacyReferenceTests
{
    private static readonly JsonElement Reference = ReferenceData.Load("privacy.json");

    private static readonly Dictionary<string, Accountant> Accountants = new()
    {
        ["rdp"] = Accountant.Renyi,
        ["gdp"] = Accountant.CentralLimit,
        ["exact"] = Accountant.Exact,
    };

    [Fact]
    public void Epsilon_of_many_releases_matches_the_reference() => Each("accountant_epsilon", (inputs, expect) =>
    {
        var (releases, delta) = (inputs.GetProperty("steps").GetInt32(), inputs.Number("delta"));
        var mechanism = new SampledGaussian(inputs.Number("sigma"), inputs.Number("q"));
        expect("epsilon", mechanism.Epsilon(releases, delta, AccountantOf(inputs)));
        expect("order", mechanism.RenyiEpsilon(releases, delta).Order);
        expect("mu", mechanism.CentralLimit(releases));
    });

    [Fact]
    public void Noise_for_an_epsilon_matches_the_reference() =>
        Each("noise_for_epsilon", (inputs, expect) => expect("sigma", SampledGaussian.NoiseFor(
            inputs.Number("epsilon"), inputs.Number("q"), inputs.GetProperty("steps").GetInt32(),
            inputs.Number("delta"),
            AccountantOf(inputs))));

    [Fact]
    public void Delta_of_one_release_matches_the_reference() =>
        Each("gaussian_delta", (inputs, expect) => expect("delta", GaussianMechanism.Delta(
            inputs.Number("epsilon"), inputs.Number("sigma") / inputs.Number("sensitivity"), inputs.Number("q"),
            Enum.Parse<Neighbours>(inputs.GetProperty("neighbours").GetString()!, ignoreCase: true))));

    /// <summary>
    /// Also for an epsilon whose power is less than the rounding of 1. Values by mpmath with 60 digits.
    /// </summary>
    [Theory]
    [InlineData(50, 0.05, 1)]
    [InlineData(50, 0.1, 0.460493305898614)]
    public void Both_directions_are_the_same_where_all_records_take_part(double epsilon, double noise, double delta) =>
        Assert.All(
            [Neighbours.Add, Neighbours.Remove],
            direction => Assert.Equal(delta, GaussianMechanism.Delta(epsilon, noise, 1, direction), 1e-12));

    [Fact]
    public void The_classical_formula_promises_too_much_for_large_epsilon() =>
        Each("gaussian_sigma", (inputs, expect) =>
        {
            var (epsilon, delta, sensitivity) =
                (inputs.Number("epsilon"), inputs.Number("delta"), inputs.Number("sensitivity"));
            var classical = GaussianMechanism.ClassicalNoise(epsilon, delta);
            expect("sigma", GaussianMechanism.Noise(epsilon, delta) * sensitivity);
            expect("classical_sigma", classical * sensitivity);
            expect("classical_delta", GaussianMechanism.Delta(epsilon, classical));
            expect("classical_keeps_promise", GaussianMechanism.Delta(epsilon, classical) <= delta ? 1 : 0);
        });

    [Fact]
    public void Renyi_divergence_of_a_sampled_release_matches_the_reference() =>
        Each("rdp_sampled_gaussian", (inputs, expect) => expect(
            "rdp", inputs.GetProperty("steps").GetInt32()
                * new SampledGaussian(inputs.Number("sigma"), inputs.Number("q")).Renyi(inputs.Number("order"))));

    [Fact]
    public void Composition_of_several_releases_matches_the_reference() => Each("composition", (inputs, expect) =>
    {
        var times = inputs.TryGetProperty("times", out var given) ? given.GetInt32() : 0;
        if (inputs.TryGetProperty("each_epsilon", out var each))
        {
            expect("total_epsilon", Composition.Epsilon(
                each.GetDouble(), inputs.Number("each_delta"), times, inputs.Number("total_delta")) ?? double.NaN);
        }
        else if (inputs.TryGetProperty("scales", out var scales))
        {
            expect("epsilon", scales.EnumerateArray().Sum(scale => 1 / scale.GetDouble()));
        }
        else if (inputs.TryGetProperty("sigma", out var sigma))
        {
            expect("delta", GaussianMechanism.Delta(inputs.Number("epsilon"), sigma.GetDouble() / Math.Sqrt(times)));
        }
        else
        {
            var (epsilon, delta) = (inputs.Number("epsilon"), inputs.Number("delta"));
            var noise = inputs.TryGetProperty("q", out var rate)
                ? SampledGaussian.NoiseFor(epsilon, rate.GetDouble(), times, delta, Accountant.Exact)
                : GaussianMechanism.Noise(epsilon, delta) * Math.Sqrt(times);
            expect("sigma", noise * inputs.Number("sensitivity"));
        }
    });

    [Fact]
    public void The_published_noise_matches_the_code_of_Ma_et_al() =>
        Assert.All(Reference.GetProperty("published_sigma").EnumerateArray(), row =>
        {
            var options = new PrivacyOptions
            {
                Noise = PrivacyNoise.Gaussian,
                Formula = PrivacyFormula.Published,
                Clip = row.Number("C"),
                Epsilon = row.Number("eps"),
                Delta = row.Number("delta"),
            };
            var noise = new PrivacyBudget(options, row.GetProperty("T").GetInt32()).Noise;
            var sigma = noise * options.Sensitivity(row.GetProperty("m").GetInt32());
            Assert.Equal(row.Number("sigma"), sigma, 1e-12);
        });

    private static Accountant AccountantOf(JsonElement inputs) =>
        Accountants[inputs.GetProperty("accountant").GetString()!];

    /// <summary>Compares what is expected of each entry; numbers that it does not name are not looked at.</summary>
    private static void Each(string section, Action<JsonElement, Action<string, double>> compute) =>
        Assert.All(Reference.GetProperty(section).EnumerateArray(), entry =>
        {
            var (expected, tolerance, found) = (entry.GetProperty("expected"), entry.GetProperty("tolerance"), 0);
            compute(entry.GetProperty("inputs"), (name, actual) =>
            {
                if (expected.TryGetProperty(name, out var value))
                {
                    found++;
                    var wanted = value.ValueKind switch
                    {
                        JsonValueKind.Null => double.NaN,
                        JsonValueKind.True => 1,
                        JsonValueKind.False => 0,
                        _ => value.GetDouble(),
                    };
                    var allowed = tolerance.TryGetProperty("absolute", out var absolute) ? absolute.GetDouble()
                        : Math.Abs(wanted) * (tolerance.TryGetProperty(name, out var own)
                            ? own.GetDouble()
                            : tolerance.Number("relative"));
                    Assert.True(
                        double.IsNaN(wanted) ? double.IsNaN(actual) : Math.Abs(actual - wanted) <= allowed,
                        $"{entry.GetProperty("id")}: {name} is {actual:R}, expected {wanted:R} within {allowed:R}");
                }
            });
            Assert.Equal(expected.EnumerateObject().Count(), found);
        });
}
