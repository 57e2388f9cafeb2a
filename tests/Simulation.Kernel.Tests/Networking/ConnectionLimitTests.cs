using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Kernel.Tests.Networking;

/// <summary>Five clients each open a connection to a server that allows two.</summary>
public sealed class ConnectionLimitTests
{
    [Fact]
    public void Connections_over_the_limit_are_refused()
    {
        using TestWorld test = new();
        FaultContext fault = ConnectFiveClients(test, WhenFull.Refuse, holdFor: 100.Seconds);

        test.RunTo(50.Seconds);

        Assert.Equal(2, CountClientLines(test, "connected"));
        Assert.Equal(3, CountClientLines(test, "Refused"));
        Assert.Equal("3 connections refused", fault.Effect.Line);
    }

    [Fact]
    public void Waiting_client_connects_when_another_connection_closes()
    {
        using TestWorld test = new();
        ConnectFiveClients(test, WhenFull.Wait, holdFor: 5.Seconds);
        int most = 0;

        for (int second = 1; second <= 60; second++)
        {
            test.RunTo(second.Seconds);
            most = Math.Max(most, test.World.Topology.Find("server")!.ConnectionCount);
        }

        Assert.Equal(5, CountClientLines(test, "connected"));
        Assert.Equal(2, most);
    }

    [Fact]
    public void Idle_connections_count_towards_the_limit()
    {
        using TestWorld test = new();
        ConnectFiveClients(test, WhenFull.Refuse, holdFor: 100.Seconds);
        ConnectionProcess.On(test, "late", self =>
            self.In(50.Seconds, () => self.Datagram(test.World.Processes[0], "is there room now?"))
        );

        test.RunTo(60.Seconds);

        Assert.DoesNotContain(test.Lines, line => line.Contains("datagram", StringComparison.Ordinal));
    }

    private static int CountClientLines(TestWorld test, string what) =>
        test.Lines.Count(line =>
            line.EndsWith(what, StringComparison.Ordinal)
            && !line.Contains("server", StringComparison.Ordinal)
        );

    private static FaultContext ConnectFiveClients(TestWorld test, WhenFull whenFull, SimDuration holdFor)
    {
        ProcessRef server = ConnectionProcess.On(test, "server");
        for (int client = 0; client < 5; client++)
        {
            ConnectionProcess.On(test, $"c{client}", self =>
            {
                Connection connection = self.Call(server);
                self.Connected = _ => self.In(holdFor, connection.Close);
            });
        }

        ConnectionExhaustionOptions options = new()
        {
            Nodes = ["server"],
            Limit = 2,
            WhenFull = whenFull,
        };
        var context = new FaultContext(test.World, test.World.Random.Split("limit"), new FaultEffect(), null);
        new ConnectionExhaustion(options).Inject(context);
        return context;
    }
}
