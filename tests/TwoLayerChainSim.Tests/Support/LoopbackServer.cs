using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>A minimal HTTP server on a free port of the loopback interface.</summary>
internal sealed class LoopbackServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private readonly Func<string, byte[]> _answer;

    /// <param name="answer">Returns the raw response to a requested path. The connection is closed after it.</param>
    public LoopbackServer(Func<string, byte[]> answer)
    {
        _answer = answer;
        _listener.Start();
        Address = new Uri($"http://{_listener.LocalEndpoint}/");
        _ = Task.Run(ServeAsync);
    }

    public Uri Address { get; }

    /// <summary>The requested paths, in order.</summary>
    public ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>Returns the raw response with a status code and a body.</summary>
    public static byte[] CreateResponse(int status, byte[] body)
    {
        var header = $"HTTP/1.1 {status} Test\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n";
        return [.. Encoding.ASCII.GetBytes(header), .. body];
    }

    public void Dispose() => _listener.Dispose();

    /// <summary>Answers one request at a time, until the disposal of the listener ends the wait for the next.</summary>
    private async Task ServeAsync()
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync();
            using var reader = new StreamReader(client.GetStream());
            var path = (await reader.ReadLineAsync())!.Split(' ')[1];
            while (!string.IsNullOrEmpty(await reader.ReadLineAsync()))
            {
                // Skip the request's headers.
            }

            Requests.Enqueue(path);
            await client.GetStream().WriteAsync(_answer(path));
        }
    }
}
