using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Writing out the value that a key already has changes no key, and so no result of <c>run</c>.</summary>
[Trait("Category", "EndToEnd")]
public class WrittenDefaultTests
{
    private static readonly string[] Options =
    [
        "", "sites=8 devices=24 shards=2", "sites=4 attackers=25% attack=alie", "sites=4 compromised=1 crashed=1",
        "sites=4 transactions=100", "sites=4 designs=flchain-robust", "sites=4 tasks=2 as-published=true",
    ];

    [Fact]
    public void Only_the_keys_that_the_manual_lists_change_other_keys()
    {
        var manual = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "model", "overview.md"));
        var rows = Regex.Match(manual, @"(?s)### Writing out a default\n.*?(\n#|\z)").Value;
        var listed = Regex.Matches(rows, @"(?m)^\| (`.*?) \|").SelectMany(row => row.Groups[1].Value.Split(", "));
        var questions = Options.Select(Parse)
            .Concat(EnvironmentCatalog.Entries.Select(entry => Parse($"sites=4 environment={entry.Name}")));

        var changes = questions.AsParallel().SelectMany(ListChanges).Distinct().Order().ToArray();

        var found = changes.Select(change => $"`{change.Key}`").Distinct();
        Assert.True(listed.Order().SequenceEqual(found.Order()), string.Join('\n', changes));
    }

    private static Question Parse(string options) =>
        new Question().WithFlags(options.Split(' ').Where(pair => pair != "").Select(ScenarioOverride.Parse));

    private static IEnumerable<(string Key, string Changed)> ListChanges(Question question)
    {
        var usual = QuestionResolver.Resolve(question, CommandTerms.Run).Scenario!;
        return
            from value in usual.Values
            where value.Key.Kind != KeyKind.Folder
            where !question.Flags.Keys.Any(flag => flag.Keys.Contains(value.Key.Path))
            where !(question.Has(Flag.Designs) && value.Key.Path == DesignNames.Key)
            let text = value.Value.Yaml.StartsWith('"') ? value.Value.Text : value.Value.Yaml
            let read = QuestionResolver.Resolve(question.With(new(value.Key.Path, text)), CommandTerms.Run)
            from changed in read.Scenario is { } written ? ListDifferences(usual, written) : [$"{read.Diagnostics[0]}"]
            select (value.Key.Path, changed);
    }

    private static IEnumerable<string> ListDifferences(ResolvedScenario usual, ResolvedScenario written) =>
        from pair in usual.Values.Zip(written.Values)
        where pair.First.Value.SiText(pair.First.Key) != pair.Second.Value.SiText(pair.First.Key)
        select pair.First.Key.Path;
}
