using System.Reflection;
using System.Runtime.CompilerServices;

namespace Simulation.Kernel.Tracing;

/// <summary>The type of a message as a number that is equal in every process.</summary>
internal sealed class MessageCodes
{
    private const int RecentBits = 8;

    private readonly Dictionary<Type, ulong> _all = [];

    /// <summary>By the address of the type, which only decides how fast its number is found.</summary>
    private readonly (nint Type, ulong Code)[] _recent = new (nint, ulong)[1 << RecentBits];

    /// <summary>The number of a message's type.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong Of(object message)
    {
        nint type = message.GetType().TypeHandle.Value;
        ref (nint Type, ulong Code) recent = ref _recent[
            unchecked((int)(((ulong)type * 0x9E3779B97F4A7C15) >> (64 - RecentBits)))
        ];
        if (recent.Type != type)
        {
            recent = (type, Find(message.GetType()));
        }

        return recent.Code;
    }

    private ulong Find(Type type)
    {
        if (!_all.TryGetValue(type, out ulong code))
        {
            code = Trace.Hash(type.GetCustomAttribute<TraceNameAttribute>()?.FullName ?? type.FullName!);
            _all.Add(type, code);
        }

        return code;
    }
}
