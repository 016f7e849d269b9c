using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Extends a <see cref="RandomQuestion"/> until probation begins and every site has had to lead.</summary>
internal static class LongQuestion
{
    private static readonly string[] Committees =
        [.. ConsensusCatalog.Entries.Where(entry => entry.Committee is not null).Select(entry => entry.Name)];

    private static readonly string[] CommitteeKeys =
        ["gmuc.consensus", "flchain.consensus", "blockfl.consensus", "crowdsensing.consensus"];

    private static readonly string[] OtherChains =
        ["blockfl-pow", "blockfl-bft", "blade-fl", "smart-contract", "crowdsensing", "two-layer-capped"];

    public static RandomQuestion Draw(RandomStream random)
    {
        var sites = Pick(random, 4, 7, 8, 10);
        var question = DrawTimed(random).Without("--set faults", "--set two-layer.selection-threshold", "--shards");
        question = question.With(
            $"--sites {sites}", $"--devices {sites * Pick(random, 2, 4, 6)}", "--replications 1",
            $"--episodes {Pick(random, 12, 13, 16, 20, 30)}", $"--attackers {Pick(random, "0", "20%", "45%", "70%")}");
        var protocol = Pick(random, Committees);
        string[][] optional =
        [
            [$"--designs {Pick(random, "two-layer", Pick(random, OtherChains))}"],
            [Pick(random, "--set aggregation.check=reference", "--set two-layer.uplink=certified")],
            [$"--shards {Pick(random, 1, 2, 2)}"],
            [.. CommitteeKeys.Select(key => $"--set {key}={protocol}")],
            [$"--set two-layer.lmuc-consensus={Pick(random, "pow", Pick(random, Committees), protocol)}"],
            [$"--set consensus.leader={Pick(random, "elected", "elected", "first")}"],
            [$"--crashed {Pick(random, 1, 2, 2, 3)}"],
            [$"--incentive {Pick(random, "deadline", "stackelberg", "contract", "combined")}"],
            [Pick(random, "--set collection.drop-out=0.3", "--set collection.share=0.7")],
            ["--set attacks.label-attack=none", "--set attacks.update-attack=sign-reversal"],
        ];
        question = question.With([.. optional.Where(_ => random.NextDouble() < 0.4).SelectMany(options => options)]);
        return random.NextDouble() < 0.5 ? question.Trained : question;
    }

    public static RandomQuestion AddBudget(RandomQuestion question, RandomStream random) => question.With(
        $"--incentive {Pick(random, "joint", "joint", "stackelberg", "contract", "combined")}",
        $"--budget {Pick(random, "0.004", "0.05", "1.5", "4", "9")}");

    /// <summary>Adds a timed fault, several identities, privacy or asynchronous FLchain.</summary>
    public static RandomQuestion AddRareFeature(RandomQuestion question, RandomStream random)
    {
        var start = 0.05 + (5 * random.NextDouble());
        var period = $"start: {start:0.###} s, stop: {start + Pick(random, 0.1, 2, 30):0.###} s";
        var victims = $"on: mec-nodes, nodes: {Pick(random, "[0]", "[3]", "[1, 2]")}";
        var kind = Pick(random, "crash", "silent", "partition", "equivocating-leader", "wrong-aggregate");
        return Pick(
            random,
            question.WithKey("faults", $"[{{kind: mec-down, {victims}, {period}}}]"),
            question.WithKey("faults", $"[{{kind: {kind}, {victims}, {period}}}]"),
            question.With("--attackers 20%", "--set attacks.sybil-identities=3"),
            Pick(
                random,
                question.Trained.WithKey("privacy.noise", Pick(random, "gaussian", "laplace", "dp-sgd")),
                question.With($"--designs {Pick(random, "flchain-edge", "central")}", "--set privacy.group=3")),
            question.Without("--validators").With("--designs flchain", "--set flchain.mode=asynchronous"));
    }
}
