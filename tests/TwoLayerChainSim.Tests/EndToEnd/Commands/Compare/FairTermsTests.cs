using System.Globalization;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A comparison gives the server equal protections, and names the choices of ours that decide it.</summary>
[Trait("Category", "EndToEnd")]
public class FairTermsTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Timed = "compare --replications 2 --episodes 1 --set learning.mode=timing-only";

    private const string Trained = "--replications 1 --episodes 6 --set learning.model=softmax "
        + "--set learning.learning-rate=0.3 --set learning.samples-per-device=50 --set learning.test-samples=500";

    /// <summary>The server exchanges two models with each of 9 other sites, and the chain sends 10 × 9 means.</summary>
    [Fact]
    public void The_cost_of_a_blockchain_is_stated_against_the_robust_server()
    {
        var text = Ask($"{Timed} --sites 10 --devices 30 --model-size 1MB --designs flchain-robust,central-robust");

        Assert.Matches(
            @"^FLchain robust [^.]* a server with the same protections, and sends 5\.\d times as much between sites\."
                + @".* FLchain robust .* 9\d MB .* Central robust .* 18 MB",
            text);
        Assert.DoesNotContain("Not like for like", text);
    }

    [Fact]
    public void The_place_of_the_server_is_no_difference_in_terms()
    {
        var network = Path.Combine(SourceTree.Root, "examples", "ring-of-hubs", "links.csv");

        var text = Ask($"{Timed} --network {network} --sites 4 --devices 8 --designs flchain-robust,central-robust");

        Assert.Contains("the server at", text);
        Assert.DoesNotContain("Not like for like", text);
    }

    [Theory]
    [InlineData("flchain-robust,central", true)]
    [InlineData("flchain-robust,central,central-robust", false)]
    [InlineData("flchain,central", false)]
    public void A_server_without_the_protections_of_a_robust_blockchain_is_named(string designs, bool isNamed)
    {
        var text = Ask($"{Timed} --sites 4 --devices 12 --designs {designs}");

        Assert.Equal(isNamed, text.Contains("The design central-robust has them", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("two-layer-robust", "two-layer.quality-check=none", "", "their update checks")]
    [InlineData("two-layer-robust", "two-layer.quality-check=roni", "", "their update checks")]
    [InlineData("flchain-robust", "", "compression.keep=0.1", "compression.keep")]
    [InlineData("flchain-robust", "", "compression.bits=4", "compression.bits")]
    [InlineData("flchain-robust", "privacy.noise=gaussian", "", "privacy.noise")]
    [InlineData("flchain-robust", "aggregation.failover=false", "", "aggregation.failover")]
    [InlineData("flchain-robust", "", "learning.local-epochs=3", "learning.local-epochs")]
    public void A_server_with_other_settings_is_not_called_equal(
        string chain, string ofChain, string ofServer, string difference)
    {
        var text = AskAboutVariants(chain, ofChain, ofServer);

        Assert.DoesNotContain("same protections", text);
        Assert.Contains($"Not like for like: A and B differ in {difference}.", text);
    }

    [Theory]
    [InlineData("two-layer-robust", "", "")]
    [InlineData("two-layer-robust", "gmuc.consensus=hotstuff", "")]
    [InlineData("flchain-robust", "compression.keep=0.1", "compression.keep=0.1")]
    [InlineData("flchain-robust", "", "privacy.epsilon=8")]
    [InlineData("two-layer-robust", "two-layer.quality-check=roni", "aggregation.check=roni")]
    public void A_server_with_the_same_settings_in_effect_is_called_equal(string chain, string ofChain, string ofServer)
    {
        var text = AskAboutVariants(chain, ofChain, ofServer);

        Assert.Contains("a server with the same protections", text);
        Assert.DoesNotContain("Not like for like", text);
    }

    [Fact]
    public void A_robust_design_says_that_a_key_switches_off_its_check()
    {
        var text = Ask($"{Timed} --sites 4 --devices 12 --designs two-layer-robust,flchain "
            + "--set two-layer.quality-check=none");

        Assert.Contains("Two-layer robust runs without its update check.", text);
        Assert.DoesNotContain("Robust:", text);
    }

    /// <summary>FLchain copies each update to every site, and BLADE-FL to every device.</summary>
    [Theory]
    [InlineData("flchain --environment feng2022", "between sites")]
    [InlineData("blade-fl", "by radio")]
    public void The_cost_of_the_only_blockchain_names_the_traffic_that_grows_most(string options, string place)
    {
        var text = Ask("compare --replications 6 --episodes 1 --set learning.mode=timing-only --sites 4 --devices 16 "
            + $"--designs central,{options}");

        Assert.Matches($@"(longer than|as long as) the central server, and sends \S+ times as much {place}\.", text);
    }

    [Theory]
    [InlineData("with-sites", "there", 0, 0.2)]
    [InlineData("spare-server", "elsewhere", 0.6, 1)]
    public void The_robust_server_survives_every_site_but_its_own(
        string placement, string place, double low, double high)
    {
        var folder = study.NewFolder();

        var text = Ask($"run {Trained} --sites 5 --devices 15 --designs central-robust --compromised 1 "
            + $"--set attacks.placement={placement}", folder);

        Assert.Contains($"the server is {place})", text);
        Assert.InRange(ReadValues(folder, "accuracy")[^1], low, high);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("--backhaul 1Gbit/s", false)]
    [InlineData("--environment public-5g", false)]
    public void A_lead_that_needs_the_assumed_port_says_so(string option, bool isNamed)
    {
        var text = Ask($"{Timed} --sites 40 --devices 400 --designs two-layer-averaged,flchain {option} "
            + $"--set compare.delay-devices=[10] --set learning.samples-per-device=30 {OptionSets.LargeModel}");

        Assert.Equal(isNamed, text.Contains("lead needs our guess of one 1 Gbit/s port", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--attackers 20% --set learning.validation-samples=50", true)]
    [InlineData("--attackers 20% --set learning.validation-samples=25", false)]
    [InlineData("--attackers 20% --set learning.validation-samples=50 --set two-layer.quality-check=none", false)]
    [InlineData("--set learning.validation-samples=50", false)]
    public void A_defence_with_over_a_tenth_of_the_devices_samples_is_named(string options, bool isNamed)
    {
        var text = Ask($"run {Trained} --sites 3 --devices 15 --designs two-layer {options}");

        Assert.Equal(isNamed, text.Contains("clean samples at the sites, 20 % as many", StringComparison.Ordinal));
    }

    [Fact]
    public void A_reference_from_one_skewed_device_rejects_more_honest_updates()
    {
        double MeasureUsed(string source)
        {
            var folder = study.NewFolder();
            Ask($"run {Trained} --sites 3 --devices 30 --designs central --set aggregation.check=reference "
                + "--set learning.partition=label-shards --set learning.validation-samples=50 "
                + $"--set learning.validation-source={source}", folder);
            return ReadValues(folder, "honest_used").Average();
        }

        Assert.InRange(MeasureUsed("site") - MeasureUsed("device"), 0.15, 1);
    }

    private static double[] ReadValues(string folder, string metric) =>
    [
        .. from row in ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
           where row["metric"] == metric && row["episode"] != ""
           select double.Parse(row["value"], CultureInfo.InvariantCulture),
    ];

    private string AskAboutVariants(string chain, string ofChain, string ofServer) => Ask(
    [
        .. $"{Timed} --sites 4 --devices 12".Split(' '),
        "--variant", $"A: scheme={chain}, {ofChain}".TrimEnd(',', ' '),
        "--variant", $"B: scheme=central-robust, {ofServer}".TrimEnd(',', ' '),
    ]);

    private string Ask(string command, string? folder = null) =>
        Ask(command.Split(' ', StringSplitOptions.RemoveEmptyEntries), folder);

    private string Ask(string[] words, string? folder = null)
    {
        var result = InProcessCli.RunAsTyped([.. words, "--verbose", "--output", folder ?? study.NewFolder()]);
        Assert.True(result.ExitCode == 0, result.Error);
        return result.Out.ReplaceLineEndings(" ");
    }
}
