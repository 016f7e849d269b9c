using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The values that follow from <c>backbone.file</c>, which may be disconnected or lack coordinates.</summary>
internal static class NetworkValues
{
    private const string SitesKey = "backbone.sites";
    private const string PositionKey = "backbone.missing-position";
    private const string ComponentKey = "backbone.largest-component";

    /// <summary>What each way of importing a file gave. A study resolves a scenario for each of its points.</summary>
    private static readonly ConditionalWeakTable<NetworkFile, ConcurrentDictionary<string, Layout?>> Layouts = [];

    public static void Derive(DerivedValues values)
    {
        // The loader of the backbone reports the errors of the file.
        if (PositionFiles.TryReadNetwork(values[Flag.Network.Key].Value) is not { } file)
        {
            return;
        }

        if (file.Sites is null)
        {
            // A router sends on all its links at once, but a server's links share its one network card.
            values.Fill("backbone.port", "pair");
            values.Fill(BackboneOptions.TransferKey, "flows");
            values.Fill(BackboneOptions.RoutesKey, "fastest");
            values.Fill(ServerSite.Key, MecSites.BestConnected);
            values.Fill(ComponentKey, "true");
            values.Fill(PositionKey, "median-of-neighbours");
            if (Examine(file, values) is null)
            {
                values.Fill(PositionKey, "delay-mean");
            }
        }

        if (Examine(file, values) is { } layout)
        {
            values.Fill(SitesKey, layout.LacksPositions ? "by-links" : "spread");
            var sites = SharedNames.CountPlaces(values.World, file.ListNodes) ?? layout.Sites;
            SizeValues.ImplySites(values, Flag.Network.Key, sites);
        }
    }

    /// <summary>Returns null if the file cannot be imported with the values so far.</summary>
    private static Layout? Examine(NetworkFile file, DerivedValues values)
    {
        var import = $"{values[PositionKey].Value.Text} {values[ComponentKey].Value.Text}";
        return Layouts.GetOrCreateValue(file).GetOrAdd(import, _ =>
        {
            try
            {
                return new(BackboneFile.CountSites(values.Scenario), BackboneFile.LacksPositions(values.Scenario));
            }
            catch (InputException)
            {
                return null;
            }
        });
    }

    private sealed record Layout(int Sites, bool LacksPositions);
}
