using System.Numerics;
using System.Runtime.CompilerServices;

namespace Simulation.Kernel.Randomness;

/// <summary>
/// A deterministic random number generator. The same seed and stream name give the same numbers in every
/// process and on every machine.
/// </summary>
/// <remarks>
/// Source: Blackman and Vigna, "Scrambled Linear Pseudorandom Number Generators", 2021. This is xoshiro256**,
/// seeded with splitmix64.
/// </remarks>
public sealed class RandomStream
{
    /// <summary>The approximate size of the generator's state, for prefetching.</summary>
    internal const int SizeBytes = 48;

    private readonly ulong _seed;
    private ulong _state0;
    private ulong _state1;
    private ulong _state2;
    private ulong _state3;

    /// <summary>Creates a stream from a seed.</summary>
    public RandomStream(ulong seed)
    {
        _seed = seed;
        _state0 = SplitMix(ref seed);
        _state1 = SplitMix(ref seed);
        _state2 = SplitMix(ref seed);
        _state3 = SplitMix(ref seed);
    }

    /// <summary>The position in the stream. Setting an earlier value repeats the draws since then.</summary>
    internal (ulong, ulong, ulong, ulong) State
    {
        get => (_state0, _state1, _state2, _state3);
        set => (_state0, _state1, _state2, _state3) = value;
    }

    /// <summary>
    /// Creates an independent named stream. It depends only on this stream's seed and the name, so drawing
    /// more numbers from one stream does not affect any other.
    /// </summary>
    public RandomStream Split(string purpose)
    {
        ulong hash = 0xCBF29CE484222325;
        foreach (char letter in purpose)
        {
            hash = unchecked((hash ^ letter) * 0x100000001B3);
        }

        ulong mixed = _seed;
        return new RandomStream(SplitMix(ref mixed) ^ hash);
    }

    /// <summary>Returns 64 uniformly random bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong NextBits()
    {
        unchecked
        {
            ulong result = BitOperations.RotateLeft(_state1 * 5, 7) * 9;
            ulong shifted = _state1 << 17;
            _state2 ^= _state0;
            _state3 ^= _state1;
            _state1 ^= _state2;
            _state0 ^= _state3;
            _state2 ^= shifted;
            _state3 = BitOperations.RotateLeft(_state3, 45);
            return result;
        }
    }

    /// <summary>Returns a uniform integer from 0 to <paramref name="bound"/> - 1. The bound must be positive.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long NextBelow(long bound)
    {
        Invariant.That(bound > 0);
        return (long)Math.BigMul(NextBits(), (ulong)bound, out _);
    }

    /// <summary>Returns a uniform integer from 0 to <paramref name="bound"/> - 1. The bound must be positive.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int NextBelow(int bound) => (int)NextBelow((long)bound);

    /// <summary>Returns a uniform number in the open interval (0, 1), with 53 random bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double NextUnit() => ((NextBits() >> 11) + 0.5) * (1.0 / (1UL << 53));

    private static ulong SplitMix(ref ulong state)
    {
        unchecked
        {
            ulong z = state += 0x9E3779B97F4A7C15;
            z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9;
            z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
            return z ^ (z >> 31);
        }
    }
}
