using System.Collections;
using Simulation.Components.Workloads.Generators;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>The state shared by workloads that access the same data.</summary>
internal sealed record DataShare
{
    private DataShare(ProcessNumbers processes, int count, int place)
    {
        Processes = processes;
        Count = count;
        Place = place;
    }

    /// <summary>Allocates logical process numbers for all these workloads.</summary>
    public ProcessNumbers Processes { get; }

    /// <summary>The number of workloads that write the same keys; at least 1.</summary>
    public int Count { get; }

    /// <summary>This workload's zero-based index among them, which keeps their written values distinct.</summary>
    public int Place { get; }

    /// <summary>The shared window of active keys, or null for a single workload.</summary>
    internal KeyWindow? SharedKeyWindow { get; init; }

    /// <summary>Creates one instance for each of several workloads that use the same keys in the same way.</summary>
    /// <param name="count">The number of workloads; at least 1.</param>
    /// <param name="keyCount">The number of active keys, for workloads that rotate keys.</param>
    /// <param name="processes">
    /// The process numbers of these workloads and of any others that reach the same component.
    /// </param>
    public static IReadOnlyList<DataShare> Among(int count, int keyCount, ProcessNumbers processes)
    {
        KeyWindow? turns = count == 1 ? null : new KeyWindow(keyCount);
        return
        [
            .. Enumerable
                .Range(0, count)
                .Select(place => new DataShare(processes, count, place) { SharedKeyWindow = turns }),
        ];
    }
}

/// <summary>
/// Allocates logical process numbers in start order. Stores deduplicate requests by this number, so workloads that
/// access the same data share one allocator.
/// </summary>
internal sealed class ProcessNumbers
{
    private readonly List<Owner> _owners = [];
    private readonly Dictionary<ProcessRef, int> _ownerByClient = new(ReferenceEqualityComparer.Instance);

    /// <summary>The index of each process's owner. Every timeout starts a process, so there can be millions.</summary>
    private readonly List<int> _ownerOfProcess = [];

    /// <summary>The number of logical processes so far.</summary>
    public int Count => _ownerOfProcess.Count;

    /// <summary>Whether any logical process belongs to a component, such as a log consumer.</summary>
    public bool AreOfComponents { get; private set; }

    /// <summary>Returns the workload of a logical process, or null if it belongs to a component.</summary>
    public Workload? WorkloadOf(int process) => _owners[_ownerOfProcess[process]].Workload;

    /// <summary>Starts a logical process for a component and returns its number.</summary>
    public int Begin(ProcessRef component)
    {
        AreOfComponents = true;
        return Begin(null, component);
    }

    /// <summary>Starts a logical process for a workload's client and returns its number.</summary>
    internal int Begin(Workload? workload, ProcessRef client)
    {
        if (!_ownerByClient.TryGetValue(client, out int owner) || _owners[owner].Workload != workload)
        {
            owner = _ownerByClient[client] = _owners.Count;
            _owners.Add(new(workload, client));
        }

        _ownerOfProcess.Add(owner);
        return Count - 1;
    }

    internal ProcessRef ClientOf(int process) => _owners[_ownerOfProcess[process]].Client;

    /// <summary>Returns the numbers of a workload's processes, in order.</summary>
    internal IEnumerable<int> Of(Workload workload) =>
        Enumerable.Range(0, Count).Where(process => WorkloadOf(process) == workload);

    /// <summary>Returns the region of each logical process so far.</summary>
    internal IReadOnlyList<string> Regions() => ByProcess(one => one.Client.Node.Place.Region);

    /// <summary>Returns the node of each logical process, and its workload unless it belongs to a component.</summary>
    internal IReadOnlyList<(string Node, string? Workload)> Clients() =>
        ByProcess(one => (one.Client.Node.Name, one.Workload?.Plan.Name));

    /// <summary>Returns the periods in which the node of a process was down or paused.</summary>
    internal IReadOnlyList<(SimTime Start, SimTime? End)> OutagesOf(int process) =>
        ClientOf(process).Node.Outages;

    private IndirectList<T> ByProcess<T>(Func<Owner, T> select) =>
        new(_ownerOfProcess, Count, [.. _owners.Select(select)]);

    private sealed record Owner(Workload? Workload, ProcessRef Client);

    /// <summary>The values at some indexes. It keeps no simulated object alive.</summary>
    private sealed class IndirectList<T>(List<int> indexes, int count, T[] values) : IReadOnlyList<T>
    {
        public int Count => count;

        public T this[int index] => values[indexes[index]];

        public IEnumerator<T> GetEnumerator()
        {
            for (int index = 0; index < count; index++)
            {
                yield return this[index];
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
