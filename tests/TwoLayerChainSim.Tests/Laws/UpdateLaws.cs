namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The laws of selection, reputation and the use of updates.</summary>
internal static class UpdateLaws
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(Voters_are_selected_and_punctual, "update", "late"),
        new(Voters_are_within_their_limit, "voter", "99"),
        new(Voters_are_trusted_where_possible, "voter", "1"),
        new(An_update_on_probation_is_not_used, "update", "used"),
        new(Reputations_follow_recorded_opinions, ReverseReputation),
        new(Honest_devices_stay_trusted_if_nobody_errs_or_lies, "reputation", "0"),
        new(A_used_update_is_accepted_in_one_final_block, "device", "9999"),
        new(Verdicts_in_final_blocks_match_the_devices, "update", "late"),
    ];

    /// <summary>Returns the reputation at the start of an episode; that of a newcomer is one half.</summary>
    public static double GetPriorReputation(RunFiles run, Row device) =>
        run.FindPrevious(device)?.ReadNumber("reputation") ?? 0.5;

    public static bool IsDistrusted(RunFiles run, Row device) =>
        run.IsTwoLayer && GetPriorReputation(run, device) < double.Parse(run.Keys["two-layer.selection-threshold"]);

    private static void ReverseReputation(RunFiles run, Row device) =>
        device["reputation"] = device.ReadNumber("reputation") > GetPriorReputation(run, device) ? "0" : "1";

    private static IEnumerable<Instance> Voters_are_selected_and_punctual(RunFiles run) =>
        from device in run.Devices
        where run.IsTwoLayer && device.IsSet("voter")
        select new Instance(device, device.IsSet("selected") && device["update"] is not ("late" or "dropped-out"));

    private static IEnumerable<Instance> Voters_are_within_their_limit(RunFiles run) =>
        from cell in GroupByCell(run)
        let key = run.Keys["scheme"] == "two-layer" ? "two-layer.lmuc-committee" : "compare.capped-committee"
        let limit = run.Keys[key]
        where limit != "all"
        select new Instance(cell.First(), cell.Sum(device => device.ReadInt("voter")) <= int.Parse(limit));

    private static IEnumerable<Instance> Voters_are_trusted_where_possible(RunFiles run) =>
        from cell in GroupByCell(run)
        where cell.Any(device => device.IsSet("selected") && !IsDistrusted(run, device))
        from device in cell
        where IsDistrusted(run, device)
        select new Instance(device, !device.IsSet("voter"));

    private static IEnumerable<Instance> An_update_on_probation_is_not_used(RunFiles run) =>
        from device in run.Devices
        where device.IsSet("selected") && IsDistrusted(run, device)
        select new Instance(device, device["update"] != "used");

    private static IEnumerable<Instance> Reputations_follow_recorded_opinions(RunFiles run)
    {
        var opinions = run.Entries.Where(entry => entry.Has("opinions")).ToLookup(entry => entry.Round);
        foreach (var device in run.Devices.Where(_ => run.IsTwoLayer))
        {
            bool HasOpinion(string column) =>
                opinions[device.Round].Any(entry => entry.ReadList(column).Contains(device.ReadInt("device")));
            var direction = (HasOpinion("passed") ? 1 : 0) - (HasOpinion("failed") ? 1 : 0);
            var prior = GetPriorReputation(run, device);
            var change = Math.Sign(Math.Round(device.ReadNumber("reputation") - prior, 9));

            // A history of equal opinions has its extreme value at once.
            var isSaturated = change == 0 && direction == Math.Sign(prior - 0.5);
            var isNewIdentity = run.Keys["attacks.whitewashing"] == "true" && device.IsSet("malicious")
                && IsDistrusted(run, device) && device["reputation"] == "0.5";
            yield return new Instance(device, change == direction || isSaturated || isNewIdentity);
        }
    }

    /// <summary>The check of a trained update can err.</summary>
    private static IEnumerable<Instance> Honest_devices_stay_trusted_if_nobody_errs_or_lies(RunFiles run) =>
        from device in run.Devices
        where run.IsTwoLayer && run.Keys["learning.mode"] == "timing-only"
        where run.Keys["attacks.malicious-fraction"] == "0" && run.Keys["attacks.malicious-mec-nodes"] == "0"
        where !run.Sites.Faults.Any(fault => fault.Lies)
        select new Instance(device, device.ReadNumber("reputation") >= run.ReadKey("two-layer.selection-threshold"));

    private static IEnumerable<Instance> A_used_update_is_accepted_in_one_final_block(RunFiles run)
    {
        var accepted = run.ListFinalEntries().Where(entry => entry["verdict"] == "accepted")
            .ToLookup(entry => (entry.Round, entry["device"]));
        var recordsOnlyMeans = run.Entries.Any(entry => entry["kind"] == "update" && !entry.Has("device"));
        return
            from device in run.Devices
            where run.Verdicts.Length > 0 && !recordsOnlyMeans && device["update"] == "used"
            select new Instance(device, accepted[(device.Round, device["device"])].Count() == 1);
    }

    private static IEnumerable<Instance> Verdicts_in_final_blocks_match_the_devices(RunFiles run) =>
        from entry in run.ListFinalEntries()
        where entry.Has("verdict")
        let device = run.FindDevice(entry.Round, entry.ReadInt("device"))
        where device is not null
        select new Instance(device, entry["verdict"] switch
        {
            "accepted" => device["update"] == "used",
            "unused" => device["update"] is "unused" or "late",
            _ => device["update"] == entry["verdict"],
        });

    private static IEnumerable<IEnumerable<Row>> GroupByCell(RunFiles run) =>
        run.Devices.Where(_ => run.IsTwoLayer).GroupBy(device => (device.Round, device["cell"]));
}
