using System.ComponentModel;
using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Slo;

namespace Simulation.Language.Format;

/// <summary>
/// The top-level keys of a scenario file. Blocks that depend on a catalogue (components, workload, faults) and
/// blocks that are resolved before binding (params, matrix, include) are read separately.
/// </summary>
public sealed record ScenarioOptions : IValidatedOptions
{
    /// <summary>Reserved device names, which cannot be used for a results folder on Windows.</summary>
    private static readonly string[] DeviceNames =
    [
        "con",
        "prn",
        "aux",
        "nul",
        .. Enumerable.Range(0, 10).SelectMany(number => new[] { $"com{number}", $"lpt{number}" }),
    ];

    [Option("The version of the scenario format.", Default = "v1")]
    public required string Scenario { get; init; }

    [Option(
        "The scenario's name, in lowercase letters, digits and dashes. It is also the name of the "
            + "results folder."
    )]
    public required string Name { get; init; }

    [Option("A one-line title that states what the scenario tests or compares.")]
    public string Title { get; init; } = "";

    [Option("A description of what the scenario does and what to look for in the results.")]
    public string Description { get; init; } = "";

    [Option("Keywords for finding the scenario.")]
    public IReadOnlyList<string> Tags { get; init; } = [];

    [Option("The seed that determines every random choice. Without it, 'run' checks five seeds.", Min = "0")]
    public long Seed { get; init; } = 1;

    [Option("The duration of the run, in simulated time.", Max = "365d")]
    public required SimDuration Duration { get; init; }

    [Option("The initial period that metrics exclude. Counts such as lost_writes include it.")]
    public SimDuration Warmup { get; init; }

    [Option(
        "The date in UTC at which the clocks of applications start, such as 2027-01-31 or 2027-01-31T23:59:00Z. "
            + "Choose one at which their certificates and tokens are valid.",
        Default = "2030-01-01"
    )]
    public string? StartDate { get; init; }

    [Option("The regions, their nodes, and the links between them.")]
    public TopologyOptions Topology { get; init; } = new();

    [Option(
        "How the simulated clients of stores and caches probe, avoid and retry failing hosts. "
            + "Cassandra's clients then use this routing instead of the Java driver's."
    )]
    public DriverOptions Drivers
    {
        get;
        init => (field, HasDrivers) = (value, true);
    } = new();

    /// <summary>Whether the scenario sets <see cref="Drivers"/>, even if to the defaults.</summary>
    internal bool HasDrivers { get; private init; }

    [Option("Random faults generated from the seed, in addition to those under 'faults'.")]
    public SwarmOptions? Swarm { get; init; }

    [Option("The liveness check: when all faults heal, and how soon clients must be served again.")]
    public LivenessOptions? Liveness { get; init; }

    [Option("Conditions that end the run early. Expectations are evaluated up to that point.")]
    public IReadOnlyList<StopOptions> Stop { get; init; } = [];

    [Option("The workload histories to check, and the consistency models to check them against.")]
    public IReadOnlyList<CheckOptions> Check { get; init; } = [];

    [Option("Service level objectives and their alerts.")]
    public IReadOnlyList<SloOptions> Slo { get; init; } = [];

    [Option(
        "A yearly target and the rates of failures, from which 'simlab survey' computes the downtime per year. "
            + "Other commands ignore it. See 'simlab explain yearly-availability'."
    )]
    public AvailabilityOptions? Availability { get; init; }

    [Option("Assertions that are evaluated when the run ends.")]
    public IReadOnlyList<ExpectOptions> Expect { get; init; } = [];

    [Option(
        "Events that must occur. The run fails without them, because it did not test what it was "
            + "meant to."
    )]
    public IReadOnlyList<string> Reached { get; init; } = [];

    [Option("The values and limitations that no evidence confirms. Every report lists them.")]
    public IReadOnlyList<AssumptionOptions> Assumptions { get; init; } = [];

    [Option(
        "Real systems that replace components in 'simlab real', by component name. Simulated runs "
            + "ignore them.",
        Names = NameKind.Component
    )]
    public IReadOnlyList<KeyValuePair<string, RealOptions>> Real { get; init; } = [];

    [Option("The report settings.")]
    public ReportOptions Report { get; init; } = new();

    /// <summary>The value of <see cref="StartDate"/> in UTC, or null if it is missing or not valid.</summary>
    public DateTime? StartInstant =>
        DateTime.TryParseExact(
            StartDate,
            [
                "yyyy-MM-dd",
                "yyyy-MM-ddTHH:mmK",
                "yyyy-MM-ddTHH:mm:ssK",
                "yyyy-MM-dd HH:mmK",
                "yyyy-MM-dd HH:mm:ssK",
            ],
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal,
            out DateTime date
        ) && date.Year is >= 1970 and <= 2200
            ? date
            : null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (StartDate is not null && StartInstant is null)
        {
            yield return (
                "start-date",
                $"'{StartDate}' is not a date from 1970 to 2200: write it like 2027-01-31 or 2027-01-31T23:59:00Z"
            );
        }

        if (Scenario != "v1")
        {
            yield return ("scenario", "unsupported scenario version: use v1");
        }

        if (
            Name.Length == 0
            || !Name.All(letter => letter is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-')
        )
        {
            yield return ("name", "the name must consist of lowercase letters, digits and dashes");
        }

        if (DeviceNames.Contains(Name, StringComparer.Ordinal))
        {
            yield return (
                "name",
                $"'{Name}' is a reserved device name on Windows and cannot name a results folder"
            );
        }

        if (Duration <= SimDuration.Zero)
        {
            yield return ("duration", "'duration' must be greater than zero");
        }

        if (Warmup >= Duration && Duration > SimDuration.Zero)
        {
            yield return ("warmup", "'warmup' must be shorter than 'duration'");
        }

        if (Liveness is { } liveness && Duration - liveness.HealAt < liveness.MustProgressWithin)
        {
            yield return ("liveness", "'duration' must be at least 'heal-at' plus 'must-progress-within'");
        }

        string[] alerts = [.. Slo.SelectMany(slo => slo.Alerts).Select(alert => alert.Name)];
        if (alerts.Distinct().Count() < alerts.Length || Slo.DistinctBy(slo => slo.Name).Count() < Slo.Count)
        {
            yield return ("slo", "SLO names and alert names must be unique");
        }

        if (Swarm is { At: { } at } && at >= (Liveness?.HealAt ?? Duration))
        {
            yield return (
                "swarm",
                "'swarm.at' must be before 'liveness.heal-at' and before the end of the run"
            );
        }
    }
}

/// <summary>An entry of <c>check:</c>.</summary>
[DefaultProperty(nameof(Models))]
public sealed record CheckOptions
{
    [Option("The workload whose history is checked.", Default = "the only workload")]
    public required string History { get; init; }

    [Option("The consistency models to check. Use 'all' for every model that applies to the history.")]
    public required IReadOnlyList<string> Models { get; init; }

    [Option(
        "The checker's time budget, after which the verdict is unknown. It is converted to a fixed "
            + "number of steps, so the verdict is the same on every machine."
    )]
    public SimDuration Budget { get; init; } = 30.Seconds;

    [Option(
        "The maximum age of a read value, for bounded-staleness. For eventual, the time "
            + " after a key's last update within which reads must agree.",
        Default = "unlimited"
    )]
    public SimDuration? MaxAge { get; init; }

    [Option(
        "The number of most recent versions that a read may return, for bounded-staleness.",
        Default = "unlimited",
        Min = "1"
    )]
    public int? MaxVersions { get; init; }

    [Option(
        "The effect of a violated or undecided model: error fails the run or makes it unknown, and warn only "
            + "reports it. A model that an 'is not' expectation must violate is only reported.",
        Default = "error, but warn for the model 'all'"
    )]
    public Severity? Severity { get; init; }
}

/// <summary>An entry of <c>stop:</c>.</summary>
[DefaultProperty(nameof(When))]
public sealed record StopOptions
{
    [Option(
        "The stop condition: 'metric(args) op quantity [for D]'. It is evaluated for each second "
            + "after the warm-up. With 'for', it must hold continuously for that long."
    )]
    public required string When { get; init; }
}

/// <summary>An entry of <c>expect:</c>.</summary>
[DefaultProperty(nameof(That))]
public sealed record ExpectOptions
{
    [Option(
        "The assertion: 'metric(args) op quantity', 'history(x) is MODEL', 'history(x) is not "
            + "MODEL', 'converged within D' and so on."
    )]
    public required string That { get; init; }

    [Option("Limits the expectation to the matrix cells that have these values.")]
    public IReadOnlyList<KeyValuePair<string, string>> When { get; init; } = [];

    [Option("Skips the expectation in the matrix cells that have these values.")]
    public IReadOnlyList<KeyValuePair<string, string>> Unless { get; init; } = [];

    [Option(
        "The part of the run to evaluate: steady, recovery, a fault id, or a range such as 65s..115s.",
        Default = "everything after the warm-up"
    )]
    public string? During { get; init; }

    [Option(
        "The id of a fault. Only the time after that fault ends is evaluated. Alerts count from its start."
    )]
    public string? After { get; init; }

    [Option("The effect of a failure: error fails the run, and warn only reports it.")]
    public Severity Severity { get; init; } = Severity.Error;
}

/// <summary>The effect of a failed expectation.</summary>
public enum Severity
{
    /// <summary>The run fails.</summary>
    Error,

    /// <summary>The failure is reported but does not fail the run.</summary>
    Warn,
}

/// <summary>The options under <c>report:</c>.</summary>
public sealed record ReportOptions
{
    [Option("The matrix keys whose values the report compares side by side.")]
    public CompareOptions Compare { get; init; } = new();

    [Option(
        "The rows of the first table, each as a label and a metric with an optional window, such as "
            + "{Asia cut off: availability(region=asia) during cut}. Correctness problems are shown too.",
        Default = "the metrics that differ most between the designs"
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Table { get; init; } = [];

    [Option(
        "The percentage of requests that are traced through the services and shown as span trees.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Traces { get; init; }

    [Option(
        "The files that a run stores. With full, it stores the whole history and every event. With lean, it "
            + "stores the reports, the first 1 MB of compressed events, and up to 20 MB of compressed history. "
            + "The command fill adds the rest.",
        Default = "the whole history, and the first 4 MB of compressed events"
    )]
    public ResultStorage? Store { get; init; }
}

/// <summary>The files that a run stores in its results folder.</summary>
public enum ResultStorage
{
    /// <summary>The reports, the whole history and every event.</summary>
    Full,

    /// <summary>The reports, and the events and the history up to a size limit.</summary>
    Lean,
}

/// <summary>The options under <c>compare:</c>.</summary>
public sealed record CompareOptions
{
    [Option("The matrix key whose values are compared, or a list of keys.")]
    public IReadOnlyList<string> By { get; init; } = [];
}
