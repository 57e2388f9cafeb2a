using System.Reflection;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

public sealed class PatcherTests
{
    [Fact]
    public void Every_hook_matches_the_installed_runtime()
    {
        using var patcher = new FrameworkPatcher(DotnetInstallation.Current, ApplicationRuntime.Hooks);

        Assert.Empty(PatchedRuntime.FindProblems(DotnetInstallation.Current, patcher));
        Assert.InRange(patcher.TargetCount, 150, int.MaxValue);
    }

    [SlowTheory]
    [InlineData("linux-arm64", "11.0.0")]
    [InlineData("osx-arm64", "11.0.0")]
    [InlineData("win-x64", "11.0.0")]
    [InlineData("linux-x64", "11.0.1")]
    public void Every_hook_matches_the_runtime_of_another_platform(string platform, string version)
    {
        using var patcher = new FrameworkPatcher(
            RuntimePacks.Of(platform, version),
            ApplicationRuntime.Hooks
        );

        Assert.True(patcher.Problems.Count == 0, string.Join('\n', patcher.Problems));
    }

    [Theory]
    [InlineData("Missing", "System.Environment.Missing was not found")]
    [InlineData("get_TickCount64", "System.Environment.get_TickCount64() has an unexpected signature")]
    public void A_hook_that_does_not_match_is_named(string method, string problem)
    {
        MethodInfo returnsInt = typeof(Environment).GetProperty(nameof(Environment.TickCount))!.GetMethod!;
        var hooks = new HookSet(
            [new Hook(new HookAttribute("System.Environment", method), returnsInt, null)],
            [new PrivateMember(HookAttribute.CoreLibrary, "System.Environment", "_missing")]
        );

        using var patcher = new FrameworkPatcher(DotnetInstallation.Current, hooks);

        Assert.Equal([problem, "System.Environment._missing was not found"], patcher.Problems);
    }

    [Fact]
    public void Hooks_have_distinct_slots_and_their_conditions_exist()
    {
        HookSet hooks = ApplicationRuntime.Hooks;

        Assert.Distinct(hooks.EntryPoints.Select(HookTable.SlotOf));
        Assert.All(hooks.Hooks, hook => Assert.Equal(hook.Target.When, hook.Condition?.Name));
    }
}
