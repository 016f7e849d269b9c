using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>A question, and the runs that relations derive from it. Each is simulated once.</summary>
internal sealed class Deployment(RandomQuestion question, int seed, Func<string> createFolder)
{
    private readonly Dictionary<string, RunFiles> _runs = [];
    private string _refusal = "";

    /// <summary>False if some of the options exclude each other.</summary>
    public bool IsAccepted => TryRun(question) is not null;

    /// <summary>The run of the question as it was drawn.</summary>
    public RunFiles Files => Run(question);

    public int Sites => Files.Sites.Count;

    /// <summary>A network for the relations that need one.</summary>
    public RingNetwork Network => RingNetwork.Draw(Sites, CreateStream("network"));

    /// <summary>The question with few episodes.</summary>
    public RandomQuestion Brief => question.With("--episodes 5");

    /// <summary>The same without training and faults.</summary>
    public RandomQuestion Faultless => Brief.Timed.Without("--set faults", "--crashed", "--set privacy.noise");

    /// <summary>The same without attackers and malfunctions.</summary>
    public RandomQuestion Honest => Faultless.With("--attackers 0")
        .Without("--compromised", "--set attacks.malfunctioning-mec-nodes", "--set attacks.sybil-identities");

    /// <summary>The same without anything by which the clock decides who takes part, or at what rate.</summary>
    public RandomQuestion Steady => Honest.Without(
        "--traces", "--set movement.model", "--set collection.share", "--set collection.deadline", "--incentive",
        "--budget");

    /// <summary>The same with every device in every episode.</summary>
    public RandomQuestion Complete =>
        Steady.Without("--set collection.sample", "--set collection.drop-out").WithKey("movement.churn", "0");

    /// <summary>Picks one form of a relation, always the same for this deployment.</summary>
    public T Pick<T>(params T[] choices) => RandomQuestion.Pick(CreateStream($"of-{choices.Length}"), choices);

    public RunFiles Run(RandomQuestion related) => TryRun(related) ?? throw new InvalidOperationException(_refusal);

    /// <summary>Checks some relations, and then the laws of one run in every run so far.</summary>
    public string[] ListViolations(IEnumerable<Law> relations) =>
        [.. Law.ListViolations(Files, relations), .. _runs.Values.SelectMany(run => Law.ListViolations(run))];

    /// <summary>Lists the commands under the numbers by which rows name their runs.</summary>
    public override string ToString() => string.Join('\n', _runs.Select(run => $"{run.Value.Label}{run.Key}"));

    private RandomStream CreateStream(string name) => new RandomStreams((ulong)seed, 0).Stream(name);

    private RunFiles? TryRun(RandomQuestion related)
    {
        var command = $"run {related}";
        if (_runs.TryGetValue(command, out var known))
        {
            return known;
        }

        var reply = Ask(command, createFolder());
        if (reply.IsRefused)
        {
            _refusal = $"{reply}";
            return null;
        }

        var run = new RunFiles(reply.GetPath(""), label: $"[{_runs.Count}] ") { Deployment = this };
        Assert.True(run.Metrics.Length > 0, $"{reply}");
        Directory.Delete(reply.Folder, recursive: true);
        return _runs[command] = run;
    }

    private static CommandReply Ask(string command, string folder)
    {
        string[] words = [.. CommandReply.Split(command), "--output", folder, "--progress", "off", "--threads", "1"];
        Figure.LeavesPngEmpty.Value = true;
        try
        {
            return new(command, InProcessCli.Run(new TablesOnlyRunner(), words), folder);
        }
        finally
        {
            Figure.LeavesPngEmpty.Value = false;
        }
    }
}
