namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// A parsed game file, or one item of its list <c>clients</c>, with the source position of each value for messages.
/// </summary>
/// <param name="Record">The <see cref="Game"/> or <see cref="ClientGroup"/> that holds the values.</param>
/// <param name="KeyPrefix">
/// The prefix of its keys in error messages, e.g. <c>clients[0].</c>; empty for the game.
/// </param>
/// <param name="Values">The value and source position of every key.</param>
/// <param name="Origin">The source position of the game or list item itself.</param>
/// <param name="Diagnostics">The list that collects errors.</param>
internal sealed record GameFile(
    object Record, string KeyPrefix, ImmutableArray<ResolvedValue> Values, ValueOrigin Origin,
    DiagnosticList Diagnostics)
{
    /// <summary>The game. Valid only for the file itself, not for an item of its list <c>clients</c>.</summary>
    public Game Game => (Game)Record;

    /// <summary>The items of the list <c>clients</c>.</summary>
    public ImmutableArray<GameFile> Clients { get; init; } = [];

    /// <summary>Reports an invalid value.</summary>
    /// <param name="allowed">A description of the allowed values.</param>
    /// <param name="keys">
    /// The keys that may be at fault. The error names the first of them that the file sets. If the file sets none,
    /// it names the first key and points at the start of the game or list item.
    /// </param>
    public void Reject(string allowed, params IReadOnlyList<string> keys)
    {
        var suspects = keys.Select(key => Values.First(entry => entry.Key.Path == key)).ToArray();
        var (faultyKey, value, origin) =
            suspects.FirstOrDefault(suspect => suspect.Stated is not null) ?? suspects[0];
        Diagnostics.Error(
            origin == ValueOrigin.Default ? Origin : origin, KeyPrefix + faultyKey.Path, $"found '{value.Yaml}'",
            allowed);
    }

    /// <summary>Returns YAML that lists every value, including the defaults, and describes the same game.</summary>
    public string ToYaml()
    {
        var clients = Clients.Select(client =>
            $"- {{{string.Join(", ", client.Values.Select(value => $"{value.Key.Path}: {value.Value.Yaml}"))}}}");
        return string.Concat(Values.Select(value => $"{value.Key.Path}: {value.Value.Yaml}")
            .Concat(Clients.IsEmpty ? [] : clients.Prepend("clients:")).Select(line => line + "\n"));
    }
}
