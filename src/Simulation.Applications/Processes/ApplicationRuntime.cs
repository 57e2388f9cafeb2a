using Simulation.Kernel.Streams;
using Simulation.Runtime;

namespace Simulation.Applications.Processes;

/// <summary>Provides the patched .NET runtime on which applications run.</summary>
internal static class ApplicationRuntime
{
    private static bool _isInstalled;

    /// <summary>The hooks of this assembly.</summary>
    public static HookSet Hooks => field ??= HookSet.In(typeof(ApplicationRuntime).Assembly);

    /// <summary>Returns the patched runtime in the user's cache, and builds it on first use.</summary>
    /// <param name="progress">Receives a message for the user if the runtime must be built.</param>
    /// <exception cref="RuntimeSetupException">The runtime is not supported, or the cache is not writable.</exception>
    public static PatchedRuntime Prepare(Action<string>? progress) =>
        PatchedRuntime.Prepare(DotnetInstallation.Current, Hooks, RuntimeCache.Default, progress);

    /// <summary>Connects the patched runtime to the hooks. Later calls do nothing.</summary>
    public static void Install()
    {
        if (!_isInstalled)
        {
            HookTable.Install(Hooks);
            _isInstalled = true;
            OpenSslEntropy.Install();
            SwitchPoints.Handler = point => ApplicationProcess.Current.Switches.Reach(point);
            AppDomain.CurrentDomain.FirstChanceException += (domain, thrown) =>
            {
                if (HookTable.IsEnabled && ApplicationProcess.Current is { HasEnded: false } process)
                {
                    process.FirstChanceHandlers?.Invoke(domain, thrown);
                }
            };

            // Compiling service factories pays off only in a process that lives long.
            AppContext.SetData("Microsoft.Extensions.DependencyInjection.DisableDynamicEngine", "true");

            // Applications accept a truncated gzip stream, as they do outside the simulation.
            AppContext.SetData(InputText.StrictGzipSwitch, "false");
        }
    }
}
