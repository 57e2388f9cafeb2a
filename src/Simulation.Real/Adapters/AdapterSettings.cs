using System.Net;
using Simulation.Components.Stores;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Real.Adapters;

/// <summary>The address of a real node and the settings of the clients that use it.</summary>
internal sealed record AdapterSettings
{
    /// <summary>The system's entry in <c>real:</c>.</summary>
    public required RealOptions Options { get; init; }

    /// <summary>The node's address. It is resolved once, so a DNS change cannot redirect a run.</summary>
    public required IPEndPoint Address { get; init; }

    /// <summary>
    /// The run's schema name or key prefix. The run never writes or removes anything outside it.
    /// </summary>
    public required string Prefix { get; init; }

    /// <summary>Whether simlab started the server and is therefore its only user.</summary>
    public bool IsStartedBySimlab { get; init; }

    /// <summary>Whether the server runs in a container that simlab may kill and start.</summary>
    public bool IsContainer { get; init; }

    /// <summary>Whether the server may still be starting, in which case setup requests are retried.</summary>
    public bool MayBeStarting => IsStartedBySimlab || IsContainer;

    /// <summary>The single-key operations that the workloads use.</summary>
    public IReadOnlyList<KvFunction> Functions { get; init; } = [];

    /// <summary>Whether transactions append to lists instead of writing registers.</summary>
    public bool HasLists { get; init; }

    /// <summary>The scenario's isolation level, or an empty string if it specifies none.</summary>
    public string Isolation { get; init; } = "";

    /// <summary>The number of keys, which are named <c>k0</c>, <c>k1</c> and so on.</summary>
    public int KeyCount { get; init; }

    /// <summary>
    /// The maximum number of pooled connections. It is 0 for administrative requests, so that they do not
    /// reuse a connection that a fault has broken.
    /// </summary>
    public int Connections { get; init; }

    /// <summary>The number of clients, which determines how many connections are opened in advance.</summary>
    public int ClientCount { get; init; } = 1;

    /// <summary>The size of a written value, or null to write only the number.</summary>
    public ByteSize? ValueSize { get; init; }

    /// <summary>The queue to declare, or null if the system does not replace a queue.</summary>
    public QueueDeclaration? Queue { get; init; }

    /// <summary>The timeout of an operation.</summary>
    public SimDuration Timeout { get; init; } = 1.Seconds;

    /// <summary>How long a producer waits for a confirm before it publishes the message again.</summary>
    public SimDuration PublishTimeout { get; init; } = 30.Seconds;

    /// <summary>
    /// The password, read from the <c>password-from</c> environment variable on each access.
    /// </summary>
    public string? Password =>
        Options.PasswordFrom is { } variable ? Environment.GetEnvironmentVariable(variable) : null;
}
