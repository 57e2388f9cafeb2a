using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.SpaceTime;

/// <summary>Ranks messages and operations by their relevance to a scene.</summary>
internal sealed class Focus
{
    /// <summary>The rank of unrelated messages and operations.</summary>
    public const int Aside = 2;

    private const string OperationPrefix = "Operation=";

    /// <summary>The factor by which time before a fault counts as more distant than time after it.</summary>
    private const int PreFaultDistanceFactor = 6;

    private readonly HashSet<int> _focalOperations;
    private readonly HashSet<int> _relatedOperations;
    private readonly List<string> _keys;
    private readonly List<SimTime> _instants;

    /// <summary>Collects the scene's operations, and the concurrent operations on the same keys.</summary>
    public Focus(RunResult run, Scene scene)
        : this(
            scene,
            run.Workloads.Where(workload => workload.Name == scene.Workload)
                .SelectMany(workload => workload.Whole.Lend())
        ) { }

    /// <summary>Collects the scene's operations, and the concurrent operations of a history on the same keys.</summary>
    internal Focus(Scene scene, IEnumerable<Operation> history)
    {
        Scene = scene;
        _focalOperations = [.. scene.Operations.Select(operation => operation.Index)];
        _keys = [.. scene.Operations.Select(operation => operation.Key).OfType<string>().Distinct()];
        _relatedOperations =
        [
            .. history
                .Where(operation =>
                    operation.Key is { } key
                    && _keys.Contains(key)
                    && operation.Invoked <= scene.End
                    && (operation.Completed ?? scene.End) >= scene.Start
                )
                .Select(operation => operation.Index),
        ];
        _instants =
        [
            .. scene
                .Operations.SelectMany(operation =>
                    (SimTime[])[operation.Invoked, operation.Completed ?? operation.Invoked]
                )
                .Order(),
        ];
    }

    internal Scene Scene { get; }

    /// <summary>
    /// Returns 0 for a message of one of the scene's operations, 1 for a message about their keys, and 2
    /// otherwise.
    /// </summary>
    public int Rank(Flight flight)
    {
        int rank = OperationOf(flight.Words) is { } operation ? Rank(operation) : Aside;
        return rank == Aside && _keys.Exists(word => WordSearch.Holds(flight.Words, word)) ? 1 : rank;
    }

    /// <summary>Returns the rank of the operation with the given history index.</summary>
    public int Rank(int operation) =>
        _focalOperations.Contains(operation) ? 0
        : _relatedOperations.Contains(operation) ? 1
        : Aside;

    /// <summary>
    /// Returns the weighted distance in nanoseconds to the nearest invocation or completion, or to the
    /// fault's start.
    /// </summary>
    public long Distance(SimTime time)
    {
        long past = (time - Scene.Centre).Nanoseconds;
        long least =
            _instants.Count > 0 ? long.MaxValue
            : past < 0 ? -past * PreFaultDistanceFactor
            : past;
        foreach (SimTime instant in _instants)
        {
            least = Math.Min(least, Math.Abs((time - instant).Nanoseconds));
        }

        return least;
    }

    /// <summary>Returns the index of the operation that a message refers to, or null.</summary>
    public static int? OperationOf(string words)
    {
        int place = words.IndexOf(OperationPrefix, StringComparison.Ordinal);
        if (place < 0)
        {
            return null;
        }

        ReadOnlySpan<char> rest = words.AsSpan(place + OperationPrefix.Length);
        int end = rest.IndexOfAnyExceptInRange('0', '9');
        return int.TryParse(
            end < 0 ? rest : rest[..end],
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out int found
        )
            ? found
            : null;
    }
}
