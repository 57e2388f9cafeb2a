using Simulation.Components.Stores;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>Defines the workload kind <c>lock</c>.</summary>
internal static class LockWorkload
{
    public const string Name = "lock";

    /// <summary>The role of a client that believes that it holds a lock.</summary>
    public const string HolderRole = "lock-holder";

    /// <summary>The event emitted when a client starts to work under a lock.</summary>
    public const string Acquired = "lock-acquired";

    /// <summary>The event emitted when a holder finds that its lease has run out.</summary>
    public const string Lost = "lock-lost";

    public static WorkloadKind Kind { get; } =
        new(
            Name,
            "Clients take a distributed lock with a lease, work, write to a guarded store and release the lock.",
            ClientLanguage.Keys,
            new OperationMix { Read = Ratio.Zero, Write = Ratio.One },
            ["lease", "hold", "guards", "renew", "renew-every", "planted"]
        )
        {
            Client = (workload, number) => new LockClient(workload, number),
            Create = setting => new TypedGenerator(setting, Value.Nil),
            WriteFunction = KvFunction.Acquire,
        };

    /// <summary>Reports the assumption that a SQL database's locks are rows.</summary>
    public static void NoteRowLocks(World world, string database) =>
        RunNotes
            .Of(world)
            .Assume(
                "lock-row",
                $"A lock in '{database}' is a row with an owner, a token and an expiry. It is not an "
                    + "advisory lock, which would end with its connection."
            );

    /// <summary>Returns each invalid key of a lock workload with an error message.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(WorkloadOptions options)
    {
        (bool IsInvalid, string Key, string Message)[] rules =
        [
            (options.Lease is null, "kind", "a lock needs a lease: add one, such as 'lease: 10s'"),
            (options.Hold is null, "kind", "a lock needs a time for the work: add one, such as 'hold: 2s'"),
            (
                options.RenewEvery >= options.Lease,
                "renew-every",
                "'renew-every' must be shorter than 'lease'"
            ),
            (
                options is { Renew: false, RenewEvery: not null },
                "renew-every",
                "'renew-every' requires 'renew: true'"
            ),
            (options.Mix is not null, "mix", "a lock's operations have a fixed order: remove 'mix'"),
            (options.Op is not null, "op", "a lock has several operations: remove 'op'"),
            (options.Value is not null, "value", "a lock stores only its owner: remove 'value'"),
        ];
        return rules.Where(rule => rule.IsInvalid).Select(rule => (rule.Key, rule.Message));
    }
}

/// <summary>The resolved settings of a lock workload. <see cref="WorkloadOptions"/> describes them.</summary>
/// <param name="RenewEvery">The time between renewals, or null if holders do not renew.</param>
/// <param name="IsFenced">Whether the guarded store checks tokens.</param>
internal sealed record LockPlan(
    SimDuration Lease,
    Distribution Hold,
    SimDuration? RenewEvery,
    bool IsFenced,
    PlantedLockBug Planted
)
{
    /// <summary>
    /// The settings of a plan that a program builds without a scenario. It releases each lock at once.
    /// </summary>
    public static LockPlan Default { get; } =
        new(10.Seconds, Distribution.Constant(0), RenewEvery: null, IsFenced: false, PlantedLockBug.None);

    /// <summary>Returns the settings of a valid workload, or null if it has no locks.</summary>
    public static LockPlan? Of(WorkloadOptions options, bool isFenced) =>
        options is { Lease: { } lease, Hold: { } hold }
            ? new(
                lease,
                hold,
                options.Renew ? options.RenewEvery ?? new SimDuration(lease.Nanoseconds / 3) : null,
                isFenced,
                options.Planted
            )
            : null;
}
