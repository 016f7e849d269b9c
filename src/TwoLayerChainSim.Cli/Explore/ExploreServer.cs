using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Web;

namespace TwoLayerChainSim.Cli.Explore;

/// <summary>The web server of <c>explore</c>. It answers only on loopback, and only requests with its token.</summary>
/// <remarks>It uses <see cref="HttpListener"/>, because Kestrel would make the tool need ASP.NET's runtime.</remarks>
internal sealed class ExploreServer : IDisposable
{
    /// <summary>The time between two lines of results. A line that cannot be sent reveals a closed tab.</summary>
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(50);

    private readonly HttpListener _listener = new();
    private readonly string _token = RandomNumberGenerator.GetHexString(32, lowercase: true);
    private readonly RunCache _cache = new();
    private readonly ExploreForm _form;
    private readonly ExperimentSettings _settings;
    private readonly string _host;

    /// <summary>The latest job, which starts when the one before it has ended.</summary>
    private Task _job = Task.CompletedTask;
    private CancellationTokenSource _stopJob = new();

    /// <exception cref="InputException">The port is in use.</exception>
    public ExploreServer(ExploreForm form, ExperimentSettings settings, int? port)
    {
        (_form, _settings, _host) = (form, settings, $"127.0.0.1:{port ?? FindFreePort()}");
        _listener.Prefixes.Add($"http://{_host}/");
        try
        {
            _listener.Start();
        }
        catch (HttpListenerException error)
        {
            throw new InputException($"--port: cannot listen on {_host} ({error.Message}); choose another port", error);
        }
    }

    public string Address => $"http://{_host}/?token={_token}";

    /// <summary>Answers requests until it is stopped, and then waits for the cancelled job.</summary>
    public async Task ServeAsync(CancellationToken stop)
    {
        try
        {
            while (true)
            {
                // A request starts its job before its first await, so jobs start one by one in the order of arrival.
                _ = AnswerAsync(await _listener.GetContextAsync().WaitAsync(stop));
            }
        }
        catch (OperationCanceledException)
        {
            await _stopJob.CancelAsync();
            await _job.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public void Dispose()
    {
        _listener.Close();
        _stopJob.Dispose();
    }

    private static int FindFreePort()
    {
        using var probe = new TcpListener(IPAddress.Loopback, port: 0);
        probe.Start();
        return ((IPEndPoint)probe.LocalEndpoint).Port;
    }

    private static Task SendAsync(HttpListenerResponse response, string text) =>
        response.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(text)).AsTask();

    private static Task RefuseAsync(HttpListenerResponse response, HttpStatusCode status, string reason)
    {
        response.StatusCode = (int)status;
        return SendAsync(response, ExplorePage.WriteNote(reason));
    }

    private async Task AnswerAsync(HttpListenerContext context)
    {
        var response = context.Response;
        try
        {
            response.ContentType = "text/html; charset=utf-8";
            response.Headers["Content-Security-Policy"] = ExplorePage.Policy;
            response.Headers["X-Content-Type-Options"] = "nosniff";
            response.Headers["Referrer-Policy"] = "no-referrer";
            response.Headers["Cache-Control"] = "no-store";
            await RouteAsync(context.Request, response);
            response.Close();
        }
        catch (Exception error) when (error is HttpListenerException or IOException or ObjectDisposedException)
        {
            response.Abort(); // The tab has closed.
        }
    }

    private Task RouteAsync(HttpListenerRequest request, HttpListenerResponse response)
    {
        var query = HttpUtility.ParseQueryString(request.Url!.Query);
        var hasToken = CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(query["token"] ?? ""), Encoding.UTF8.GetBytes(_token));
        var isForeign = request.UserHostName != _host
            || (request.Headers["Origin"] is { } origin && origin != $"http://{_host}");
        query.Remove("token");
        return (request.Url.AbsolutePath, _form.ReadValues(query)) switch
        {
            _ when !hasToken || isForeign =>
                RefuseAsync(response, HttpStatusCode.Forbidden, "Open the address that twolayerchain explore printed."),
            _ when request.HttpMethod != "GET" => RefuseAsync(response, HttpStatusCode.MethodNotAllowed, "Use GET."),
            (_, null) => RefuseAsync(response, HttpStatusCode.BadRequest, "The page has no such control or choice."),
            ("/", _) => SendAsync(response, ExplorePage.Write(_form)),
            ("/results", var values) => StreamAsync(response, values, isTrainingWanted: false),
            ("/training", var values) => StreamAsync(response, values, isTrainingWanted: true),
            ("/player", var values) => PlayAsync(response, values),
            _ => RefuseAsync(response, HttpStatusCode.NotFound, "There is no such page."),
        };
    }

    /// <summary>Cancels the running job, and starts another when it has ended.</summary>
    private Task Start(Dictionary<string, string> values, Action<string, string> show, Action<ExploreJob> work)
    {
        // A source without a timer holds no resources, and its request may still cancel it, so it is not disposed of.
        _stopJob.Cancel();
        _stopJob = new CancellationTokenSource();
        var job = new ExploreJob(_form, values, _settings, _cache, show, _stopJob.Token);
        const TaskContinuationOptions Options =
            TaskContinuationOptions.LazyCancellation | TaskContinuationOptions.LongRunning;
        return _job = _job.ContinueWith(_ => work(job), _stopJob.Token, Options, TaskScheduler.Default);
    }

    /// <summary>Sends the changed parts of the page as lines of JSON. The last line of a job has "done".</summary>
    private async Task StreamAsync(
        HttpListenerResponse response, Dictionary<string, string> values, bool isTrainingWanted)
    {
        var unsent = new ConcurrentDictionary<string, string>();
        var job = Start(values, (part, html) => unsent[part] = html, one => one.Run(isTrainingWanted));
        var stop = _stopJob;
        response.ContentType = "application/x-ndjson";
        try
        {
            for (var hasEnded = false; !hasEnded;)
            {
                hasEnded = await Task.WhenAny(job, Task.Delay(Heartbeat)) == job;
                var parts = new JsonObject();
                foreach (var part in unsent.Keys)
                {
                    parts[part] = unsent.TryRemove(part, out var html) ? html : null;
                }

                var line = new JsonObject { ["parts"] = parts, ["done"] = hasEnded && job.IsCompletedSuccessfully };
                await SendAsync(response, line.ToJsonString() + "\n");
            }
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private async Task PlayAsync(HttpListenerResponse response, Dictionary<string, string> values)
    {
        string? page = null;
        var job = Start(values, show: (_, _) => { }, one => page = one.RecordEpisode());
        await job.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await SendAsync(response, page ?? ExplorePage.WriteNote(job.Exception?.InnerException?.Message ?? "Stopped."));
    }
}
