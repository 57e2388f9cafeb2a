using System.Runtime.InteropServices;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>
/// Makes OpenSSL take its random bytes from the seed on application threads. Keys and signatures then repeat, and so
/// do the lengths of TLS records with an ECDSA signature.
/// </summary>
internal static unsafe class OpenSslEntropy
{
    /// <summary>The libraries that .NET looks for, in its order.</summary>
    private static readonly string[] Libraries = ["libssl.so.3", "libssl.so.1.1"];

    private static delegate* unmanaged<byte*, int, int> _realBytes;

    /// <summary>Replaces the generator of this OS process. Does nothing where .NET does not use OpenSSL.</summary>
    public static void Install()
    {
        nint library = 0;
        if (
            !OperatingSystem.IsLinux()
            || !Array.Exists(Libraries, name => NativeLibrary.TryLoad(name, out library))
            || !NativeLibrary.TryGetExport(library, "RAND_OpenSSL", out nint getDefault)
            || !NativeLibrary.TryGetExport(library, "RAND_set_rand_method", out nint set)
        )
        {
            return;
        }

        var generator = (Generator*)NativeMemory.Alloc((nuint)sizeof(Generator));
        *generator = *((delegate* unmanaged<Generator*>)getDefault)();
        _realBytes = generator->Bytes;
        generator->Bytes = generator->PseudoRandomBytes = &Bytes;
        _ = ((delegate* unmanaged<Generator*, int>)set)(generator);
    }

    [UnmanagedCallersOnly]
    private static int Bytes(byte* buffer, int length)
    {
        if (!HookTable.IsEnabled)
        {
            return _realBytes(buffer, length);
        }

        SimThread.Current.Process.FillWithEntropy(new Span<byte>(buffer, length));
        return 1;
    }

    /// <summary>The structure <c>RAND_METHOD</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Generator
    {
        public nint Seed;
        public delegate* unmanaged<byte*, int, int> Bytes;
        public nint Cleanup;
        public nint Add;
        public delegate* unmanaged<byte*, int, int> PseudoRandomBytes;
        public nint Status;
    }
}
