namespace Simulation.Histories.Reading;

/// <summary>
/// Detects Jepsen's independent-key histories, whose values are <c>[key value]</c> pairs, and splits the
/// pairs. In such a history, every read is invoked with <c>[key nil]</c> and every other operation also has a
/// pair.
/// </summary>
internal sealed class IndependentKeys
{
    private bool _isCandidate = true;
    private bool _hasReads;

    /// <summary>The number of leading operations whose value was a pair.</summary>
    private int _leadingPairCount;

    /// <summary>
    /// Whether every operation's value so far was a [key value] pair, and at least one was a read.
    /// </summary>
    public bool IsDetected => _isCandidate && _hasReads;

    /// <summary>The first completion whose pair has another key than its invocation's.</summary>
    public HistoryProblem? Contradiction { get; private set; }

    /// <summary>Notes a completion that would be a <see cref="Contradiction"/>.</summary>
    public void CompareKeys(OperationFields invoked, in HistoryEvent e, int invokedLine)
    {
        if (_isCandidate && e.Type == "ok" && e.Value.Items is [Value key, _] && NameOf(key) != invoked.Key)
        {
            Contradiction ??= new(
                e.Line,
                e.Column,
                $"process {invoked.Process} completes an operation on key {NameOf(key)}, but line {invokedLine} "
                    + $"invoked it on key {invoked.Key}"
            );
        }
    }

    /// <summary>
    /// Returns an invocation's key. A key taken from a pair is provisional until the whole file is read.
    /// </summary>
    public string? KeyOf(in HistoryEvent e, int index)
    {
        if (!_isCandidate)
        {
            return e.Key;
        }

        bool isRead = e.Function is Functions.Read;
        ReadOnlySpan<Value> pair = e.Value.Items;
        _isCandidate =
            e.Key is null
            && pair.Length == 2
            && e.Function != Functions.Transaction
            && (!isRead || pair[1].IsNil)
            && (e.Function != Functions.Cas || pair[1].Items.Length == 2);
        if (!_isCandidate)
        {
            return e.Key;
        }

        _hasReads |= isRead;
        _leadingPairCount = index + 1;
        return NameOf(pair[0]);
    }

    /// <summary>
    /// Unwraps an operation's pairs in an independent-key history. Otherwise removes its provisional key.
    /// </summary>
    public OperationFields Unwrap(OperationFields one, int index, bool isKeyed)
    {
        if (isKeyed)
        {
            one.Argument = ValueOf(one.Argument);
            one.Result = ValueOf(one.Result);
        }
        else if (index < _leadingPairCount)
        {
            one.Key = null;
        }

        return one;
    }

    private static Value ValueOf(Value pair) => pair.Items.Length == 2 ? pair.Items[1] : pair;

    private static string NameOf(Value key) => key.AsText ?? key.ToString();
}
