using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.EndToEnd;
using static TwoLayerChainSim.Tests.EndToEnd.RandomQuestion;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The generated input files of deployments, named by their content.</summary>
internal static class InputTables
{
    public const double HighestTraceRate = 40e6;

    private static readonly Lock Writing = new();

    /// <returns>The path, as a word of a question.</returns>
    public static string Write(string headings, IEnumerable<string> rows)
    {
        var text = string.Join('\n', rows.Prepend(headings));
        var name = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..12];
        var path = Path.Combine(RandomData.Folder, $"table-{name}.csv");
        lock (Writing)
        {
            if (!File.Exists(path))
            {
                File.WriteAllText(path, text);
            }
        }

        return path.Replace(' ', '~');
    }

    /// <summary>Writes five traces whose rates and online times change every two seconds.</summary>
    /// <param name="rowsPerStep">The number of equal rows that describe those two seconds.</param>
    public static string WriteTraces(int seed, int rowsPerStep = 1)
    {
        var random = new RandomStreams((ulong)seed, 0).Stream("traces");
        var rows =
            from device in Enumerable.Range(0, 5)
            from step in Enumerable.Range(0, 6)
            let rates = $"{Pick(random, 2e6, 5e6, 20e6)},{Pick(random, 4e6, 10e6, HighestTraceRate)}"
            let available = step == 0 ? 1 : Pick(random, 1, 1, 1, 0)
            from row in Enumerable.Range(0, rowsPerStep)
            select $"phone-{device},{2 * (step + ((double)row / rowsPerStep))},{rates},{available}";
        return Write("device_id,time (s),uplink (bit/s),downlink (bit/s),available", rows);
    }
}
