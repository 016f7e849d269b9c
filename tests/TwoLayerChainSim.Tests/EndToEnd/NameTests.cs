using System.Text.Json;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Names that are allowed give files that others can read.</summary>
[Trait("Category", "EndToEnd")]
public class NameTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    /// <summary>
    /// Data Package 1.0: names are lower case, with digits and three other characters; those of resources are distinct.
    /// </summary>
    [Theory]
    [InlineData("My_Study.2")]
    [InlineData("007")]
    public void Every_name_gives_a_valid_data_package(string name)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunReal(
            "sweep", study.Scenario, "--set", $"name={name}", "--axis", "scheme=flchain,vanilla-plain",
            "--replications", "1",
            "--progress", "off", "--output", folder);

        Assert.True(result.ExitCode == 0, result.Error);
        using var package = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "datapackage.json")));
        string[] resources =
            [
                .. package.RootElement.GetProperty("resources").EnumerateArray()
                    .Select(one => one.GetProperty("name").GetString()!),
            ];
        Assert.All(resources.Append(package.RootElement.GetProperty("name").GetString()!), one =>
            Assert.Matches("^[a-z0-9._-]+$", one));
        Assert.Distinct(resources);
    }

    [Theory]
    [InlineData("NA", "a missing value")]
    [InlineData("007", "a number")]
    [InlineData("1e5", "a number")]
    [InlineData("study-7", null)]
    public void A_name_that_other_programs_misread_gives_a_warning(string name, string? taken)
    {
        var result = InProcessCli.RunReal("validate", study.Scenario, "--set", $"name={name}");

        Assert.Equal(0, result.ExitCode);
        Assert.Equal(taken is not null, result.Error.Contains("name: found ", StringComparison.Ordinal));
        Assert.Contains(taken ?? "", result.Error, StringComparison.Ordinal);
    }
}
