using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Lets all studies of this process share their generated digits, and the hashes of those.</summary>
internal static class DigitCache
{
    private const int MaxImages = 500_000;

    private static readonly ConcurrentDictionary<(int Train, int Test, ulong Seed), DataSource> Sets = new();

    [ModuleInitializer]
    public static void Install()
    {
        var generate = DataSource.GenerateDigits;
        DataSource.GenerateDigits = (train, test, seed) =>
        {
            if (Sets.Keys.Sum(set => set.Train + set.Test) > MaxImages)
            {
                Sets.Clear();
            }

            return Sets.GetOrAdd((train, test, seed), _ => generate(train, test, seed));
        };
    }
}
