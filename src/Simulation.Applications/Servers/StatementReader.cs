using System.Buffers.Binary;
using System.Text;

namespace Simulation.Applications.Servers;

/// <summary>Collects the SQL statements of the current transaction on one connection to PostgreSQL.</summary>
/// <remarks>See https://www.postgresql.org/docs/current/protocol-message-formats.html.</remarks>
internal sealed class StatementReader
{
    private const int StatementsMax = 32;
    private const int HeadBytes = 512;

    private readonly Dictionary<string, string> _preparedByName = new(StringComparer.Ordinal);
    private readonly List<string> _statements = [];
    private readonly byte[] _head = new byte[HeadBytes];

    /// <summary>The number of bytes of the current message that have arrived.</summary>
    private long _count;
    private bool _isIdle;

    /// <summary>The first distinct statements since the server was last outside a transaction.</summary>
    public IReadOnlyList<string> Statements => _statements;

    /// <summary>Looks for a ReadyForQuery message with the status idle.</summary>
    public void OnOutput(ReadOnlySpan<byte> bytes) =>
        _isIdle = bytes.IsEmpty ? _isIdle : bytes.EndsWith("Z\0\0\0\u0005I"u8);

    public void OnInput(ReadOnlySpan<byte> bytes)
    {
        if (_isIdle)
        {
            _isIdle = false;
            _statements.Clear();
        }

        foreach (byte value in bytes)
        {
            if (_count < HeadBytes)
            {
                _head[_count] = value;
            }

            // The messages of the startup have no type, so they begin with the high byte of their length.
            int typeBytes = _head[0] == 0 ? 0 : 1;
            if (
                ++_count > 4
                && _count - typeBytes >= BinaryPrimitives.ReadInt32BigEndian(_head.AsSpan(typeBytes))
            )
            {
                Read((char)_head[0], _head.AsSpan(5..(int)Math.Min(_count, HeadBytes)));
                _count = 0;
            }
        }
    }

    private void Read(char type, ReadOnlySpan<byte> body)
    {
        if (type is not ('Q' or 'P' or 'B'))
        {
            return;
        }

        string[] fields = Encoding.UTF8.GetString(body).Split('\0', 3);
        string second = fields.ElementAtOrDefault(1) ?? "";
        if (type == 'P')
        {
            _preparedByName[fields[0]] = second;
        }
        else if (
            (type == 'Q' ? fields[0] : _preparedByName.GetValueOrDefault(second)) is { } text
            && _statements.Count < StatementsMax
            && !_statements.Contains(text)
        )
        {
            _statements.Add(text);
        }
    }
}
