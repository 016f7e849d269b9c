namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of incentives.</summary>
internal static class PaymentLaws
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(The_ledger_has_each_devices_pay, "payment", "-1"),
        new(Absent_late_rejected_and_distrusted_devices_are_not_paid, "payment", "1"),
        new(Pay_covers_the_cost_of_a_used_update, "utility", "-1"),
        new(No_device_exceeds_its_speed, "speed_hz", "1"),
        new(Contracts_need_reputation, "contract_type", "1"),
        new(The_bill_stays_within_the_budget, "payment", "1e10"),
    ];

    private static IEnumerable<Instance> The_ledger_has_each_devices_pay(RunFiles run)
    {
        var payments = run.Entries.Where(entry => entry["kind"] == "payment")
            .ToLookup(entry => (entry.Round, entry["payee"]), entry => entry.ReadNumber("amount"));
        return
            from device in run.Devices
            where Pays(run) && (run.IsTwoLayer || run.IsFlChain)
            let recorded = payments[(device.Round, $"device {device["device"]}")].Sum()
            select new Instance(device, RunFiles.AreClose(recorded, device.ReadNumber("payment")));
    }

    private static IEnumerable<Instance> Absent_late_rejected_and_distrusted_devices_are_not_paid(RunFiles run) =>
        from device in run.Devices
        where Pays(run) && (device["update"] is not ("used" or "unused") || UpdateLaws.IsDistrusted(run, device))
        select new Instance(device, device.ReadNumber("payment") <= 0);

    /// <summary>Payments cover one attempt, and are rounded to millionths of a token.</summary>
    private static IEnumerable<Instance> Pay_covers_the_cost_of_a_used_update(RunFiles run) =>
        from device in run.Devices
        where Pays(run) && device["update"] == "used"
        let payment = device.ReadNumber("payment")
        let costPerAttempt = (payment - device.ReadNumber("utility")) / CountAttempts(run, device.Round)
        select new Instance(device, payment - costPerAttempt >= -1e-6);

    /// <summary>Only the forks of BlockFL repeat the devices' work.</summary>
    private static double CountAttempts(RunFiles run, (int Task, int Episode) round) =>
        run.Keys["scheme"] == "blockfl-pow" && run.Keys["consensus.fork-policy"] == "restart"
            ? 1 + run.GetMetric(round, "forks")
            : 1;

    private static IEnumerable<Instance> No_device_exceeds_its_speed(RunFiles run) =>
        from device in run.Devices
        where device.Has("frequency_hz")
        let highest = Math.Max(device.ReadNumber("frequency_hz"), device.ReadNumber("consensus_frequency_hz"))
        select new Instance(device, highest <= device.ReadNumber("speed_hz") * (1 + 1e-9));

    private static IEnumerable<Instance> Contracts_need_reputation(RunFiles run) =>
        from device in run.Devices
        where run.IsTwoLayer && run.Keys["incentive"] is "contract" or "combined"
        where UpdateLaws.GetPriorReputation(run, device) < double.Parse(run.Keys["contract.reputation-min"])
        select new Instance(device, !device.Has("contract_type"));

    /// <summary>The column payment includes the own rewards of BLADE-FL, which no budget limits.</summary>
    private static IEnumerable<Instance> The_bill_stays_within_the_budget(RunFiles run) =>
        from device in run.Devices
        where Pays(run) && run.Keys["budget"] is not ("0" or "enough") && run.Keys["scheme"] != "blade-fl"
        group device by device.Round into episode
        let bill = episode.Sum(device => device.ReadNumber("payment"))
        select new Instance(episode.First(), bill <= double.Parse(run.Keys["budget"]) + 1e-9);

    private static bool Pays(RunFiles run) => run.Keys["incentive"] is not ("none" or "deadline");
}
