using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Makes an application's own load context take the place of the default one.</summary>
internal static class AssemblyHooks
{
    private const string ContextType = "System.Runtime.Loader.AssemblyLoadContext";

    private static ApplicationLoadContext Own => ApplicationProcess.Current.Environment.LoadContext!;

    [Hook("System.Reflection.Assembly", "GetEntryAssembly", When = nameof(RunsAssembly))]
    private static Assembly EntryAssembly() => Own.EntryAssembly;

    /// <summary>Makes the framework resolve assembly names in the application's context.</summary>
    [Hook(ContextType, "get_CurrentContextualReflectionContext", When = nameof(RunsAssembly))]
    private static AssemblyLoadContext ReflectionContext() => Own;

    [Hook("System.Reflection.Assembly", "LoadFrom(String)", When = nameof(RunsAssembly))]
    [Hook("System.Reflection.Assembly", "LoadFile(String)", When = nameof(RunsAssembly))]
    private static Assembly LoadFrom(string path) => Own.LoadFile(Path.GetFullPath(path));

    [Hook(ContextType, "LoadFromAssemblyPath", When = nameof(IsForeign))]
    private static Assembly LoadFromPath(AssemblyLoadContext context, string path)
    {
        ApplicationLoadContext own = Own;
        using var _ = HookTable.Suspend();
        return context == AssemblyLoadContext.Default
            ? own.LoadFile(path)
            : context.LoadFromAssemblyPath(own.Prepare(AssemblyName.GetAssemblyName(path).Name!, path));
    }

    [Hook(ContextType, "LoadFromAssemblyName", When = nameof(IsDefault))]
    private static Assembly LoadFromName(AssemblyLoadContext context, AssemblyName name) =>
        Own.LoadFromAssemblyName(name);

    /// <summary>Gives a plug-in the application's assemblies where its own context has none.</summary>
    [Hook(ContextType, "ResolveUsingLoad", When = nameof(IsForPlugIns))]
    private static object? Resolve(AssemblyLoadContext context, AssemblyName name) =>
        Load(context, name) ?? Own.TryLoad(name);

    /// <summary>Hides simlab, other applications and what other processes have generated.</summary>
    [Hook("System.AppDomain", "GetAssemblies", When = nameof(RunsAssembly))]
    private static Assembly[] Assemblies()
    {
        ApplicationLoadContext context = Own;
        using var _ = HookTable.Suspend();
        return
        [
            .. AssemblyLoadContext
                .Default.Assemblies.Concat(context.Assemblies)
                .Where(assembly => !assembly.IsDynamic && context.Uses(assembly))
                .OrderBy(assembly => assembly.FullName, StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns the original path of an assembly, which may have been loaded from the cache.</summary>
    [Hook("System.Reflection.RuntimeAssembly", "get_Location", When = nameof(RunsAssembly))]
    private static string Location(object assembly)
    {
        ApplicationLoadContext own = Own;
        using var _ = HookTable.Suspend();
        return own.OriginalOf(((Assembly)assembly).Location);
    }

    private static bool RunsAssembly() => ApplicationProcess.Current.Environment.AssemblyPath is not null;

    private static bool IsDefault(AssemblyLoadContext context) =>
        context == AssemblyLoadContext.Default && RunsAssembly();

    private static bool IsForeign(AssemblyLoadContext context) =>
        context is not ApplicationLoadContext && RunsAssembly();

    private static bool IsForPlugIns(AssemblyLoadContext context) =>
        IsForeign(context) && !IsDefault(context);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern Assembly? Load(AssemblyLoadContext context, AssemblyName name);
}
