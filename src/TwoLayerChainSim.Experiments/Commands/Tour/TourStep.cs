namespace TwoLayerChainSim.Experiments.Commands.Tour;

/// <summary>One question of the command <c>tour</c>, with the ordinary command that answers it.</summary>
/// <param name="Folder">The name of the subfolder for its results.</param>
/// <param name="Arguments">The words after the program's name. None has a space, or needs quotes in a shell.</param>
internal sealed record TourStep(string Folder, string Question, string Arguments)
{
    public static ImmutableArray<TourStep> All { get; } =
    [
        new("designs", "1. Which design wins? (Fig. 5 of Feng et al.)", "compare paper"),
        new(
            "shards", "2. How many shards does the global chain (GMUC) need?",
            "plan --sites 32 --devices 320 --model-size 2MB --backhaul 100Mbit/s --compromised 10% --as-published"),
        new(
            "attackers", "3. What do malicious devices do?",
            "compare --environment feng2022 --devices 20 --attackers 0,20%,40%,60% --as-published --replications 3")
        {
            Remark = "Without --as-published, all designs get the update check. This tries one attack, flipped labels; "
                + "stress searches for worse ones.",
        },
        new("incentives", "4. Who works how fast, and who is paid?", "run incentives")
        {
            SectionFigureId = "reputation",
        },
    ];

    /// <summary>The study of the folder pay, which scripts may read. It follows the others, and has no block.</summary>
    public static TourStep Unshown { get; } = new(
        "pay", Question: string.Empty,
        "run --incentive combined --attackers 20% --as-published --set learning.partition=quantity-skew "
            + "--set stackelberg.pace=0.8GHz");

    /// <summary>Sentences on the scope of the question; empty for none.</summary>
    public string Remark { get; init; } = string.Empty;

    /// <summary>The figure of a section of the command's report that the page repeats; null for none.</summary>
    public string? SectionFigureId { get; init; }

    public string Command => $"twolayerchain {Arguments}";
}
