using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>What can be selected is named in one place; everybody else finds it through its catalogue.</summary>
public class NameTests
{
    /// <summary>Where all schemes meet: the catalogue and their settings.</summary>
    private static readonly string[] MeetingPlaces = ["SchemeCatalog.cs", "SchemeOptions.cs"];

    private static readonly (string Path, string Text)[] Sources = [.. SourceTree.CSharpFiles("src")];

    /// <summary>PBFT and FedAvg are left out: options name them as defaults.</summary>
    public static TheoryData<string> Names =>
    [
        .. SchemeCatalog.Entries.Select(entry => entry.Name),
        .. AggregationCatalog.Entries.Select(entry => entry.Name).Where(name => name != "fedavg"),
        .. ConsensusCatalog.Entries.Select(entry => entry.Name).Where(name => name != "pbft"),
    ];

    /// <summary>The folders that hold what schemes share. Each other folder has a scheme.</summary>
    private static readonly string[] SharedFolders = ["Learning", "World", "Episodes", "Chains"];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_name_is_a_literal_in_one_file(string name)
    {
        // A section of a scenario may have the name of the scheme whose settings it holds. An attribute of a network
        // file may have a catalogue's name by chance: "pos" is a position there, not proof of stake.
        var files = Sources
            .Where(file => file.Text.Replace("[Section(\"", "", StringComparison.Ordinal)
                .Replace("const string Attribute = \"", "", StringComparison.Ordinal)
                .Contains($"\"{name}\"", StringComparison.Ordinal))
            .Select(file => file.Path).ToArray();
        Assert.True(files.Length == 1, string.Join('\n', files));
    }

    [Fact]
    public void No_scheme_is_used_by_another_scheme_or_by_shared_code()
    {
        var users =
            from use in FileReferences.Within("Model/Schemes")
            let folder = use.Used.Split('/')[0]
            where use.Used.Contains('/') && !SharedFolders.Contains(folder) && folder != use.User.Split('/')[0]
            select use.User;

        Assert.Equal(MeetingPlaces, users.Distinct().Order());
    }
}
