using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Simulation;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>An option, fault or privacy setting that a question may have or lack.</summary>
/// <param name="Option">As in <see cref="RandomQuestion.Options"/>.</param>
/// <param name="Key">The main key that it sets.</param>
/// <param name="Words">A regular expression for the words by which an answer names it, besides its key.</param>
internal sealed record QuestionInput(string Option, string Key, string Words)
{
    /// <summary>The phrases with which an answer or a warning says that an input did not act.</summary>
    private const string Denials = "never acted|no effect|Instead of";

    private static readonly string[] Faults =
    [
        "kind: mec-down, nodes: [1], start: 1 h, stop: 25 h", "kind: mec-down, count: 1, start: 1 ms, stop: 2 ms",
        "kind: mec-down, count: 1, from-episode: 2", "kind: mec-down, fraction: 0.05",
        "kind: crash, on: mec-nodes, count: 1", "kind: crash, on: devices, count: 1, start: 1 h",
        "kind: silent, on: devices, fraction: 0.2", "kind: slow-device, count: 1, factor: 50",
        "kind: loss, fraction: 1, probability: 1e-9", "kind: delay-spike, fraction: 1, delay: 1 s",
        "kind: delayed-leader, on: mec-nodes, nodes: [3], delay: 1 s", "kind: partition, on: mec-nodes, count: 1",
    ];

    /// <summary>A value for each option of a deployment that is no switch. A new option fails without one.</summary>
    private static readonly Dictionary<string, string> OptionValues = new()
    {
        ["sites"] = "6",
        ["devices"] = "64",
        ["environment"] = "public-lte",
        ["model-size"] = "80kB",
        ["parameters"] = "30k",
        ["shards"] = "2",
        ["validators"] = "3",
        ["voters"] = "1",
        ["tasks"] = "2",
        ["transactions"] = "50",
        ["attackers"] = "40%",
        ["attack"] = "sign-flip",
        ["consensus"] = "raft",
        ["target-accuracy"] = "20%",
        ["compromised"] = "1",
        ["crashed"] = "1",
        ["budget"] = "0.001",
        ["network"] = Path.Combine(AppContext.BaseDirectory, "Data", "lists", "ring.csv").Replace(' ', '~'),
        ["backhaul"] = "200Mbit/s",
        ["traces"] = SensitivityContexts.Trace("phones.csv").Replace(' ', '~'),
        ["episodes"] = "3",
        ["designs"] = "blade-fl",
    };

    /// <summary>All options, and the keys whose statement is in the answer. DroppedKeyTests has all keys.</summary>
    public static IReadOnlyList<QuestionInput> All { get; } =
    [
        .. Flag.All.Select(Of),
        new("--incentive stackelberg", "incentive", "incentive"),
        Set("attacks.malfunctioning-mec-nodes", "1", "attack|malfunction"),
        Set("compression.bits", "4", "compression"),
        Set("aggregation.rule", "trimmed-mean", "aggregation rule"),
        Set("consensus.leader", "elected", "leader"),
        Set("collection.share", "0.5", "collection"),
        Set("compare.target-accuracy", "20%", "target"),
        Set("privacy.noise", "dp-sgd", "privacy noise"),
        Set("privacy.noise", "gaussian", "privacy noise"),
        Set("privacy.group", "3", "secure aggregation"),
        Set("privacy.probe", "true", "privacy probe"),
        .. Faults.Select(fault => Set("faults", $"[{{{fault}}}]", "fault")),
    ];

    /// <summary>True if the input changes only what is learned, or how that is judged.</summary>
    public bool NeedsTraining =>
        Regex.IsMatch(Key, @"^(privacy\.(noise|probe)|learning\.partition|aggregation\.rule|compare\.)");

    public static QuestionInput Find(string option) => All.First(input => input.Option.Contains(option));

    /// <summary>Lists the sentences of a short answer and its warnings that say that this input did not act.</summary>
    public IEnumerable<string> ListDenials(CommandReply reply) =>
        from sentence in Regex.Split($"{reply.Result.Error.Replace("\n", ". ")} {reply.Text}", @"(?<!Fig\.)(?<=\.) ")
        where Regex.IsMatch(sentence, Denials) && Regex.IsMatch(sentence, $"{Words}|{Regex.Escape(Key)}")
        select sentence;

    public override string ToString() => Option;

    private static QuestionInput Of(Flag flag) => new(
        flag.IsSwitch ? flag.Option : $"{flag.Option} {OptionValues[flag.Name]}", flag.Key,
        flag.Key.StartsWith("attacks.", StringComparison.Ordinal) ? $"attack|{flag.Name}" : flag.Name);

    private static QuestionInput Set(string key, string value, string words) =>
        new($"--set {key}={value.Replace(' ', '~')}", key, words);
}
