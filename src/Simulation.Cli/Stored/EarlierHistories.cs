using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Language.Yaml;
using Simulation.Reports.Files;
using Simulation.Reports.Traces;

namespace Simulation.Cli.Stored;

/// <summary>
/// Derives what <c>storage.json</c> says about histories, for a run that was stored without that file.
/// </summary>
/// <param name="folder">The run's folder.</param>
/// <param name="histories">The content of each workload's history file.</param>
internal sealed class EarlierHistories(string folder, RunOutline outline, IReadOnlyList<History> histories)
{
    /// <summary>The functions that consumers and sagas record in the history of a workload.</summary>
    private static readonly string[] ComponentFunctions =
    [
        Functions.Poll,
        Functions.Settle,
        Functions.Effect,
        Functions.Audit,
        Functions.Dequeue,
    ];

    /// <summary>
    /// Describes each history, apart from its processes. A target is empty if the scenario is missing.
    /// </summary>
    public List<HistoryEntry> Describe()
    {
        IReadOnlyList<YamlNode> written = StoredFiles.ListInScenario(folder, "workload");
        List<HistoryEntry> entries = [];
        foreach ((int index, WorkloadOutline workload) in outline.Workloads.Index())
        {
            string target = ((written.ElementAtOrDefault(index) as YamlMap)?["target"] as YamlScalar)?.Text
                ?? "";
            int[] group = GroupOf(index);
            entries.Add(
                new HistoryEntry(
                    workload.Name,
                    outline.HistoryOf(workload.Name),
                    target,
                    workload.StoresData ? $"store of workload {group[0]}" : target
                )
                {
                    InitialOperations = InitialOperationsOf(histories[index]),
                    IsShared = group.Length > 1,
                }
            );
        }

        return entries;
    }

    /// <summary>
    /// Returns the processes of a workload's own clients, or null if the stored files do not show them.
    /// </summary>
    public HashSet<int>? ProcessesOf(HistoryEntry entry, int index)
    {
        Operation[] whole = [.. WholeOf(index)];
        return Candidates(entry, whole)
            .Select(own => own.Select(operation => operation.Process).ToHashSet())
            .FirstOrDefault(processes =>
                CountMeasured(whole.Where(operation => processes.Contains(operation.Process)))
                == outline.Workloads[index].Operations
            );
    }

    /// <summary>Returns 1 if the history starts with the transaction of <see cref="History.BegunWith"/>.</summary>
    private static int InitialOperationsOf(History history) =>
        history.Operations is [{ Function: Functions.Transaction, CompletedOrder: 1 } first, ..]
        && first.Completed == SimTime.Zero
        && history.Operations.Skip(1).All(other => other.Process < first.Process)
            ? 1
            : 0;

    private IEnumerable<IEnumerable<Operation>> Candidates(HistoryEntry entry, Operation[] whole)
    {
        if (!entry.IsShared)
        {
            yield return whole;
            yield return whole.ExceptBy(
                whole.Where(one => ComponentFunctions.Contains(one.Function)).Select(one => one.Process),
                one => one.Process
            );
        }

        string events = Path.Combine(folder, StorageManifest.EventsFile);
        if (File.Exists(events))
        {
            List<Operation> own = [];
            EventsReader.Read(
                events,
                SimTime.Zero,
                () => SimTime.MaxValue,
                line =>
                {
                    if (InvokedBy(entry.Workload, line) is { } index && index < whole.Length)
                    {
                        own.Add(whole[index]);
                    }
                }
            );
            yield return own;
        }
    }

    /// <summary>
    /// Returns the index of the operation that a record invokes, if its client is on a node of the workload.
    /// </summary>
    private static int? InvokedBy(string workload, TraceLine line) =>
        line is { Kind: TraceKind.Operation, Source: { } client }
        && client.AsSpan().TrimEnd("0123456789").EndsWith($"@{workload}-", StringComparison.Ordinal)
        && line.Detail.Split(' ', 4) is ["operation", var number, "invoked", ..]
        && int.TryParse(number, out int index)
            ? index
            : null;

    /// <summary>Returns the workloads whose files have the same invocations, because they share their data.</summary>
    private int[] GroupOf(int index)
    {
        int[] same =
        [
            .. Enumerable
                .Range(0, histories.Count)
                .Where(other => InvocationsOf(other).SequenceEqual(InvocationsOf(index))),
        ];

        // Workloads on different stores can have equal invocations too, but then each one owns all of them.
        return
            WholeOf(index).Any()
            && same.Sum(other => outline.Workloads[other].Operations) <= CountMeasured(WholeOf(index))
            ? same
            : [index];
    }

    private IEnumerable<(int, SimTime)> InvocationsOf(int index) =>
        WholeOf(index).Select(operation => (operation.Process, operation.Invoked));

    private IEnumerable<Operation> WholeOf(int index) =>
        histories[index].Operations.Skip(InitialOperationsOf(histories[index]));

    private int CountMeasured(IEnumerable<Operation> operations) =>
        operations.Count(operation => operation.Invoked >= SimTime.Zero + outline.Run.Warmup);
}
