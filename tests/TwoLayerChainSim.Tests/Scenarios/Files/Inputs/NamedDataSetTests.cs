using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Studies.Measurements;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Inputs;

/// <summary>The search for a local copy of a named data set, and its download from a loopback server.</summary>
public class NamedDataSetTests : ResultScratch
{
    private static readonly NamedDataSet Fashion = NamedDataSet.Find("fashion-mnist")!;

    private DataFolders Folders => new(
        Working: $"{Scratch}/work", Home: $"{Scratch}/home", SystemDataSets: $"{Scratch}/system",
        UserCache: $"{Scratch}/cache");

    private string Cache => Folders.GetCacheFolder(Fashion);

    [Theory]
    [InlineData("work/data/FashionMNIST/raw", ".gz")]
    [InlineData("home/.pytorch/FashionMNIST/raw", "")]
    [InlineData("system/fashion-mnist", ".gz")]
    [InlineData("cache/twolayerchain/datasets/fashion-mnist", ".gz")]
    public void A_local_copy_is_found_once_it_has_all_four_files(string place, string extension)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Scratch, place)).FullName;
        foreach (var name in NamedDataSet.FileNames)
        {
            Assert.Null(Folders.FindCopy(Fashion));
            File.WriteAllText(Path.Combine(folder, Path.GetFileNameWithoutExtension(name) + extension), "");
        }

        Assert.Equal(folder, Folders.FindCopy(Fashion));
        Assert.Null(Folders.FindCopy(NamedDataSet.Find("MNIST")!));
    }

    [Fact]
    public async Task Each_file_is_downloaded_once_and_progress_is_reported()
    {
        using var server = new LoopbackServer(AnswerCorrectly);
        var progress = new List<long>();

        await new DataDownload(CreateDataSet(server.Address), Cache, progress.Add).RunAsync(CancellationToken.None);
        await Download(server.Address);

        Assert.Equal(NamedDataSet.FileNames.Select(name => $"/{name}"), server.Requests);
        Assert.Equal(Cache, Folders.FindCopy(Fashion));
        Assert.All(Directory.GetFiles(Cache), path => Assert.Equal(GetContent(path), File.ReadAllBytes(path)));
        Assert.Equal(NamedDataSet.FileNames.Sum(name => name.Length), progress[^1]);
    }

    [Theory]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nlogin", "its SHA-256 is not the published")]
    [InlineData("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n", "HTTP status 404")]
    [InlineData("HTTP/1.1 200 OK\r\nContent-Length: 500\r\n\r\ncut", "ended prematurely")]
    [InlineData("", "ended prematurely")]
    public async Task A_failure_keeps_only_verified_files_and_says_what_to_put_where(string response, string cause)
    {
        var failing = NamedDataSet.FileNames[1];
        using var server = new LoopbackServer(
            path => path == $"/{failing}" ? Encoding.ASCII.GetBytes(response) : AnswerCorrectly(path));

        var error = await Assert.ThrowsAsync<InputException>(() => Download(server.Address));

        string[] expected = [$"{failing} could not be downloaded", cause, Cache, .. NamedDataSet.FileNames];
        Assert.All(expected, text => Assert.Contains(text, error.Message, StringComparison.Ordinal));
        Assert.Equal([NamedDataSet.FileNames[0]], Directory.GetFiles(Cache).Select(Path.GetFileName));
    }

    [Fact]
    public async Task A_silent_server_ends_the_download()
    {
        using var silent = new TcpListener(IPAddress.Loopback, port: 0);
        silent.Start();
        var dataSet = CreateDataSet(new Uri($"http://{silent.LocalEndpoint}/"));
        var download = new DataDownload(dataSet, Cache, _ => { }) { IdleTimeout = TimeSpan.FromMilliseconds(50) };

        var error = await Assert.ThrowsAsync<InputException>(() => download.RunAsync(CancellationToken.None));

        Assert.Contains("the server does not answer", error.Message, StringComparison.Ordinal);
    }

    /// <summary>Returns the content of a test file, which is its own name.</summary>
    private static byte[] GetContent(string path) => Encoding.ASCII.GetBytes(Path.GetFileName(path));

    private static byte[] AnswerCorrectly(string path) => LoopbackServer.CreateResponse(200, GetContent(path));

    private static NamedDataSet CreateDataSet(Uri source) => Fashion with
    {
        Source = source,
        Sha256 =
            [.. NamedDataSet.FileNames.Select(name => Convert.ToHexStringLower(SHA256.HashData(GetContent(name))))],
    };

    private Task Download(Uri source) =>
        new DataDownload(CreateDataSet(source), Cache, _ => { }).RunAsync(CancellationToken.None);
}
