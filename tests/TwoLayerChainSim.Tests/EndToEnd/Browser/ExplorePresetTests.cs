using System.Globalization;
using System.Text.RegularExpressions;
using System.Web;
using TwoLayerChainSim.Cli.Explore;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd.Browser;

/// <summary>What the presets and the controls of <c>explore</c> show.</summary>
[Trait("Category", "EndToEnd")]
public sealed class ExplorePresetTests : IDisposable
{
    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("The paper", "^Two-layer has the highest accuracy.* Two-layer is the fastest")]
    [Trait("Category", "LongManual")]
    public async Task A_preset_shows_its_finding_without_a_further_click(string name, string verdict)
    {
        using var server = Start();

        var parts = await server.ReadLastAsync(ExplorePresets.All.Single(preset => preset.Name == name).Values);

        Assert.Matches(verdict, Regex.Replace(parts["answer"], "<[^>]*>", "").Trim());
        Assert.Contains("<svg", parts["shards"]);
    }

    [Theory]
    [Trait("Category", "LongFindings")]
    [InlineData("Slow backhaul", "Two-layer averaged is the fastest blockchain")]
    [InlineData("Two-layer wins", "Two-layer averaged is the fastest blockchain")]
    [InlineData("Two-layer loses", "FLchain is the fastest blockchain, .* two-layer")]
    [InlineData("One compromised site", @"^Two-layer and FLchain learned nothing.* robust[^0-9]*[0-9.]+ s\s*0\.8")]
    public Task Every_other_preset_shows_its_finding(string name, string verdict) =>
        A_preset_shows_its_finding_without_a_further_click(name, verdict);

    [Fact]
    [Trait("Category", "LongManual")]
    public async Task The_sliders_change_the_delays_of_the_opening_scenario()
    {
        using var server = Start();
        async Task<double> TimeAsync(string design, string control, string value)
        {
            var values = HttpUtility.ParseQueryString(ExplorePresets.Opening);
            (values["designs"], values[control]) = (design, value);
            var answer = await server.ReadFirstAsync("answer", values.ToString()!);
            return double.Parse(Regex.Match(answer, @"takes ([\d.]+) s").Groups[1].Value, CultureInfo.InvariantCulture);
        }

        var twoLayer = await TimeAsync("two-layer-averaged", "shards", "1");
        var flChain = await TimeAsync("flchain", "shards", "1");

        Assert.InRange(await TimeAsync("two-layer-averaged", "voters", "3") / twoLayer, 0, 0.8);
        Assert.InRange(await TimeAsync("two-layer-averaged", "network", "metro-5g") / twoLayer, 0, 0.8);
        Assert.InRange(await TimeAsync("flchain", "shards", "3") / flChain, 0, 0.6);
        Assert.InRange(await TimeAsync("flchain", "rate", "1 Gbit/s") / flChain, 0, 0.4);
    }

    [Theory]
    [InlineData(null, "metro-5g")]
    [InlineData(null, "feng2022")]
    [InlineData("hospitals", "cross-silo")]
    [InlineData("feng2022", "public-5g")]
    public void A_larger_model_has_more_operations_in_any_network(string? file, string network)
    {
        var form = new ExploreForm(new Question { File = file });
        var controls = form.Controls.ToDictionary(control => control.Id);
        foreach (var (type, _) in controls[ModelControls.TypeId].Choices)
        {
            var models = controls[ModelControls.SizeId].Choices.Select(size => form.AskComparison(
                    form.ReadValues(new() { ["network"] = network, ["type"] = type, ["model"] = size.Value })!, false)
                .Scenario.Settings.World.Learning.SizeOfModel()).ToArray();

            Assert.InRange(models.Length, 7, 8);
            Assert.All(models.Zip(models.Skip(1)), pair => Assert.True(
                pair.First.ParameterCount < pair.Second.ParameterCount
                    && pair.First.OperationCount < pair.Second.OperationCount,
                $"{type}: {pair}"));
        }
    }

    [Fact]
    public void The_setting_of_the_paper_works_with_any_sites_and_shards()
    {
        var form = new ExploreForm(new Question());
        int CountDevices(string size) => form.AskComparison(
                form.ReadValues(HttpUtility.ParseQueryString($"network=paper&devices=5&{size}"))!, trains: false)
            .Scenario.Settings.World.DeviceCount;

        Assert.Equal([15, 10, 60], new[] { "sites=12", "sites=2", "sites=12&shards=4" }.Select(CountDevices));
    }

    [Theory]
    [InlineData(false, "published=on&check=own", true, "own")]
    [InlineData(false, "published=on&check=same", true, "same")]
    [InlineData(true, "check=none", true, "none")]
    [InlineData(true, "published=", false, "own")]
    public void The_switch_and_the_update_check_both_act(
        bool startsPublished, string query, bool isPublished, string defence)
    {
        var question = new Question { File = Path.Combine(_cli.Folder, "averaged.yaml") };
        File.WriteAllText(question.File, "two-layer.cross-chain: aggregate");
        var form = new ExploreForm(startsPublished ? question.With(Flag.AsPublished, "true") : question);

        var scenario = form.AskComparison(form.ReadValues(HttpUtility.ParseQueryString(query))!, false).Scenario;

        Assert.Equal(isPublished, scenario["two-layer.cross-chain"].Value.Text == "published");
        Assert.Equal(defence, scenario["compare.defence"].Value.Text);
    }

    [Fact]
    public void The_page_opens_with_a_named_preset() => Assert.Contains(
        new ExploreForm(new Question()).StartValues, ExplorePresets.All.Select(preset => preset.Values));

    [Fact]
    public void Every_preset_works_with_several_tasks()
    {
        var form = new ExploreForm(new Question().With(Flag.Tasks, "2"));

        Assert.All(ExplorePresets.All, preset =>
        {
            var values = form.ReadValues(HttpUtility.ParseQueryString(preset.Values))!;
            Assert.Equal(2, form.AskComparison(values, trains: false).Scenario.Settings.World.Load.Tasks);
        });
    }

    [Fact]
    public void A_preset_sets_every_control_and_is_not_offered_with_a_file()
    {
        var form = new ExploreForm(new Question());

        Assert.All(form.Presets.Select(preset => preset.Values).Append(form.StartValues), values =>
        {
            var query = HttpUtility.ParseQueryString(values);
            Assert.NotNull(form.ReadValues(query));
            Assert.Equal(form.Controls.Length, query.Count);
        });
        Assert.Empty(new ExploreForm(new Question { File = "feng2022" }).Presets);
    }

    public void Dispose() => _cli.Dispose();

    private ExploreProcess Start() => new(_cli.Start(["explore", "--threads", "2"]));
}
