using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Compares the writes of the workloads with what real servers hold at the end of a run.</summary>
internal static class ServerAudit
{
    /// <summary>Sets <see cref="WorkloadRecord.Stored"/>, and returns each server's rollbacks.</summary>
    /// <param name="end">The end of the load. Later rollbacks are dated at its last instant.</param>
    public static IReadOnlyList<ServerRollbacks> Run(
        ScenarioCell cell,
        IReadOnlyList<Component> components,
        IReadOnlyList<WorkloadRecord> records,
        SimTime end
    )
    {
        List<ServerRollbacks> servers = [];
        SimTime last = end - new SimDuration(1);
        foreach (Component component in components.Where(one => one.Inspect is not null))
        {
            ServerContents contents = component.Inspect!();
            servers.Add(
                new(
                    component.Name,
                    [
                        .. contents.RolledBack.Select(one =>
                            one with
                            {
                                Time = one.Time < last ? one.Time : last,
                            }
                        ),
                    ],
                    contents.RollbacksUnknownBecause
                )
                {
                    HasCommits = contents.HasCommits,
                }
            );
            if (contents.Rows is { } rows)
            {
                Compare(
                    [
                        .. records.Where(record =>
                            (contents.Workload ?? record.History.Name) == record.History.Name
                        ),
                    ],
                    rows,
                    ProblemOf(contents),
                    component.Name
                );
            }
        }

        foreach (WorkloadRecord record in servers.Count == 0 ? [] : records)
        {
            record.Stored ??= new([], [], "To count lost and duplicate writes, set 'stored' on the server.");
        }

        IEnumerable<ServerRollbacks> models =
            from model in cell.Components
            where model.Kind.Programs is null && cell.Workloads.Any(workload => workload.Target == model.Name)
            select new ServerRollbacks(
                model.Name,
                [],
                $"The rollbacks behind {model.Name} are not counted beside real servers. Select one with 'component'."
            );
        return servers.Count == 0 ? [] : [.. servers, .. models];
    }

    /// <summary>Returns why the rows prove nothing, or null. Without a rollback, no rows suggest a typo.</summary>
    private static string? ProblemOf(ServerContents contents) =>
        contents switch
        {
            { RowsError: { } error } => $"failed: {error}",
            { Rows.Count: 0, RolledBack.Count: 0, RollbacksUnknownBecause: null } => "returned no rows",
            _ => null,
        };

    private static void Compare(
        WorkloadRecord[] records,
        IReadOnlyList<string[]> rows,
        string? problem,
        string server
    )
    {
        bool hasKeys = rows is [{ Length: 2 }, ..];
        string IdOf(Operation write) =>
            (hasKeys ? write.Key + "\n" : "")
            + (
                write is { Function: Functions.Cas, Argument.Items: [_, Value written] }
                    ? written
                    : write.Argument
            );

        Dictionary<string, int> counts = rows.CountBy(row => string.Join('\n', row), StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        string[] ids = [.. records.SelectMany(WritesOf).Select(IdOf)];
        problem ??=
            rows.Count == 0 ? null
            : !ids.Any(counts.ContainsKey)
                ? $"returned no value that a workload wrote, but {string.Join(", ", rows[0])}"
            : ids.Distinct(StringComparer.Ordinal).Count() < ids.Length
                ? "cannot distinguish the writes. Return each write's key and value, or use one workload with "
                    + "keys: {count: 1}"
            : null;
        foreach (WorkloadRecord record in records)
        {
            StoredWrites before = record.Stored ?? new([], [], null);
            Operation[] Union(IReadOnlyList<Operation> earlier, Func<Operation, int, bool> matches) =>
                [
                    .. earlier
                        .Concat(
                            WritesOf(record)
                                .Where(write => matches(write, counts.GetValueOrDefault(IdOf(write))))
                        )
                        .DistinctBy(write => write.Index)
                        .OrderBy(write => write.Index),
                ];

            record.Stored = problem is null
                ? before with
                {
                    Lost = Union(before.Lost, (write, count) =>
                        count == 0 && write.Outcome == Outcome.Succeeded
                    ),
                    Duplicated = Union(before.Duplicated, (_, count) => count > 1),
                }
                : before with
                {
                    UnknownBecause = $"The query 'stored' of {server} {problem}.",
                };
        }
    }

    private static IEnumerable<Operation> WritesOf(WorkloadRecord record) =>
        record.History.Operations.Where(one =>
            one.Function is Functions.Write or Functions.Add or Functions.Enqueue or Functions.Cas
        );
}
