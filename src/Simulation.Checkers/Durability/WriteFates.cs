using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Kernel.Archives;

namespace Simulation.Checkers.Durability;

/// <summary>Finds <see cref="LostWrites"/> for whoever goes through a history anyway.</summary>
/// <param name="count">How many operations the whole history has.</param>
/// <param name="truth">What replicas showed.</param>
/// <param name="replicas">The replicas that are live at the end; null for all that ever showed anything.</param>
/// <param name="startedAgain">Those that were live after the aftermath; null for as many as at the end.</param>
public sealed class WriteFates(
    int count,
    GroundTruth truth,
    IReadOnlyCollection<int>? replicas,
    IReadOnlyCollection<int>? startedAgain
)
{
    private readonly SpillingArray<bool> _isKept = Kept(count, truth, truth.Changes, replicas);
    private readonly SpillingArray<bool>? _isOnDisk = truth.HasAftermath
        ? Kept(count, truth, truth.Changes.Concat(truth.Aftermath), startedAgain ?? replicas)
        : null;
    private readonly List<Operation> _lost = [];

    /// <summary>How many of the operations so far are acknowledged writes.</summary>
    public int Acknowledged { get; private set; }

    /// <summary>Those of them that did not survive.</summary>
    public IReadOnlyList<Operation> Lost => _lost;

    /// <summary>Looks at one more operation.</summary>
    public void Add(Operation operation)
    {
        if (operation is { Outcome: Outcome.Succeeded, OnlyReads: false })
        {
            Acknowledged++;
            if (!_isKept[operation.Index] && _isOnDisk?[operation.Index] != true)
            {
                _lost.Add(operation);
            }
        }
    }

    /// <summary>Which writes some replicas show after all changes, or what followed from them.</summary>
    private static SpillingArray<bool> Kept(
        int count,
        GroundTruth truth,
        IEnumerable<Applied> changes,
        IReadOnlyCollection<int>? replicas
    )
    {
        ReplicaSet? live = replicas is null ? null : new ReplicaSet(replicas);
        Dictionary<string, int> numbers = new(StringComparer.Ordinal);
        Dictionary<long, int> shown = [];
        Replacements replaced = new();
        HashSet<int> tails =
        [
            .. truth
                .Tails.Where(tail => live?.Contains(tail.Replica) != false)
                .SelectMany(tail => tail.Writes()),
        ];
        List<int> held = [];
        foreach (Applied change in changes)
        {
            int write = PlaceOf(change.Write, count);
            if (live is null || live.Contains(change.Replica))
            {
                ref int number = ref CollectionsMarshal.GetValueRefOrAddDefault(
                    numbers,
                    change.Key,
                    out bool isKnown
                );
                number = isKnown ? number : numbers.Count - 1;
                shown[((long)number << 32) | (uint)change.Replica] = write;
            }

            if (change.IsAcceptance && tails.Contains(change.Write))
            {
                held.Add(write);
            }

            if (change.IsAcceptance && change.Write != Applied.Nothing && change.Replaced != Applied.Nothing)
            {
                replaced.Add(write, PlaceOf(change.Replaced, count));
            }
        }

        // What is kept is a set that does not depend on the order in which the table gives its values.
        return Keep(shown.Values.Concat(held), replaced);
    }

    /// <summary>Writes that components make themselves, numbered below zero, come behind those of clients: a client's
    /// write that one of them replaced is not lost.</summary>
    private static int PlaceOf(int write, int count) =>
        write >= Applied.Nothing ? write : count + Applied.Nothing - 1 - write;

    /// <summary>Goes from the latest write to the earliest, so that the tables of a long run are read once.</summary>
    private static SpillingArray<bool> Keep(IEnumerable<int> final, Replacements replaced)
    {
        SpillingArray<bool> isKept = new(false);
        int latest = Applied.Nothing;
        foreach (int write in final.Where(write => write != Applied.Nothing))
        {
            isKept[write] = true;
            latest = Math.Max(latest, write);
        }

        Stack<int> open = [];
        for (int reached = latest; reached >= 0; reached--)
        {
            if (isKept[reached])
            {
                replaced.PushInto(open, reached);
            }

            while (open.TryPop(out int write))
            {
                bool isPassed = write > reached && !isKept[write];
                isKept[write] = true;
                if (isPassed)
                {
                    replaced.PushInto(open, write);
                }
            }
        }

        return isKept;
    }

    /// <summary>For each write, those that it took the place of: mostly one.</summary>
    private sealed class Replacements
    {
        private const int None = -1;

        private readonly SpillingArray<int> _last = new(None);
        private readonly SpillingArray<(int Replaced, int Before)> _links = new(default);
        private int _linkCount;

        public void Add(int write, int replaced)
        {
            _links[_linkCount] = (replaced, _last[write]);
            _last[write] = _linkCount++;
        }

        public void PushInto(Stack<int> open, int write)
        {
            int link = _last[write];
            while (link != None)
            {
                (int replaced, link) = _links[link];
                open.Push(replaced);
            }
        }
    }
}
