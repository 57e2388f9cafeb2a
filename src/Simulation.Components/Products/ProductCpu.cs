using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>What is known about a product's CPU.</summary>
internal sealed record ProductCpu
{
    /// <summary>The measured times and what they were measured on, or null if there is no measurement.</summary>
    public (SimDuration Read, SimDuration Write, string Source)? Typical { get; init; }

    /// <summary>The single coordinator's time for each statement and its source, or null if there is none.</summary>
    public (SimDuration Time, string Source)? Route { get; init; }

    /// <summary>The number of threads that execute operations, or null if the product uses all cores.</summary>
    public int? Threads { get; init; }

    /// <summary>When the product refuses a request that waits for its CPU. By default, it never does.</summary>
    public AdmissionLimits Limits { get; init; }

    /// <summary>The number of requests that a server runs or queues at once, or null for no limit.</summary>
    public int? Connections { get; init; }

    /// <summary>Whether concurrent writers of one key cost the real server more than writers of many keys.</summary>
    public bool HasRowContention { get; init; }

    /// <summary>Describes what a write (true) or read (false) costs beyond the model, or returns null.</summary>
    public Func<RequestConsistency, bool, string?> DescribeExtraCost { get; init; } = (_, _) => null;

    /// <summary>Why <c>cpu</c> does not apply to the product, or null if it does.</summary>
    public string? Refusal { get; init; }
}
