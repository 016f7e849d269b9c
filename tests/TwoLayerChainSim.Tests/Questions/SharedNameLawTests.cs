using TwoLayerChainSim.Tests.Laws;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Things with the same name in two input files are the same thing, in any order of the rows.</summary>
/// <remarks>Town number k has 25 k rows and a processor of k GHz, both of which devices.csv reveals.</remarks>
[Trait("Category", "Soak")]
public class SharedNameLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Run = "run --designs central --episodes 1 --replications 1 --set movement.churn=0 "
        + "--set devices.cpu-shares=[1~GHz=1] --set devices.cpu-spread=0";

    /// <summary>A prefix that hides a town's name from the program, but not from the law.</summary>
    private const string Disguise = "x";

    private static readonly string[] Towns = ["Wels", "Steyr", "Linz", "Graz"];

    private static readonly int[][] Orders = [[0, 1, 2, 3], [2, 0, 3, 1]];

    public static TheoryData<string> Pairs { get; } =
    [
        "site-table site-list",
        "site-folder site-list",
        "site-table links",
        "site-table round-trips",
        "site-table larger-site-list random-sites",
        "site-and-device-table site-list",
        "device-table site-list",
        "device-table traces",
        "site-table traces",
        "site-folder site-list traces",
        "device-table device-list",
        "device-table device-list traces",
        "site-list traces one-device-each",
    ];

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Each_name_gets_its_own_data_in_any_order(string files) =>
        Assert.All(Orders, order => Assert.Empty(ListViolations(files, Ask(files, order))));

    [Theory]
    [InlineData("site-table site-list")]
    [InlineData("device-table traces")]
    [InlineData("device-table device-list")]
    public void Files_without_common_names_get_a_warning_and_break_the_law(string files)
    {
        var reply = Ask(files, Orders[1], rename: town => Disguise + town);

        Assert.NotEmpty(ListViolations(files, reply));
        Assert.Contains("no name matches", reply.Result.Error);
    }

    [Theory]
    [InlineData("site-table site-list")]
    [InlineData("site-folder links")]
    [InlineData("site-table round-trips")]
    [InlineData("device-table traces")]
    [InlineData("site-table traces")]
    [InlineData("device-table device-list")]
    public void Names_that_match_only_in_part_are_refused_with_both_lists(string files)
    {
        var reply = Ask(files, Orders[0], rename: town => town == "Wels" ? "Weis" : town);

        Assert.All(["only in part", "'Wels'", "'Weis'", "'Graz'"], text => Assert.Contains(text, reply.Cause));
    }

    [Fact]
    public void Case_accents_and_punctuation_do_not_part_two_names()
    {
        const string Files = "site-table site-list traces";
        var reply = Ask(Files, Orders[1], rename: town => town.ToUpperInvariant().Replace('E', 'É') + '.');

        Assert.Empty(ListViolations("site-table traces", reply));
        Assert.DoesNotContain("only in", reply.Result.Error);
    }

    [Fact]
    public void An_outage_cuts_off_the_rows_of_the_site_that_it_names()
    {
        var reply = Ask(
            "site-table site-list", Orders[0], more: "--set faults=[{kind:~mec-down,nodes:~[Linz]}] --designs flchain");

        var used = ReadRows(reply, "devices.csv").Where(device => device["update"] == "used");
        Assert.Equal(["Graz", "Steyr", "Wels"], used.Select(device => device["site_name"]).Distinct().Order());
    }

    private static IEnumerable<Dictionary<string, string>> ReadRows(CommandReply reply, string file) =>
        ResultFolderCheck.Rows(reply.GetPath(file));

    private static List<string> ListViolations(string files, CommandReply reply)
    {
        var nodes = ReadRows(reply, "site-loads.csv").ToDictionary(site => site["site"], site => site["name"]);
        var devices = ReadRows(reply, "devices.csv").ToLookup(
            device => device[files.StartsWith("device-table") ? "device_name" : "site_name"]);
        var hasNodes = files.Contains("site-list") || files.Contains("links") || files.Contains("round-trips");
        var hasSpeeds = files.Contains("traces") || files.Contains("device-list");
        List<string> violations = [];
        foreach (var (index, town) in Towns.Index())
        {
            var device = devices[town].First();
            if (hasNodes && nodes[device["cell"]].Replace(Disguise, "") != town)
            {
                violations.Add($"{town} lies at {nodes[device["cell"]]}");
            }

            if (hasSpeeds && double.Parse(device["speed_hz"]) != (index + 1) * 1e9)
            {
                violations.Add($"{town} has {device["speed_hz"]} Hz");
            }
        }

        // Every processor draws the same power at its full speed, so energy times speed counts the rows.
        static double MeasureWork(Dictionary<string, string> device) =>
            double.Parse(device["compute_energy_j"]) * double.Parse(device["speed_hz"]);
        string[] byWork = [.. Towns.OrderBy(town => devices[town].Sum(MeasureWork))];
        if (!files.Contains("one-device-each") && !byWork.SequenceEqual(Towns))
        {
            violations.Add($"the rows rise in the order {string.Join(", ", byWork)}");
        }

        return violations;
    }

    private static IEnumerable<string> ListSamples(int town) =>
        Enumerable.Range(0, 25 * (town + 1)).Select(row => $"{row * 7 % 13},{(row % 2 == 0 ? "yes" : "no")}");

    private static string Locate(int town) => $"{48 + (0.3 * town)},{14 + (0.2 * town)}";

    /// <param name="order">The order of the towns in each file.</param>
    /// <param name="rename">Gives a town's name in all files but the training table.</param>
    private CommandReply Ask(string files, int[] order, Func<string, string>? rename = null, string more = "")
    {
        string Name(int town) => rename?.Invoke(Towns[town]) ?? Towns[town];
        var options = files.Split(' ').Select(file => WriteOptions(file, order, Name));
        var command = more.Contains("--designs") ? Run.Replace("--designs central ", "") : Run;
        return CommandReply.Ask($"{command} {string.Join(' ', options)} {more}".TrimEnd(), scratch.NewFolder());
    }

    private string WriteOptions(string file, int[] order, Func<int, string> name)
    {
        string Write(string headings, Func<int, string> format) => InputTables.Write(headings, order.Select(format));

        // Town k has k + 1 machines, whose names all towns share.
        string WriteTable() => "--label fault --data " + InputTables.Write(
            "town,machine,load,fault",
            order.SelectMany(town => ListSamples(town).Select((row, i) => $"{Towns[town]},m{i / 25},{row}")));
        string WriteSites(Func<int, string> site, params string[] others) => "--network " + InputTables.Write(
            "name,latitude,longitude", [.. others, .. order.Select(town => $"{site(town)},{Locate(town)}")]);
        return file switch
        {
            "site-table" => $"{WriteTable()} --site-column town --ignore machine --devices 8",
            "site-and-device-table" => $"{WriteTable()} --site-column town --device-column machine",
            "device-table" => $"{WriteTable()} --device-column town --ignore machine",
            "site-folder" => $"--label fault --data {WriteFolder()} --devices 8",
            "site-list" => WriteSites(name),
            "larger-site-list" => WriteSites(name, "Wien,48.2,16.4", "Villach,46.6,13.8"),
            "random-sites" => "--set backbone.sites=random",
            "one-device-each" => "--devices 4 --set learning.mode=timing-only",
            "links" => "--network " + Write("source,target,delay (ms)", town => $"hub,{name(town)},{town + 1}"),
            "round-trips" => "--set backbone.round-trips=" + Write(
                $"from,{string.Join(',', order.Select(name))}",
                town => $"{name(town)},{string.Join(',', order.Select(other => 1 + (10 * Math.Abs(town - other))))}"),
            "traces" => "--traces " + Write("device_id,cpu (GHz)", town => $"{name(town)},{town + 1}"),
            "device-list" => $"{WriteSites(town => $"mast{town}")} --set network.device-file="
                + Write("device_id,latitude,longitude,cpu (GHz)", town => $"{name(town)},{Locate(town)},{town + 1}"),
            _ => throw new ArgumentException(file),
        };
    }

    private string WriteFolder()
    {
        var folder = scratch.NewFolder();
        foreach (var (index, town) in Towns.Index())
        {
            File.WriteAllLines(Path.Combine(folder, $"{town}.csv"), ListSamples(index).Prepend("load,fault"));
        }

        return folder.Replace(' ', '~');
    }
}
