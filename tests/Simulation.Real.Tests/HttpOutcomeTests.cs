using System.Net;
using System.Net.Sockets;
using System.Text;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Language.Format;
using Simulation.Real.Adapters;

namespace Simulation.Real.Tests;

/// <summary>How HTTP responses are recorded, and that each operation sends exactly one request.</summary>
public sealed class HttpOutcomeTests : IDisposable
{
    private const int Drop = 0;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private int _requestCount;

    [Theory]
    [InlineData(200, Outcome.Succeeded)]
    [InlineData(204, Outcome.Succeeded)]
    [InlineData(302, Outcome.Lost)]
    [InlineData(303, Outcome.Lost)]
    [InlineData(307, Outcome.Lost)]
    [InlineData(400, Outcome.Refused)]
    [InlineData(401, Outcome.Refused)]
    [InlineData(404, Outcome.Lost)]
    [InlineData(408, Outcome.Lost)]
    [InlineData(409, Outcome.Lost)]
    [InlineData(412, Outcome.Refused)]
    [InlineData(499, Outcome.Lost)]
    [InlineData(503, Outcome.Lost)]
    public async Task A_write_is_refused_only_by_a_status_that_rules_out_an_effect(
        int status,
        Outcome outcome
    )
    {
        await using Adapter adapter = Serve(new RealRequestOptions { Post = "/k" }, status);

        Assert.Equal(outcome, (await adapter.Execute(TestAdapters.Write(1))).Outcome);
        Assert.Equal(1, _requestCount);
    }

    [Theory]
    [InlineData(303, Outcome.Succeeded)]
    [InlineData(202, Outcome.Lost)]
    [InlineData(429, Outcome.Refused)]
    public async Task The_scenario_can_list_the_statuses_of_success_and_refusal(int status, Outcome outcome)
    {
        RealRequestOptions request = new()
        {
            Post = "/k",
            Success = [200, 303],
            Refused = [429],
        };
        await using Adapter adapter = Serve(request, status);

        Assert.Equal(outcome, (await adapter.Execute(TestAdapters.Write(1))).Outcome);
    }

    [Fact]
    public async Task A_2xx_status_can_mean_that_the_queue_is_empty()
    {
        await using Adapter adapter = Serve(new RealRequestOptions { Get = "/k", Mismatch = [204] }, 204);

        Assert.True(
            (await adapter.Execute(new Demand(KvFunction.Dequeue, "k0", default, default))).IsMismatch
        );
    }

    [Theory]
    [InlineData("GET")]
    [InlineData("PUT")]
    [InlineData("POST")]
    [InlineData("DELETE")]
    public async Task A_request_is_not_resent_when_a_reused_connection_closes(string method)
    {
        RealRequestOptions request = method switch
        {
            "GET" => new() { Get = "/k" },
            "PUT" => new() { Put = "/k" },
            "POST" => new() { Post = "/k" },
            _ => new() { Delete = "/k" },
        };
        await using Adapter adapter = Serve(request, 200, Drop, 200);

        Assert.Equal(Outcome.Succeeded, (await adapter.Execute(TestAdapters.Write(1))).Outcome);
        Assert.Equal(Outcome.Lost, (await adapter.Execute(TestAdapters.Write(2))).Outcome);
        Assert.Equal(2, _requestCount);
    }

    [Theory]
    [InlineData("success: [100]", "use 200 to 599")]
    [InlineData("success: [303], refused: [303]", "list it only once")]
    public void Invalid_status_lists_are_rejected(string lists, string message) =>
        Assert.Contains(
            Testing.TestScenario.Problems(
                """
                scenario: v1
                name: statuses
                duration: 1s
                topology: {regions: {here: {nodes: [n1]}}}
                components: {db: {kind: kv-store, protocol: raft}}
                workload: [{name: a, target: db, clients: {here: 1}, rate: 1/s}]
                real: {db: {speaks: http, write: {post: /k, LISTS}, nodes: {n1: {start: x}}}}
                """.Replace("LISTS", lists)
            ),
            problem => problem.Contains(message, StringComparison.Ordinal)
        );

    public void Dispose() => _listener.Dispose();

    /// <summary>Answers requests with the given statuses in turn, and then repeats the last one.</summary>
    private HttpAdapter Serve(RealRequestOptions request, params int[] statuses)
    {
        _listener.Start();
        _ = Accept(statuses);
        AdapterSettings setting = TestAdapters.Setting(
            RealLanguage.Http,
            ((IPEndPoint)_listener.LocalEndpoint).Port
        );
        return new HttpAdapter(
            setting with
            {
                Options = setting.Options with { Write = request, Take = request },
            }
        );
    }

    private async Task Accept(int[] statuses)
    {
        while (true)
        {
            using TcpClient client = await _listener.AcceptTcpClientAsync();
            using StreamReader reader = new(client.GetStream());
            while (await reader.ReadLineAsync() is { } line)
            {
                if (line.Length > 0)
                {
                    continue;
                }

                int status = statuses[Math.Min(_requestCount++, statuses.Length - 1)];
                if (status == Drop)
                {
                    break;
                }

                string response = $"HTTP/1.1 {status} X\r\nLocation: /k\r\nContent-Length: 0\r\n\r\n";
                await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(response));
            }
        }
    }
}
