using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The reader of the YAML files of standalone games. It rejects unknown keys, validates every value and reports all
/// errors at once, with their positions.
/// </summary>
/// <param name="overrides">Values that replace those of the file.</param>
internal sealed class GameReader(DiagnosticList diagnostics, params IReadOnlyList<ScenarioOverride> overrides)
{
    private const string ClientList = "clients";

    /// <summary>Reads a game file; returns null after reporting errors.</summary>
    public GameFile? ReadFile(string file) =>
        ScenarioText.LoadOrShipped(file, isGame: true, diagnostics) is { } text ? Read(text, file) : null;

    /// <summary>Parses the text of a game file; returns null after reporting errors.</summary>
    /// <param name="file">The file name, used in messages and as the game's default name.</param>
    public GameFile? Read(string text, string file)
    {
        var root = YamlTree.Parse(text, file, isFile: true, diagnostics);
        if (root is not SectionNode section)
        {
            if (!diagnostics.HasErrors)
            {
                diagnostics.Error(
                    root?.Origin ?? new ValueOrigin(file),
                    key: "",
                    problem: root is null ? "is empty" : $"found {root.Quoted} at the top level",
                    allowed: $"keys such as 'kind: {GameCatalog.All[0].Kind}'");
            }

            return null;
        }

        section = overrides.Where(IsStructural).Aggregate(section, ReplaceEntry);
        if (CreateGame(section) is not { } game)
        {
            return null;
        }

        // The client list is parsed separately from the other keys. A valid file has at most one.
        var hasClients = game.NewClient() is not null;
        var lists = section.Entries.Where(entry => hasClients && entry.Key.Value == ClientList).ToArray();
        var withoutLists = section with { Entries = section.Entries.RemoveRange(lists) };
        var read = BindSettings(game, withoutLists, file) with
        {
            Clients = hasClients ? ReadClients(lists, game, section.Origin) : [],
        };
        return diagnostics.HasErrors ? null : read;
    }

    /// <summary>Returns whether an override sets the kind or the clients, which the binder does not read.</summary>
    private static bool IsStructural(ScenarioOverride change) => change.Key.Split('.', '[')[0] is "kind" or ClientList;

    private SectionNode ReplaceEntry(SectionNode root, ScenarioOverride change)
    {
        var (path, text, option) = change;
        var key = new TextNode(path, IsPlain: true, new ValueOrigin(option));
        if (path != ClientList && path.StartsWith(ClientList, StringComparison.Ordinal))
        {
            diagnostics.Error(
                key.Origin, TextNode.Printable(path), "is part of a list",
                allowed: "the whole list, such as \"clients=[{count: 10, training-ghz-min: 5}]\"");
            return root;
        }

        return YamlTree.ParseValue(text, option, diagnostics, path) is { } value
            ? root with { Entries = root.Entries.RemoveAll(entry => entry.Key.Value == path).Add((key, value)) }
            : root;
    }

    /// <summary>Creates the game that the key <c>kind</c> selects, with default settings.</summary>
    private Game? CreateGame(SectionNode root)
    {
        var key = GameCatalog.Common[0]; // The key "kind".
        var value = root.Entries.FirstOrDefault(entry => entry.Key.Value == key.Path).Value;
        if (value is not null)
        {
            return new ValueParser(diagnostics).Parse(key, value, folder: null) is { } kind
                ? GameCatalog.All.First(game => game.Kind == kind.Text)
                : null;
        }

        diagnostics.Error(root.Origin, key.Path, "is missing", key.Allowed);
        return null;
    }

    /// <summary>Sets each setting of a game or client group to its value in the section, or to its default.</summary>
    /// <param name="file">The file that gives the game its default name; null for a client group.</param>
    private GameFile BindSettings(object record, SectionNode section, string? file)
    {
        var settings = Setting.Discover(record);
        var table = new KeyTable([.. settings.Select(setting => setting.Key)]);
        var binder = new KeyBinder(table, diagnostics);
        // Games have no path settings, so they need no base folder.
        binder.BindDocument(section, folder: "");
        if (file is not null)
        {
            binder.BindOverrides(overrides.Where(change => !IsStructural(change)));
            binder.BindName(file);
        }

        var values = ScenarioResolver.ParseValues(table.Keys, binder.Written, diagnostics, failed: []);
        foreach (var (setting, value) in settings.Zip(values))
        {
            setting.Set(record, value.Value, DelayDistribution.UsualUnit);
        }

        return new GameFile(record, KeyPrefix: diagnostics.KeyPrefix, values, section.Origin, diagnostics);
    }

    /// <summary>
    /// Reads the list of clients; <c>lists</c> holds every occurrence of its key, which must occur once.
    /// </summary>
    private ImmutableArray<GameFile> ReadClients(
        (TextNode Key, ScenarioNode Value)[] lists, Game game, ValueOrigin root)
    {
        const string allowed = "a list of one or more clients such as {count: 10, training-ghz-min: 5}";
        if (lists.Length != 1)
        {
            var (origin, problem) = lists.Length == 0 ? (root, "is missing") : (lists[1].Key.Origin, "duplicate key");
            diagnostics.Error(origin, ClientList, problem, allowed);
            return [];
        }

        var node = lists[0].Value;
        var items = node is ListNode list ? list.Items : [];
        if (items.Length == 0 || items.Length > ClientGroup.MaxClients)
        {
            var found = node is ListNode ? "an empty or too long list" : node.Quoted;
            diagnostics.Error(node.Origin, ClientList, $"found {found}", allowed);
            return [];
        }

        var clients = ImmutableArray.CreateBuilder<GameFile>();
        foreach (var (index, item) in items.Index())
        {
            var path = FormattableString.Invariant($"{ClientList}[{index}]");
            var client = game.NewClient()!;
            if (item is SectionNode fields)
            {
                diagnostics.KeyPrefix = path + ".";
                clients.Add(BindSettings(client, fields, file: null));
                diagnostics.KeyPrefix = "";
            }
            else
            {
                var known = Setting.DiscoverKeys(client).Select(key => key.Path);
                diagnostics.Error(item.Origin, path, $"found {item.Quoted}", $"fields {string.Join(", ", known)}");
            }
        }

        return clients.DrainToImmutable();
    }
}
