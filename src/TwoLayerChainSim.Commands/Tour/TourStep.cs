using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Tour;

/// <summary>One question of the command <c>tour</c>, with the ordinary command that answers it.</summary>
/// <param name="Folder">The name of the subfolder for its results.</param>
/// <param name="Arguments">The words after the program's name.</param>
internal sealed record TourStep(string Folder, string Question, ImmutableArray<string> Arguments)
{
    public const string Terms = "Devices train a model in rounds (episodes). In two-layer, the devices at each edge "
        + "server (site) keep a local chain, and the sites keep a global chain.";

    private const string OnDigits = ", on generated digits";

    private TourStep(string folder, string question, string arguments)
        : this(folder, question, [.. arguments.Split(' ')])
    {
    }

    public static ImmutableArray<TourStep> All { get; } =
    [
        new("designs", "1. Which design wins? (Fig. 5 of Feng et al.)", "compare paper")
        {
            Heading = $"1. Which design wins? (Fig. 5 of Feng et al.{OnDigits})",
            HasEarlyVerdict = true,
        },
        new(
            "shards", "2. How many shards does the global chain (GMUC) need?",
            "plan --sites 32 --devices 320 --model-size 2MB --backhaul 100Mbit/s --compromised 10%")
        {
            Trains = false,
        },

        // With the default of 300 clean samples, the sites could train a good model without any device.
        new(
            "attackers", "3. What do malicious devices do?",
            "compare --environment feng2022 --devices 20 --attackers 0,20%,40%,60% --replications 3 "
                + "--set learning.validation-samples=10")
        {
            Heading = "3. What if devices train on wrong labels?",
        },
        new("incentives", "4. Who works how fast, and who is paid?", "run incentives")
        {
            Heading = "4. Who is paid under the Stackelberg game and the reputation contract?",
            SectionFigureId = "reputation",
        },
    ];

    /// <summary>True if the headline is known long before the rest.</summary>
    public bool HasEarlyVerdict { get; private init; }

    /// <summary>The figure of a section of the command's report that the page repeats; null for none.</summary>
    public string? SectionFigureId { get; private init; }

    public string Command => ShellText.Format([.. Arguments.Select(LocalPaths.Shorten)]);

    /// <summary>The question for people. <see cref="Question"/> is a value of the tour's CSV and JSON.</summary>
    public string Heading { get; private init; } = Question;

    private bool Trains { get; init; } = true;

    public TourStep AddOptions(string[] options) => this with { Arguments = [.. Arguments, .. options] };

    /// <summary>Gives the user's data to a step that trains.</summary>
    public TourStep AddData(string[] options)
    {
        if (!Trains || options.Length == 0)
        {
            return this;
        }

        return AddOptions(options) with { Heading = Heading.Replace(OnDigits, "", StringComparison.Ordinal) };
    }
}
