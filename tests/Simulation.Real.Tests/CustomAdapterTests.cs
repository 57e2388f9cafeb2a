using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Tests;

/// <summary>
/// An example of a user-written client. It implements registers with Redis inline commands.
/// </summary>
public sealed class InlineClient : IRealClient
{
    public IReadOnlyList<KvFunction> Functions => [KvFunction.Read, KvFunction.Write];

    public async Task<Answer> Ask(RealTarget target, Demand demand, CancellationToken timeout)
    {
        if (demand.Function == KvFunction.Write)
        {
            await Send(target, $"HSET {target.Prefix} {demand.Key} {demand.Argument}", timeout);
            return Answer.Succeeded();
        }

        string? read = await Send(target, $"HGET {target.Prefix} {demand.Key}", timeout);
        return Answer.Succeeded(
            read is null ? Value.Nil : Value.Of(long.Parse(read, CultureInfo.InvariantCulture))
        );
    }

    public Task Remove(RealTarget target) => Send(target, "DEL " + target.Prefix, CancellationToken.None);

    private static async Task<string?> Send(RealTarget target, string command, CancellationToken timeout)
    {
        using TcpClient connection = new();
        await connection.ConnectAsync(target.Address, timeout);
        await connection.GetStream().WriteAsync(Encoding.UTF8.GetBytes(command + "\r\n"), timeout);
        using StreamReader reader = new(connection.GetStream());
        return await reader.ReadLineAsync(timeout) switch
        {
            "$-1" or [':', ..] => null,
            ['$', ..] => await reader.ReadLineAsync(timeout),
            var other => throw new IOException(other ?? "the connection ended"),
        };
    }
}

public sealed class CustomAdapterTests
{
    private const string Start = """start: [redis-server, --bind, 127.0.0.1, --port, "{port}"]""";

    private static readonly string Scenario = $$"""
        scenario: v1
        name: custom
        duration: 2s
        topology:
          regions:
            here: {nodes: [n1]}
        components:
          db: {kind: kv-store, protocol: raft}
        workload: [{name: users, target: db, clients: {here: 2}, keys: {count: 5}, rate: 50/s}]
        faults: [{id: kill, at: 1500ms, inject: crash, nodes: [n1]}]
        expect: [{that: history(users) is linearizable}, {that: lost_writes > 0}, {that: availability < 95%}]
        real:
          db:
            speaks: custom
            adapter: {type: {{typeof(InlineClient)}}, assembly: '{{typeof(InlineClient).Assembly.Location}}'}
            nodes:
              n1: { {{Start}} }
        """;

    /// <summary>
    /// This Redis server has no persistence and is still starting when the final reads begin.
    /// </summary>
    [SlowFact]
    public void Custom_adapter_handles_load_and_final_reads_across_a_crash()
    {
        Server.Program(RealLanguage.Redis);

        RealReport report = RealRunProcess.Run(Scenario);

        Assert.Empty(report.FailedExpectations);
    }

    [SlowTheory]
    [InlineData("InlineClient", "Inline", "it has Simulation.Real.Tests.InlineClient")]
    [InlineData("target: db", "target: db, kind: set", "'speaks: custom' does not support")]
    [InlineData("crash", "blackhole", "InlineClient.IsAllowed checks")]
    public void Invalid_custom_adapter_setup_is_rejected_before_connecting(
        string original,
        string other,
        string problem
    )
    {
        using CountingListener listener = new();

        RealReport report = RealRunProcess.Run(
            Scenario.MustReplace(original, other).MustReplace(Start, $"at: '127.0.0.1:{listener.Port}'")
        );

        Assert.Contains(problem, report.Stderr);
        Assert.Equal((65, 0), (report.Exit, listener.Count));
    }
}
