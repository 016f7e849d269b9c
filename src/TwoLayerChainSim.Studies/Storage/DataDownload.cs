using System.Security.Cryptography;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The download of a <see cref="NamedDataSet"/> into a folder.</summary>
/// <remarks>
/// A file gets its final name only after its checksum has been verified. An interrupted download therefore leaves no
/// damaged file, and several processes may download into the same folder at once.
/// </remarks>
/// <param name="reportBytes">
/// Receives the progress: the bytes downloaded so far, plus the sizes of the files that were skipped as present.
/// </param>
internal sealed class DataDownload(NamedDataSet dataSet, string folder, Action<long> reportBytes)
{
    /// <summary>The size at which a response is rejected. The largest real file has 27 MB.</summary>
    private const int MaximumFileBytes = 64_000_000;

    private long _completeBytes;

    /// <summary>The time without new data after which the download fails.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Downloads the files that the folder does not have yet.</summary>
    /// <exception cref="InputException">The download failed. The message says which files to put where.</exception>
    public async Task RunAsync(CancellationToken cancellation)
    {
        // A proxy on another machine cannot reach a server on this one.
        using var handler = new SocketsHttpHandler { UseProxy = !dataSet.Source.IsLoopback };
        using var client = new HttpClient(handler);
        foreach (var (name, sha256) in NamedDataSet.FileNames.Zip(dataSet.Sha256))
        {
            var path = Path.Combine(folder, name);
            if (File.Exists(path))
            {
                _completeBytes += new FileInfo(path).Length;
                continue;
            }

            try
            {
                Directory.CreateDirectory(folder);
                var content = await ReceiveAsync(client, new Uri(dataSet.Source, name), cancellation);
                if (Convert.ToHexStringLower(SHA256.HashData(content)) != sha256)
                {
                    throw new IOException($"its SHA-256 is not the published {sha256}");
                }

                WriteAtomically(path, content);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                // The caller did not cancel, so a timeout has expired.
                throw CreateError(name, "the server does not answer");
            }
            catch (Exception failure) when (
                failure is HttpRequestException or IOException or UnauthorizedAccessException)
            {
                throw CreateError(name, failure.GetBaseException().Message);
            }
        }
    }

    private async Task<byte[]> ReceiveAsync(HttpClient client, Uri address, CancellationToken cancellation)
    {
        using var idleTimer = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        idleTimer.CancelAfter(IdleTimeout);
        using var response = await client.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, idleTimer.Token);
        if (!response.IsSuccessStatusCode)
        {
            throw new IOException($"the server answered with HTTP status {(int)response.StatusCode}");
        }

        using var body = await response.Content.ReadAsStreamAsync(idleTimer.Token);
        using var content = new MemoryStream();
        var buffer = new byte[1 << 16];
        int count;
        while ((count = await body.ReadAsync(buffer, idleTimer.Token)) > 0)
        {
            idleTimer.CancelAfter(IdleTimeout); // Restarts the timer.
            content.Write(buffer, 0, count);
            if (content.Length > MaximumFileBytes)
            {
                throw new IOException("the server sends more than the published file has");
            }

            _completeBytes += count;
            reportBytes(_completeBytes);
        }

        return content.ToArray();
    }

    private static void WriteAtomically(string path, byte[] content)
    {
        var temporary = $"{path}.{Path.GetRandomFileName()}.part";
        try
        {
            File.WriteAllBytes(temporary, content);
            if (FileOwnership.MayReplace(path, FileOwnership.Never))
            {
                File.Move(temporary, path, overwrite: true);
            }
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    private InputException CreateError(string fileName, string cause) => new(
        $"--data {dataSet.Name}: no local copy was found, and {fileName} could not be downloaded: {cause}\n"
        + $"get {string.Join(", ", NamedDataSet.FileNames)} from {dataSet.Source}\n"
        + $"put them into {folder}, or name their folder with --data DIR");
}
