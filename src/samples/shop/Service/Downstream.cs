using System.Diagnostics;

namespace Shop.Service;

/// <summary>The client for another service. It sends each attempt to the next replica.</summary>
/// <param name="service">The service's name.</param>
/// <param name="urls">The settings, in which the service's name holds the URLs of its replicas.</param>
/// <param name="timeoutMs">The timeout of one attempt.</param>
/// <param name="retries">The number of attempts after the first.</param>
internal sealed class Downstream(string service, IConfiguration urls, int timeoutMs, int retries)
{
    private const int BackoffMs = 20;

    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });
    private static readonly HttpRequestOptionsKey<(string Service, int Resends)> AttemptKey = new("attempt");

    private readonly string[] _replicas = urls[service]?.Split(',')
        ?? throw new ArgumentException($"--{service} is missing", nameof(urls));
    private uint _attemptCount;

    /// <summary>Adds the called service and the retry number to the client span of an attempt.</summary>
    public static void Enrich(Activity span, HttpRequestMessage request)
    {
        if (request.Options.TryGetValue(AttemptKey, out (string Service, int Resends) attempt))
        {
            span.SetTag("peer.service", attempt.Service);
            span.SetTag("http.request.resend_count", attempt.Resends == 0 ? null : attempt.Resends);
        }
    }

    /// <summary>Returns whether any attempt succeeded.</summary>
    public async Task<bool> Call(HttpMethod method, string path)
    {
        for (int resends = 0; !await Attempt(method, path, resends); resends++)
        {
            if (resends == retries)
            {
                return false;
            }

            await Task.Delay(BackoffMs);
        }

        return true;
    }

    private async Task<bool> Attempt(HttpMethod method, string path, int resends)
    {
        string replica = _replicas[Interlocked.Increment(ref _attemptCount) % _replicas.Length];
        using var request = new HttpRequestMessage(method, replica + path);
        request.Options.Set(AttemptKey, (service, resends));
        using var timeout = new CancellationTokenSource(timeoutMs);
        try
        {
            using HttpResponseMessage response = await Http.SendAsync(request, timeout.Token);
            return response.IsSuccessStatusCode;
        }
        catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }
}
