using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace Simulation.Kernel.Archives;

/// <summary>
/// Writes numbers and texts one behind the other; the smaller a number, the fewer bytes, of seven bits each.
/// <see cref="PackedReader"/> reads them in the same order.
/// </summary>
public sealed class PackedWriter
{
    private const int SmallestLength = 64;

    /// <summary>What a number of 64 bits needs at most.</summary>
    private const int LongestNumber = 10;

    private byte[] _bytes = [];

    /// <summary>How many bytes were written.</summary>
    public int Length { get; private set; }

    /// <summary>What was written.</summary>
    public ReadOnlySpan<byte> Written => _bytes.AsSpan(0, Length);

    /// <summary>Begins anew, in the same memory.</summary>
    public void Clear() => Length = 0;

    /// <summary>Writes a number; one near 0 is short, whatever its sign.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Number(long number) => Count(unchecked((ulong)((number << 1) ^ (number >> 63))));

    /// <summary>Writes a number that is never negative.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Count(ulong number)
    {
        byte[] bytes = _bytes;
        int place = Length;
        if (number < 0x80 && (uint)place < (uint)bytes.Length)
        {
            bytes[place] = (byte)number;
            Length = place + 1;
            return;
        }

        WriteLong(number);
    }

    /// <summary>Writes a text, whatever its characters.</summary>
    public void Text(string text)
    {
        int start = Length;
        Count((ulong)text.Length << 1);
        Reserve(text.Length * sizeof(char));
        Span<byte> free = _bytes.AsSpan(Length, text.Length);
        int all = 0;
        for (int place = 0; place < free.Length; place++)
        {
            all |= text[place];
            free[place] = unchecked((byte)text[place]);
        }

        if (all < 0x80)
        {
            Length += text.Length;
            return;
        }

        // Not as UTF-8, which cannot tell of half a surrogate pair that somebody wrote.
        _bytes[start] |= 1;
        MemoryMarshal.AsBytes(text.AsSpan()).CopyTo(_bytes.AsSpan(Length));
        Length += text.Length * sizeof(char);
    }

    /// <summary>Writes bytes behind their number.</summary>
    public void Bytes(ReadOnlySpan<byte> bytes)
    {
        Count((ulong)bytes.Length);
        Reserve(bytes.Length);
        bytes.CopyTo(_bytes.AsSpan(Length));
        Length += bytes.Length;
    }

    private void WriteLong(ulong number)
    {
        unchecked
        {
            Reserve(LongestNumber);
            byte[] bytes = _bytes;
            int place = Length;
            while (number >= 0x80)
            {
                bytes[place++] = (byte)(number | 0x80);
                number >>= 7;
            }

            bytes[place++] = (byte)number;
            Length = place;
        }
    }

    private void Reserve(int length)
    {
        if (_bytes.Length - Length < length)
        {
            Array.Resize(ref _bytes, Math.Max(SmallestLength, Math.Max(_bytes.Length * 2, Length + length)));
        }
    }
}

/// <summary>Reads what a <see cref="PackedWriter"/> wrote, in the same order.</summary>
public ref struct PackedReader(ReadOnlySpan<byte> bytes)
{
    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private int _place;

    /// <summary>Reads a number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Number()
    {
        ulong number = Count();
        return unchecked((long)(number >> 1) ^ -(long)(number & 1));
    }

    /// <summary>Reads a number that is never negative.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong Count()
    {
        unchecked
        {
            int place = _place;
            ulong part = _bytes[place++];
            ulong number = part & 0x7F;
            for (int shift = 7; part >= 0x80; shift += 7)
            {
                part = _bytes[place++];
                number |= (part & 0x7F) << shift;
            }

            _place = place;
            return number;
        }
    }

    /// <summary>Reads bytes.</summary>
    public ReadOnlySpan<byte> Bytes()
    {
        int length = (int)Count();
        _place += length;
        return _bytes.Slice(_place - length, length);
    }

    /// <summary>Reads a text.</summary>
    public string Text()
    {
        ulong head = Count();
        int length = (int)(head >> 1);
        bool isAscii = (head & 1) == 0;
        ReadOnlySpan<byte> text = _bytes.Slice(_place, isAscii ? length : length * sizeof(char));
        _place += text.Length;
        return isAscii ? Encoding.ASCII.GetString(text) : new string(MemoryMarshal.Cast<byte, char>(text));
    }
}
