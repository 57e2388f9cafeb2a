using System.Numerics;

namespace Simulation.Applications.Processes;

/// <summary>
/// The arrays that one process has returned to <see cref="System.Buffers.ArrayPool{T}.Shared"/>. Their contents stay
/// in the process, and code that uses an array after returning it fails in the same way in every run.
/// </summary>
internal sealed class ProcessArrays
{
    /// <summary>The length of the smallest pooled array. All lengths are powers of two.</summary>
    public const int LengthMin = 16;

    public const int LengthMax = 1 << 30;

    /// <summary>The number of arrays of one length that are kept.</summary>
    private const int CountMax = 32;

    /// <summary>For each shared pool, its arrays by the logarithm of their length.</summary>
    private readonly List<(object Pool, Type ArrayType, Stack<Array>?[] Buckets)> _pools = [];

    public Array Rent(object pool, int minimumLength)
    {
        int length = (int)BitOperations.RoundUpToPowerOf2((uint)Math.Max(LengthMin, minimumLength));
        return BucketOf(pool, length, out Type arrayType).TryPop(out Array? array)
            ? array
            : Array.CreateInstanceFromArrayType(arrayType, length);
    }

    public void Return(object pool, Array array)
    {
        if (BucketOf(pool, array.Length, out _) is { Count: < CountMax } bucket)
        {
            bucket.Push(array);
        }
    }

    private Stack<Array> BucketOf(object pool, int length, out Type arrayType)
    {
        int index = 0;
        while (index < _pools.Count && _pools[index].Pool != pool)
        {
            index++;
        }

        if (index == _pools.Count)
        {
            Type element = pool.GetType().GenericTypeArguments[0];
            _pools.Add((pool, element.MakeArrayType(), new Stack<Array>?[BitOperations.Log2(LengthMax) + 1]));
        }

        arrayType = _pools[index].ArrayType;
        return _pools[index].Buckets[BitOperations.Log2((uint)length)] ??= [];
    }
}
