using System.Reflection;
using System.Runtime.CompilerServices;

namespace Simulation.Runtime;

/// <summary>
/// Accesses the class that the patcher adds to the core library. It holds a function pointer for each hook, and a
/// flag for each thread that turns the hooks on. Threads without the flag see the unmodified framework.
/// </summary>
internal static class HookTable
{
    public const string Namespace = "Simlab";
    public const string TypeName = "HookTable";
    public const string FlagName = "IsEnabled";

    /// <summary>The name of the class with a process's copies of static fields, and of its field here.</summary>
    public const string FieldsName = "ProcessFields";

    private const string QualifiedName = $"{Namespace}.{TypeName}, {HookAttribute.CoreLibrary}";

    private static readonly Type? Table = typeof(object).Assembly.GetType($"{Namespace}.{TypeName}");

    /// <summary>Whether this process runs on a patched runtime.</summary>
    public static bool IsPresent => Table is not null;

    /// <summary>Whether the hooks are on for the current thread. Requires a patched runtime.</summary>
    public static ref bool IsEnabled => ref Flag(null);

    /// <summary>The copies of static fields that the current thread uses while its hooks are on.</summary>
    public static ref object ProcessFields => ref Fields(null);

    /// <summary>Returns a new value for <see cref="ProcessFields"/>. Its fields are named as the originals.</summary>
    public static object CreateProcessFields() =>
        RuntimeHelpers.GetUninitializedObject(typeof(object).Assembly.GetType($"{Namespace}.{FieldsName}")!);

    /// <summary>Returns the name of the field that holds a hook's function pointer.</summary>
    public static string SlotOf(MethodInfo entryPoint) =>
        $"{entryPoint.DeclaringType!.Name}_{entryPoint.Name}";

    /// <summary>Stores the function pointers. Call this once, before any thread turns the hooks on.</summary>
    public static void Install(HookSet hooks)
    {
        foreach (MethodInfo entryPoint in hooks.EntryPoints)
        {
            FieldInfo slot = Table?.GetField(SlotOf(entryPoint))
                ?? throw new RuntimeSetupException(
                    "this process cannot run applications, because it was not started on the instrumented "
                        + "runtime of this version of simlab"
                );
            slot.SetValue(null, entryPoint.MethodHandle.GetFunctionPointer());
        }
    }

    /// <summary>Turns the hooks off for the current thread until the result is disposed.</summary>
    public static Suspension Suspend()
    {
        if (!IsPresent || !IsEnabled)
        {
            return default;
        }

        IsEnabled = false;
        return new Suspension(wasEnabled: true);
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = FlagName)]
    private static extern ref bool Flag([UnsafeAccessorType(QualifiedName)] object? table);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = FieldsName)]
    private static extern ref object Fields([UnsafeAccessorType(QualifiedName)] object? table);

    /// <summary>Turns the hooks back on when disposed, if they were on before.</summary>
    internal readonly struct Suspension(bool wasEnabled) : IDisposable
    {
        public void Dispose()
        {
            if (wasEnabled)
            {
                IsEnabled = true;
            }
        }
    }
}
