using System.Collections.Concurrent;
using System.Diagnostics;

namespace Shop.Experiment;

/// <summary>Sends open-loop load to a copy of a sample, and measures how busy the machine is.</summary>
internal sealed class LoadGenerator : IDisposable
{
    private const int WarmUpSeconds = 10;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false })
    {
        Timeout = TimeSpan.FromSeconds(4),
    };
    private readonly ConcurrentQueue<double> _latenessMs = new();

    /// <summary>Warms up a copy, injects its fault, and measures each entry endpoint.</summary>
    public static async Task<Measurement> Measure(RunningSample copy, int seconds)
    {
        using var load = new LoadGenerator();
        await Task.WhenAll(
            copy.Sample.Entries.Select(entry => load.Send(copy, entry, WarmUpSeconds, isMeasured: false))
        );
        await copy.InjectFault();
        Outcome[] outcomes = await Task.WhenAll(
            copy.Sample.Entries.Select(entry => load.Send(copy, entry, seconds, isMeasured: true))
        );
        return new Measurement(outcomes, Percentile([.. load._latenessMs.Order()], 0.99) ?? 0);
    }

    public void Dispose() => _http.Dispose();

    private static double? Percentile(double[] sorted, double fraction) =>
        sorted.Length == 0 ? null : sorted[(int)Math.Ceiling(fraction * sorted.Length) - 1];

    /// <summary>Sends a fixed number of requests at uniformly random times, which gives Poisson arrivals.</summary>
    private async Task<Outcome> Send(RunningSample copy, Entry entry, int seconds, bool isMeasured)
    {
        int count = (int)(entry.Rate * (isMeasured ? copy.Condition.LoadFactor : 1) * seconds);
        IEnumerable<double> times = Enumerable
            .Range(0, count)
            .Select(_ => Random.Shared.NextDouble() * seconds);
        List<Task<double?>> requests = [];
        var clock = Stopwatch.StartNew();
        foreach (TimeSpan due in times.Order().Select(TimeSpan.FromSeconds))
        {
            await Task.Delay(TimeSpan.FromTicks(Math.Max(0, (due - clock.Elapsed).Ticks)));
            if (isMeasured)
            {
                _latenessMs.Enqueue((clock.Elapsed - due).TotalMilliseconds);
            }

            requests.Add(Request(copy, entry, isMeasured));
        }

        double[] successes = [.. (await Task.WhenAll(requests)).OfType<double>().Order()];
        double errorPercent = 100.0 * (count - successes.Length) / count;
        return new Outcome(count, errorPercent, Percentile(successes, 0.5), Percentile(successes, 0.99));
    }

    /// <summary>Returns the response time in milliseconds, or null if the request failed.</summary>
    private async Task<double?> Request(RunningSample copy, Entry entry, bool isTraced)
    {
        using var request = new HttpRequestMessage(entry.Method, copy.Url + entry.Path);
        if (!isTraced)
        {
            // The services follow the sampling decision of their caller.
            request.Headers.Add(
                "traceparent",
                $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00"
            );
        }

        var clock = Stopwatch.StartNew();
        try
        {
            using HttpResponseMessage response = await _http.SendAsync(request);
            return response.IsSuccessStatusCode ? clock.Elapsed.TotalMilliseconds : null;
        }
        catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }
}
