using System.Collections;
using System.Reflection;
using Simulation.Experiments.Lab;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Scenarios.FaultEffects;

/// <summary>Reads the state that processes could observe in the middle of a fault, even if none does.</summary>
internal static class TargetState
{
    private const BindingFlags Fields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public static string Of(LoadedScenario scenario)
    {
        using var run = new LiveRun(scenario.Runs[0].Scenario!, new RunOptions());
        World world = run.World;
        world.RunUntil(SimTime.Zero + 3500.Milliseconds);
        string[] parts =
        [
            .. world.Processes.Select(Describe),
            Dump(world.ControlPlane, depth: 1),
            Dump(((IDictionary)Read(world, "_installedParts")).Values, depth: 5),
            $"{DisturbsProbes(world)}",
        ];
        return string.Join('\n', parts);
    }

    private static string Describe(ProcessRef process)
    {
        var files = (IDictionary)Read(process.Disk, "_files");
        Node node = process.Node;
        return $"{process.IsUp} {process.Incarnation} {node.Clock.Now.Nanoseconds} {node.Slowness} "
            + (files.Count == 0 ? "" : Dump(node.Device, depth: 2) + Dump(files.Values, depth: 6));
    }

    /// <summary>Returns whether the network would delay, drop or copy a message between any two processes.</summary>
    private static bool DisturbsProbes(World world) =>
        (
            from rule in world.Network.Rules
            from source in world.Processes
            from target in world.Processes
            select rule.Decide(new Packet(source, target, "probe", 100)) != PacketFate.Pass
                || source.LastDuplicatedAt is not null
        ).Any(isDisturbed => isDisturbed);

    private static object Read(object owner, string field) =>
        owner.GetType().GetField(field, Fields)!.GetValue(owner)!;

    /// <summary>Formats an object's fields. It skips the world's machinery, which leads to the fault itself.</summary>
    private static string Dump(object? value, int depth) =>
        value switch
        {
            IConvertible or SimDuration => $"{value}",
            null => "null",
            Delegate or World or Node or ProcessRef or Kernel.Events.EventLoop or FaultEffect.Tally => "",
            _ when depth == 0 => "?",
            IEnumerable items =>
                $"[{string.Join(',', items.Cast<object>().Take(200).Select(item => Dump(item, depth - 1)))}]",
            _ => string.Join(
                ',',
                FieldsOf(value.GetType()).Select(field => Dump(field.GetValue(value), depth - 1))
            ),
        };

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(Fields).Concat(FieldsOf(type.BaseType));
}
