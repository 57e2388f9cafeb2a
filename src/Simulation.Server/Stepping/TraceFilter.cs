using System.Text;
using Simulation.Reports.Files;

namespace Simulation.Server.Stepping;

/// <summary>Keeps the records that mention a word in any case, and the replies to the requests among them.</summary>
/// <remarks>It must get the lines of a trace in their order.</remarks>
internal sealed class TraceFilter(string about)
{
    private readonly string _word = about[(about.IndexOf('=', StringComparison.Ordinal) + 1)..]
        .ToUpperInvariant();

    /// <summary>The senders of each operation's matching messages. Workloads reuse the numbers.</summary>
    private readonly Dictionary<long, HashSet<string>> _sendersByOperation = [];
    private char[] _text = [];

    public bool Keeps(ReadOnlySpan<byte> line)
    {
        _text = _text.Length < line.Length ? new char[2 * line.Length] : _text;
        ReadOnlySpan<char> text = _text.AsSpan(0, Encoding.UTF8.GetChars(line, _text));
        long? operation = TraceReader.OperationOf(line);
        HashSet<string>? senders = operation is { } known
            ? _sendersByOperation.GetValueOrDefault(known)
            : null;

        // This rules out most lines without parsing them.
        if (senders is null && !text.Contains(_word, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        TraceRecord record = TraceReader.Parse(0, line.ToArray());
        bool isInDetail = Mentions(record.Detail);
        if (isInDetail && operation is { } number && record.Target.Length > 0)
        {
            _sendersByOperation.TryAdd(number, []);
            _sendersByOperation[number].Add(record.Source);
        }

        return isInDetail
            || Mentions(record.Source)
            || Mentions(record.Target)
            || record.Kind.Equals(_word, StringComparison.OrdinalIgnoreCase)
            || senders?.Contains(record.Target.Length > 0 ? record.Target : record.Source) == true;
    }

    private bool Mentions(string field) => TraceFocus.Holds(field.ToUpperInvariant(), _word);
}
