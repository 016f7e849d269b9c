using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Architecture;

public class NoticeTests
{
    [Fact]
    public void Every_bundled_library_has_its_notice()
    {
        using var cli = new CliRunner();
        var notices = File.ReadAllText(Path.Combine(SourceTree.Root, "THIRD-PARTY-NOTICES.txt"));
        var named = Regex.Matches(notices, @"(?m)^- ([\w.,\s]+): Copyright")
            .SelectMany(entry => entry.Groups[1].Value.Split(',', StringSplitOptions.TrimEntries)).ToArray();
        var packages = JsonElement.Parse(File.ReadAllText(Path.ChangeExtension(cli.Program, ".deps.json")))
            .GetProperty("libraries").EnumerateObject()
            .Where(library => library.Value.GetProperty("type").GetString() == "package")
            .Select(library => library.Name.Replace('/', '.')).ToArray();

        Assert.All(packages, package => Assert.Contains(named, name => package.StartsWith($"{name}.")));
        Assert.All(named, name => Assert.Contains(packages, package => package.StartsWith($"{name}.")));
    }
}
