using System.Diagnostics;
using System.Reflection;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>One process's copies of the <see cref="CoreFields"/> and of other assemblies' static fields.</summary>
internal sealed class ProcessStatics
{
    private readonly StaticStorage _storage = new();
    private readonly object _core = HookTable.CreateProcessFields();

    /// <summary>Sets the fields of the core library that do not start at their default.</summary>
    public ProcessStatics(ProcessEnvironment environment)
    {
        FieldInfo zones = CoreField(CoreFields.TimeZones);
        zones.SetValue(_core, Activator.CreateInstance(zones.FieldType));
        CoreField(CoreFields.IndentSize).SetValue(_core, Debug.IndentSize);

        var data = new Dictionary<string, object?>(
            (Dictionary<string, object?>)
                typeof(AppContext)
                    .GetField(CoreFields.Data, BindingFlags.Static | BindingFlags.NonPublic)!
                    .GetValue(null)!,
            StringComparer.Ordinal
        );
        if (environment.AssemblyPath is { } path)
        {
            data["APP_CONTEXT_DEPS_FILES"] = ApplicationFiles.DependenciesPath(path);
        }

        foreach (
            (string name, string value) in environment.LoadContext?.Config?.Properties.AsEnumerable() ?? []
        )
        {
            // The framework reads its own settings once, and would apply them to all applications.
            if (name.Split('.')[0] is not ("System" or "Microsoft"))
            {
                data[name] = value;
            }
        }

        CoreField(CoreFields.Data).SetValue(_core, data);
    }

    /// <summary>Makes the current thread use these fields.</summary>
    public void Enter() => (StaticStorage.Current, HookTable.ProcessFields) = (_storage, _core);

    /// <summary>Runs code of the process's libraries on a thread of simlab.</summary>
    public void Use(Action action)
    {
        StaticStorage own = StaticStorage.Current;
        StaticStorage.Current = _storage;
        try
        {
            action();
        }
        finally
        {
            StaticStorage.Current = own;
        }
    }

    private FieldInfo CoreField(string name) => _core.GetType().GetField(name)!;
}

/// <summary>The settings and registrations that the core library keeps in static fields.</summary>
[ProcessField("System.AppContext", Data)]
[ProcessField("System.AppContext", "s_switches")]
[ProcessField("System.TimeZoneInfo", TimeZones)]
[ProcessField("System.Diagnostics.Debug", IndentSize)]
[ProcessField("System.Diagnostics.Tracing.EventListener", "s_CreatingListener")]
[ProcessField("System.Diagnostics.Tracing.EventListener", "s_EventSources")]
[ProcessField("System.Diagnostics.Tracing.EventListener", "s_Listeners")]
[ProcessField("System.Globalization.CultureInfo", "s_DefaultThreadCurrentCulture")]
[ProcessField("System.Globalization.CultureInfo", "s_DefaultThreadCurrentUICulture")]
[ProcessField("System.Globalization.CultureInfo", "s_userDefaultCulture")]
[ProcessField("System.Globalization.CultureInfo", "s_userDefaultUICulture")]
[ProcessField("System.Runtime.CompilerServices.ContractHelper", "InternalContractFailed")]
[ProcessField("System.Runtime.InteropServices.NativeLibrary", "s_nativeDllResolveMap")]
[ProcessField("System.Runtime.Loader.AssemblyLoadContext", "AssemblyLoad")]
[ProcessField("System.Runtime.Loader.AssemblyLoadContext", "AssemblyResolve")]
[ProcessField("System.Runtime.Loader.AssemblyLoadContext", "ResourceResolve")]
[ProcessField("System.Runtime.Loader.AssemblyLoadContext", "TypeResolve")]
[ProcessField("System.Text.EncodingProvider", "s_providers")]
[ProcessField("System.Threading.Tasks.Task", "s_taskIdCounter")]
internal static class CoreFields
{
    public const string Data = "s_dataStore";
    public const string IndentSize = "s_indentSize";
    public const string TimeZones = "s_cachedData";
}
