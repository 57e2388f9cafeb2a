using Simulation.Histories;
using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Durability;

/// <summary>
/// Finds <see cref="LostWrites"/> one operation at a time, for a caller that scans the history.
/// </summary>
/// <param name="count">The number of operations in the whole history.</param>
/// <param name="truth">The writes that each replica applied.</param>
/// <param name="replicas">The replicas that are live at the end, or null for all replicas.</param>
/// <param name="startedAgain">The replicas that are live after the settling phase, or null to use
/// <paramref name="replicas"/>.</param>
internal sealed class WriteFates(
    int count,
    GroundTruth truth,
    IReadOnlyCollection<int>? replicas,
    IReadOnlyCollection<int>? startedAgain
)
{
    private readonly ReplicaSet? _survivingReplicas = (
        truth.HasAftermath ? startedAgain ?? replicas : replicas
    )
        is { } live
        ? new ReplicaSet(live)
        : null;
    private readonly List<Operation> _lostWrites = [];
    private SpillingArray<bool>? _isKept;

    /// <summary>The number of acknowledged writes added so far.</summary>
    public int Acknowledged { get; private set; }

    /// <summary>The acknowledged writes added so far that did not survive.</summary>
    public IReadOnlyList<Operation> Lost => _lostWrites;

    /// <summary>
    /// The times at which callers sent writes and stopped waiting for them. Without them, a write is in flight
    /// only inside the store.
    /// </summary>
    public IEnumerable<(int Write, SimTime Time)> Calls { get; init; } = [];

    /// <summary>The store's conflicts, or null to treat every acceptance as an ordered displacement.</summary>
    public IReadOnlyList<ConflictEntry>? Conflicts { get; init; } = truth.Conflicts;

    private DisplacementChains? Chains =>
        field ??= Conflicts is null ? null : new DisplacementChains(Conflicts, Calls, Survivors, IndexOf);

    private IEnumerable<int> Survivors =>
        Final
            .Where(IsOnSurvivor)
            .Select(shown => shown.Write)
            .Concat(truth.Buffered.Where(write => write != Applied.Nothing));

    private HashSet<int> PartlyLost =>
        field ??= truth.HasIndependentShards ? FindWritesLostOnAnyKey() : FindWritesToLostKeys();

    private IReadOnlyList<Shown> Final => field ??= truth.Log.ShownAfter(truth.Log.Count);

    /// <summary>Returns the <see cref="Calls"/> of a history, or none for null.</summary>
    public static IEnumerable<(int Write, SimTime Time)> CallsOf(History? history)
    {
        foreach (Operation write in history?.Lend().Where(one => !one.OnlyReads) ?? [])
        {
            yield return (write.Index, write.Invoked);
            yield return (write.Index, write.Completed ?? SimTime.MaxValue);
        }
    }

    /// <summary>Checks the next operation. The caller may reuse the instance afterwards.</summary>
    public void Add(Operation operation)
    {
        if (operation is { Outcome: Outcome.Succeeded, OnlyReads: false })
        {
            Acknowledged++;
            if (!IsKept(operation))
            {
                _lostWrites.Add(operation.Keep());
            }
        }
    }

    /// <summary>Returns whether a write survived. A transaction must have survived on every shard.</summary>
    public bool IsKept(Operation write) =>
        HasOrderedChain(write.Index)
        && !(
            (write.Function == Functions.Transaction || truth.HasIndependentShards)
            && PartlyLost.Contains(write.Index)
        );

    /// <summary>Returns whether the write with a number survived on every key that it changed.</summary>
    /// <param name="write">The index of a client's operation, or the negative id of a component's call.</param>
    public bool Survives(int write) => HasOrderedChain(write) && !PartlyLost.Contains(write);

    /// <summary>Returns the final state of the write with a number.</summary>
    public WriteFate FateOf(int write) =>
        Chains?.FateOf(write) is { } fate and not WriteFate.Kept ? fate
        : Survives(write) ? WriteFate.Kept
        : WriteFate.Erased;

    private bool HasOrderedChain(int write) =>
        Chains is { } chains
            ? chains.FateOf(write) == WriteFate.Kept
            : (_isKept ??= FindSurvivingWrites())[IndexOf(write)];

    /// <summary>Marks the writes in the survivors' final state, and the writes that those replaced.</summary>
    private SpillingArray<bool> FindSurvivingWrites()
    {
        Replacements replacements = new();
        if (truth.Merged is { } merged)
        {
            return MarkSurviving(
                FindMergedWrites(merged).Concat(truth.Buffered.Select(IndexOf)),
                replacements
            );
        }

        foreach ((int write, int replaced) in truth.Log.Replacements(truth.Log.Count))
        {
            replacements.Add(IndexOf(write), IndexOf(replaced));
        }

        return MarkSurviving(Survivors.Select(IndexOf), replacements);
    }

    /// <summary>Returns the indexes of the writes that a survivor has merged and not lost again.</summary>
    private IEnumerable<int> FindMergedWrites(GroundTruth merged)
    {
        SpillingArray<int> copies = new(0);
        int latest = Applied.Nothing;
        foreach (Applied change in merged.Log.Between(0, merged.Log.Count))
        {
            int write = IndexOf(change.IsAcceptance ? change.Write : change.Replaced);
            if (write != Applied.Nothing && _survivingReplicas?.Contains(change.Replica) != false)
            {
                copies[write] += change.IsAcceptance ? 1 : -1;
                latest = Math.Max(latest, write);
            }
        }

        return Enumerable.Range(0, latest + 1).Where(write => copies[write] > 0);
    }

    /// <summary>Returns the writes to keys of which no survivor has any version.</summary>
    private HashSet<int> FindWritesToLostKeys()
    {
        var keys = Final.Select(shown => shown.Key).ToHashSet(StringComparer.Ordinal);
        keys.ExceptWith(Final.Where(IsOnSurvivor).Select(shown => shown.Key));
        return keys.Count == 0
            ? []
            :
            [
                .. truth
                    .Log.Between(0, truth.Log.Count)
                    .Where(change => keys.Contains(change.Key))
                    .Select(change => change.Write),
            ];
    }

    /// <summary>Returns the accepted writes that a key's surviving versions do not descend from.</summary>
    private HashSet<int> FindWritesLostOnAnyKey()
    {
        ILookup<(string Key, int Write), int> replaced = truth
            .Log.Between(0, truth.Log.Count)
            .Where(change => change.IsAcceptance)
            .ToLookup(change => (change.Key, change.Write), change => change.Replaced);
        HashSet<(string, int)> kept = [];
        Stack<(string Key, int Write)> pending = new(
            Final.Where(IsOnSurvivor).Select(shown => (shown.Key, shown.Write))
        );
        while (pending.TryPop(out (string Key, int Write) version))
        {
            foreach (int earlier in kept.Add(version) ? replaced[version] : [])
            {
                pending.Push((version.Key, earlier));
            }
        }

        return
        [
            .. replaced
                .Select(version => version.Key)
                .Concat(truth.AcceptedByFormerOwners)
                .Where(version => !kept.Contains(version))
                .Select(version => version.Write),
        ];
    }

    private bool IsOnSurvivor(Shown shown) =>
        shown.Write != Applied.Nothing
        && truth.CurrentOwnersOf?.Invoke(shown.Key).Contains(shown.Replica) != false
        && (
            _survivingReplicas?.Contains(shown.Replica) != false
            || truth.SurvivingStorage.Contains(shown.Replica)
        );

    /// <summary>
    /// Returns a write's index in the tables. The writes of components follow those of clients, so that a client's
    /// write that one of them replaced is not lost. Their calls count down from -1 and their transactions count up from
    /// <see cref="int.MinValue"/>; the two kinds alternate.
    /// </summary>
    private int IndexOf(int write) =>
        write >= Applied.Nothing ? write
        : write > int.MinValue / 2 ? count + 2 * (Applied.Nothing - 1 - write)
        : count + 2 * (write - int.MinValue) + 1;

    /// <summary>
    /// Marks the surviving writes from last to first, so that spilled tables are read only once.
    /// </summary>
    private static SpillingArray<bool> MarkSurviving(IEnumerable<int> final, Replacements replaced)
    {
        SpillingArray<bool> isKept = new(false);
        int latest = Applied.Nothing;
        foreach (int write in final.Where(write => write != Applied.Nothing))
        {
            isKept[write] = true;
            latest = Math.Max(latest, write);
        }

        Stack<int> pending = [];
        for (int reached = latest; reached >= 0; reached--)
        {
            if (isKept[reached])
            {
                replaced.PushInto(pending, reached);
            }

            while (pending.TryPop(out int write))
            {
                bool isPassed = write > reached && !isKept[write];
                isKept[write] = true;
                if (isPassed)
                {
                    replaced.PushInto(pending, write);
                }
            }
        }

        return isKept;
    }

    /// <summary>Maps each write to the writes that it replaced. There is usually only one.</summary>
    private sealed class Replacements
    {
        private static readonly Link NoLink = new(Applied.Nothing, -1);

        private readonly SpillingArray<Link> _lastLinkByWrite = new(NoLink);
        private readonly SpillingArray<Link> _earlierLinks = new(NoLink);
        private int _earlierLinkCount;

        public void Add(int write, int replaced)
        {
            ref Link last = ref _lastLinkByWrite[write];
            if (last == NoLink)
            {
                last = NoLink with { Replaced = replaced };
                return;
            }

            _earlierLinks[_earlierLinkCount] = last;
            last = new Link(replaced, _earlierLinkCount++);
        }

        public void PushInto(Stack<int> pending, int write)
        {
            for (
                Link link = _lastLinkByWrite[write];
                link != NoLink;
                link = link.Earlier < 0 ? NoLink : _earlierLinks[link.Earlier]
            )
            {
                pending.Push(link.Replaced);
            }
        }

        private readonly record struct Link(int Replaced, int Earlier);
    }
}
