using System.Net;
using System.Net.Sockets;

namespace Corpus;

/// <summary>An Orleans silo on localhost.</summary>
public static class OrleansPrograms
{
    public static async Task GrainCallsAndTimer()
    {
        var grain = await StartSilo();
        WriteLine($"calls: {await grain.Increment()}, {await grain.Increment()}");
        WriteLine($"ticks: {await grain.CountTicks(3)}");
    }

    public static async Task ResponseTimeout()
    {
        var grain = await StartSilo();
        WriteLine($"calls: {await grain.Increment()}");
        WriteLine(await OutcomeAsync(grain.Hang));
    }

    private static async Task<ICounterGrain> StartSilo()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        builder.UseOrleans(silo => silo.UseLocalhostClustering(FreePort(), gatewayPort: 0));
        var host = builder.Build();
        await host.StartAsync();
        return host.Services.GetRequiredService<IGrainFactory>().GetGrain<ICounterGrain>("visits");
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}

public interface ICounterGrain : IGrainWithStringKey
{
    Task<int> Increment();

    Task<int> CountTicks(int count);

    [ResponseTimeout("00:00:00.200")]
    Task Hang();
}

public sealed class CounterGrain : Grain, ICounterGrain
{
    private int _calls;

    public Task<int> Increment() => Task.FromResult(++_calls);

    public async Task<int> CountTicks(int count)
    {
        var (ticks, done, period) = (0, new TaskCompletionSource<int>(), TimeSpan.FromMilliseconds(20));
        Task Tick()
        {
            if (++ticks == count)
            {
                done.SetResult(ticks);
            }
            return Task.CompletedTask;
        }
        using var timer = this.RegisterGrainTimer(
            Tick,
            new GrainTimerCreationOptions(period, period) { Interleave = true }
        );
        return await done.Task;
    }

    public Task Hang() => Task.Delay(Timeout.Infinite);
}
