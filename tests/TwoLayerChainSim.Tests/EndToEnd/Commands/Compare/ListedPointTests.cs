using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A point of a list has the settings of its single value, whatever the scenario file says.</summary>
[Trait("Category", "EndToEnd")]
public class ListedPointTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Head =
        "environment: metro-5g\nepisodes: 3\nreplications: 1\ncompare: {designs: [two-layer]}\n"
        + "learning: {mode: real}\n";

    /// <summary>Files that have other values for the keys that options imply.</summary>
    private static readonly string[] Files =
    [
        """
        network: {mec-nodes: 8}
        attacks: {malicious-fraction: 0.01, update-attack: noise, update-strength: 2}
        faults: [{name: crashed, kind: mec-down, nodes: [1], from-episode: 1}]
        gmuc: {shared-sending: false}
        """,
        """
        network: {mec-nodes: 8}
        gmuc: {shards: 2, shard-mec-nodes: 3, strategy: cooperation}
        """,
        """
        network: {mec-nodes: 8}
        gmuc: {shared-sending: false}
        load: {tasks: 1, task-cells: 4, parameters: [5000]}
        """,
    ];

    private static readonly Dictionary<string, string> Lists = new()
    {
        ["devices"] = "48,96",
        ["attackers"] = "3,0",
        ["attack"] = "sybil-backdoor,sign-flip,equivocation-placed,ipm-weak",
        ["consensus"] = "raft,hotstuff",
        ["sites"] = "8,16",
        ["shards"] = "2,1",
        ["compromised"] = "1,0",
        ["crashed"] = "25%,0",
        ["backhaul"] = "1Gbit/s,10Mbit/s",
        ["model-size"] = "1MB,2MB",
        ["parameters"] = "1k,2k",
        ["validators"] = "4,all",
        ["voters"] = "4,all",
        ["tasks"] = "2,1",
        ["transactions"] = "100,200",
        ["budget"] = "2,enough",
        ["episodes"] = "3,4",
        ["environment"] = "feng2022,cross-silo",
    };

    public static TheoryData<string> Options => [.. Flag.Listable.Select(flag => flag.Name)];

    [Fact]
    public void A_listed_number_of_shards_has_the_settings_of_its_single_value() =>
        A_point_has_the_settings_of_its_single_value("shards");

    [Theory]
    [MemberData(nameof(Options))]
    [Trait("Category", "LongRandom")]
    public void A_point_has_the_settings_of_its_single_value(string name)
    {
        var compromised = new Question().With(Flag.Compromised, "1");
        var sized = compromised.With(Flag.Devices, "48").With(Flag.Crashed, "1");
        Question[] questions =
        [
            compromised,
            sized with { Keys = [new("attacks.update-strength", "7"), new("gmuc.shared-sending", "false")] },
            sized with { Variants = [name == "sites" ? "two-layer-robust" : "B: sites=12"] },
        ];

        var differences =
            from text in Files
            where name != "tasks" || text != Files[1] // That layout has no concurrent tasks.
            from question in questions
            from terms in new[] { CommandTerms.Compare, CommandTerms.Sweep }
            from difference in ListDifferences(question with { File = Save(Head + text) }, Flag.Find(name)!, terms)
            select $"file {Array.IndexOf(Files, text)}, {string.Join(' ', question.ToArguments())}, {difference}";

        var found = string.Join('\n', differences);
        Assert.True(found.Length == 0, found);
    }

    [Fact]
    public void An_axis_keeps_the_attack_of_the_file()
    {
        var question = new Question { File = Save(Head + Files[0]), Keys = [new("sweep.axes", "['compromised=0,1']")] };

        var (points, _) = Plan(question, CommandTerms.Sweep);

        Assert.All(points, point => Assert.Contains("attacks.update-attack=noise", point));
    }

    private IEnumerable<string> ListDifferences(Question question, Flag flag, CommandTerms terms)
    {
        var singles = Lists[flag.Name].Split(',').Select(value => Plan(question.With(flag, value), terms).Points)
            .Select(points => flag == Flag.Transactions ? points[^1] : points[0]) // The load of 0 comes first.
            .ToArray();

        // Compare runs each value of these lists as a deployment only beside another list.
        if (flag == Flag.Devices || flag == Flag.Attackers)
        {
            question = question.With(Flag.Episodes, "3,4");
        }

        var (points, config) = Plan(question.With(flag, Lists[flag.Name]), terms);
        Assert.Equal(points, Plan(new Question { File = Save(config) }, terms).Points);
        return singles.SelectMany(single => points.Select(point => single.Except(point)).MinBy(keys => keys.Count())!)
            .Select(key => $"{terms.Lists}: no point has {key}");
    }

    /// <summary>Returns the settings of each point that trains, and the text of config.yaml.</summary>
    private static (string[][] Points, string Config) Plan(Question question, CommandTerms terms)
    {
        var scenario = ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, terms));
        IEnumerable<PlannedRun> runs;
        if (terms == CommandTerms.Sweep)
        {
            var given = Axis.FromSweep(scenario).DefaultIfEmpty(new Axis("d2d.enabled", ["true"]));
            var axes = new OptionLists(question, hasSeveralTasks: false).AppendTo(given);
            var sweep = new SweepStudy(scenario, axes, metrics: ["accuracy"]);
            (scenario, runs) = (sweep.Scenario, sweep.Runs);
        }
        else if (scenario.Settings.Compare.Axes.IsEmpty)
        {
            var comparison = Comparison.Create(scenario);
            (scenario, runs) = (comparison.Scenario, comparison.Runs);
        }
        else
        {
            runs = GridComparison.Create(scenario).Runs;
        }

        return ([.. runs.Where(run => run.ReportsScores).Select(ListSettings)], scenario.ToYaml());
    }

    private static string[] ListSettings(PlannedRun run) =>
    [
        .. run.Scenario.Values.Where(one => one.Key.Section is not ("compare" or "sweep") && !one.Key.IsShorthand)
            .Select(one => $"{one.Key.Path}={one.Value.Yaml}"),
    ];

    private string Save(string text)
    {
        var path = Path.Combine(scratch.NewFolder(), "config.yaml");
        File.WriteAllText(path, text);
        return path;
    }
}
