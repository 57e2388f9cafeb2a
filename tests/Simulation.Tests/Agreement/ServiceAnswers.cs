namespace Simulation.Tests.Agreement;

/// <summary>What a run of a service is compared by. <c>service_answers.py</c> computes it for a real run.</summary>
/// <param name="During">The percentage served of the requests between the first fault's start and the last end.</param>
/// <param name="After">The percentage served of the later requests.</param>
/// <param name="Hits">The cache's hit ratio in percent.</param>
/// <param name="P99Ms">The 99th percentile of the successful requests' latency.</param>
/// <param name="Recovers">Whether the final seconds were healthy.</param>
/// <param name="RecoverySeconds">The time from the first fault to the end of the last unhealthy second.</param>
/// <param name="Stale">The stale reads, or null if the recorder did not count them.</param>
internal sealed record ServiceAnswers(
    double During,
    double After,
    double Hits,
    double P99Ms,
    bool Recovers,
    double RecoverySeconds,
    Staleness? Stale = null
)
{
    /// <summary>The published description of the recordings and of <see cref="DifferencesOf"/>.</summary>
    public const string Rules = """
        A **service** is HAProxy in front of two or three Node.js replicas, which cache PostgreSQL's rows in Redis. It gets 30 to 70
        requests a second for 40 s, and one or two faults: a flushed, killed or paused cache, a killed or paused replica, a slow
        database, or a burst. In a third of the designs Redis evicts, and the simulated cache holds as many entries as it did.

        | answer | counts as the same if |
        |---|---|
        | requests served during the faults | the percentages differ by at most 10 points |
        | requests served after the faults | the percentages differ by at most 10 points |
        | hit ratio | the percentages differ by at most 5 points |
        | p99 of successful requests | the larger is at most 1.5 times the smaller |
        | the service recovered | both or neither serve 90% in the last 5 s |
        | time until the last second that served under 90% | it is within 30% or 2 s of the real one |
        | stale reads | the percentages of successful reads differ by at most three standard errors, with the reads of one stale value as one sample |

        A read is stale if its value is older than a write that was acknowledged before the read was sent. A value is older
        than a write if it was acknowledged before that write was sent.
        """;

    /// <summary>A flush has no duration, so it counts as a fault of this length.</summary>
    private const double FlushSeconds = 5;
    private const double FinalSeconds = 5;
    private const double HealthyPercent = 90;

    public static ServiceAnswers Of(ServiceRecording recording, ServiceRequest[] requests, double hitPercent)
    {
        double PercentServed(double from, double to)
        {
            ServiceRequest[] sent = Array.FindAll(requests, one => from <= one.Sent && one.Sent < to);
            return sent.Length == 0 ? 100 : Math.Round(100.0 * sent.Count(one => one.Ok) / sent.Length, 1);
        }

        double start = recording.Faults.Min(fault => fault.At);
        double end = recording.Faults.Max(fault => fault.At + (fault.For > 0 ? fault.For : FlushSeconds));
        int[] unhealthySeconds =
        [
            .. Enumerable
                .Range((int)start, recording.Duration - (int)start)
                .Where(second => PercentServed(second, second + 1) < HealthyPercent),
        ];
        return new(
            PercentServed(start, end),
            PercentServed(end, recording.Duration),
            Math.Round(hitPercent, 1),
            P99MsOf(requests.Where(one => one.Ok && one.Sent >= recording.Warmup)),
            PercentServed(recording.Duration - FinalSeconds, recording.Duration) >= HealthyPercent,
            unhealthySeconds is [.., int last] ? Math.Round(last + 1 - start, 1) : 0,
            Staleness.Of(requests, recording.Warmup)
        );
    }

    /// <summary>Returns the names of the answers in which another run differs from this real one.</summary>
    public string[] DifferencesOf(ServiceAnswers other) =>
        Tolerance.Differing(
            ("during", Math.Abs(During - other.During) <= 10),
            ("after", Math.Abs(After - other.After) <= 10),
            ("hits", Math.Abs(Hits - other.Hits) <= 5),
            ("p99", Tolerance.IsWithinFactor(1.5, P99Ms, other.P99Ms)),
            ("recovers", Recovers == other.Recovers),
            ("recovery", Tolerance.IsSameDuration(RecoverySeconds, other.RecoverySeconds)),
            ("stale", Stale is null || other.Stale is null || Stale.IsSameAs(other.Stale))
        );

    private static double P99MsOf(IEnumerable<ServiceRequest> requests)
    {
        double[] seconds = [.. requests.Select(one => one.Ended - one.Sent).Order()];
        return seconds is [] ? 0 : Math.Round(1000 * seconds[(int)Math.Ceiling(0.99 * seconds.Length) - 1]);
    }
}
