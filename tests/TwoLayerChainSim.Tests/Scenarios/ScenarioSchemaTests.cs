using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;
using YamlDotNet.Serialization;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Tests of the JSON schema with a third-party validator. UPDATE_GOLDEN=1 rewrites the schema file.</summary>
public class ScenarioSchemaTests
{
    private static readonly string Folder = Path.Combine(SourceTree.Root, "topologies");
    private static readonly JsonSchema Schema = JsonSchema.FromText(ScenarioSchema.ToJson());

    public static TheoryData<string> Shipped =>
        [.. Directory.EnumerateFiles(Folder, "*.yaml").Select(file => Path.GetFileName(file)!).Order()];

    [Fact]
    public void The_schema_file_is_up_to_date()
    {
        var file = Path.Combine(Folder, ScenarioSchema.FileName);
        if (GoldenFile.IsUpdating)
        {
            File.WriteAllText(file, ScenarioSchema.ToJson());
        }

        Assert.Equal(ScenarioSchema.ToJson(), File.ReadAllText(file));
    }

    [Theory]
    [MemberData(nameof(Shipped))]
    public void A_shipped_scenario_names_the_schema_and_conforms_to_it(string file)
    {
        var text = File.ReadAllText(Path.Combine(Folder, file));

        Assert.StartsWith(ScenarioSchema.Modeline + "\n", text, StringComparison.Ordinal);
        Assert.Equal([], Errors(text));
    }

    [Theory]
    [InlineData("sead: 1", "/sead")]
    [InlineData("time-unit: 0.1 sec", "/time-unit")]
    [InlineData("network: {placement: hotspot}", "/network/placement")]
    [InlineData("network: {devices: 3}", "/network/devices")]
    [InlineData("attacks: {malicious-fraction: 1.5}", "/attacks/malicious-fraction")]
    [InlineData("compare: {delay-schemes: [two-layers]}", "/compare/delay-schemes/0")]
    [InlineData("faults: [{kind: crash, count: -1}]", "/faults/0/count")]
    public void The_schema_locates_an_invalid_value(string text, string place) => Assert.Contains(place, Errors(text));

    [Theory]
    [InlineData("backbone: {rate: 100Mbps}", true)]
    [InlineData("backbone: {rate: 1 Gb/s}", true)]
    [InlineData("backbone: {rate: 100 MBps}", false)]
    [InlineData("time-unit: 100ms", true)]
    public void The_schema_and_the_reader_take_the_same_units(string text, bool isValid)
    {
        Assert.Equal(isValid, !Errors(text).Any());
        Assert.Equal(isValid, ScenarioReader.ReadText(text, "s.yaml").Scenario is not null);
    }

    [Fact]
    public void A_new_scenario_is_valid_and_conforms_to_the_schema()
    {
        var starters = ScenarioTemplate.AddStarters(ResolvedScenario.Default);
        var text = ScenarioWriter.Format(starters, (_, path) => path, ScenarioTemplate.GetComment);

        Assert.Equal([], Errors(text));
        Assert.NotNull(ScenarioReader.ReadText(text, "my-study.yaml").Scenario);
    }

    private static IEnumerable<string> Errors(string yaml)
    {
        var tree = new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build()
            .Deserialize<object>(yaml);
        var json = JsonNode.Parse(new SerializerBuilder().JsonCompatible().Build().Serialize(tree));
        var result = Schema.Evaluate(
            JsonSerializer.SerializeToElement(json), new EvaluationOptions { OutputFormat = OutputFormat.List });
        return result.IsValid
            ? []
            : result.Details!.Where(detail => detail.Errors is not null).Select(detail => $"{detail.InstanceLocation}")
                .Distinct();
    }
}
