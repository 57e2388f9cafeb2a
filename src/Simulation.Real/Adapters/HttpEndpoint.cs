using System.Net;
using Simulation.Scenarios.Running;

namespace Simulation.Real.Adapters;

/// <summary>
/// An HTTP client for one address. It uses no proxy, follows no redirect and never resends a request.
/// </summary>
internal sealed class HttpEndpoint : IDisposable
{
    private readonly HttpClient _client;

    public HttpEndpoint(IPEndPoint address, int connections)
    {
        SocketsHttpHandler handler = new()
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            UseCookies = false,
            MaxConnectionsPerServer = connections,
            PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
        };
        _client = new HttpClient(handler)
        {
            BaseAddress = new Uri($"http://{address}"),
            Timeout = Timeout.InfiniteTimeSpan,
        };
    }

    /// <summary>Sends a request and reads the whole response.</summary>
    /// <param name="method">The HTTP method.</param>
    /// <param name="path">The path, starting with a slash.</param>
    /// <param name="body">The JSON body, or null for an empty body.</param>
    /// <param name="timeout">The time limit for the request and the response.</param>
    public Task<HttpResult> Send(string method, string path, string? body, TimeSpan timeout) =>
        Send(new FilledRequest(method, path, body), timeout);

    /// <summary>Sends a request that may have headers, and reads the whole response.</summary>
    public async Task<HttpResult> Send(FilledRequest filled, TimeSpan timeout)
    {
        using CancellationTokenSource deadline = new(timeout);
        using HttpRequestMessage request = filled.ToMessage(origin: "");
        try
        {
            using HttpResponseMessage response = await _client.SendAsync(request, deadline.Token);
            return new HttpResult(
                (int)response.StatusCode,
                await response.Content.ReadAsStringAsync(deadline.Token),
                null
            );
        }
        catch (HttpRequestException failure)
            when (failure.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return new HttpResult(0, "", Answer.Unsent);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            return new HttpResult(0, "", Answer.Lost("the connection broke"));
        }
        catch (OperationCanceledException)
        {
            return new HttpResult(0, "", Answer.Late);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();
}

/// <summary>An HTTP response, or the reason why there was none.</summary>
/// <param name="Status">The status code, or 0 if there was no response.</param>
/// <param name="Body">The response body.</param>
/// <param name="Failure">The operation's outcome if there was no response, and otherwise null.</param>
internal readonly record struct HttpResult(int Status, string Body, Answer? Failure)
{
    /// <summary>Whether the status is 2xx.</summary>
    public bool IsSuccess => Status is >= 200 and < 300;
}
