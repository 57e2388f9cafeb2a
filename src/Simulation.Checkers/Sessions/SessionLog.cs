using Simulation.Checkers.Causal;
using Simulation.Histories;

namespace Simulation.Checkers.Sessions;

/// <summary>
/// The reads and writes of a register history, called steps, with each read matched to the write that it
/// observed. A compare-and-set is a read followed by a write. An indeterminate write is included only if it
/// was read. It follows its session's earlier steps but precedes none, because it may take effect at any
/// later time.
/// </summary>
internal sealed class SessionLog
{
    /// <summary>The source of a read that returned the initial value.</summary>
    public const int InitialWrite = -1;

    /// <summary>Marks a missing step, or the source of a write.</summary>
    public const int NoStep = -2;

    /// <summary>The operation of each step. A compare-and-set has two consecutive steps.</summary>
    public required Operation[] Operations { get; init; }

    /// <summary>The session of each step. Sessions are numbered in order of first appearance.</summary>
    public required int[] Sessions { get; init; }

    /// <summary>The key of each step. Keys are numbered in order of first appearance.</summary>
    public required int[] Keys { get; init; }

    /// <summary>The value that each step read or wrote.</summary>
    public required Value[] Values { get; init; }

    /// <summary>
    /// The write that each read observed, or <see cref="InitialWrite"/>. The entry for a write is
    /// <see cref="NoStep"/>.
    /// </summary>
    public required int[] SourceWrites { get; init; }

    /// <summary>The previous completed step in each step's session, or <see cref="NoStep"/>.</summary>
    public required int[] PreviousStep { get; init; }

    /// <summary>The previous read in each step's session, or <see cref="NoStep"/>.</summary>
    public required int[] PreviousRead { get; init; }

    /// <summary>The previous completed write in each step's session, or <see cref="NoStep"/>.</summary>
    public required int[] PreviousWrite { get; init; }

    /// <summary>The steps of each session, in order.</summary>
    public required IReadOnlyList<IReadOnlyList<int>> StepsBySession { get; init; }

    public required int KeyCount { get; init; }

    /// <summary>Whether the two steps of a compare-and-set are atomic.</summary>
    public bool IsCasAtomic { get; init; } = true;

    /// <summary>The number of steps.</summary>
    public int Count => Operations.Length;

    public int SessionCount => StepsBySession.Count;

    /// <summary>The order that all checks of this log start from, or null if the causal order has a cycle.</summary>
    public CandidateOrder? CandidateOrder => field ??= CandidateOrder.Of(this, null, out _);

    /// <summary>
    /// Returns the reads whose result a session received. The read of an indeterminate compare-and-set is not ordered
    /// with the session's later steps.
    /// </summary>
    public int[] CompletedReadsOf(int session) =>
        [.. StepsBySession[session].Where(step => !IsWrite(step) && !IsIndeterminate(step))];

    public bool IsWrite(int step) => SourceWrites[step] == NoStep;

    /// <summary>Returns whether a step's operation has an unknown outcome.</summary>
    public bool IsIndeterminate(int step) => Operations[step].CompletedOrder == int.MaxValue;

    /// <summary>
    /// Returns whether a step is the write of a compare-and-set. Its read is the previous step.
    /// </summary>
    public bool IsCasWrite(int step) =>
        step > 0 && IsWrite(step) && ReferenceEquals(Operations[step], Operations[step - 1]);

    /// <summary>Returns whether a step is the write of a compare-and-set that must be atomic.</summary>
    public bool IsAtomicCasWrite(int step) => IsCasAtomic && IsCasWrite(step);

    /// <summary>
    /// Returns a copy in which each session is split into one for its writes and one for its reads.
    /// </summary>
    public SessionLog SplitReadsFromWrites()
    {
        int[] sessions = new int[Count];
        int[] before = new int[Count];
        int[] none = new int[Count];
        Array.Fill(none, NoStep);
        List<int>[] bySession = [.. Enumerable.Range(0, 2 * SessionCount).Select(_ => new List<int>())];
        for (int step = 0; step < Count; step++)
        {
            sessions[step] = (2 * Sessions[step]) + (IsWrite(step) ? 0 : 1);
            before[step] = IsWrite(step) ? PreviousWrite[step] : PreviousRead[step];
            bySession[sessions[step]].Add(step);
        }

        return new SessionLog
        {
            Operations = Operations,
            Sessions = sessions,
            Keys = Keys,
            Values = Values,
            SourceWrites = SourceWrites,
            PreviousStep = before,
            PreviousRead = [.. before.Select((earlier, step) => IsWrite(step) ? NoStep : earlier)],
            PreviousWrite = [.. before.Select((earlier, step) => IsWrite(step) ? earlier : NoStep)],
            StepsBySession = bySession,
            KeyCount = KeyCount,
            IsCasAtomic = false,
        };
    }
}
