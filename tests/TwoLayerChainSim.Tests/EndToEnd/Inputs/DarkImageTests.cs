
namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Small dark images, which look like a table of numbers.</summary>
[Trait("Category", "EndToEnd")]
public class DarkImageTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 8 --episodes 2 --replications 2 --designs flchain "
        + "--set learning.samples-per-device=30 --set learning.validation-samples=30";

    [Fact]
    public void Dark_images_are_read_with_a_note() => Assert.Contains(
        "dark.csv is read as images of 5 × 5 pixels; if it is a table, name the column to predict with --label.",
        Ask($"run {Small} --data {RandomData.DarkImages}").Text);

    [Fact]
    public void Words_as_headings_mean_a_table_except_in_a_stored_study()
    {
        var stored = Ask($"run {Small} --data {RandomData.DarkImages}");
        var file = Path.Combine(scratch.NewFolder(), "dark.csv");
        File.WriteAllText(file, File.ReadAllText(RandomData.DarkImages).Replace("x0,", "corner,"));

        var again = CommandReply.Ask($"run --data {file}", scratch.NewFolder(), stored.GetPath("config.yaml"));

        Assert.Contains("this is a table, not images", Ask($"run {Small} --data {file}").Cause);
        Assert.Equal(stored.Measure("accuracy"), again.Measure("accuracy"));
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
