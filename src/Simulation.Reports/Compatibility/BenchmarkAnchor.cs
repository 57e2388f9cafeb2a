using System.ComponentModel;
using System.Globalization;

namespace Simulation.Reports.Benchmarks;

/// <summary>A reference figure from a tool that <c>simlab bench</c> cannot run.</summary>
/// <param name="Benchmark">The name of the corresponding simlab benchmark.</param>
/// <param name="Work">A description of the work that both perform.</param>
/// <param name="Tool">The other tool's name.</param>
/// <param name="Figure">The other tool's result, with its unit.</param>
/// <param name="Here">Formats simlab's nanoseconds per operation in the same unit.</param>
[Obsolete("Use BenchmarkRecord.Beside, which is measured on one machine.", DiagnosticId = "SIMLAB001")]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record BenchmarkAnchor(
    string Benchmark,
    string Work,
    string Tool,
    string Figure,
    Func<double, string> Here
)
{
    private const string MessagingWork = "request-response among 100 actors over links with latency";
    private const string TinyRunWork = "a complete run with 5 actors and 100 messages, including setup";

    /// <summary>All reference figures. Each was measured once, on one core of a comparable machine.</summary>
    public static IReadOnlyList<BenchmarkAnchor> All { get; } =
    [
        new("kernel/message", MessagingWork, "SimSharp", "1.1 M/s", FormatMillionsPerSecond),
        new("kernel/message", MessagingWork, "madsim", "0.84 M/s", FormatMillionsPerSecond),
        new("kernel/tiny-run", TinyRunWork, "SimSharp", "17,259 runs/s", FormatRunsPerSecond),
        new("kernel/tiny-run", TinyRunWork, "madsim", "5,569 runs/s", FormatRunsPerSecond),
        TimeAnchor(
            "linearizability/cas-register",
            "1,000 operations of 20 clients, with cas",
            "Porcupine",
            "1,048 ms"
        ),
        TimeAnchor(
            "linearizability/unique-register",
            "100,000 operations, unique values",
            "Porcupine",
            "2,237 ms"
        ),
        TimeAnchor(
            "transactions/lists-strict-serializable",
            "100,000 transactions on lists",
            "Elle",
            "3.2 s"
        ),
        TimeAnchor(
            "transactions/registers-read-committed",
            "1,000,000 steps of 50 sessions",
            "AWDIT",
            "0.53 s"
        ),
        TimeAnchor("transactions/registers-read-atomic", "1,000,000 steps of 50 sessions", "AWDIT", "0.93 s"),
        TimeAnchor("transactions/registers-causal", "1,000,000 steps of 50 sessions", "AWDIT", "3.96 s"),
    ];

    private static BenchmarkAnchor TimeAnchor(string benchmark, string work, string tool, string figure) =>
        new(benchmark, work, tool, figure, BenchmarkPage.Time);

    private static string FormatMillionsPerSecond(double nanoseconds) =>
        (1e3 / nanoseconds).ToString("0.0#", CultureInfo.InvariantCulture) + " M/s";

    private static string FormatRunsPerSecond(double nanoseconds) =>
        Figures.Count((long)(1e9 / nanoseconds)) + " runs/s";
}
