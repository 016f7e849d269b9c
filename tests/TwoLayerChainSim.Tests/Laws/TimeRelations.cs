using TwoLayerChainSim.Tests.EndToEnd;
using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of slower resources and of waiting.</summary>
internal static class TimeRelations
{
    private static readonly string[] Times =
    [
        "time-unit", "radio.coherence-time", "radio.access-mean", "d2d.delay-mean", "consensus.processing",
        "consensus.store", "blockfl.wait", "blade-fl.block-time", "flchain.block-timeout",
        "smart-contract.block-period", "smart-contract.block-lead", "smart-contract.poll",
        "smart-contract.store-request",
    ];

    private static readonly string[] Bands =
        ["radio.uplink-bandwidth", "radio.downlink-bandwidth", "d2d.channel-bandwidth"];

    private static readonly string[] Frequencies =
    [
        .. Bands, "devices.cpu-min", "devices.cpu-max", "devices.consensus-cpu", "two-layer.mec-cpu",
        "crowdsensing.server-cpu", "two-layer.lmuc-mining-rate", "blockfl.mining-rate",
    ];

    private static readonly string[] Rates =
        ["backbone.rate", "network.wired-rate", "devices.hash-rate", "smart-contract.store-rate"];

    public static IReadOnlyList<Law> All { get; } =
    [
        new(Less_bandwidth_more_latency_or_a_larger_model_is_never_faster, "value", "-1e6"),
        new(Slow_links_alone_lose_no_block, "value", "1"),
        new(A_deadline_ends_training_and_uploads, "value", "1e6"),
        new(Nobody_waits_for_a_drop_out, "value", "1e6"),
        new(Four_times_slower_in_everything_takes_four_times_as_long, "value", "0"),
    ];

    /// <summary>Messages in another order would draw other delays and gains, which blurs a comparison.</summary>
    public static RandomQuestion RemoveJitter(RandomQuestion question) => question.With(
        "--set radio.fading=none", "--set radio.access-deviation=0s", "--set d2d.delay-deviation=0s",
        "--set backbone.delay-deviation=0s");

    /// <summary>One task may gain from another's delay. Messages in another order may save a little.</summary>
    private static IEnumerable<Instance> Less_bandwidth_more_latency_or_a_larger_model_is_never_faster(Deployment drawn)
    {
        var question = drawn.Network.AddTo(RemoveJitter(LongQuestion.KeepOneTask(drawn.Steady)));
        var fast = drawn.Run(question);
        var slow = drawn.Run(drawn.Pick(
            Scale(question, fast, Bands, 0.25, "Hz"),
            drawn.Network.Slow(rateDivisor: 4, delayFactor: 1).AddTo(question),
            drawn.Network.Slow(rateDivisor: 1, delayFactor: 4).AddTo(question),
            question.With("--model-size 160kB")));
        static double Sum(RunFiles run) => run.ListSeries("delay").Sum(delay => run.GetDelayWithoutMining(delay.Round));
        return [new(slow.GetRow((0, 1), "delay"), Sum(slow) >= 0.99 * Sum(fast), $"{Sum(slow)} s, was {Sum(fast)} s")];
    }

    /// <summary>Miners at a fixed difficulty do fork on slow links, so theirs adapts.</summary>
    private static IEnumerable<Instance> Slow_links_alone_lose_no_block(Deployment drawn)
    {
        var question = drawn.Complete.With("--episodes 2", "--set blockfl.mining-rate=0Hz");
        if (drawn.Files.Keys["two-layer.lmuc-consensus"] == "pow")
        {
            question = question.Without("--set two-layer.lmuc-consensus");
        }

        RandomQuestion[] slowed =
        [
            Scale(question, drawn.Files, ["radio.downlink-bandwidth"], 0.02, "Hz"),
            Scale(question, drawn.Files, ["radio.uplink-bandwidth", "d2d.channel-bandwidth"], 0.05, "Hz"),
            drawn.Network.Slow(rateDivisor: 200, delayFactor: 1).AddTo(question),
            drawn.Network.Slow(rateDivisor: 1, delayFactor: 40).AddTo(question),
        ];
        return slowed.SelectMany(slow => drawn.Run(slow).ListSeries("lost")).Select(lost => AtMost(lost, 0));
    }

    /// <summary>Asynchronous blocks have no deadline, and the rounds of secure aggregation lie outside it.</summary>
    private static IEnumerable<Instance> A_deadline_ends_training_and_uploads(Deployment drawn)
    {
        var question = drawn.Steady.Without("--set flchain.mode", "--set privacy.group");
        var free = drawn.Run(question);
        var usual = free.GetMetric((0, 1), "delay_train") + free.GetMetric((0, 1), "delay_upload");
        var deadline = Math.Round(drawn.Pick(0.3, 0.6, 0.9) * usual, 6) + 1e-6;
        var run = drawn.Run(question.WithKey("collection.deadline", $"{deadline:0.######} s"));
        return
            from upload in run.ListSeries("delay_upload")
            where run.Devices.Length > 0
            select AtMost(upload, deadline - run.GetMetric(upload.Round, "delay_train"));
    }

    /// <summary>Substitute voters and unmasking take time, but no more than a whole episode.</summary>
    private static IEnumerable<Instance> Nobody_waits_for_a_drop_out(Deployment drawn)
    {
        var question = RemoveJitter(drawn.Complete).WithKey("flchain.block-share", "0.8");
        var (plain, run) = (drawn.Run(question), drawn.Run(question.WithKey("collection.drop-out", "0.3")));
        var longest = plain.ListSeries("delay").Max(delay => delay.Value);
        return
            from delay in run.ListSeries("delay")
            select new Instance(delay, run.GetDelayWithoutMining(delay.Round) <= 2 * longest, $"was {longest} s");
    }

    /// <summary>No key scales the pause after which TCP starts slowly, or the least time of BLADE-FL's block.</summary>
    private static IEnumerable<Instance> Four_times_slower_in_everything_takes_four_times_as_long(Deployment drawn)
    {
        var question = RemoveJitter(drawn.Steady)
            .With("--set backbone.slow-start=false", "--set blade-fl.block-time=50s", "--set devices.cpu-min=1GHz");
        var fast = drawn.Run(drawn.Network.AddTo(question));
        question = drawn.Network.Slow(rateDivisor: 4, delayFactor: 4).AddTo(question);
        question = Scale(question, fast, Times, 4, "s");
        question = Scale(question, fast, Frequencies, 0.25, "Hz");
        question = Scale(question, fast, Rates, 0.25, "bit/s");

        // A quarter of the band has a quarter of the rate only at the same ratio of signal to noise.
        var density = fast.ReadKey("radio.noise-density") + (10 * Math.Log10(4));
        return drawn.Run(question.WithKey("radio.noise-density", $"{density} dBm/Hz")).ListSeries("delay")
            .Select(delay => Near(delay, 4 * fast.GetDelay(delay.Round), tolerance: 0.01));
    }

    private static RandomQuestion Scale(
        RandomQuestion question, RunFiles run, string[] keys, double factor, string unit) =>
        question.With([.. keys.Select(key => $"--set {key}={factor * run.ReadKey(key):0.#########}{unit}")]);
}
