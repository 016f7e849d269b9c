using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The options --attack, --consensus and --target-accuracy.</summary>
public class NamedChoiceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 1 --replications 1 --set learning.mode=timing-only";

    [Theory]
    [InlineData("--attack sign-flip", "none sign-reversal 1")]
    [InlineData("--attack Free-Rider", "none free-rider-delta 1")]
    [InlineData("--attack backdoor", "backdoor none 1")]
    [InlineData("--attack ipm-weak --compromised 1", "none ipm 0.1")]
    [InlineData("--attack noise --set attacks.update-strength=7", "none noise 7")]
    [InlineData("secure-aggregation --attack noise", "none noise 1")]
    public void An_attack_runs_alone(string options, string expected)
    {
        var keys = Ask($"run {options} --attackers 25% {Timed}").Keys;

        Assert.Equal(
            expected, $"{keys[AttackSuite.LabelKey]} {keys[AttackSuite.UpdateKey]} {keys[AttackSuite.StrengthKey]}");
    }

    [Theory]
    [InlineData("update-attack: sign-reversal", "sign-flip", 7)]
    [InlineData("update-attack: auto", "sign-flip", 7)]
    [InlineData("update-attack: sign-reversal", "noise", 1)]
    [InlineData("update-attack: ipm", "ipm-weak", 0.1)]
    [InlineData("update-attack: auto", "sign-flip,ipm-weak", 1)]
    public void A_file_keeps_its_strength_for_its_own_attack(string ofFile, string attacks, double strength)
    {
        var file = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "mine.yaml");
        File.WriteAllText(file, $"attackers: 25%\nattacks: {{update-strength: 7, sybil-identities: 2, {ofFile}}}");

        var scenario = QuestionResolver.Resolve(
            new Question { File = file }.With(Flag.Attack, attacks), CommandTerms.Sweep).Scenario!;

        Assert.Equal(strength, scenario.Settings.World.Attacks.UpdateStrength);
        Assert.Equal(2, scenario[AttackSuite.IdentitiesKey].Value.Number);
    }

    [Theory]
    [InlineData("attack=noise", "compromised=1")]
    [InlineData("compromised=1", "attack=noise")]
    public void A_named_attack_keeps_its_strength_at_compromised_sites(string option, string axis)
    {
        var question = new Question().WithFlags([ScenarioOverride.Parse(option)]);
        var scenario = QuestionResolver.Resolve(question, CommandTerms.Sweep).Scenario!;

        var point = FlagAxes.Resolve(scenario, variant: null, [ScenarioOverride.Parse(axis)]).Scenario!;

        Assert.True(point.Settings.World.Attacks is { UpdateAttack: "noise", UpdateStrength: 1, MaliciousMecNodes: 1 });
    }

    [Fact]
    public void Every_built_in_attack_is_accepted_without_a_warning()
    {
        var names = NamedAttacks.Key.Choices.Select(choice => choice.Name).Except(["program"]);

        Assert.Empty(Ask($"sweep --attackers 20% --attack {string.Join(',', names)} --dry-run").Accepted.Error);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    public void A_protocol_acts_in_each_design_whose_sites_vote(string command)
    {
        string[] designs = ["two-layer", "flchain", "crowdsensing"];
        var reply = Ask(
            $"{command} --sites 10 --devices 10 --designs {string.Join(',', designs)} --consensus pbft,raft {Timed}");

        Assert.DoesNotContain("no effect", reply.Result.Error);
        Assert.All(designs, design => Assert.True(Count(design, "pbft") > 3 * Count(design, "raft")));

        double Count(string design, string protocol) =>
            reply.Measure("messages_gmuc", ("scheme", design), ("consensus", protocol));
    }

    [Theory]
    [InlineData("run --dry-run --set learning.mode=timing-only")]
    [InlineData("compare --dry-run --set learning.mode=timing-only")]
    [InlineData("sweep --dry-run --sites 4,6 --set learning.mode=timing-only")]
    [InlineData("plan --dry-run --sites 4 --deadline 10s")]
    [InlineData("why --episodes 1")]
    public void An_option_that_cannot_act_says_so_once(string command)
    {
        var reply =
            Ask($"{command} --devices 12 --designs central --attack alie --consensus raft --target-accuracy 80%");

        var warnings = reply.Accepted.Error.Split('\n').Where(line => line.Contains("no effect"));
        Assert.Equal(["--attack", "--consensus", "--target-accuracy"], warnings.Select(line => line.Split(':')[0]));
    }

    [Theory]
    [InlineData("compare --attack alie,drop", "has no effect without malicious devices")]
    [InlineData("compare --designs central --consensus pbft,raft", "where the sites do not vote")]
    [InlineData("compare --designs flchain,blockfl-bft --consensus raft", "no effect on blockfl-bft")]
    [InlineData("sweep --consensus raft --axis gmuc.consensus=pbft,ibft", "which an axis or a variant sets")]
    [InlineData("stress --designs central --consensus raft", "where the sites do not vote")]
    [InlineData("stress --target-accuracy 80%", "has no effect on this answer")]
    [InlineData("stress --attack alie", "compare --attack alie")]
    [InlineData("run --attack bad-site", "use --compromised")]
    [InlineData("run --attack backdoor --set attacks.label-attack=none", "set the same key")]
    [InlineData("compare --consensus pbft,raft --variant A:flchain.consensus=ibft", "varies the key itself")]
    [InlineData("run --validators 1 --set consensus.leader=elected", "the only validator always leads")]
    [InlineData("compare --seed 1,2", "--replications")]
    public void A_conflict_is_named(string command, string message) =>
        Assert.Contains(message, Ask($"{command} --dry-run").Result.Error);

    [Fact]
    public void Targets_are_stored_as_the_users_choice()
    {
        var keys = Ask($"run --target-accuracy 50%,85% {Timed}").Keys;

        Assert.Equal("[0.5, 0.85]", keys[CompareSettings.TargetsKey]);
        Assert.False(keys.IsAuto(CompareSettings.TargetsKey));
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
