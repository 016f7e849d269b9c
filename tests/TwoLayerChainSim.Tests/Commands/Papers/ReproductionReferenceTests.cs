using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Tests.Support;
using Hu2021 = TwoLayerChainSim.Commands.Papers.Hu2021;
using Wang2022 = TwoLayerChainSim.Commands.Papers.Wang2022;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>Points of the reproduced figures against independently computed values.</summary>
public class ReproductionReferenceTests
{
    private const double Relative = 1e-9;

    private static readonly ReproductionSettings Few = new() { Replications = 30 };

    [Fact]
    public void Fig_2_of_Wang_has_the_reference_values()
    {
        var figures = new Wang2022.Fig2().Run(Few).Figures;
        foreach (var row in ReferenceData.Load("stackelberg.json").At("fig2").EnumerateArray()
            .Where(row => row.Number("psi") == 5))
        {
            var number = row.Number("N");
            AssertNear(row.Number("clients_total_published"), At(figures[0], "thm-3-1-thm-3-2", number).Y);
            AssertNear(row.Number("clients_total_capped_exact"), At(figures[0], "exact-thm-3-2", number).Y);
            AssertNear(row.Number("mo_published_f_identity"), At(figures[1], "thm-3-1-thm-3-2", number).Y);
            AssertNear(row.Number("mo_leader_optimum_f_identity"), At(figures[1], "exact-exact", number).Y);
        }
    }

    [Theory]
    [InlineData(0, "random-thm-3-2", 858)] // clients of 50, payments cut at the bounds
    [InlineData(1, "thm-3-1-random", 337.6)]
    public void Random_strategies_of_Fig_2_have_the_reference_means(int figure, string curve, double mean)
    {
        var figures = new Wang2022.Fig2().Run(Few).Figures;
        var estimate = At(figures[figure], curve, 50).Estimate;
        var standardError = estimate.StandardDeviation!.Value / Math.Sqrt(estimate.Count);
        Assert.InRange(Math.Abs(estimate.Mean!.Value - mean), 0, 4 * standardError);
    }

    [Fact]
    public void Fig_6_of_Wang_has_the_reference_values()
    {
        var figures = new Wang2022.Fig6().Run(Few).Figures;
        foreach (var (figure, key) in figures.Zip((string[])["fig6_sweep_rho_0.01", "fig6_sweep_rho_0.1"]))
        {
            var compared = 0;
            foreach (var row in ReferenceData.Load("stackelberg.json").At("client", key).EnumerateArray())
            {
                foreach (var (kind, name) in ((string, string)[])[("published", "thm-3-1"), ("exact", "exact")])
                {
                    if (row.At(kind, "status").GetString() == "OK")
                    {
                        AssertNear(row.Number(kind, "qt"), At(figure, $"training-{name}", row.Number("pt")).Y);
                        AssertNear(row.Number(kind, "qm"), At(figure, $"mining-{name}", row.Number("pt")).Y);
                        compared++;
                    }
                }
            }

            Assert.True(compared > 5);
        }
    }

    [Fact]
    public void Fig_4_of_Hu_has_the_reference_values()
    {
        var compared = 0;
        foreach (var sweep in ReferenceData.Load("mcs_submission.json").At("fig4").EnumerateArray())
        {
            var figure =
                new Hu2021.Fig4 { Losses = [sweep.Number("eta_xi")] }.Run(Few).Figures[0];
            foreach (var row in sweep.At("rows").EnumerateArray()
                .Where(row => row.Number("ud") > 0 && row.Number("eps") * 50 % 1 == 0))
            {
                AssertNear(row.Number("us"), At(figure, "server-exact", row.Number("eps")).Y);
                AssertNear(row.Number("ud"), At(figure, "device-exact", row.Number("eps")).Y);
                compared++;
            }
        }

        Assert.True(compared > 20);
    }

    [Fact]
    public void Fig_6_of_Hu_has_the_reference_values()
    {
        var figures = new Hu2021.Fig6().Run(Few).Figures;
        (string, string)[] curves =
        [
            ("dedicated", "dedicated-machines"), ("single_host", "one-laptop"),
            ("single_host_full_votes", "one-laptop-votes-carry-the-block"),
        ];
        foreach (var (mode, curve) in curves)
        {
            foreach (var row in ReferenceData.Load("pbft_timing.json").At(mode, "node_sweep_E10").EnumerateArray())
            {
                AssertNear(row.Number("t_reply_quorum"), At(figures[^1], curve, row.Number("n")).Y, 1e-6);
            }
        }
    }

    /// <summary>The other reproductions are checked for completeness in <see cref="ReproductionPageTests"/>.</summary>
    [Fact]
    [Trait("Category", "LongFindings")]
    public void Every_scenario_based_reproduction_is_complete()
    {
        var least = new ReproductionSettings
        {
            Replications = 2,
            Overrides =
                ["episodes=2", "replications=2", "compare.delay-devices=[2, 10]", "compare.delay-replications=2"],
        };
        Assert.All(ReproductionCatalog.All.Where(one => one.RunsScenarios), one => AssertIsWhole(one.Run(least)));
    }

    /// <summary>Asserts that the figures can be drawn and have distinct names, and that the claims have text.</summary>
    internal static void AssertIsWhole(ReproductionResult result)
    {
        Assert.All(result.Figures, figure => Assert.Contains("</svg>", figure.ToSvg(), StringComparison.Ordinal));
        Assert.All(result.Claims.SelectMany(claim => claim.Findings), finding => Assert.NotEmpty(finding.Found));
        Assert.Equal(result.Figures.Count, result.Figures.Select(figure => figure.Id).Distinct().Count());
    }

    private static CurvePoint At(Figure figure, string curve, double x) => figure.Curves
        .Single(one => one.Scheme == curve).Points
        .Single(point => Math.Abs(point.X - x) <= 1e-9 * Math.Max(1, x));

    private static void AssertNear(double expected, double actual, double relative = Relative) =>
        Assert.InRange(Math.Abs(actual - expected), 0, Math.Max(relative * Math.Abs(expected), 1e-9));
}
