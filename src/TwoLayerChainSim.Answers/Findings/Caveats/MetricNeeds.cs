namespace TwoLayerChainSim.Answers.Findings.Caveats;

/// <summary>The options that a metric needs before a run measures it.</summary>
internal static class MetricNeeds
{
    /// <summary>The first row with a beginning of the metric's name counts.</summary>
    private static readonly (string[] Prefixes, string Need, string Options)[] Rows =
    [
        (["transactions_committed", "transactions_overloaded"], "a load, such as --transactions 1000",
            "--transactions 1000"),
        (["confirmation_latency"], "a load that the shards carry, such as --transactions 1000", "--transactions 1000"),
        (["transaction"], "--transactions, or transactions.rate with --tasks 1 and --set transactions.arrivals=even",
            "--transactions 1000"),
        (["load_delay"], "--tasks 1 or more, with equal models", "--tasks 1"),
        (["chain_wait", "parts_per_", "capture_probability"], "--tasks 1 or more, and a chain of sites", "--tasks 1"),
        ([.. LoadMetrics.All.Select(metric => metric.Name)], "--tasks 1 or more", "--tasks 1"),
        (["episodes_timed"], "--tasks 2 or more, with a list in --model-size", "--tasks 2 --model-size 1MB,2MB"),
        (["accuracy", "balanced_accuracy", "loss", "macro_f1", "recall_"], "training: --set learning.mode=real", ""),
        (["backdoor_success"], "--attackers with --attack backdoor, and training", "--attackers 20% --attack backdoor"),
        (["epsilon"], "privacy noise, such as --set privacy.noise=dp-sgd", "--set privacy.noise=dp-sgd"),
        (["label_leak"], "--set privacy.probe=true, and training", "--set privacy.probe=true"),
        (["groups_lost", "smallest_sum", "values_clipped"], "secure aggregation, such as --set privacy.group=5",
            "--set privacy.group=5 --designs central"),
        (["handovers", "updates_lost_handover"], "moving devices (movement.model)",
            "--set movement.model=random-waypoint"),
        (["client_wait"], "a site in consensus.client", ""),
        (["staleness"], "--designs flchain with --set flchain.mode=asynchronous",
            "--designs flchain --set flchain.mode=asynchronous"),
        (["utility_malicious", "income_malicious", "payment_ratio"], "--incentive and --attackers",
            "--incentive joint --attackers 20%"),
        (["utility_", "income_", "training_frequency"], "--incentive", "--incentive joint"),
        (["reputation_malicious", "excluded_malicious"], "--designs two-layer and --attackers", "--attackers 20%"),
        (["reputation_", "excluded_", "d2d_"], "--designs two-layer", ""),
        (["malicious_", "selection_malicious"], "--attackers", "--attackers 20%"),
    ];

    /// <summary>Says that no run measured a requested metric, and how to get it.</summary>
    public static string DescribeMissing(Metric metric)
    {
        // The name of a training program's metric cannot be validated before the runs, so it may be misspelled.
        if (ProgramMetrics.Find(metric.Name) is not null)
        {
            return $"No learning.program reported {metric.Name}; summary.csv lists the measured metrics.";
        }

        return FindNeed(metric).Need is { } need
            ? $"These runs did not measure {metric.Name}. It needs {need}."
            : $"These runs did not measure {metric.Name}; summary.csv lists the measured metrics.";
    }

    /// <summary>Returns what a metric needs, in words and as options for a question; nulls if nothing.</summary>
    public static (string? Need, string? Options) FindNeed(Metric metric)
    {
        var ofRows =
            from row in Rows
            where row.Prefixes.Any(prefix => metric.Name.StartsWith(prefix, StringComparison.Ordinal))
            select (row.Need, row.Options);
        var ofDesigns =
            from design in SchemeCatalog.Entries
            where design.Metrics is { } own && own.Shown.Concat(own.Others).Contains(metric)
            let option = $"--designs {design.Name}"
            select (option, option);
        return ofRows.Concat(ofDesigns).FirstOrDefault();
    }
}
