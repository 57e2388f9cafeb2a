using System.Buffers.Binary;
using System.Text;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Names;
using Simulation.Language.Swarms;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Search;

/// <summary>
/// The fault coverage of a run. Its features are the faults injected and their effects, the operation outcomes
/// under each fault, the order of component events, the abstract states of replicas, and the states in which each
/// kind of fault began. Feature counts are bucketed, so a run is new if it does something for the first time or much
/// more often.
/// </summary>
/// <remarks>
/// Based on the edge hit counts of M. Zalewski's American Fuzzy Lop (technical details, section 1), with faults
/// and events instead of branches.
/// </remarks>
internal sealed class RunCoverage
{
    private const string NoFault = "no fault";

    private readonly RunResult _run;
    private readonly SortedDictionary<string, int> _countByFeature = new(StringComparer.Ordinal);

    private RunCoverage(RunResult run)
    {
        _run = run;
        Injected = SortedDistinct(
            run.Faults.Where(fault => fault.Activations.Count > 0).Select(fault => fault.Kind)
        );
        Happened = [.. run.Happenings.Select(happening => happening.Name)];
        bool hasOperations = run.Workloads.Any(workload => workload.History.Operations.Count > 0);
        InForce = !hasOperations
            ? Injected
            : SortedDistinct(
                run.Faults.Where(fault =>
                        run.Workloads.Any(workload =>
                            workload.History.Operations.Any(operation => IsActiveDuring(fault, operation))
                        )
                    )
                    .Select(fault => fault.Kind)
            );
    }

    /// <summary>Kinds of the faults that began, sorted.</summary>
    public IReadOnlyList<string> Injected { get; }

    /// <summary>
    /// The sorted kinds of the faults that were active while an operation was in flight. In a run without operations,
    /// these are all injected kinds.
    /// </summary>
    public IReadOnlyList<string> InForce { get; }

    /// <summary>The sorted names of the component events that occurred.</summary>
    public IReadOnlyList<string> Happened { get; }

    /// <summary>The sorted feature descriptions, each with its count bucket.</summary>
    /// <remarks>Features are computed lazily, because that can cost a tenth of a small run.</remarks>
    public IEnumerable<string> Features
    {
        get
        {
            if (_countByFeature.Count == 0)
            {
                CountAll();
            }

            return _countByFeature.Select(pair => $"{pair.Key}: {BucketOf(pair.Value)}");
        }
    }

    /// <summary>
    /// The features as 16-bit hashes, in ascending order. A collision only makes a new feature look known.
    /// </summary>
    public IReadOnlyList<ushort> Map => [.. Features.Select(Hash).Distinct().Order()];

    /// <summary>The hashes of the pairs of a fault kind and a replica state in which that fault began.</summary>
    internal IReadOnlyList<ushort> StatesAtFaults => [.. (_run.ReplicaStates?.AtFaults ?? []).Select(Hash)];

    /// <summary>Returns the fault kinds that a scenario lists or its swarm can draw.</summary>
    public static IEnumerable<string> PossibleFaults(ScenarioCell cell)
    {
        IEnumerable<string> listed = cell.Faults.Select(fault => fault.Kind.Name);
        if (
            cell is not { Options.Swarm: { } swarm, Written: { } root }
            || new DeclaredNames(root, cell.Kinds).Of(NameKind.Node).Count == 0
        )
        {
            return listed;
        }

        // The eligible kinds depend on neither the seed nor the fault period.
        var space = new SwarmSpace(
            root,
            swarm,
            cell.Kinds,
            new RandomStream(0),
            SimTime.Zero,
            cell.End,
            new SwarmTargets(cell, root)
        );
        return listed.Concat(space.Kinds.Select(kind => kind.Name));
    }

    /// <summary>Returns the events of a scenario's components, without those of unused protocols.</summary>
    public static IEnumerable<string> PossibleEvents(ScenarioCell cell) =>
        cell.Components.SelectMany(component => component.Events);

    /// <summary>Returns the coverage of a run.</summary>
    public static RunCoverage Of(RunResult run) => new(run);

    /// <summary>Encodes a coverage map as Base64, for storage with a trial's result.</summary>
    public static string Write(IReadOnlyList<ushort> map)
    {
        byte[] bytes = new byte[map.Count * sizeof(ushort)];
        for (int index = 0; index < map.Count; index++)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(index * sizeof(ushort)), map[index]);
        }

        return Convert.ToBase64String(bytes);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static IReadOnlyList<ushort> Read(string text)
    {
        byte[] bytes = Convert.FromBase64String(text);
        return
        [
            .. Enumerable
                .Range(0, bytes.Length / sizeof(ushort))
                .Select(index =>
                    BinaryPrimitives.ReadUInt16LittleEndian(bytes.AsSpan(index * sizeof(ushort)))
                ),
        ];
    }

    private void CountAll()
    {
        foreach (FaultOutcome fault in _run.Faults)
        {
            Count($"injected {fault.Kind}", fault.Activations.Count);
            Count($"touched by {fault.Kind}", fault.Touched);
        }

        foreach (WorkloadOutcome workload in _run.Workloads)
        {
            CountOperations(workload);
        }

        CountEvents();
        foreach ((string state, int count) in _run.ReplicaStates?.Seen ?? [])
        {
            Count($"entered {state}", count);
        }

        foreach (string faultInState in _run.ReplicaStates?.AtFaults ?? [])
        {
            Count(faultInState);
        }
    }

    private void CountOperations(WorkloadOutcome workload)
    {
        foreach (Operation operation in workload.History.Operations)
        {
            string end = $"{workload.Name} {operation.Function} {operation.Outcome}";
            List<string> kinds = ActiveFaultKinds(fault => IsActiveDuring(fault, operation));
            Count($"{end} under {(kinds.Count == 0 ? NoFault : "a fault")}");
            for (int one = 0; one < kinds.Count; one++)
            {
                Count($"{end} under {kinds[one]}");
                for (int other = one + 1; other < kinds.Count; other++)
                {
                    Count($"{operation.Outcome} under {kinds[one]} and {kinds[other]}");
                }
            }
        }

        Count($"{workload.Name} stale reads", workload.StaleReads.Count);
        Count($"{workload.Name} lost writes", workload.LostWrites.Count);
        Count($"{workload.Name} aborted", workload.Aborted);
    }

    private void CountEvents()
    {
        string before = "the start";
        foreach (Happening happening in _run.Happened)
        {
            Count($"{happening.Name} after {before}");
            before = happening.Name;
            foreach (
                string kind in ActiveFaultKinds(fault => fault.IsInForce(happening.Time, happening.Time))
            )
            {
                Count($"{happening.Name} under {kind}");
            }
        }
    }

    private List<string> ActiveFaultKinds(Func<FaultOutcome, bool> isInForce) =>
        _run.Faults.Count == 0
            ? []
            : SortedDistinct(_run.Faults.Where(isInForce).Select(fault => fault.Kind));

    private static bool IsActiveDuring(FaultOutcome fault, Operation operation) =>
        fault.IsInForce(operation.Invoked, operation.Completed ?? SimTime.MaxValue);

    private static List<string> SortedDistinct(IEnumerable<string> kinds) =>
        [.. kinds.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private void Count(string feature, long count = 1)
    {
        if (count > 0)
        {
            _countByFeature[feature] = (int)
                Math.Min(int.MaxValue, _countByFeature.GetValueOrDefault(feature) + count);
        }
    }

    /// <summary>Returns the AFL bucket of a count: 1, 2, 3, 4, 8, 16, 32 or 128.</summary>
    private static int BucketOf(int count) =>
        count switch
        {
            < 4 => count,
            < 8 => 4,
            < 16 => 8,
            < 32 => 16,
            < 128 => 32,
            _ => 128,
        };

    /// <summary>Returns the FNV-1a hash folded to 16 bits, which is the same on every machine.</summary>
    private static ushort Hash(string feature)
    {
        uint hash = 2_166_136_261;
        foreach (byte one in Encoding.UTF8.GetBytes(feature))
        {
            hash = unchecked((hash ^ one) * 16_777_619);
        }

        return (ushort)((hash >> 16) ^ (hash & ushort.MaxValue));
    }
}
