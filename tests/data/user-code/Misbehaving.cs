// User code that the guard tests compile against the packaged assemblies only.
using System;
using System.IO;
using System.Runtime.CompilerServices;
using System.Threading;
using Polly;
using Simulation.Components;
using Simulation.Components.Clusters.Objects;
using Simulation.Components.Clusters.Reconciling;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace My;

/// <summary>Writes marker files next to the assembly, so that tests can see how far its code ran.</summary>
internal static class Marker
{
    [ModuleInitializer]
    public static void Ran() => Write("ran");

    public static void Stuck() => Write("stuck");

    private static void Write(string name) =>
        File.WriteAllText(Path.Combine(Path.GetDirectoryName(typeof(Marker).Assembly.Location), name), "");
}

public class Policy : ICallPolicy
{
    public virtual void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools) { }
}

public sealed class BlockingConstructor : Policy
{
    public BlockingConstructor()
    {
        Marker.Stuck();
        Thread.Sleep(Timeout.Infinite);
    }
}

/// <summary>Blocks in a system call, which .NET cannot abort.</summary>
public sealed class BlockingRead : Policy
{
    public override void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools)
    {
        Marker.Stuck();
        File.ReadAllText("fifo");
    }
}

public sealed class ThrowingPolicy : Policy
{
    public override void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools) =>
        throw new InvalidOperationException("no pipeline");
}

public sealed class Reconciler : IReconciler
{
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer) => null;
}

public sealed class ZeroDelay : IReconciler
{
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer) => SimDuration.Zero;
}

public sealed class SpinningReconciler : IReconciler
{
    public SimDuration? Reconcile(ObjectKey key, ObjectView view, ObjectWriter writer)
    {
        Marker.Stuck();
        while (true) { }
    }
}

/// <summary>Keeps calling and returning, which makes a thread abort crash the runtime.</summary>
public sealed class ComputingPolicy : Policy
{
    public override void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools)
    {
        Marker.Stuck();
        Fibonacci(100);
    }

    private static long Fibonacci(int n) => n < 2 ? n : Fibonacci(n - 1) + Fibonacci(n - 2);
}

/// <summary>Throws in the first run, and spins in all later ones, such as the candidates of shrink.</summary>
public sealed class ThrowingThenSpinningPolicy : Policy
{
    public override void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools)
    {
        while (File.Exists("stuck")) { }

        Marker.Stuck();
        throw new InvalidOperationException("no pipeline");
    }
}

public sealed class CatchingPolicy : Policy
{
    public override void Build(ResiliencePipelineBuilder<KvReply> pipeline, CallPolicyTools tools)
    {
        Marker.Stuck();
        while (true)
        {
            try
            {
                Thread.Sleep(Timeout.Infinite);
            }
            catch (Exception) { }
        }
    }
}

/// <summary>Returns from every handler, but never lets simulated time advance.</summary>
public sealed class Restless : Process
{
    public static ComponentKind Kind
    {
        get
        {
            if (File.Exists("block-loading"))
            {
                Marker.Stuck();
                Thread.Sleep(Timeout.Infinite);
            }

            return new RestlessDefinition().ToKind();
        }
    }

    protected override void OnStart()
    {
        Marker.Stuck();
        CreateTimer("again").Set(SimDuration.Zero);
    }

    protected override void OnTimer(ProcessTimer timer) => timer.Set(SimDuration.Zero);

    protected override void OnMessage(ProcessRef source, object message) { }
}

public sealed class RestlessDefinition : ComponentDefinition<RestlessOptions>
{
    public override string Name => "restless";

    public override string Summary => "Never lets time advance.";

    public override Component Deploy(ComponentDeployment home, RestlessOptions options) =>
        new(
            home.Name,
            "restless",
            [home.World.Deploy(home.World.Topology.Nodes[0], home.Name, () => new Restless())],
            home.Truth
        );
}

public sealed record RestlessOptions;
