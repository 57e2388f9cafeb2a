using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Simulation.Applications.Processes;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Applications.Workers;

#pragma warning disable RS0030 // This is application code, so the hooks simulate the banned APIs.

/// <summary>Runs a small client and server on the patched runtime, to check that the main hooks work.</summary>
internal static class SelfTest
{
    private const string ServerName = "server";
    private const int Port = 7000;
    private const byte Greeting = 42;

    private static readonly TimeSpan Wait = TimeSpan.FromMinutes(1);

    /// <summary>Runs the test in a worker. Returns the problem, or null if there is none.</summary>
    public static string? RunIn(WorkerProcess worker) =>
        worker.Call(new SelfTestRequest(), progress: null, isCancelled: null) switch
        {
            SelfTestReply reply => reply.Problem,
            ErrorReply error => error.Message,
            _ => worker.DescribeExit(),
        };

    /// <summary>Runs the test in this process, which must be a worker.</summary>
    public static SelfTestReply Execute()
    {
        Observation[] runs = [Run(seed: 2), Run(seed: 1), Run(seed: 1)];
        return new SelfTestReply(
            runs.Select(run => run.Problem).FirstOrDefault(problem => problem is not null)
                ?? (
                    runs[1] == runs[2] && runs[0].Id != runs[1].Id
                        ? null
                        : "runs do not depend only on their seed"
                )
        );
    }

    private static Observation Run(ulong seed)
    {
        using World world = Simulator.Current.CreateWorld(seed);
        var host = ApplicationHost.Of(world);
        var seen = new Observation("the test client did not finish", Id: default, Fingerprint: 0);
        Deploy(ServerName, Serve);
        Deploy("client", async () =>
            seen = seen with
            {
                Id = (Guid.NewGuid(), new object().GetHashCode()),
                Problem = await CheckHooks(),
            }
        );
        world.RunUntil(SimTime.Zero + 300.Seconds);
        return seen with
        {
            Problem = host.Exits is [var exit, ..] ? exit.UnhandledException : seen.Problem,
            Fingerprint = world.Trace.Fingerprint,
        };

        void Deploy(string name, Func<Task> main) =>
            host.Deploy(
                world.Topology.AddNode(name, new Place("cloud", "region", "zone")),
                name,
                ApplicationOptions.ForDelegate(main)
            );
    }

    private static async Task Serve()
    {
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        using TcpClient client = await listener.AcceptTcpClientAsync();
        client.GetStream().WriteByte(Greeting);
    }

    private static async Task<string?> CheckHooks()
    {
        (DateTime start, long timestamp) = (DateTime.UtcNow, Stopwatch.GetTimestamp());
        await Task.Delay(Wait);
        var sleeper = new Thread(() => Thread.Sleep(Wait));
        sleeper.Start();
        sleeper.Join();
        if (DateTime.UtcNow - start != 2 * Wait || Stopwatch.GetElapsedTime(timestamp) != 2 * Wait)
        {
            return "timers and threads do not follow simulated time";
        }

        using var client = new TcpClient();
        await client.ConnectAsync(ServerName, Port);
        return client.GetStream().ReadByte() == Greeting ? null : "a simulated socket delivered wrong data";
    }

    private sealed record Observation(string? Problem, (Guid, int) Id, ulong Fingerprint);
}
