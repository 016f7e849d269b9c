using System.CommandLine.Parsing;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The names that the user gave to designs, such as <c>central</c> for the scheme vanilla-plain.</summary>
internal static class GivenDesignNames
{
    private static readonly string[] Keys = [DesignNames.Key, CompareSettings.DesignsKey, StressSettings.SchemesKey];

    /// <summary>Returns the name for each word of the column <c>scheme</c> that the user wrote otherwise.</summary>
    public static JsonObject Collect(ResolvedScenario scenario, ParseResult parsed)
    {
        var names = new JsonObject();
        foreach (var variant in scenario.Settings.Compare.Variants.Where(one => DesignNames.FindId(one.Id) is null))
        {
            names[variant.Id] = variant.Name;
        }

        foreach (var name in parsed.CommandResult.Children.OfType<OptionResult>().SelectMany(ListNames))
        {
            if (DesignNames.FindId(name) is { } id && id != name)
            {
                names[id] = name;
            }
        }

        return names;
    }

    private static IEnumerable<string> ListNames(OptionResult option) =>
        from token in option.Tokens
        from name in SelectList(option.Option.Name, token.Value).Split(',')
        select name.Trim(' ', '[', ']', '"');

    /// <summary>Returns the part of an option's value that lists designs; empty if it has none.</summary>
    private static string SelectList(string option, string value) => (option, value.Split('=', 2)) switch
    {
        ("--designs" or "--scheme", _) => value,
        ("--variant", _) => value.Split(':')[0],
        ("--set" or "--axis", [var key, var list]) when Keys.Contains(Flag.Rename(key)) => list,
        _ => "",
    };
}
