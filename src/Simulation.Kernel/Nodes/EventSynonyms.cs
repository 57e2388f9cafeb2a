namespace Simulation.Kernel.Nodes;

/// <summary>
/// Translates between the leadership events of protocols with a leader and those with a primary. A name is a synonym
/// only if no component of the design can emit it. Synonyms are not traced, so they leave the fingerprint unchanged.
/// </summary>
/// <param name="emitted">The events that the design's components can emit.</param>
internal sealed class EventSynonyms(IReadOnlyCollection<string> emitted)
{
    private const string LeaderElected = "leader-elected";
    private const string LeaderSteppedDown = "leader-stepped-down";
    private const string Transferred = "leadership-transferred";
    private const string PrimaryElected = "primary-elected";
    private const string PrimarySteppedDown = "stepped-down";
    private const string HandedOver = "handed-over";
    private const string Failover = "failover";

    private readonly Dictionary<(string Group, int Partition), ProcessRef> _leaders = [];
    private readonly HashSet<ProcessRef> _electedPrimaries = new(ReferenceEqualityComparer.Instance);

    /// <summary>Returns the names of some events and of all synonyms that they can have.</summary>
    public static IReadOnlyList<string> AddTo(IEnumerable<string> events) =>
        [.. events.SelectMany(name => CandidatesOf(name).Prepend(name)).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns the synonyms of one occurrence. Call it for every event of the run, in order.</summary>
    public string[] Translate(string name, ProcessRef process, Succession succession)
    {
        if (name is PrimaryElected)
        {
            _electedPrimaries.Add(process);
        }

        string[] names = name switch
        {
            LeaderElected when !ReplacesLeader(process, succession.Partition) => [],
            LeaderElected when succession.IsHandover => [PrimaryElected, HandedOver, Transferred],
            LeaderElected => [PrimaryElected, Failover],

            // A model reports the election before the failover, and a real server reports only the failover.
            Failover when _electedPrimaries.Contains(process) => [],
            _ => CandidatesOf(name),
        };
        return names.Length == 0 ? names : [.. names.Except(emitted, StringComparer.Ordinal)];
    }

    private static string[] CandidatesOf(string name) =>
        name switch
        {
            LeaderElected => [PrimaryElected, Failover, HandedOver, Transferred],
            PrimaryElected => [LeaderElected],
            Failover => [LeaderElected, PrimaryElected],
            HandedOver => [Transferred],
            LeaderSteppedDown => [PrimarySteppedDown],
            PrimarySteppedDown => [LeaderSteppedDown],
            _ => [],
        };

    /// <summary>Records a new leader. Returns false for a group's first leader and for a re-elected one.</summary>
    private bool ReplacesLeader(ProcessRef leader, int partition)
    {
        ProcessRef previous = _leaders.GetValueOrDefault((leader.GroupName, partition), leader);
        _leaders[(leader.GroupName, partition)] = leader;
        return !ReferenceEquals(previous, leader);
    }
}

/// <summary>The circumstances of a leader's election.</summary>
/// <param name="IsHandover">Whether the previous leader gave up its role as planned.</param>
/// <param name="Partition">The partition that the leader leads, or 0 if its group has a single leader.</param>
internal readonly record struct Succession(bool IsHandover, int Partition = 0);
