using System.Reflection;
using Mono.Cecil;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

public sealed class IsolationTests
{
    /// <summary>The static fields of the core library that processes may share, by reason.</summary>
    private static readonly string[] SharedCoreState =
    [
        // They hold an AsyncLocal, whose values are separate.
        "CultureInfo.s_asyncLocalCurrentCulture",
        "CultureInfo.s_asyncLocalCurrentUICulture",
        "Thread.s_asyncLocalPrincipal",
        // A constant that is created on first use.
        "File.<UTF8NoBOM>k__BackingField",
        // Hooks replace the code that reads or starts them.
        "Assembly.s_overriddenEntryAssembly",
        "CounterGroup.s_pollingThread",
        "CounterGroup.s_needsResetIncrementingPollingCounters",
        "TaskScheduler.UnobservedTaskException",
        // They serve debuggers, profilers and native hosts.
        "AssemblyLoadContext.s_assemblyLocationOverride",
        "AsyncThreadContextCache.s_cleanupTimer",
        "AsyncThreadContextCache.s_flushTimer",
        "EventSourceInitHelper.s_preregisteredEtwProviders",
        "EventSourceInitHelper.s_preregisteredEventPipeProviders",
        "Task.s_currentActiveTasks",
        // COM is not available on Linux.
        "ComWrappers.s_globalInstanceForMarshalling",
        "ComWrappers.s_globalInstanceForTrackerSupport",
    ];

    [SlowTheory]
    [InlineData("11.0.0")]
    [InlineData("11.0.1")]
    public void The_state_of_the_core_library_is_separate_or_known_to_be_harmless(string version)
    {
        HookSet hooks = ApplicationRuntime.Hooks;
        using var patcher = new FrameworkPatcher(RuntimePacks.Of("linux-x64", version), hooks);

        string[] state =
        [
            .. patcher
                .StateIn(HookAttribute.CoreLibrary)
                .Select(field => $"{field.DeclaringType.Name}.{field.Name}"),
        ];

        Assert.Contains("AppContext.s_switches", state);
        IEnumerable<string> separate = hooks.ProcessFields.Select(field =>
            $"{field.Type.Split('.')[^1]}.{field.Name}"
        );
        Assert.All(state.Except(separate), field => Assert.Contains(field, SharedCoreState));
    }

    [Fact]
    public void An_assembly_that_cannot_be_rewritten_is_named()
    {
        Requirement.Linux("the application runtime");
        using var folder = new TemporaryFolder();
        using (
            var package = AssemblyDefinition.CreateAssembly(
                new AssemblyNameDefinition("Microsoft.Data.Sqlite", new Version(99, 0)),
                "Unknown",
                ModuleKind.Dll
            )
        )
        {
            package.Write(Path.Combine(folder.Path, "Microsoft.Data.Sqlite.dll"));
        }

        var context = ApplicationLoadContext.For(
            TestPackage.AddTo(folder.Path, "runtime", "Microsoft.Data.Sqlite.dll")
        );

        Assert.ThrowsAny<IOException>(() =>
            context.LoadFromAssemblyName(new AssemblyName("Microsoft.Data.Sqlite"))
        );
        Assert.Contains("the assembly Microsoft.Data.Sqlite", context.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_native_library_with_its_own_sockets_is_refused_by_name()
    {
        Requirement.Linux("the application runtime");
        using var folder = new TemporaryFolder();
        File.Copy(
            Path.Combine(DotnetInstallation.Current.FrameworkDirectory, "libSystem.Native.so"),
            Path.Combine(folder.Path, "libbroker.so")
        );
        var context = ApplicationLoadContext.For(TestPackage.AddTo(folder.Path, "native", "libbroker.so"));

        Assert.Throws<PlatformNotSupportedException>(() => context.LoadNativeLibrary("broker"));
        Assert.Contains("libbroker.so", context.Problem, StringComparison.Ordinal);
    }
}
