namespace Simulation.Applications.Servers.Native;

/// <summary>What library.c must know about a product to simulate its disk and to interleave its requests.</summary>
/// <param name="LogFiles">The text that occurs only in the paths of the product's log files.</param>
internal sealed record ServerTraits(string LogFiles)
{
    /// <summary>Whether the main thread serves all clients, and syncs once for all requests that it has read.</summary>
    public bool HasEventLoop { get; init; }

    /// <summary>The exported variable with the end of the current transaction's last log record, or null.</summary>
    public string? LogPosition { get; init; }

    /// <summary>The exported function that ends a statement and the pointer that replaces it, or null.</summary>
    public (string Function, string Hook)? StatementEnd { get; init; }

    /// <summary>The environment variables that library.c reads.</summary>
    public IEnumerable<string> Variables =>
        [
            "SIMLAB_LOG_FILES=" + LogFiles,
            "SIMLAB_LOG_POSITION=" + LogPosition,
            "SIMLAB_STATEMENT_END=" + StatementEnd?.Function,
            "SIMLAB_STATEMENT_HOOK=" + StatementEnd?.Hook,
        ];
}
