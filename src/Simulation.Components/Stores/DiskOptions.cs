using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;

namespace Simulation.Components.Stores;

/// <summary>The disk options of a store.</summary>
internal sealed record DiskOptions
{
    private static readonly Distribution DefaultLatency = Distribution.Constant(1_000_000);

    [Option("The latency of an fsync.")]
    [SwarmValues("4ms", "12ms")]
    public Distribution Fsync
    {
        get => WrittenFsync ?? DefaultLatency;
        init => WrittenFsync = value;
    }

    [Option(
        "The write throughput, which adds to the fsync latency for large values. If off, it is unlimited."
    )]
    public Bandwidth? Rate { get; init; }

    [Option(
        "The I/O operations per second for a database's 'storage', on each node. One operation is a random "
            + "page, or 256 KiB of a scan or compaction. 'rate' also limits them.",
        Min = "1",
        Max = "10000000"
    )]
    public int Iops { get; init; } = 3_000;

    [Option("The latency of a page read on an idle disk, for a database's 'storage'.")]
    public Distribution ReadLatency { get; init; } = DefaultLatency;

    private Distribution? WrittenFsync { get; init; }

    /// <summary>Applies the written options to a node's disk, which all components on the node share.</summary>
    internal void ApplyTo(DiskDevice device, string component)
    {
        if (
            WrittenFsync is { } fsync
            && SharedDisks.Claim(device, component, "fsync", fsync.EstimateMeanSeconds())
        )
        {
            device.SyncLatency = fsync;
        }

        if (Rate is { } rate && SharedDisks.Claim(device, component, "rate", 1.0 / rate.BytesPerSecond))
        {
            device.WriteRate = rate;
        }
    }
}
