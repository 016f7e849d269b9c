using System.Text.RegularExpressions;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Cli.Hints;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Words;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The hints for words that users of Flower, Caliper and BlockEmulator may try.</summary>
public class HintTests
{
    /// <param name="command">Its last option is the wrong one.</param>
    [Theory]
    [InlineData("run --num-rounds 3", "--episodes 3")]
    [InlineData("run --num-clients 20", "--devices 20")]
    [InlineData("run --num-supernodes 20", "--devices 20")]
    [InlineData("run --fraction-fit 0.5", "collection.sample=0.5")]
    [InlineData("run --local-epochs 2", "local-epochs=2")]
    [InlineData("run --lr 0.05", "learning-rate=0.05")]
    [InlineData("run --batch-size 16", "learning.batch-size=16")]
    [InlineData("run --strategy fedavg", "aggregation.rule=fedavg")]
    [InlineData("run --alpha 0.5", "learning.partition=dirichlet")]
    [InlineData("run --stragglers 20%", "slow-device, fraction: 20%")]
    [InlineData("run --dropout 0.1", "drop-out=0.1")]
    [InlineData("run --noise-multiplier 1", "privacy.noise=")]
    [InlineData("run --set proximal_mu=0.1", "proximal=0.1")]
    [InlineData("run --round-timeout 60s", "collection.deadline=60s")]
    [InlineData("compare --designs two-layer,fedavg", "two-layer,central")]
    [InlineData("compare --designs two-layer,krum", "aggregation.rule=krum")]
    [InlineData("compare --designs two-layer,fedprox", "learning.proximal=")]
    [InlineData("compare --designs two-layer,fedmedian", "aggregation.rule=median")]
    [InlineData("compare --metric test_loss", "--metric loss")]
    [InlineData("compare --metric communication", "bytes_total")]
    [InlineData("sweep --sites 4,8 --metric tps", "transactions_committed --transactions")]
    [InlineData("sweep --sites 4,8 --metric latency", "--metric delay")]
    [InlineData("sweep --sites 4,8 --metric success_rate", "transactions_committed")]
    [InlineData("run --tps 100", "--transactions 100")]
    [InlineData("run --send-rate 100", "--transactions 100")]
    [InlineData("run --workers 10", "--devices 10")]
    [InlineData("run --txDuration 60s", "--episodes")]
    [InlineData("run --orderers 4", "--validators 4")]
    [InlineData("run --set BatchTimeout=2s", "batch-time=2s")]
    [InlineData("sweep --axis block-size=1MB,2MB", "--axis gmuc.block-limit=1MB,2MB")]
    [InlineData("run --shardNum 2", "--shards 2")]
    [InlineData("run --nodeNum 8", "--sites 8")]
    [InlineData("run --set Block_Interval=5s", "consensus.block-period=5s")]
    [InlineData("run --set Batch_Timeout=5s", "batch-time=5s")]
    [InlineData("run --set InjectSpeed=100", "--transactions 100")]
    [InlineData("run --set ConsensusMethod=pbft", "--consensus pbft")]
    [InlineData("run --bandwidth 100Mbit/s", "--backhaul 100Mbit/s")]
    [InlineData("run --cross-shard 0.2", "cross-shard=0.2 --transactions")]
    [InlineData("run --malicious 20%", "--attackers 20%")]
    [InlineData("sweep --axis faults.factor=1,3", "factor: 3}]")]
    [InlineData("compare --designs two-layer,krum,median", "rule=median")]
    [InlineData("sweep --tasks 1 --axis block-size=1MB,2MB", "block-limit")]
    [InlineData("run --model cnn", "learning.model=cnn")]
    [InlineData("compare --metric time-to-accuracy", "--target-accuracy")]
    public void A_guess_leads_to_forms_that_can_be_pasted(string command, string first)
    {
        var words = command.Split(' ');

        var result = InProcessCli.RunAsTyped([.. words, "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.InRange(result.Error.Length, 1, 800);
        Assert.Contains(first, ListForms(result.Error).FirstOrDefault());
        AssertCanBePasted(words[..^2], result.Error, maxForms: 3);
    }

    [Fact]
    public void A_removed_key_gets_its_upgrade_step_and_no_similar_key()
    {
        var result = InProcessCli.RunAsTyped(["run", "--set", "network.outages=detailed", "--dry-run"]);

        Assert.Contains("this key was removed", result.Error);
        Assert.Empty(ListForms(result.Error));
    }

    [Fact]
    public void A_guess_that_matches_a_key_without_an_example_gets_its_error()
    {
        var result = InProcessCli.RunAsTyped(["run", "--designs", "central-server", "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("did you mean 'central'?", result.Error);
        Assert.DoesNotContain(ListForms(result.Error), form => form.TrimEnd('"', '\'').EndsWith('='));
    }

    [Theory]
    [InlineData("slow devices", "slow-device")]
    [InlineData("start poisoning", "attacks.first-episode=5 --attackers 20%")]
    [InlineData("free rider", "--attack free-rider --attackers 20%")]
    [InlineData("Rayleigh", "radio.fading")]
    public void List_finds_names_descriptions_and_synonyms(string words, string first)
    {
        var result = InProcessCli.RunAsTyped(["list", .. words.Split(' ')]);

        Assert.Contains(first, ListForms(result.Out).FirstOrDefault());
        AssertCanBePasted(["run"], result.Out, maxForms: 10);
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_forms_of_every_term_with_a_synonym_can_be_pasted()
    {
        // These need a download or a file.
        var terms = Synonyms.ByTerm.Where(term => term.Key is not ("--data" or "--network"));
        var words = terms.Select(term => term.First().Word).Distinct();

        string List(string word) =>
            InProcessCli.RunAsTyped("list", word).Out.Replace("\n  --data mnist\n", "\n", StringComparison.Ordinal);
        Assert.All(words, word => AssertCanBePasted(["compare"], List(word), maxForms: 10));
    }

    [Fact]
    public void Every_synonym_names_a_term()
    {
        var options = QuestionOptions.All.Concat(SharedOptions.ScenarioOptions).Concat(SharedOptions.ExecutionOptions);
        var terms = ScenarioKeys.WithFaultFields.SelectMany(key => Term.ListChoices(key).Append(Term.FromKey(key)));
        var ids = terms.Concat(HintFinder.Metrics).Select(term => term.Id)
            .Concat(options.Select(option => option.Name));

        Assert.Empty(Synonyms.ByTerm.Select(term => term.Key).Except(ids));
    }

    [Theory]
    [InlineData("list xyzzy")]
    [InlineData("run --xyzzy 1")]
    [InlineData("run --metric xyzzy")]
    [InlineData("run --set =")]
    [InlineData("sweep --sites 4,8 --set sweep.metrics=[xyzzy]")]
    public void A_word_without_a_match_gets_a_short_refusal(string command)
    {
        var result = InProcessCli.RunAsTyped(command.Split(' '));

        Assert.Equal(2, result.ExitCode);
        Assert.InRange(result.Error.Length, 1, 250);
        Assert.Empty(ListForms(result.Error));
    }

    [Fact]
    public void No_setting_is_offered_for_an_option_of_the_execution()
    {
        var error = InProcessCli.RunAsTyped("why", "--output", "folder").Error;

        Assert.Contains("--output is an option of", error);
        Assert.DoesNotContain("--set", error);
    }

    private static string[] ListForms(string text) => [.. text.Split('\n').Where(line => line.StartsWith("  --"))];

    private static void AssertCanBePasted(string[] command, string text, int maxForms)
    {
        Assert.InRange(ListForms(text).Length, 1, maxForms);
        foreach (var form in ListForms(text))
        {
            var words = Regex.Matches(form, @"'[^']*'|\S+").Select(word => word.Value.Trim('\''));
            var result = InProcessCli.RunAsTyped([.. command, .. words, "--dry-run"]);
            Assert.True(result.ExitCode == 0, $"{form}: {result.Error}");
        }
    }
}
