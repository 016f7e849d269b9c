using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Papers.Games;

/// <summary>Reads game files strictly: every key is known, every value is checked, all errors come at once with their places.</summary>
internal sealed class GameReader(DiagnosticList diagnostics)
{
    private const string ClientList = "clients";

    /// <summary>Reads a game file; null after errors.</summary>
    public GameFile? ReadFile(string file) =>
        ScenarioText.LoadOrShipped(file, isGame: true, diagnostics) is { } text ? Read(text, file) : null;

    /// <summary>Reads the text of a game file; null after errors.</summary>
    /// <param name="file">Name for messages; the game is named after it.</param>
    public GameFile? Read(string text, string file)
    {
        var root = YamlTree.Parse(text, file, isFile: true, diagnostics);
        if (root is not SectionNode section)
        {
            if (!diagnostics.HasErrors)
            {
                diagnostics.Error(
                    root?.Origin ?? new(file), "", root is null ? "is empty" : $"found {root.Quoted} at the top level",
                    $"keys such as 'kind: {GameCatalog.All[0].Kind}'");
            }

            return null;
        }

        if (Kind(section) is not { } game)
        {
            return null;
        }

        var lists = section.Entries.Where(entry => entry.Key.Value == ClientList && game.NewClient() is not null).ToArray();
        var read = Fill(game, section with { Entries = section.Entries.RemoveRange(lists) }, file) with
        {
            Clients = game.NewClient() is null ? [] : Clients(lists, game, section.Origin),
        };
        return diagnostics.HasErrors ? null : read;
    }

    private Game? Kind(SectionNode root)
    {
        var key = GameCatalog.Common[0];
        if (root.Entries.FirstOrDefault(entry => entry.Key.Value == key.Path).Value is { } value)
        {
            return new ValueParser(diagnostics).Parse(key, value, folder: null) is { } kind
                ? GameCatalog.All.First(game => game.Kind == kind.Text)
                : null;
        }

        diagnostics.Error(root.Origin, key.Path, "is missing", key.Allowed);
        return null;
    }

    /// <summary>Sets the settings of a new record to what is written, or to their defaults.</summary>
    /// <param name="file">The file after which the record is named; null for one without a name.</param>
    private GameFile Fill(object record, SectionNode section, string? file)
    {
        var settings = Setting.Of(record);
        var table = new KeyTable([.. settings.Select(setting => setting.Key)]);
        var binder = new KeyBinder(table, diagnostics);
        binder.BindDocument(section, folder: "");
        if (file is not null)
        {
            binder.BindName(file);
        }

        var values = ScenarioResolver.Values(table.Keys, binder.Written, diagnostics, []);
        foreach (var (setting, value) in settings.Zip(values))
        {
            setting.Set(record, value.Value, DelayDistribution.UsualUnit);
        }

        return new(record, diagnostics.Around, values, section.Origin, diagnostics);
    }

    private ImmutableArray<GameFile> Clients((TextNode Key, ScenarioNode Value)[] lists, Game game, ValueOrigin root)
    {
        const string allowed = "a list of one or more clients such as {count: 10, training-ghz-min: 5}";
        if (lists is not [var (_, node)])
        {
            var (origin, problem) = lists.Length == 0 ? (root, "is missing") : (lists[1].Key.Origin, "duplicate key");
            diagnostics.Error(origin, ClientList, problem, allowed);
            return [];
        }

        if (node is not ListNode { Items: { Length: > 0 and <= ClientGroup.ClientsMost } items })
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
                diagnostics.Around = path + ".";
                clients.Add(Fill(client, fields, file: null));
                diagnostics.Around = "";
            }
            else
            {
                var known = Setting.KeysOf(client).Select(key => key.Path);
                diagnostics.Error(item.Origin, path, $"found {item.Quoted}", $"fields {string.Join(", ", known)}");
            }
        }

        return clients.DrainToImmutable();
    }
}
