using System.Globalization;
using FsCheck;
using FsCheck.Fluent;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>The effective configuration reads back to itself.</summary>
public class ScenarioRoundTripTests
{
    [Fact]
    public void The_effective_configuration_reads_back_to_the_same_bytes_and_hash() =>
        Prop.ForAll(Scenarios().ToArbitrary(), yaml =>
        {
            var first = ScenarioReader.ReadText(yaml, "study.yaml").Scenario;
            if (first is null)
            {
                return true; // A rule across keys refused the random values.
            }

            var second = ScenarioReader.ReadText(first.ToYaml(), "config.yaml").Scenario!;
            return second.ToYaml() == first.ToYaml()
                && second.ConfigHash == first.ConfigHash
                && second.Values.Zip(first.Values)
                    .All(pair => pair.First.Value.Number.Equals(pair.Second.Value.Number));
        }).QuickCheckThrowOnFailure();

    /// <summary>Guards the property above: most of its random scenarios must be valid.</summary>
    [Fact]
    public void Most_random_scenarios_are_valid()
    {
        var errors = Gen.Sample(Scenarios(), 200).Select(yaml => ScenarioReader.ReadText(yaml, "s.yaml").Diagnostics)
            .SelectMany(all => all.Where(item => item.Severity == Severity.Error).Take(1)).ToArray();

        Assert.True(errors.Length <= 100, string.Join(", ", errors.CountBy(error => error.Key)));
    }

    [Fact]
    public void The_hash_depends_on_every_value_and_not_on_its_origin()
    {
        var file = ScenarioReader.ReadText("name: a\nepisodes: 31", "a.yaml").Scenario!;
        var option = ScenarioReader.ReadText("{}", "a.yaml", new ScenarioOverride("episodes", "31")).Scenario!;
        var other = ScenarioReader.ReadText("name: a\nepisodes: 32", "a.yaml").Scenario!;

        Assert.Equal(file.ConfigHash, option.ConfigHash);
        Assert.NotEqual(file.ConfigHash, other.ConfigHash);
        Assert.Matches("^[0-9a-f]{64}$", file.ConfigHash);
    }

    [Fact]
    public void A_file_is_written_by_its_name_so_that_a_study_can_move()
    {
        var folder = Directory.CreateTempSubdirectory("tlc with blank and \u00fc ");
        try
        {
            var (here, there) =
                (folder.CreateSubdirectory("here").FullName, folder.CreateSubdirectory("there").FullName);
            File.WriteAllText(Path.Combine(here, "net.graphml"), "");
            File.WriteAllText(Path.Combine(there, "net.graphml"), "");
            var scenario =
                ScenarioReader.ReadText("backbone: { file: net.graphml }", Path.Combine(here, "study.yaml")).Scenario!;

            var moved = ScenarioReader.ReadText(scenario.ToYaml(), Path.Combine(there, "config.yaml")).Scenario!;

            Assert.DoesNotContain(folder.FullName, scenario.ToYaml(), StringComparison.Ordinal);
            Assert.Equal(Path.Combine(there, "net.graphml"), moved.Settings.World.BackboneFile);
            Assert.Equal(scenario.ConfigHash, moved.ConfigHash);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static Gen<string> Scenarios() => Gen.Choose(0, int.MaxValue).Select(seed =>
    {
        var random = new System.Random(seed);
        var lines = new List<string>();
        string? section = null;
        foreach (var key in ScenarioKeys.All.Where(_ => random.Next(4) == 0))
        {
            if (key.Section.Length > 0 && key.Section != section)
            {
                lines.Add($"{section = key.Section}:");
            }

            lines.Add($"{(key.Section.Length > 0 ? "  " : "")}{key.Leaf}: {RandomValue(key, random)}");
        }

        return lines.Count == 0 ? "{}" : string.Join('\n', lines);
    });

    /// <summary>Generates a random value close to the default, so that most scenarios are valid.</summary>
    private static string RandomValue(ScenarioKey key, System.Random random)
    {
        var parts = key.Default.Split(' ');
        return key.Kind switch
        {
            _ when key.Path is "attackers" or "compromised" or "crashed" => random.Next(2) == 0 ? "1" : "25%",
            _ when key.Path == "attack" => "noise",
            KeyKind.Quantity => $"{Near(parts[0], random)} {parts[1]}",
            KeyKind.Number => Math.Clamp(
                    double.Parse(Near(key.Default, random), CultureInfo.InvariantCulture), Number(key.Minimum),
                    Number(key.Maximum))
                .ToString("R", CultureInfo.InvariantCulture),
            KeyKind.Boolean => random.Next(2) == 0 ? "true" : "false",
            KeyKind.Choice when key.Path is "radio.fading" or "radio.rate-model" =>
                ResolvedScenario.Default[key.Path].Value.Yaml, // The default radio refuses fading.
            KeyKind.Name => "a-" + random.Next(100),
            KeyKind.Text or KeyKind.TextList when key.Section == "learning" => key.Default, // They need a table.
            KeyKind.Text => "\"a 'b' \\\"c\\\" \\\\ d # e: \u00fc\"",
            KeyKind.Variants => "{'A, \"b\"': {backbone.rate: 20 Mbit/s, faults: [{kind: crash, count: 1}]}, C: {}}",
            KeyKind.FaultList => Faults(random),
            KeyKind.Command => random.Next(2) == 0 ? "[]" : "[python, -m, \"my model\", --rate, 0.10, --rate, 010]",
            _ => key.Default.Length == 0 ? "\"\"" : key.Default,
        };
    }

    /// <summary>Faults with and without names, times and episodes.</summary>
    private static string Faults(System.Random random) => random.Next(3) switch
    {
        0 => "[]",
        1 =>
            $"[{{kind: crash, count: {random.Next(3)}, start: 1.50 s, pause: true}}, {{kind: crash, nodes: [0, 2], on: "
                + $"mec-nodes}}]",
        _ =>
            $"\n  - kind: loss\n    name: bad-weather\n    fraction: {random.Next(11) / 10.0:R}\n    "
                + $"probability: 0.10\n"
                + "    from-episode: 2\n  - {kind: delay-spike, on: links, fraction: 1.0, delay: 20 ms, stop: 3 t}",
    };

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string Near(string number, System.Random random) =>
        (Number(number) * (1 - (0.01 * random.NextDouble()))).ToString(
            random.Next(2) == 0 ? "R" : "E16", CultureInfo.InvariantCulture);
}
