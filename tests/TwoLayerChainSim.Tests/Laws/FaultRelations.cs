using TwoLayerChainSim.Tests.EndToEnd;
using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of what happens before, during and after a fault, and behind a slow link.</summary>
internal static class FaultRelations
{
    /// <summary>A model takes 16 s or more at this rate, which is longer than most episodes.</summary>
    private const double SlowRate = 20e3;

    private const double Tolerance = 0.15;

    public static IReadOnlyList<Law> All { get; } =
    [
        new(A_fault_changes_nothing_before_it_begins, "value", "-1"),
        new(The_third_episode_after_a_fault_is_normal, "value", "1e6"),
        new(Nobody_waits_for_a_transfer_to_a_dead_site, "value", "1e6"),
        new(A_site_learns_no_faster_than_its_link_allows, "value", "-1e6"),
        new(Devices_of_a_returned_site_wait_for_the_model, "value", "-1e6"),
        new(Two_adjacent_outages_equal_one, "value", "-1"),
        new(A_site_without_a_route_contributes_as_little_as_a_dead_one, "value", "-1"),
    ];

    private static IEnumerable<Instance> A_fault_changes_nothing_before_it_begins(Deployment drawn)
    {
        var plain = drawn.Run(drawn.Faultless);
        var start = plain.ListSeries("delay").Where(delay => delay.Round.Episode == 3)
            .Min(delay => plain.GetEndSeconds(delay.Round));
        var period = drawn.Pick("from-episode: 4", $"start: {start + 0.001:0.######} s");
        var kind = drawn.Pick("mec-down", "mec-down", "crash", "partition", "equivocating-leader");
        var faulty = drawn.Run(AddFault(drawn.Faultless, kind, drawn.Pick(0, 1, 3), period));
        return NeutralRelations.Match(faulty, plain)
            .Where(instance => plain.GetEndSeconds(instance.Row.Round) <= start);
    }

    /// <summary>An elected leader stays in its new place, and a slower task prolongs the fault for the rest.</summary>
    /// <remarks>
    /// In episodes of under a second, slow start can sustain itself: it lengthens the pauses after which it applies.
    /// </remarks>
    private static IEnumerable<Instance> The_third_episode_after_a_fault_is_normal(Deployment drawn)
    {
        var question = TimeRelations.RemoveJitter(LongQuestion.KeepOneTask(drawn.Steady))
            .Without("--set consensus.leader").With($"--episodes {5 + drawn.Sites}");
        return new[] { "--model-size 400kB", "--set backbone.slow-start=false" }
            .SelectMany(option => CompareAfterFault(drawn, question.With(option)));
    }

    private static Instance[] CompareAfterFault(Deployment drawn, RandomQuestion question)
    {
        var kind = drawn.Pick("mec-down", "partition");
        var faulty = drawn.Run(AddFault(question, kind, drawn.Pick(0, 1, 3), "from-episode: 2, to-episode: 3"));
        var plain = drawn.Run(question);

        // The leaders' turns may have shifted, so the sums cover a turn of every site.
        double Sum(RunFiles run, string name) => run.ListSeries(name).Where(row => row.Round.Episode >= 6)
            .Sum(row => name == "delay" ? run.GetDelayWithoutMining(row.Round) : row.Value);
        Instance Compare(string name) => new(
            faulty.GetRow((0, 6), name), Math.Abs(Sum(faulty, name) - Sum(plain, name)) <= Tolerance * Sum(plain, name),
            $"a sum of {Sum(faulty, name)} against {Sum(plain, name)}");
        return [Compare("delay"), Compare("updates_aggregated")];
    }

    /// <summary>Timeouts and the difficulty of mining rightly follow the links, so neither may come in.</summary>
    private static IEnumerable<Instance> Nobody_waits_for_a_transfer_to_a_dead_site(Deployment drawn)
    {
        var question = LongQuestion.WithProtocol(TimeRelations.RemoveJitter(drawn.Steady), drawn.Pick("pbft", "raft"))
            .Without("--shards").WithKey("consensus.vote-size", "1 B")
            .With("--set consensus.leader=first", "--set blockfl.mining-rate=0.1Hz", "--set blade-fl.block-time=100s");
        question = AddFault(question, "mec-down", drawn.Sites - 1, "from-episode: 1");
        var slow = drawn.Run(drawn.Network.WithLeafRate(SlowRate).AddTo(question));
        var fast = drawn.Run(drawn.Network.AddTo(question));
        return
            from delay in slow.ListSeries("delay")
            where !slow.IgnoresFaults
            let transfer = 8 * slow.GetModelBytes(delay.Round.Task) / SlowRate
            select AtMost(delay, fast.GetDelay(delay.Round) + (transfer / 2));
    }

    /// <summary>Each used update of a device crosses the link before that device trains again.</summary>
    private static IEnumerable<Instance> A_site_learns_no_faster_than_its_link_allows(Deployment drawn)
    {
        var run = RunWithSlowLeaf(drawn, drawn.Complete);
        return
            from updates in ListUsedAtLeaf(run).GroupBy(device => device["device"])
            from update in updates.Index()
            let round = update.Item.Round
            let transfer = 8 * run.GetUpdateBytes(round.Task) / SlowRate
            select AtLeast(run.GetRow(round, "delay"), ((update.Index + 1) * transfer) - run.GetStartSeconds(round));
    }

    /// <summary>An asynchronous device may deliver an update of the model that it had before the outage.</summary>
    private static IEnumerable<Instance> Devices_of_a_returned_site_wait_for_the_model(Deployment drawn)
    {
        var question = LongQuestion.KeepOneTask(drawn.Complete).Without("--set flchain.mode").With("--episodes 8");
        question = AddFault(question, "mec-down", drawn.Sites - 1, "from-episode: 2, to-episode: 3");
        var run = RunWithSlowLeaf(drawn, question);
        var arrival = run.GetStartSeconds((0, 4)) + (8 * run.GetModelBytes(task: 0) / SlowRate);
        var delivery = arrival + (8 * run.GetUpdateBytes(task: 0) / SlowRate);
        var episodes =
            from device in ListUsedAtLeaf(run)
            where device.Round.Episode >= 4
            select AtLeast(run.GetRow(device.Round, "delay"), delivery - run.GetStartSeconds(device.Round));
        var localBlocks =
            from block in run.Blocks
            where block["site"] == $"{drawn.Sites - 1}" && block.ReadInt("episode") >= 4
            select new Instance(block, block.ReadNumber("time_ns") / 1e9 >= arrival, $"expected after {arrival} s");
        var hasMissedModel = !run.IgnoresFaults && run.ListUsed((0, 3)).Length > 0;
        return hasMissedModel ? episodes.Concat(localBlocks) : [];
    }

    private static IEnumerable<Instance> Two_adjacent_outages_equal_one(Deployment drawn)
    {
        var episode = drawn.Files.GetDelay((0, 1));
        string Describe(int first, int last) => drawn.Pick(
            $"from-episode: {first}, to-episode: {last}",
            $"start: {(first - 1.5) * episode:0.#########} s, stop: {(last - 0.5) * episode:0.#########} s");

        var site = drawn.Pick(0, 1, 3);
        return NeutralRelations.Match(
            drawn.Run(AddFault(drawn.Faultless, "mec-down", site, Describe(2, 2), Describe(3, 3))),
            drawn.Run(AddFault(drawn.Faultless, "mec-down", site, Describe(2, 3))));
    }

    private static IEnumerable<Instance> A_site_without_a_route_contributes_as_little_as_a_dead_one(Deployment drawn)
    {
        var (question, leaf) = (drawn.Network.AddTo(drawn.Honest), drawn.Sites - 1);
        var episode = drawn.Run(question).GetDelay((0, 1));
        var stop = $"stop: {3.5 * episode:0.#########} s";
        var period = drawn.Pick(
            "from-episode: 2, to-episode: 3", stop, $"start: {1.5 * episode:0.#########} s, {stop}");
        var cut = question.WithKey("faults", $"[{{kind: link-down, between: [{leaf - 1}, {leaf}], {period}}}]");
        return NeutralRelations.Match(drawn.Run(cut), drawn.Run(AddFault(question, "mec-down", leaf, period)))
            .Where(instance => instance.Row["metric"] is "devices_selected" or "updates_aggregated" or "lost");
    }

    private static RandomQuestion AddFault(RandomQuestion question, string kind, int site, params string[] periods)
    {
        var faults = periods.Select(period => $"{{kind: {kind}, on: mec-nodes, nodes: [{site}], {period}}}");
        return question.WithKey("faults", $"[{string.Join(", ", faults)}]");
    }

    /// <summary>Mining adapts, or every race would fork. Votes are tiny, as they take no share of a link.</summary>
    private static RunFiles RunWithSlowLeaf(Deployment drawn, RandomQuestion question) => drawn.Run(
        drawn.Network.WithLeafRate(SlowRate).AddTo(question)
            .With("--set blockfl.mining-rate=0Hz", "--set consensus.vote-size=1B"));

    /// <summary>Sites that learn alone need no link.</summary>
    private static IEnumerable<Row> ListUsedAtLeaf(RunFiles run) =>
        from device in run.Devices
        where run.Keys["scheme"] != "local" && device["update"] == "used" && device["cell"] == $"{run.Sites.Count - 1}"
        select device;
}
