using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The changes to a deployment that must not change its results.</summary>
internal static class NeutralRelations
{
    public static IReadOnlyList<Law> All { get; } =
    [
        new(A_longer_run_begins_with_the_shorter_run, "value", "-1"),
        new(The_form_of_a_network_file_changes_nothing, "value", "-1"),
        new(A_link_that_is_always_cut_equals_no_link, "value", "-1"),
        new(Limits_that_are_never_reached_change_nothing, "value", "-1"),
        new(Attackers_that_start_after_the_end_change_nothing, "value", "-1"),
        new(Repeated_rows_of_a_trace_change_nothing, "value", "-1"),
    ];

    /// <summary>Compares the values that both runs report, since a feature may add metrics of its own.</summary>
    public static IEnumerable<Instance> Match(RunFiles run, RunFiles expected, double tolerance = 1e-9) =>
        from metric in run.Metrics
        let value = expected.FindMetric(metric.Round, metric["metric"])
        where value is not null
        select Instance.Near(metric, value.Value, tolerance);

    /// <summary>Privacy noise is left out, because its budget is divided among all episodes.</summary>
    private static IEnumerable<Instance> A_longer_run_begins_with_the_shorter_run(Deployment drawn) =>
        drawn.Files.Keys["privacy.noise"] == "none" ? Match(drawn.Run(drawn.Brief), drawn.Files) : [];

    private static IEnumerable<Instance> The_form_of_a_network_file_changes_nothing(Deployment drawn)
    {
        var turned = drawn.Network.Links.Select(link => link with { From = link.To, To = link.From }).Reverse();
        var deadEnd = new NetworkLink(From: 1, To: drawn.Sites, Rate: 1e6, Delay: 0.5);
        var rewritten = new RingNetwork([.. turned, deadEnd], NamePrefix: "town");
        return Match(drawn.Run(rewritten.AddTo(drawn.Brief)), drawn.Run(drawn.Network.AddTo(drawn.Brief)));
    }

    private static IEnumerable<Instance> A_link_that_is_always_cut_equals_no_link(Deployment drawn)
    {
        var shortcut = new NetworkLink(From: 0, To: drawn.Sites - 1, Rate: 1e9, RingNetwork.LeastDelay);

        // Any cut raises the default of this limit, as it might isolate several leaders.
        var question = drawn.Faultless.WithKey("consensus.views-max", "8");
        var cut = new RingNetwork([.. drawn.Network.Links, shortcut]).AddTo(question)
            .WithKey("faults", $"[{{kind: link-down, between: [0, {shortcut.To}]}}]");
        return Match(drawn.Run(cut), drawn.Run(drawn.Network.AddTo(question)));
    }

    private static IEnumerable<Instance> Limits_that_are_never_reached_change_nothing(Deployment drawn)
    {
        var free = drawn.Brief.Without("--set collection.deadline");
        var limited = free.WithKey("backbone.tcp-window", "1 GB").WithKey("learning.deadline", "10 h");
        limited = limited.WithKey(drawn.Files.IsAsynchronous ? "learning.deadline" : "collection.deadline", "10 h");
        return Match(drawn.Run(limited), drawn.Run(free));
    }

    /// <summary>Sybils are further devices, and compromised sites favour attackers from the start.</summary>
    private static IEnumerable<Instance> Attackers_that_start_after_the_end_change_nothing(Deployment drawn)
    {
        var none = drawn.Brief.Without("--set attacks.sybil-identities", "--compromised").With("--attackers 0");
        var waiting = none.With("--attackers 45%", "--set attacks.first-episode=1000");
        return Match(drawn.Run(waiting), drawn.Run(none))
            .Where(instance => !Regex.IsMatch(instance.Row["metric"], "honest|malicious|payment_ratio|smallest_sum"));
    }

    private static IEnumerable<Instance> Repeated_rows_of_a_trace_change_nothing(Deployment drawn)
    {
        RunFiles Run(int rowsPerStep) =>
            drawn.Run(drawn.Brief.With($"--traces {InputTables.WriteTraces(drawn.Pick(1, 2, 3), rowsPerStep)}"));

        // Traces replace the radio, which devices on cables do not have.
        return drawn.Files.IsWired ? [] : Match(Run(rowsPerStep: 4), Run(rowsPerStep: 1), tolerance: 1e-6);
    }
}
