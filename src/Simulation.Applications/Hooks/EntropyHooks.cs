using System.Runtime.CompilerServices;
using Simulation.Applications.Threading;
using Simulation.Kernel.Tracing;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Derives random bytes, GUIDs and identity hash codes from the seed.</summary>
internal static unsafe class EntropyHooks
{
    private const string Cryptography = "System.Security.Cryptography";

    /// <summary>The bits of an object header that hold a lock, a hash code or the index of a sync block.</summary>
    private const int HeaderInUseMask = 0x1FFF_FFFF;

    /// <summary>The bits that mark the rest of an object header as a hash code.</summary>
    private const int HeaderHasHashCode = 0x0C00_0000;
    private const int HashCodeBits = 26;

    [Hook("Interop", "GetRandomBytes")]
    [Hook(Cryptography + ".RandomNumberGeneratorImplementation", "GetBytes(Byte*", Assembly = Cryptography)]
    private static void RandomBytes(byte* buffer, int length) =>
        SimThread.Current.Process.FillWithEntropy(new Span<byte>(buffer, length));

    [Hook("System.Guid", "NewGuid")]
    private static Guid RandomGuid()
    {
        Span<byte> bytes = stackalloc byte[16];
        SimThread.Current.Process.FillWithEntropy(bytes);

        // Version 4, and the variant of RFC 9562.
        bytes[7] = (byte)((bytes[7] & 0x0F) | 0x40);
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes);
    }

    /// <summary>Stores a hash code in an object header that is still empty, where the runtime then finds it.</summary>
    [Hook("System.Runtime.CompilerServices.RuntimeHelpers", "GetHashCode", RunsBefore = true)]
    private static void AssignHashCode(object? target)
    {
        if (target is null)
        {
            return;
        }

        fixed (byte* fields = &Unsafe.As<StrongBox<byte>>(target).Value)
        {
            int* header = (int*)(fields - sizeof(nint)) - 1;
            int bits = *header;
            if ((bits & HeaderInUseMask) == 0)
            {
                Interlocked.CompareExchange(ref *header, bits | HeaderHasHashCode | HashCodeOf(target), bits);
            }
        }
    }

    /// <summary>Returns a new hash code. A type outlives the run, so its code must not depend on the seed.</summary>
    private static int HashCodeOf(object target)
    {
        ulong bits =
            target is Type type && target.GetType().Name == "RuntimeType"
                ? new SplitMix(Trace.Hash(type.ToString())).Next()
                : SimThread.Current.Process.NextHashCode();
        return Math.Max(1, (int)(bits >> (64 - HashCodeBits)));
    }
}
