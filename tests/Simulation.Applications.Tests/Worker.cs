using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using Simulation.Applications.Processes;
using Simulation.Kernel.Determinism;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

/// <summary>A process on the patched runtime that runs test bodies, which must be static lambdas.</summary>
internal sealed class Worker : IDisposable
{
    private static readonly Lazy<Worker> SharedWorker = new(() => new Worker());

    private readonly Lock _gate = new();
    private readonly Process _process;

    public Worker()
    {
        string assembly = typeof(Worker).Assembly.Location;
        var cache = new RuntimeCache(Path.Combine(AppContext.BaseDirectory, "cache"));
        ProcessStartInfo start = PatchedRuntime
            .Prepare(DotnetInstallation.Current, ApplicationRuntime.Hooks, cache)
            .CreateStartInfo(assembly, [], usesCultures: true);
        start.Environment["DOTNET_STARTUP_HOOKS"] = assembly;
        start.Environment["DOTNET_TieredCompilation"] = "1";
        start.RedirectStandardInput = start.RedirectStandardOutput = true;
        _process = Process.Start(start)!;
    }

    /// <summary>The worker for tests that leave it usable. It ends when its standard input is closed.</summary>
    public static Worker Shared => SharedWorker.Value;

    /// <summary>Runs the requests on standard input, one for each line.</summary>
    public static void Serve()
    {
        DeterminismLayer.Install();
        while (Console.ReadLine() is { } line)
        {
            Request request = JsonSerializer.Deserialize<Request>(line)!;
            MethodBase body = typeof(Worker).Module.ResolveMethod(request.MethodToken)!;
            Reply reply;
            try
            {
                object target = Activator.CreateInstance(body.DeclaringType!)!;
                object[] arguments = request.Argument is null ? [] : [request.Argument];
                reply = new Reply(
                    (string?)body.Invoke(target, BindingFlags.DoNotWrapExceptions, null, arguments, null),
                    null
                );
            }
            catch (Exception failure)
            {
                reply = new Reply(null, failure.ToString());
            }

            Console.WriteLine(JsonSerializer.Serialize(reply));
        }
    }

    public void Run(Action body) => Call(new Request(body.Method.MetadataToken, null));

    public string Run(Func<string, string> body, string argument) =>
        Call(new Request(body.Method.MetadataToken, argument))!;

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }

    private string? Call(Request request)
    {
        lock (_gate)
        {
            _process.StandardInput.WriteLine(JsonSerializer.Serialize(request));
            string line = _process.StandardOutput.ReadLine()
                ?? throw new InvalidOperationException("The worker has died.");
            Reply reply = JsonSerializer.Deserialize<Reply>(line)!;
            Assert.True(reply.Failure is null, reply.Failure);
            return reply.Result;
        }
    }

    private sealed record Request(int MethodToken, string? Argument);

    private sealed record Reply(string? Result, string? Failure);
}
