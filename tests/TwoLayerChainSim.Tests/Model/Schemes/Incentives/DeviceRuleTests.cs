using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BladeFl;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A user's rules for devices in the schemes that take them, and each device's outcome.</summary>
public class DeviceRuleTests
{
    public static TheoryData<string> Designs =>
    [
        "two-layer", "two-layer-capped", "flchain", "flchain-edge", "vanilla-plain", "smart-contract",
        "blade-fl", "blockfl-pow", "blockfl-bft",
        "two-layer load.tasks=1 gmuc.chains=area gmuc.shards=3", "flchain load.tasks=1 gmuc.chains=area gmuc.shards=3",
    ];

    [Theory]
    [MemberData(nameof(Designs))]
    public void The_rules_act_and_see_what_was_recorded_before(string design)
    {
        var rule = new Rule { Chooses = input => new([0, 5, 8 + input.Episode]) };

        var episodes = Run(design, rule.All).Episodes;

        Assert.Equal([0, 5, 10], episodes[1].Work.Used.Order());
        var doAllVote = design == "blockfl-bft"; // The rule pays voters too.
        var due = doAllVote ? Enumerable.Range(1, 12) : [1, 6, 11];
        Assert.Equal(due, episodes[1].Participation.Paid.Select(paid => (int)paid.Amount.InTokens).Order());
        Assert.Equal([1, 2, 3], rule.Selections.Select(input => input.Episode));
        var (active, idle) = (rule.Selections[2].Devices[5], rule.Selections[2].Devices[9]);
        Assert.Equal((true, 2, 12, 0.02), (active.HasPassed, active.TimesPassed, active.TotalPay, active.Reputation));
        Assert.Equal((null, null, 1), (idle.HasPassed, idle.DelaySeconds, idle.TimesPassed));
        Assert.Equal(doAllVote ? 20 : 10, idle.TotalPay);
        Assert.True(active.DelaySeconds > 0);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void A_selection_of_nobody_leaves_the_episodes_empty(string design) => Assert.Equal(
        [0, 0], Run(design, new Rule { Chooses = _ => new([]) }.All).Episodes.Select(e => e.Counts.Selected));

    [Theory]
    [InlineData("two-layer")]
    [InlineData("smart-contract smart-contract.scorers=2")]
    [InlineData("smart-contract smart-contract.scorers=all")]
    public void A_selection_names_the_voters(string design)
    {
        var rule = new Rule { Chooses = _ => new([0, 1, 2, 4, 5], voters: [1, 2, 5]) };

        var episodes = Run($"{design} {SchemeRuns.Training}", rule.All).Episodes;

        Assert.Equal([1, 2, 5], episodes[1].Log.Voters.Order());
        Assert.Equal(design != "two-layer", rule.Selections[1].Devices[0].PeerScore > 0);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void A_whitewasher_returns_under_an_id_without_history(string design)
    {
        var rule = new Rule { Chooses = input => new(input.Episode == 1 ? [.. Enumerable.Range(0, 12)] : []) };

        Run($"{design} attacks.malicious-fraction=0.25 attacks.whitewashing=true episodes=3", rule.All);

        var returned = rule.Selections[^1].Devices.Where(device => device.Id >= 12);
        Assert.Equal([0, 0, 0], returned.Select(device => device.TotalPay + device.TimesPassed));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("vanilla-plain")]
    [InlineData("smart-contract")]
    public void A_selection_gets_the_next_model_and_the_losses_of_those_that_trained(string design)
    {
        var rule = new Rule { Chooses = input => new([input.Episode, 5]) };

        var episodes = Run($"{design} {SchemeRuns.Training}", rule.All).Episodes;

        var (first, second, last) = (rule.Selections[0], rule.Selections[1], rule.Selections[2]);
        Assert.Equal(episodes[1].Log.Model!.Parameters, second.Model.ToArray());
        Assert.NotEqual(first.Model.ToArray(), second.Model.ToArray());
        Assert.Equal([1, 2, 5], last.Devices.Where(device => device.LastLoss > 0).Select(device => device.Id));
        Assert.Equal(second.Devices[1].LastLoss, last.Devices[1].LastLoss);
        Assert.NotEqual(second.Devices[5].LastLoss, last.Devices[5].LastLoss);
        Assert.Null(first.DurationSeconds);
        Assert.True(second.DurationSeconds > second.Devices[5].DelaySeconds);
    }

    [Fact]
    public void FoolsGold_does_not_recognise_a_device_under_a_new_id()
    {
        static int[] Aggregate(bool isRenewed)
        {
            var plain = SchemeRuns.Create(
                "flchain", [.. SchemeRuns.Training.Split(' '), "aggregation.rule=foolsgold"]);
            var task = plain.Tasks[0].Task;
            LocalUpdate Send(int device, int axis, float length)
            {
                var delta = new float[task.Learning.InitialModel.Parameters!.Length];
                delta[axis] = length;
                return LocalUpdate.Of(device, 1, delta);
            }

            // The first two devices look alike for as long as their histories count.
            task.Learning.Aggregate(task.Learning.InitialModel, [Send(0, 0, 99), Send(1, 0, 99), Send(2, 2, 1)]);
            if (isRenewed)
            {
                task.RenewIdentity(plain.World, device: 0, episode: 2);
            }

            LocalUpdate[] updates = [Send(0, 3, 1), Send(1, 1, 1), Send(2, 2, 1)];
            return [.. task.Learning.Aggregate(task.Learning.InitialModel, updates).Used];
        }

        Assert.Equal([2], Aggregate(isRenewed: false));
        Assert.Equal([0, 1, 2], Aggregate(isRenewed: true));
    }

    [Fact]
    public void The_contract_forgets_the_episodes_of_a_former_identity()
    {
        var (run, episodes) = Run($"flchain incentive=contract {SchemeRuns.Training}", new());
        var (records, jobs) = (new DeviceRecords(rounds: 5), episodes[0].Participation.Jobs.ToArray());

        records.Forget(jobs[0].Device);
        records.Add(episodes[0].Work with { TrainingSeconds = [.. jobs.Select(_ => 1.0)] }, _ => 1);

        Assert.IsAssignableFrom<IRemembersDevices>(run.Tasks[0].Task.Incentive);
        Assert.Equal([0.5, 1], records.GetFeatures(jobs).Take(2).Select(features => features.AcceptedRate));
    }

    [Fact]
    public void An_exception_in_a_rule_names_its_line()
    {
        var rule = new Rule { Chooses = _ => throw new InvalidOperationException("no idea") };

        var failure = Assert.ThrowsAny<Exception>(() => Run("flchain", rule.All));

        Assert.Matches(@"select in episode 1: no idea \(DeviceRuleTests.cs, line \d+\)", failure.ToString());
    }

    [Theory]
    [InlineData("two-layer incentive=stackelberg", false)]
    [InlineData("flchain incentive=contract", false)]
    [InlineData("two-layer incentive=contract", true)]
    [InlineData("flchain load.tasks=1 gmuc.chains=area gmuc.shards=3", true)]
    [InlineData("flchain faults=[{kind:_mec-down,nodes:_[1,2],from-episode:_2}]", true)]
    public void Each_device_is_paid_what_the_ledger_says(string design, bool hasOwnReward)
    {
        var (run, episodes) = Run(design, new DeviceRules { Reward = hasOwnReward ? new Rule() : null });

        var recorded = run.Tasks[0].Scheme.Chains.SelectMany(chain => chain.Chain.Blocks)
            .SelectMany(block => block.Transactions).Where(entry => entry.Kind == TransactionKind.Payment).ToHashSet();
        var paid =
            from episode in episodes
            from device in Enumerable.Range(0, 12)
            let amount = Tokens.FromTokens(new DeviceOutcomes(episode).GetPayment(device))
            where amount != Tokens.Zero
            select run.World.CreatePaymentEntry(
                new(new Account(AccountOwner.Requestor, 0), new(AccountOwner.Device, device), amount), episode.Number);
        Assert.NotEmpty(recorded);
        Assert.Equal(recorded, paid.ToHashSet());
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void A_fine_takes_at_most_what_was_paid(string design)
    {
        var rule = new Rule { Pays = input => input.Episode == 1 ? 10 : -7 };

        var (run, episodes) = Run($"{design} episodes=4", new DeviceRules { Reward = rule });

        Assert.Equal([10, -7, -3, 0], episodes.Select(episode => new DeviceOutcomes(episode).GetPayment(0)));
        Assert.All(run.VerifyLedgers(), verdict => Assert.Equal(VerdictKind.SafeAndLive, verdict.Kind));
    }

    [Fact]
    public void A_fine_goes_to_the_publisher()
    {
        var rules = new DeviceRules { Reward = new Rule { Pays = input => input.Episode == 1 ? 10 : -7 } };
        var publisher = new Account(AccountOwner.Requestor, 0);

        var chain = Run("flchain", rules).Run;
        var books = ((BladeFlScheme)Run("blade-fl", rules).Run.Tasks[0].Scheme).Books;

        var fine = new LedgerEntry(new Account(AccountOwner.Device, 0), publisher, Tokens.FromTokens(7));
        var lastBlock = chain.Tasks[0].Scheme.Chains[0].Chain.Blocks[^1];
        Assert.Contains(chain.World.CreatePaymentEntry(fine, number: 2), lastBlock.Transactions);
        Assert.Contains(fine, books.Journal);
        Assert.Null(new TokenAudit().Problem(books));
    }

    [Fact]
    public void An_attacker_scores_with_its_false_labels_once_it_attacks()
    {
        var rule = new Rule { Chooses = input => new([.. input.Devices.Select(device => device.Id)]) };
        const string Attack = "attacks.malicious-fraction=0.25 attacks.first-episode=2";

        var (run, _) = Run($"flchain {SchemeRuns.Training} {Attack}", rule.All);

        var (model, ids) = (rule.Selections[1].Model.ToArray(), Enumerable.Range(0, 12));
        var (asleep, awake) = (rule.Selections[0].Score(model, ids), rule.Selections[2].Score(model, ids));
        Assert.Equal(run.World.IsMalicious, ids.Select(id => awake[id].MeanLoss > asleep[id].MeanLoss));
    }

    [Fact]
    public void The_lowest_contract_type_breaks_even_and_a_Stackelberg_client_keeps_its_margin()
    {
        var contract = new DeviceOutcomes(Run("flchain incentive=contract", new()).Episodes[0]);
        var game = new DeviceOutcomes(Run(
            "flchain incentive=stackelberg stackelberg.margin=0.25 learning.parameters=9000000", new()).Episodes[0]);

        Assert.True(contract.GetPayment(0) > 0.1);
        Assert.Equal(0, contract.GetUtility(0)!.Value, 1e-6);
        Assert.Equal(1.25, game.GetPayment(0) / (game.GetPayment(0) - game.GetUtility(0)!.Value), 1e-3);
    }

    internal static (SchemeRun Run, List<Episode> Episodes) Run(
        string design, DeviceRules rules, IIncentive? incentive = null)
    {
        string[] settings = [.. $"scheme={design}".Split(' ').Select(word => word.Replace('_', ' '))];
        var scenario = SchemeRuns.Scenario(settings).Settings;
        var plain = SchemeRuns.Create(scenario.Scheme, settings);
        var task = plain.Tasks[0].Task with { Book = new DeviceBook(rules) };
        task = task with { Incentive = incentive ?? task.Incentive };
        var scheme = SchemeCatalog.Find(scenario.Scheme).Create(new(plain.World, [task], scenario.Schemes)).Single();
        var (run, episodes) = (new SchemeRun(plain.World, [(task, scheme)], plain.Episodes), new List<Episode>());
        run.EpisodeSettled += episodes.Add;
        run.Execute(CancellationToken.None);
        return (run, episodes);
    }

    private sealed class Rule : IReputationRule, ISelectionRule, IRewardRule
    {
        public Func<RuleInput, DeviceChoice> Chooses { get; init; } = null!;

        public Func<RuleInput, double>? Pays { get; init; }

        public List<RuleInput> Selections { get; } = [];

        public DeviceRules All => new() { Reputation = this, Selection = this, Reward = this };

        public IReadOnlyList<double> Rate(RuleInput input) => [.. input.Devices.Select(one => one.TimesPassed / 100.0)];

        public IReadOnlyList<double> Reward(RuleInput input) =>
            [.. input.Devices.Select(device => Pays?.Invoke(input) ?? device.Id + 1.0)];

        public DeviceChoice Choose(RuleInput input)
        {
            Selections.Add(input);
            return Chooses(input);
        }
    }
}
