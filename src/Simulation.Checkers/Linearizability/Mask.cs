using System.Numerics;
using System.Runtime.CompilerServices;

namespace Simulation.Checkers.Linearizability;

/// <summary>A fixed-size bit set.</summary>
internal interface IMask<TMask>
    where TMask : struct, IMask<TMask>
{
    bool IsEmpty { get; }

    /// <summary>The lowest set bit. The mask must not be empty.</summary>
    int LowestSetBit { get; }

    ulong Hash { get; }

    bool Has(int bit);

    TMask With(int bit);

    TMask Without(int bit);

    TMask And(in TMask other);

    TMask Or(in TMask other);

    TMask Except(in TMask other);

    bool Same(in TMask other);
}

/// <summary>A bit set with 128 bits.</summary>
internal readonly struct NarrowMask(ulong low, ulong high) : IMask<NarrowMask>
{
    private readonly ulong _lowBits = low;
    private readonly ulong _highBits = high;

    public static int Capacity => 128;

    public bool IsEmpty => (_lowBits | _highBits) == 0;

    public int LowestSetBit =>
        _lowBits != 0
            ? BitOperations.TrailingZeroCount(_lowBits)
            : 64 + BitOperations.TrailingZeroCount(_highBits);

    public ulong Hash =>
        unchecked(
            (_lowBits * 0x9E3779B97F4A7C15UL) ^ BitOperations.RotateLeft(_highBits * 0xC2B2AE3D27D4EB4FUL, 29)
        );

    public bool Has(int bit) => ((bit < 64 ? _lowBits >> bit : _highBits >> (bit - 64)) & 1) != 0;

    public NarrowMask With(int bit) =>
        bit < 64 ? new(_lowBits | 1UL << bit, _highBits) : new(_lowBits, _highBits | 1UL << (bit - 64));

    public NarrowMask Without(int bit) =>
        bit < 64 ? new(_lowBits & ~(1UL << bit), _highBits) : new(_lowBits, _highBits & ~(1UL << (bit - 64)));

    public NarrowMask And(in NarrowMask other) => new(_lowBits & other._lowBits, _highBits & other._highBits);

    public NarrowMask Or(in NarrowMask other) => new(_lowBits | other._lowBits, _highBits | other._highBits);

    public NarrowMask Except(in NarrowMask other) =>
        new(_lowBits & ~other._lowBits, _highBits & ~other._highBits);

    public bool Same(in NarrowMask other) => _lowBits == other._lowBits && _highBits == other._highBits;
}

/// <summary>
/// A bit set with 1,024 bits, for histories that need more slots than <see cref="NarrowMask"/> has.
/// </summary>
internal struct WideMask : IMask<WideMask>
{
    private const int WordCount = 16;
    private Buffer _words;

    public static int Capacity => 64 * WordCount;

    public readonly bool IsEmpty => Same(default);

    public readonly int LowestSetBit
    {
        get
        {
            int word = 0;
            while (_words[word] == 0)
            {
                word++;
            }

            return 64 * word + BitOperations.TrailingZeroCount(_words[word]);
        }
    }

    public readonly ulong Hash
    {
        get
        {
            ulong hash = 0;
            for (int i = 0; i < WordCount; i++)
            {
                hash = unchecked((BitOperations.RotateLeft(hash, 23) ^ _words[i]) * 0x9E3779B97F4A7C15UL);
            }

            return hash;
        }
    }

    public readonly bool Has(int bit) => (_words[bit >> 6] >> (bit & 63) & 1) != 0;

    public readonly WideMask With(int bit)
    {
        WideMask result = this;
        result._words[bit >> 6] |= 1UL << (bit & 63);
        return result;
    }

    public readonly WideMask Without(int bit)
    {
        WideMask result = this;
        result._words[bit >> 6] &= ~(1UL << (bit & 63));
        return result;
    }

    public readonly WideMask And(in WideMask other)
    {
        WideMask result = this;
        for (int i = 0; i < WordCount; i++)
        {
            result._words[i] &= other._words[i];
        }

        return result;
    }

    public readonly WideMask Or(in WideMask other)
    {
        WideMask result = this;
        for (int i = 0; i < WordCount; i++)
        {
            result._words[i] |= other._words[i];
        }

        return result;
    }

    public readonly WideMask Except(in WideMask other)
    {
        WideMask result = this;
        for (int i = 0; i < WordCount; i++)
        {
            result._words[i] &= ~other._words[i];
        }

        return result;
    }

    public readonly bool Same(in WideMask other)
    {
        for (int i = 0; i < WordCount; i++)
        {
            if (_words[i] != other._words[i])
            {
                return false;
            }
        }

        return true;
    }

    [InlineArray(WordCount)]
    private struct Buffer
    {
        private ulong _firstWord;
    }
}
