using TwoLayerChainSim.Tests.EndToEnd;
using static TwoLayerChainSim.Tests.Laws.Instance;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws that add one feature to a deployment: sampling, learning, identities, movement or load.</summary>
internal static class FeatureRelations
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(Only_the_next_trainers_download, "value", "1e12"),
        new(Synchronous_designs_learn_the_model_of_FedAvg, "value", "0"),
        new(A_whitewasher_sits_out_and_then_serves_a_probation, "selected", "1"),
        new(Movement_loses_only_the_updates_that_it_counts, "value", "-1"),
        new(Transactions_keep_to_the_load_the_ports_and_the_trips, "value", "1e6"),
    ];

    /// <summary>Nobody can foresee who will be away or decline, so all devices are willing here.</summary>
    private static IEnumerable<Instance> Only_the_next_trainers_download(Deployment drawn)
    {
        var question = drawn.Complete.Without("--set privacy.group").WithKey("radio.downlink", "unicast");
        if (!drawn.Files.IsAsynchronous)
        {
            var design = drawn.Pick("flchain", "flchain-edge", "central");
            question = question.With($"--designs {design}", "--set collection.sample=0.5");
        }

        // An asynchronous device trains again once a block has taken its update.
        var run = drawn.Run(question);
        return
            from bytes in run.ListSeries("bytes_downlink")
            let trainers = run.IsAsynchronous
                ? run.FindMetric(bytes.Round, "updates_aggregated")
                : run.FindMetric((bytes.Round.Task, bytes.Round.Episode + 1), "devices_selected")
            where trainers is not null
            select AtMost(bytes, trainers.Value * run.GetModelBytes(bytes.Round.Task));
    }

    /// <summary>Sums in another order round differently, which quantisation and masks would magnify.</summary>
    private static IEnumerable<Instance> Synchronous_designs_learn_the_model_of_FedAvg(Deployment drawn)
    {
        var keys = drawn.Files.Keys;
        if (!drawn.Files.DoDevicesTrain || keys["scheme"] == "local")
        {
            return [];
        }

        // The plain name of the scheme has none of a robust design's rules.
        var question = drawn.Steady.Trained
            .Without("--set flchain.mode", "--set privacy.group", "--set compression.bits", "--set aggregation.check")
            .With($"--designs {keys["scheme"]}", "--episodes 3", "--set two-layer.quality-check=none");
        var (run, server) = (drawn.Run(question), drawn.Run(question.With("--designs central")));
        return NeutralRelations.Match(run, server, tolerance: 1e-4).Where(instance => instance.Row["metric"] == "loss");
    }

    private static IEnumerable<Instance> A_whitewasher_sits_out_and_then_serves_a_probation(Deployment drawn)
    {
        var (wait, probation) = (drawn.Pick(1, 2, 3), drawn.Pick(1, 2));
        var run = drawn.Run(drawn.Complete.Without("--set privacy.group").With(
            "--designs two-layer", "--episodes 8", "--attackers 20%", "--set attacks.whitewashing=true",
            $"--set attacks.whitewashing-wait={wait}", $"--set two-layer.newcomer-probation={probation}"));
        var threshold = run.ReadKey("two-layer.selection-threshold");
        return
            from caught in run.Devices
            where caught.IsSet("malicious") && caught.IsSet("selected") && caught.ReadNumber("reputation") < threshold
            from step in Enumerable.Range(1, wait + probation)
            let device = run.FindDevice((caught.Round.Task, caught.Round.Episode + step), caught.ReadInt("device"))
            where device is not null

            // After its first episode, the newcomer may have been caught again.
            let keepsTheWait = step > wait + 1 || device.IsSet("selected") == (step > wait)
            select new Instance(device, keepsTheWait && device["update"] != "used");
    }

    /// <summary>A group of secure aggregation that loses too many members takes the others with it.</summary>
    private static IEnumerable<Instance> Movement_loses_only_the_updates_that_it_counts(Deployment drawn)
    {
        if (drawn.Files.IsWired || !drawn.Files.DoDevicesTrain)
        {
            return [];
        }

        var run = drawn.Run(drawn.Complete.Without("--set privacy.group", "--set flchain.mode").With(
            $"--set movement.model={drawn.Pick("gauss-markov", "random-waypoint")}", "--set movement.speed=30m/s",
            $"--set movement.handover={drawn.Pick("drop", "drop", "forward")}", "--set learning.operations=1000000"));
        return
            from used in run.ListSeries("updates_aggregated")
            let lost = run.GetMetric(used.Round, "updates_lost_handover")
            select Near(used, run.GetMetric(used.Round, "devices_selected") - lost);
    }

    private static IEnumerable<Instance> Transactions_keep_to_the_load_the_ports_and_the_trips(Deployment drawn)
    {
        const double Latency = 0.05;
        var offered = drawn.Pick(50, 200, 400);
        var question = TimeRelations.RemoveJitter(LongQuestion.KeepOneTask(drawn.Complete))
            .Without("--network", "--validators", "--set flchain.mode", "--set privacy.group");
        var run = drawn.Run(question.With(
            $"--designs {(drawn.Files.IsTwoLayer ? "two-layer" : "flchain")}", $"--transactions {offered}",
            "--episodes 1", $"--backhaul {drawn.Pick(2, 100)}Mbit/s", "--set backbone.port=shared",
            $"--set backbone.delay-mean={Latency}s"));

        // All other members of a shard receive each transaction. The measurement may gain a block at its edges.
        var members = run.Sites.Count / (int)run.ReadKey("gmuc.shards");
        var ports = run.Sites.Count * run.ReadKey("backbone.rate") / ((members - 1) * run.ReadKey("transactions.size"));
        var trips = members >= 4 ? Quantities.CountTrips(run.GetProtocol(isLocal: false)) : 1;
        return
        [
            .. run.Totals["transactions_committed"].Select(rate => AtMost(rate, 1.05 * Math.Min(offered, ports))),
            .. run.Totals["confirmation_latency"].Select(latency => AtLeast(latency, trips * Latency)),
        ];
    }
}
