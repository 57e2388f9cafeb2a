using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Sessions;

/// <summary>
/// Numbers each key's versions from 1, in the order of its <see cref="VersionSequence"/>. Version 0 is the
/// initial state.
/// </summary>
internal sealed class KeyVersions
{
    private readonly VersionSequence _noVersions = new();

    private readonly Dictionary<string, VersionSequence> _byKey = new(StringComparer.Ordinal);
    private readonly int[] _versionByOperation;
    private readonly Dictionary<(string Key, Value Value), List<int>> _writesByValue = [];
    private readonly IReadOnlyList<Operation> _operations;

    private KeyVersions(IReadOnlyList<Operation> operations)
    {
        _operations = operations;
        _versionByOperation = new int[operations.Count];
    }

    /// <summary>Numbers the versions in time linear in the number of changes.</summary>
    public static KeyVersions Of(History history, GroundTruth truth)
    {
        KeyVersions versions = new(history.Operations);
        foreach (Applied change in truth.Changes)
        {
            // Negative indexes are a component's internal writes, which are not in the history.
            if (change.Write >= 0)
            {
                // A copy stored under another key counts as an additional replica.
                string key = history.Operations[change.Write].Key ?? change.Key;
                ref VersionSequence? sequence = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    versions._byKey,
                    key,
                    out _
                );
                sequence ??= new VersionSequence();
                sequence.Add(key == change.Key ? change.Replica : ~change.Replica, change.Write, change.Time);
            }
        }

        foreach ((string key, VersionSequence sequence) in versions._byKey)
        {
            sequence.AssignNumbers(versions._versionByOperation);
            for (int number = 1; number <= sequence.Count; number++)
            {
                int write = sequence.WriteOf(number);
                if (WrittenValue(history.Operations[write]) is { } value)
                {
                    ref List<int>? writes = ref CollectionsMarshal.GetValueRefOrAddDefault(
                        versions._writesByValue,
                        (key, value),
                        out _
                    );
                    writes ??= [];
                    writes.Add(write);
                }
            }
        }

        return versions;
    }

    /// <summary>Returns whether an operation is a successful read.</summary>
    public static bool IsRead(Operation operation) =>
        operation is { Outcome: Outcome.Succeeded, Function: Functions.Read or Functions.Get };

    /// <summary>
    /// Returns the version that a write created or a read returned, or null if no replica is known to have
    /// applied it. If several versions have the value read, returns the last one applied before the read
    /// completed.
    /// </summary>
    public int? VersionOf(Operation operation)
    {
        if (!IsRead(operation))
        {
            return _versionByOperation[operation.Index] > 0 ? _versionByOperation[operation.Index] : null;
        }

        bool isWritten = _writesByValue.TryGetValue(
            (operation.Key ?? "", operation.Result),
            out List<int>? writes
        );
        for (int i = isWritten ? writes!.Count - 1 : -1; i >= 0; i--)
        {
            int number = _versionByOperation[writes![i]];
            if (
                AppliedAt(operation.Key, number) <= operation.Completed
                && _operations[writes[i]].Argument.TombstoneId == operation.Result.TombstoneId
            )
            {
                return number;
            }
        }

        return operation.Result.IsNil || operation.Result.AsText is "" ? 0 : null;
    }

    /// <summary>Returns the write that created a version.</summary>
    public Operation WriteOf(string? key, int number) => _operations[Of(key).WriteOf(number)];

    /// <summary>Returns the time at which a version was first applied on any replica.</summary>
    public SimTime AppliedAt(string? key, int number) => Of(key).AppliedAt(number);

    /// <summary>Returns whether one version of a key is known to precede another.</summary>
    public bool Precedes(string? key, int earlier, int later) => Of(key).Precedes(earlier, later);

    private VersionSequence Of(string? key) => _byKey.GetValueOrDefault(key ?? "", _noVersions);

    private static Value? WrittenValue(Operation operation) =>
        operation.Function switch
        {
            Functions.Write or Functions.Put or Functions.Delete => operation.Argument,
            Functions.Cas => operation.Argument.AsList![1],
            _ => null,
        };
}
