using System.Collections.Specialized;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using System.Web;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>One HTTP request without a body, and its response, which ends when the connection closes.</summary>
/// <remarks>
/// Kestrel would make the tool need ASP.NET's runtime. <see cref="HttpListener"/> accepts a name only on the first
/// address that it resolves to. For localhost that is often ::1, whereas a forwarded port arrives on 127.0.0.1.
/// </remarks>
internal sealed partial class HttpExchange
{
    /// <summary>The limit of a request. It is generous because all servers on localhost share their cookies.</summary>
    private const int MaxHeadBytes = 64 * 1024;

    /// <summary>The wait for a request. Browsers open spare connections that they may never use.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Stream _connection;
    private readonly NameValueCollection _headers = new(StringComparer.OrdinalIgnoreCase);

    private HttpExchange(Stream connection, string head)
    {
        var lines = head.Split("\r\n");
        var request = RequestLine().Match(lines[0]);
        (_connection, IsValid) = (connection, request.Success);
        (Method, Path) = (request.Groups["method"].Value, request.Groups["path"].Value);
        Query = HttpUtility.ParseQueryString(request.Groups["query"].Value);
        foreach (var header in lines.Skip(1).Select(line => line.Split(':', 2)).Where(parts => parts.Length == 2))
        {
            _headers.Add(header[0], header[1].Trim());
        }
    }

    /// <summary>False for a request that is too long, incomplete or not HTTP.</summary>
    public bool IsValid { get; }

    public string Method { get; }

    public string Path { get; }

    public NameValueCollection Query { get; }

    /// <summary>True if the request names a host other than loopback, or comes from a page of another origin.</summary>
    /// <remarks>The host may have any port, because a forwarded port has a number of its own.</remarks>
    public bool IsForeign => _headers["Host"] is not { } host || !LoopbackHost().IsMatch(host)
        || (_headers["Origin"] is { } origin && !origin.Equals($"http://{host}", StringComparison.OrdinalIgnoreCase));

    /// <exception cref="OperationCanceledException">No request arrived in time.</exception>
    public static async Task<HttpExchange> ReadAsync(Stream connection)
    {
        using var timeout = new CancellationTokenSource(Patience);
        var (bytes, length) = (new byte[MaxHeadBytes], 0);
        while (length < bytes.Length
            && await connection.ReadAsync(bytes.AsMemory(length), timeout.Token) is > 0 and var count)
        {
            length += count;
            if (bytes.AsSpan(0, length).IndexOf("\r\n\r\n"u8) is >= 0 and var end)
            {
                return new HttpExchange(connection, Encoding.Latin1.GetString(bytes, 0, end));
            }
        }

        return new HttpExchange(connection, head: string.Empty);
    }

    /// <summary>Sends the status, the headers and the body, which <see cref="SendAsync"/> may continue.</summary>
    public Task RespondAsync(
        HttpStatusCode status, string body, string type = "text/html; charset=utf-8", string? location = null)
    {
        string[] head =
        [
            $"HTTP/1.1 {(int)status} {status}", $"Content-Type: {type}", "Connection: close", "Cache-Control: no-store",
            $"Content-Security-Policy: {ExplorePage.Policy}", "X-Content-Type-Options: nosniff",
            "Referrer-Policy: no-referrer", .. location is null ? [] : (string[])[$"Location: {location}"],
        ];
        return SendAsync($"{string.Join("\r\n", head)}\r\n\r\n{body}");
    }

    public Task SendAsync(string text) => _connection.WriteAsync(Encoding.UTF8.GetBytes(text)).AsTask();

    [GeneratedRegex(@"\A(?<method>[A-Z]+) (?<path>/[^ ?]*)(?<query>\?[^ ]*)? HTTP/1\.[01]\z")]
    private static partial Regex RequestLine();

    [GeneratedRegex(
        @"\A(?:localhost|127(?:\.[0-9]{1,3}){3}|\[::1\])(?::[0-9]{1,5})?\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex LoopbackHost();
}
