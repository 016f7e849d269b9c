using System.Text.RegularExpressions;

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

    public static IReadOnlyList<QuestionInput> All { get; } =
    [
        new("--attackers 40%", "attacks.malicious-fraction", "attack"),
        new("--compromised 1", "attacks.malicious-mec-nodes", "attack|compromised"),
        new("--voters 1", "two-layer.lmuc-committee", "--voters"),
        new("--shards 2", "gmuc.shards", "--shards"),
        new("--non-iid", "learning.partition", "--non-iid"),
        new("--backhaul 200Mbit/s", "backbone.rate", "--backhaul"),
        new("--model-size 80kB", "learning.parameters", "--model-size"),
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

    private static QuestionInput Set(string key, string value, string words) =>
        new($"--set {key}={value.Replace(' ', '~')}", key, words);
}
