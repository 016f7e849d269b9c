using System.Security.Cryptography;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>
/// The catalogue entries, such as schemes or metrics, that a user's C# program has added to the simulator.
/// </summary>
internal static class UserExtensions
{
    /// <summary>
    /// The <see cref="AppContext"/> key that holds the source path of a file-based app (<c>dotnet run app.cs</c>).
    /// </summary>
    private const string SourceFileKey = "EntryPointFilePath";

    /// <summary>
    /// The comment line for config.yaml that names the added entries and the hash of the user's program, so that
    /// results of different programs are told apart. Empty if nothing was added.
    /// </summary>
    public static string ConfigComment
    {
        get
        {
            if (OwnEntries.Added.IsEmpty)
            {
                return string.Empty;
            }

            var names = string.Join(", ", OwnEntries.Added.Select(entry => entry.Name));
            var hash = Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(ProgramPath)));
            return $"# With {names} of {Path.GetFileName(ProgramPath)}, SHA-256 {hash}\n";
        }
    }

    /// <summary>The source file of a file-based app, or else the entry assembly.</summary>
    private static string ProgramPath => AppContext.GetData(SourceFileKey) is string source && File.Exists(source)
        ? source
        : System.Reflection.Assembly.GetEntryAssembly()!.Location;

    /// <summary>
    /// Returns the error message for a duplicate or invalid entry name, or null if all names are valid.
    /// </summary>
    public static string? FindNameError()
    {
        if (OwnEntries.Added.IsEmpty)
        {
            return null;
        }

        // Each catalogue lists its built-in entries and the added ones, so a clash appears as a repeated name.
        IEnumerable<ICatalogueEntry>[] catalogues =
        [
            SchemeCatalog.Entries, AggregationCatalog.Entries, MisbehaviourCatalog.Attacks, ConsensusCatalog.Entries,
            MetricCatalog.EpisodeMetrics, OwnEntries.After<IWorldProcess>(), DeviceRulesEntry.All,
        ];
        var duplicate = catalogues
            .SelectMany(catalogue => catalogue.GroupBy(entry => entry.Name))
            .FirstOrDefault(sameName => sameName.Count() > 1);
        if (duplicate is not null)
        {
            var kind = duplicate.First().GetType().Name.Split('`')[0]; // The name of a generic type ends with `1.
            return $"there is a {kind} '{duplicate.Key}' already; give yours another name";
        }

        return OwnEntries.Added.FirstOrDefault(entry => !NameRule.IsName(entry.Name)) is { } invalid
            ? $"'{invalid.Name}' is no name; allowed: 1 to 64 of A-Z a-z 0-9 _ . -, the first a letter or digit"
            : null;
    }
}
