using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Tests.Laws;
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
        return random.NextDouble() < 0.3 ? question.Trained : question;
    }

    /// <summary>Adds some of: unequal tasks, absent or moving devices, traces, a network file and an outage.</summary>
    public static RandomQuestion AddSurroundings(RandomQuestion question, RandomStream random)
    {
        string[] optional =
        [
            $"--environment {Pick(random, "public-5g", "public-lte", "cross-silo", "feng2022")}",
            Pick(random, "--set movement.churn=0.3", "--set collection.sample=0.5", "--set collection.deadline=0.5s"),
            Pick(
                random, $"--traces {InputTables.WriteTraces(Pick(random, 1, 2, 3))}",
                "--set movement.model=gauss-markov"),
        ];
        question = question.With([.. optional.Where(_ => random.NextDouble() < 0.35)]);
        if (question.Find("--tasks") is not null && random.NextDouble() < 0.5)
        {
            question = question.Without("--parameters").With("--model-size 40kB,100kB");
        }

        var sites = int.Parse(question.Find("--sites")!);
        if (random.NextDouble() < 0.4)
        {
            question = RingNetwork.Draw(sites, random).AddTo(question);
        }

        return random.NextDouble() < 0.5 ? AddOutage(question, sites, random) : question;
    }

    public static RandomQuestion KeepOneTask(RandomQuestion question) =>
        question.Without("--tasks", "--parameters").With("--model-size 40kB");

    public static RandomQuestion WithProtocol(RandomQuestion question, string protocol) =>
        question.With([.. CommitteeKeys.Select(key => $"--set {key}={protocol}")]);

    public static RandomQuestion AddBudget(RandomQuestion question, RandomStream random) => question.With(
        $"--incentive {Pick(random, "joint", "joint", "stackelberg", "contract", "combined")}",
        $"--budget {Pick(random, "0.004", "0.05", "1.5", "4", "9")}");

    /// <summary>Adds a timed fault, several identities, privacy or asynchronous FLchain.</summary>
    public static RandomQuestion AddRareFeature(RandomQuestion question, RandomStream random)
    {
        var period = DrawTimes(random);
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

    private static RandomQuestion AddOutage(RandomQuestion question, int sites, RandomStream random)
    {
        var first = Pick(random, 2, 3, 4);
        var episodes = $"from-episode: {first}, to-episode: {first + Pick(random, 0, 1, 3)}";
        var outage = $"kind: mec-down, nodes: [{Pick(random, 0, 1, sites - 1)}]";
        if (question.Find("--network") is not null && random.NextDouble() < 0.5)
        {
            var end = Pick(random, 1, sites - 1);
            outage = $"kind: link-down, between: [{end - 1}, {end}]";
        }

        return question.WithKey("faults", $"[{{{outage}, {Pick(random, episodes, episodes, DrawTimes(random))}}}]");
    }

    private static string DrawTimes(RandomStream random)
    {
        var start = 0.05 + (5 * random.NextDouble());
        return $"start: {start:0.###} s, stop: {start + Pick(random, 0.1, 2, 30):0.###} s";
    }
}
