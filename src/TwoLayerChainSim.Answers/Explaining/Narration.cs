using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Studies.Explaining;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The five steps of Feng et al. 2022, Fig. 3. A scheme without local chains has the last three.</summary>
internal enum WorkflowStep
{
    TaskPublishing,
    LocalChainCreation,
    LocalUpdate,
    CrossChain,
    GlobalUpdate,
}

/// <summary>The states that the player shows on a node.</summary>
internal enum MarkKind
{
    None,
    Malfunctioning,
    Malicious,
    Down,
    Rejected,
    Excluded,
    OnProbation,
}

/// <summary>One statement about an episode, and the time from which it holds.</summary>
/// <param name="Involved">
/// The nodes that an attack, a fault or the reaction to one concerns, which the player highlights. Null if the line
/// reports none of these.
/// </param>
internal sealed record NarrationLine(SimTime At, WorkflowStep Step, string Text, IEnumerable<int>? Involved);

/// <summary>The state of a node from a given time on.</summary>
/// <param name="Node">The node number; the MEC nodes come first, then the devices.</param>
internal sealed record NodeMark(SimTime At, int Node, MarkKind Kind, string Reason);

/// <summary>What the player says and marks during a recorded episode.</summary>
/// <remarks>
/// Other tasks are not in step with the recorded one. What they did earlier is moved to the start of the episode, and
/// what they do after its end is left out.
/// </remarks>
internal sealed class Narration(Recording recording)
{
    private readonly List<NarrationLine> _lines = [];
    private readonly List<NodeMark> _marks = [];
    private readonly List<(SimTime At, int Node, double Value)> _reputations = [];

    /// <summary>The lines in order of time and, at the same time, of step.</summary>
    public IEnumerable<NarrationLine> Lines => _lines.OrderBy(line => line.At).ThenBy(line => line.Step);

    /// <summary>The marks in order of time. A node's later mark replaces its earlier one.</summary>
    public IEnumerable<NodeMark> Marks => _marks.OrderBy(mark => mark.At);

    /// <summary>The reputations of devices, by node number, in order of time.</summary>
    public IEnumerable<(SimTime At, int Node, double Value)> Reputations => _reputations.OrderBy(change => change.At);

    /// <summary>Narrates the recorded episode of each task.</summary>
    public static Narration Create(Recording recording)
    {
        var narration = new Narration(recording);
        foreach (var log in recording.Milestones.Logs)
        {
            new EpisodeNarrator(recording, log, narration).Narrate();
        }

        return narration;
    }

    /// <summary>Formats a reputation, rounded down so that one below a threshold never seems to reach it.</summary>
    public static string FormatReputation(double value) =>
        (Rounding.Down(value * 100) / 100.0).ToString("0.00", CultureInfo.InvariantCulture);

    /// <param name="involved">See <see cref="NarrationLine.Involved"/>.</param>
    public void Say(SimTime at, WorkflowStep step, string text, IEnumerable<int>? involved = null)
    {
        if (at <= recording.Episode.EndedAt)
        {
            _lines.Add(new NarrationLine(recording.Clip(at), step, text, involved));
        }
    }

    public void Mark(SimTime at, int node, MarkKind kind, string reason)
    {
        if (at <= recording.Episode.EndedAt)
        {
            _marks.Add(new NodeMark(recording.Clip(at), node, kind, reason));
        }
    }

    public void SetReputation(SimTime at, int node, double value)
    {
        if (at <= recording.Episode.EndedAt)
        {
            _reputations.Add((recording.Clip(at), node, value));
        }
    }
}
