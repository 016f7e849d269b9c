using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Experiments.Commands.Tour;

/// <summary>One question of the command <c>tour</c>, with the ordinary command that answers it.</summary>
/// <param name="Folder">The name of the subfolder for its results.</param>
/// <param name="Arguments">The words after the program's name.</param>
internal sealed record TourStep(string Folder, string Question, ImmutableArray<string> Arguments)
{
    private const string DataOffer = "For real digits, add --data mnist.";

    private TourStep(string folder, string question, string arguments)
        : this(folder, question, [.. arguments.Split(' ')])
    {
    }

    public static ImmutableArray<TourStep> All { get; } =
    [
        new("designs", "1. Which design wins? (Fig. 5 of Feng et al.)", "compare paper")
        {
            HasEarlyVerdict = true,
            Remark = DataOffer,
        },
        new(
            "shards", "2. How many shards does the global chain (GMUC) need?",
            "plan --sites 32 --devices 320 --model-size 2MB --backhaul 100Mbit/s --compromised 10% --as-published")
        {
            Explanations = 2,
            Trains = false,
        },

        // With the default of 300 clean samples, the sites could train a good model without any device.
        new(
            "attackers", "3. What do malicious devices do?",
            "compare --environment feng2022 --devices 20 --attackers 0,20%,40%,60% --as-published --replications 3 "
                + "--set learning.validation-samples=10")
        {
            Scope = "(They flip labels and cast false votes.)",
            Remark = "Leave out --as-published to give all designs the update check. For worse attacks, run stress.",
        },
        new("incentives", "4. Who works how fast, and who is paid?", "run incentives")
        {
            Explanations = 1,
            SectionFigureId = "reputation",
        },
    ];

    /// <summary>The study of the folder pay, which scripts may read. It follows the others, and has no block.</summary>
    public static TourStep Unshown { get; } = new(
        "pay", question: string.Empty,
        "run --incentive combined --attackers 20% --as-published --set learning.partition=quantity-skew "
            + "--set stackelberg.pace=0.8GHz");

    /// <summary>The options or commands that answer the next question; empty for none. It states no result.</summary>
    public string Remark { get; private init; } = string.Empty;

    /// <summary>The number of the command's statements after its verdict that the block repeats.</summary>
    public int Explanations { get; private init; }

    /// <summary>True if the first sentences of the verdict are known long before the rest.</summary>
    public bool HasEarlyVerdict { get; private init; }

    /// <summary>The figure of a section of the command's report that the page repeats; null for none.</summary>
    public string? SectionFigureId { get; private init; }

    public string Command => ShellText.Format([.. Arguments]);

    public string Heading => $"{Question} {Scope}".TrimEnd();

    /// <summary>A limit of the question that holds for any data; empty for none.</summary>
    private string Scope { get; init; } = string.Empty;

    private bool Trains { get; init; } = true;

    public TourStep AddOptions(string[] options) => this with { Arguments = [.. Arguments, .. options] };

    /// <summary>Gives the user's data to a step that trains, which then offers no other data.</summary>
    public TourStep AddData(string[] options)
    {
        if (!Trains || options.Length == 0)
        {
            return this;
        }

        return AddOptions(options) with { Remark = Remark == DataOffer ? string.Empty : Remark };
    }
}
