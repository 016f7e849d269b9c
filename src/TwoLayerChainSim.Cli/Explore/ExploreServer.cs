using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The web server of <c>explore</c>. It answers only on loopback, and only requests with its token.</summary>
internal sealed class ExploreServer : IDisposable
{
    /// <summary>The time between two lines of results. A line that cannot be sent reveals a closed tab.</summary>
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(50);

    /// <summary>The time that a browser gets to start. An unused ticket must not stay valid for others.</summary>
    private static readonly TimeSpan TicketLifetime = TimeSpan.FromMinutes(2);

    private readonly TcpListener _listener;
    private readonly string _token = CreateSecret();
    private readonly RunCache _cache = new();
    private readonly ExploreForm _form;
    private readonly ExperimentSettings _settings;
    private readonly Lock _jobLock = new();

    /// <summary>The latest job, which starts when the one before it has ended.</summary>
    private Task _job = Task.CompletedTask;
    private CancellationTokenSource _stopJob = new();
    private Ticket? _ticket;

    /// <exception cref="InputException">The port is in use.</exception>
    public ExploreServer(ExploreForm form, ExperimentSettings settings, int? port)
    {
        (_form, _settings, _listener) = (form, settings, new TcpListener(IPAddress.Loopback, port ?? 0));
        try
        {
            _listener.Start();
        }
        catch (SocketException error)
        {
            throw new InputException(
                $"--port: cannot listen on {_listener.LocalEndpoint} ({error.Message}); choose another port", error);
        }
    }

    public string Address => $"http://{_listener.LocalEndpoint}/?token={_token}";

    /// <summary>Returns an address that leads to <see cref="Address"/> once.</summary>
    public string CreateSingleUseAddress()
    {
        _ticket = new Ticket(CreateSecret(), TimeProvider.System.GetUtcNow() + TicketLifetime);
        return $"http://{_listener.LocalEndpoint}/?ticket={_ticket.Secret}";
    }

    /// <summary>Answers requests until it is stopped, and then waits for the cancelled job.</summary>
    public async Task ServeAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                _ = AnswerAsync(await _listener.AcceptSocketAsync(stop), stop);
            }
            catch (Exception error) when (error is OperationCanceledException or SocketException)
            {
                // A connection that failed must neither end the server nor make it spin.
                await Task.Delay(Heartbeat, CancellationToken.None);
            }
        }

        lock (_jobLock)
        {
            _stopJob.Cancel();
        }

        await _job.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose()
    {
        _listener.Dispose();
        _stopJob.Dispose();
    }

    private static string CreateSecret() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    private static bool Matches(string? given, string secret) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given ?? ""), Encoding.UTF8.GetBytes(secret));

    private bool TryRedeem(string? given) => _ticket is { } ticket && Matches(given, ticket.Secret)
        && TimeProvider.System.GetUtcNow() < ticket.Expiry && Interlocked.Exchange(ref _ticket, null) is not null;

    private async Task AnswerAsync(Socket socket, CancellationToken stop)
    {
        try
        {
            await using var connection = new NetworkStream(socket, ownsSocket: true);
            socket.NoDelay = true;
            await RouteAsync(await HttpExchange.ReadAsync(connection), stop);
        }
        catch (Exception error) when (
            error is IOException or SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // The tab has closed, the connection was never used, or the server is stopping.
        }
    }

    private Task RouteAsync(HttpExchange exchange, CancellationToken stop)
    {
        Task RefuseAsync(HttpStatusCode status, string reason) =>
            exchange.RespondAsync(status, ExplorePage.WriteNote(reason));
        var hasToken = Matches(exchange.Query["token"], _token);
        exchange.Query.Remove("token");
        return (exchange.Path, _form.ReadValues(exchange.Query)) switch
        {
            _ when !exchange.IsValid => RefuseAsync(HttpStatusCode.BadRequest, "The request is malformed or too long."),
            ("/", _) when exchange is { IsForeign: false, Method: "GET" } && TryRedeem(exchange.Query["ticket"]) =>
                exchange.RespondAsync(HttpStatusCode.SeeOther, body: "", location: $"/?token={_token}"),
            _ when !hasToken || exchange.IsForeign =>
                RefuseAsync(HttpStatusCode.Forbidden, "Open the address that twolayerchain explore printed."),
            _ when exchange.Method != "GET" => RefuseAsync(HttpStatusCode.MethodNotAllowed, "Use GET."),

            // The page itself reads no parameters, so it tolerates those that an editor's browser adds.
            ("/", _) => exchange.RespondAsync(HttpStatusCode.OK, ExplorePage.Write(_form)),
            (_, null) => RefuseAsync(HttpStatusCode.BadRequest, "The page has no such control or choice."),
            ("/results", var values) => StreamAsync(exchange, values, stop),
            ("/player", var values) => PlayAsync(exchange, values, stop),
            _ => RefuseAsync(HttpStatusCode.NotFound, "There is no such page."),
        };
    }

    /// <summary>Cancels the running job, and starts another when it has ended.</summary>
    private (Task Job, CancellationTokenSource StopJob) Start(
        Dictionary<string, string> values, Action<string, string> show, Action<ExploreJob> work, CancellationToken stop)
    {
        lock (_jobLock)
        {
            stop.ThrowIfCancellationRequested();

            // The old source is not disposed of: it holds no resources, and its request may still cancel it.
            _stopJob.Cancel();
            _stopJob = new CancellationTokenSource();
            var job = new ExploreJob(_form, values, _settings, _cache, show, _stopJob.Token);
            const TaskContinuationOptions Options =
                TaskContinuationOptions.LazyCancellation | TaskContinuationOptions.LongRunning;
            _job = _job.ContinueWith(_ => work(job), _stopJob.Token, Options, TaskScheduler.Default);
            return (_job, _stopJob);
        }
    }

    /// <summary>Sends the changed parts of the page as lines of JSON. The last line of a job has "done".</summary>
    private async Task StreamAsync(HttpExchange exchange, Dictionary<string, string> values, CancellationToken stop)
    {
        var unsent = new ConcurrentDictionary<string, string>();
        var (job, stopJob) = Start(values, (part, html) => unsent[part] = html, started => started.Run(), stop);
        try
        {
            await exchange.RespondAsync(HttpStatusCode.OK, body: "", type: "application/x-ndjson");
            for (var hasEnded = false; !hasEnded;)
            {
                hasEnded = await Task.WhenAny(job, Task.Delay(Heartbeat, CancellationToken.None)) == job;
                var parts = new JsonObject();
                foreach (var part in unsent.Keys)
                {
                    parts[part] = unsent.TryRemove(part, out var html) ? html : null;
                }

                var line = new JsonObject { ["parts"] = parts, ["done"] = hasEnded && job.IsCompletedSuccessfully };
                await exchange.SendAsync(line.ToJsonString() + "\n");
            }
        }
        finally
        {
            await stopJob.CancelAsync();
        }
    }

    private async Task PlayAsync(HttpExchange exchange, Dictionary<string, string> values, CancellationToken stop)
    {
        string? page = null;
        var (job, _) = Start(values, show: (_, _) => { }, one => page = one.RecordEpisode(), stop);
        await job.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await exchange.RespondAsync(
            HttpStatusCode.OK, page ?? ExplorePage.WriteNote(job.Exception?.InnerException?.Message ?? "Stopped."));
    }

    /// <summary>The secret of a single-use address.</summary>
    private sealed record Ticket(string Secret, DateTimeOffset Expiry);
}
