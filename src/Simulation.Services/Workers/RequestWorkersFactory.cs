using Simulation.Components.Services;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Jobs;
using Simulation.Services.Options;

namespace Simulation.Services.Workers;

/// <summary>Creates a replica's worker pool, with or without batching.</summary>
internal static class RequestWorkersFactory
{
    /// <summary>Creates the pool for one incarnation of a replica.</summary>
    /// <param name="address">The replica.</param>
    /// <param name="createTimer">Creates a timer on the replica.</param>
    /// <param name="name">The service's name.</param>
    /// <param name="options">The service's options.</param>
    /// <param name="random">The replica's random stream.</param>
    /// <param name="model">The replica's model versions, or null if they are not managed.</param>
    /// <param name="serviceTimeOf">Returns the processing time of a request that is not batched.</param>
    /// <param name="onDone">Called for each completed request.</param>
    public static IRequestWorkers Create(
        World world,
        ProcessRef address,
        TimerFactory createTimer,
        string name,
        ServiceOptions options,
        RandomStream random,
        ModelSlot? model,
        Func<Job, Distribution> serviceTimeOf,
        Action<Job> onDone
    )
    {
        ContainerCpu? cpu = CreateCpu(address, name, options, createTimer);
        var label = ("replica", address.Name);
        var meters = new StationMeters(world.Metrics, name, label)
        {
            CpuWaits =
                address.Node.Processor is null && cpu is null
                    ? null
                    : world.Metrics.Samples(name, "cpu-wait"),
        };
        if (options.Batch is { } batch)
        {
            model?.WarmUp = batch.WarmUp;
            SampleSeries sizes = world.Metrics.Samples(name, "batch-size", label);
            var instances = new BatchWork(
                address,
                createTimer,
                batch,
                options.Queue,
                meters,
                sizes,
                model,
                OnBegun,
                onDone
            )
            {
                Cpu = cpu,
            };
            Register(new("instances", "batch", instances.Read), address, name, batch.Instances);
            return instances;
        }

        StationOptions station = StationOf(options);
        RandomStream work = random.Split("service");
        long Draw(Job job) =>
            serviceTimeOf(job).Draw(work) + (address.Faults?.AddedServiceTime.Nanoseconds ?? 0);
        var workers = new WorkStation<Job>(address.Node, createTimer, station, work, OnDone, meters, OnBegun)
        {
            Cpu = cpu,
            DrawServiceTime = Draw,
        };
        Register(new("workers", "workers", workers.Read), address, name, options.Workers);
        return new UnbatchedWorkers(workers, station);

        void OnDone(Job job, ProcessTimer worker)
        {
            job.WorkerTimer = station.HoldsWorkers ? worker : null;
            onDone(job);
        }
    }

    private static StationOptions StationOf(ServiceOptions options) =>
        new()
        {
            Workers = options.Workers,
            Queue = options.Queue,
            HoldsWorkers = options.WhileWaiting == WaitingWorkers.Held,
        };

    /// <summary>Returns the CPU accounting of a pod with a limit, start-up work or shared cores, or null.</summary>
    private static ContainerCpu? CreateCpu(
        ProcessRef address,
        string name,
        ServiceOptions options,
        TimerFactory createTimer
    )
    {
        bool isPod = options.Version.Length > 0;
        if (
            options.CpuLimit is null
            && options.StartupCpu == SimDuration.Zero
            && (!isPod || address.Node.Processor is null)
        )
        {
            return null;
        }

        var cpu = new ContainerCpu(address.World, address.Node, options.CpuLimit, createTimer);
        if (options.CpuLimit is { } limit)
        {
            Resource quota = new("CPU limit", "cpu-limit", () => new(cpu.PeekUsedTime().Nanoseconds, 0, 0))
            {
                DelaysWorkers = true,
            };
            Register(quota, address, name, limit.Cores.Thousandths / 1e3);
        }

        return cpu;
    }

    private static void Register(Resource resource, ProcessRef address, string name, double size) =>
        address.World.Resources?.Add(resource with { Process = address, Component = name, Size = size });

    private static void OnBegun(Job job)
    {
        Invariant.That(!job.IsAbandoned);
        job.Span?.LeaveQueue();
        job.QueueWait.End();
    }
}
