using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Faults;

/// <summary>The options of <c>inject: hot-key</c>.</summary>
internal sealed record HotKeyOptions : IWorkloadTarget
{
    [Option("The workload whose traffic shifts to one key.")]
    public required string Workload { get; init; }

    [Option("The key that becomes hot, such as k3.", Default = "a random key")]
    public string? Key { get; init; }

    [Option("The percentage of key choices that go to the hot key.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = new(500_000);
}

/// <summary>A fault that shifts part of a workload's traffic to one key.</summary>
/// <remarks>The affected operations depend only on the seed, so compared designs see the same load.</remarks>
internal sealed class HotKey(HotKeyOptions options) : Fault
{
    private string _target = options.Workload;
    private Workload? _workload;
    private HotSpot? _hotSpot;

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<HotKeyOptions>(
            "hot-key",
            "Shifts part of a workload's traffic to one key, as when an item goes viral.",
            options => new HotKey(options)
        ) with
        {
            Class = FaultClass.Client,
            Swarm = new(draw => draw.AtAWorkload().Percent("share", 10, 90)) { NeedsWorkload = true },
        };

    /// <inheritdoc/>
    public override string Target => _target;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        _hotSpot is { HasSeenOtherKeys: true }
            ? FaultShortfall.ByChance
            : new($"'{options.Workload}' picked no other key", "select an active workload with several keys");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _workload = Workload.Find(context.World, options.Workload);
        _hotSpot = null;
        if (_workload is null)
        {
            return;
        }

        int key = options.Key is { } name
            ? _workload.Plan.Keys.IndexOf(name)
            : context.Random.NextBelow(_workload.Plan.KeyCount);
        if (key < 0)
        {
            context.Activation.Miss(
                $"'{options.Workload}' has no key '{options.Key}'",
                "correct or remove 'key'"
            );
            return;
        }

        _target = $"{options.Workload}: {_workload.KeyAt(key)}";
        _hotSpot = new HotSpot(
            key,
            options.Share,
            context.Random.Split("turning"),
            context.Effect.Of("key choice redirected", "key choices redirected")
        );
        _workload.Source.Spots.Begin(_hotSpot);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (_hotSpot is not null)
        {
            _workload!.Source.Spots.End(_hotSpot);
        }
    }
}
