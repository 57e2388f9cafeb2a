namespace Simulation.Import.Writing;

/// <summary>A kind of assumption. Its id is the same in every import, so that a facts file can refer to it.</summary>
/// <param name="Reason">The text that reports show.</param>
/// <param name="Effect">The value of <c>alternative-is</c>, or null for the default.</param>
/// <param name="Marks">The value of <c>marks</c>, or null for none.</param>
internal sealed record Assumption(string Id, string Reason, string? Effect = null, string? Marks = null)
{
    public static readonly Assumption Workers = new(
        "A1",
        "Worker pools of unknown size are unlimited.",
        "worse",
        "lower-bound"
    );
    public static readonly Assumption Required = new(
        "A2",
        "Calls that were never seen to fail are required.",
        "better"
    );
    public static readonly Assumption NoTimeout = new(
        "A3",
        "Calls have no timeout or retry unless an input shows one."
    );
    public static readonly Assumption Queues = new("A4", "Queues are unbounded.");
    public static readonly Assumption ClientTimeout = new("A5", "The timeout of clients is not known.");
    public static readonly Assumption Defaults = new(
        "A6",
        "Start-up time, placement and load balancing are simlab's defaults unless a manifest sets them."
    );
    public static readonly Assumption NotModelled = new(
        "A7",
        "CPU demand, locks, untraced calls, tail sampling and wrong answers are not modelled."
    );
    public static readonly Assumption Replicas = new(
        "A8",
        "A service whose instances are unknown has one replica."
    );
    public static readonly Assumption Unsampled = new(
        "A9",
        "The traces contain every request. If they are sampled, pass --sampled."
    );
    public static readonly Assumption AsyncPublish = new(
        "A10",
        "A request does not wait for a message to be published.",
        "worse"
    );
    public static readonly Assumption Candidates = new(
        "A11",
        "Calls that only manifests suggest are not made.",
        "worse"
    );
    public static readonly Assumption Times = new("A12", "A service without traces takes 1 ms per request.");
    public static readonly Assumption Skeleton = new(
        "A13",
        "Built from manifests without traces, so times and rates are placeholders.",
        Marks: "skeleton"
    );
    public static readonly Assumption NoFallback = new(
        "A14",
        "A failed optional call adds no load elsewhere. If it reads a cache, the real database gets more requests."
    );
    public static readonly Assumption Connections = new(
        "A15",
        "Connection pools of unknown size are unlimited.",
        "worse",
        "lower-bound"
    );
    public static readonly Assumption NoPoolTimeout = new(
        "A16",
        "The wait for a pooled connection has no timeout.",
        "better"
    );
    public static readonly Assumption Released = new(
        "A17",
        "A connection is not held during later calls, unless the traces show a transaction.",
        "worse"
    );

    /// <summary>The number in the id of the first assumption that the self-check adds.</summary>
    public const int FirstCheckNumber = 20;
}

/// <summary>One place in a scenario where an assumption applies.</summary>
/// <param name="Subject">The service, call or workload, or null if it applies to the whole scenario.</param>
internal sealed record AssumedValue(Assumption Assumption, string? Subject = null)
{
    /// <summary>The scenario key, or null.</summary>
    public string? Path { get; init; }

    public string? Value { get; init; }

    /// <summary>The value that a survey also tries, or null.</summary>
    public string? Alternative { get; init; }

    /// <summary>The value of <c>alternative-is</c>, or null for the default.</summary>
    public string? Effect { get; init; } = Assumption.Effect;

    /// <summary>The workload to which a mark is limited, or null.</summary>
    public string? Workload { get; init; }

    public string ToYaml()
    {
        (string Key, string? Value)[] entries =
        [
            ("id", Assumption.Id),
            ("path", Path),
            ("value", Value),
            ("alternative", Alternative),
            ("alternative-is", Alternative is null ? null : Effect),
            ("marks", Assumption.Marks),
            ("workloads", Workload is null ? null : $"[{Workload}]"),
            ("reason", YamlText.Quote(Assumption.Reason)),
        ];
        return "{"
            + string.Join(
                ", ",
                entries.Where(entry => entry.Value is not null).Select(entry => $"{entry.Key}: {entry.Value}")
            )
            + "}";
    }
}
