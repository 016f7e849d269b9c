using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>A running <c>explore</c> command, and a client of its page.</summary>
internal sealed class ExploreProcess : IDisposable
{
    public ExploreProcess(Process process)
    {
        Process = process;
        Assert.StartsWith("Open this address", process.StandardOutput.ReadLine());
        Address = process.StandardOutput.ReadLine()!;
    }

    public Process Process { get; }

    public string Address { get; }

    public HttpClient Client { get; } =
        new(new SocketsHttpHandler { UseProxy = false, MaxResponseDrainSize = 0 });

    public string Locate(string path, string values) => $"{Address.Replace("/?", $"/{path}?")}&{values}";

    /// <summary>Yields each part of the page as it arrives. Leaving the loop closes the connection.</summary>
    public async IAsyncEnumerable<(string Id, string Html)> ReadAsync(string values)
    {
        using var lines = new StreamReader(await Client.GetStreamAsync(Locate("results", values)));
        while (await lines.ReadLineAsync() is { } line)
        {
            foreach (var (id, html) in JsonNode.Parse(line)!["parts"]!.AsObject())
            {
                yield return (id, (string)html!);
            }
        }
    }

    public async Task<string> ReadFirstAsync(string id, string values) =>
        (await ReadAsync(values).FirstAsync(part => part.Id == id)).Html;

    /// <summary>Returns the final HTML of each part, with its entities decoded.</summary>
    public async Task<Dictionary<string, string>> ReadLastAsync(string values) =>
        (await ReadAsync(values).ToListAsync()).GroupBy(part => part.Id)
            .ToDictionary(parts => parts.Key, parts => WebUtility.HtmlDecode(parts.Last().Html));

    public void Dispose()
    {
        Client.Dispose();
        Process.Kill(entireProcessTree: true);
        Process.WaitForExit();
        Process.Dispose();
    }
}
