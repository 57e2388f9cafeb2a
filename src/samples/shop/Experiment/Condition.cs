namespace Shop.Experiment;

/// <summary>An entry endpoint of a sample and its normal load.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The path.</param>
/// <param name="Rate">The requests per second.</param>
internal sealed record Entry(HttpMethod Method, string Path, double Rate)
{
    public override string ToString() => $"{Method} {Path}";
}

/// <summary>A load or a fault under which the real application and its model are compared.</summary>
/// <param name="Name">The name in the table and on the command line.</param>
internal sealed record Condition(string Name)
{
    /// <summary>The condition under which traces are recorded.</summary>
    public static Condition Normal { get; } = new("normal");

    /// <summary>Whether the condition kills the optional dependency, and so serves as the negative control.</summary>
    public bool IsControl { get; init; }

    public int LoadFactor { get; init; } = 1;

    /// <summary>The service of which one replica is killed, or null for none.</summary>
    public string? Killed { get; init; }

    /// <summary>The service whose requests take <see cref="AddedMs"/> longer, or null for none.</summary>
    public string? Slowed { get; init; }

    public int AddedMs { get; init; }

    /// <summary>The store that is stopped with SIGSTOP, or null for none.</summary>
    public string? Paused { get; init; }

    /// <summary>The condition's entry in a scenario's <c>faults</c>, or an empty string.</summary>
    public string Fault =>
        Killed is not null ? $"{{id: fault, at: 0s, inject: crash, service: {Killed}, replicas: 1}}"
        : Paused is not null ? $"{{id: fault, at: 0s, inject: pause, service: {Paused}}}"
        : Slowed is not null
            ? $"{{id: fault, at: 0s, inject: slow-service, service: {Slowed}, add: {AddedMs}ms}}"
        : "";
}

/// <summary>What the clients of one endpoint saw.</summary>
/// <param name="Count">The number of requests.</param>
/// <param name="ErrorPercent">The percentage that failed or timed out.</param>
/// <param name="P50Ms">The median response time of the others, or null if there are none.</param>
/// <param name="P99Ms">Their 99th percentile, or null if there are none.</param>
internal sealed record Outcome(int Count, double ErrorPercent, double? P50Ms, double? P99Ms);

/// <summary>What the real application did under one condition.</summary>
/// <param name="Outcomes">The outcome of each entry endpoint.</param>
/// <param name="LatenessMs">The 99th percentile of the time by which requests were sent late.</param>
internal sealed record Measurement(Outcome[] Outcomes, double LatenessMs)
{
    public bool WasBusy => LatenessMs > 15;
}
