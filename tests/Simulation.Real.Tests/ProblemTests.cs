using System.Net;
using System.Net.Sockets;
using Simulation.Language.Format;

namespace Simulation.Real.Tests;

/// <summary>Tests that all errors are reported with line numbers before any server starts.</summary>
public sealed class ProblemTests
{
    [SlowFact]
    public void Every_error_has_a_line_number_and_an_explanation()
    {
        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: wrong
            duration: 4s
            topology: {regions: {here: {nodes: [n1, n2, n3, n4]}}}
            components:
              one: {kind: kv-store, protocol: raft, runs-on: [n1, n4]}
              two: {kind: database, isolation: serializable, runs-on: [n2]}
              three: {kind: kv-store, protocol: primary-backup, runs-on: [n3]}
            workload:
              - {name: a, kind: queue, target: one, clients: {here: 1}, rate: 50/s}
              - {name: b, kind: list-append, target: two, clients: {here: 1}, rate: 50/s, retry: {max: 2}}
              - {name: c, target: three, clients: {here: 1}, rate: 50/s}
            faults:
              - {id: rot, at: 1s, inject: bit-rot, nodes: [n1]}
              - {id: gone, at: 1s, inject: wipe}
            real:
              one: {speaks: etcd, nodes: {n1: {start: no-such-program}, n4: {start: etcd}}}
              two:
                speaks: postgres
                password-from: NO_SUCH_VARIABLE
                nodes: {n2: {at: "db.localhost:5432"}}
            """
        );

        Assert.Equal(65, report.Exit);
        (int Line, string Words)[] expected =
        [
            (10, "'speaks: etcd' does not support workloads of kind 'queue'"),
            (11, "not supported for real transactions"),
            (12, "has no entry in 'real'"),
            (14, "'bit-rot' is not supported on real systems"),
            (15, "cannot rejoin its cluster with an empty disk"),
            (17, "program 'no-such-program' not found"),
            (20, "NO_SUCH_VARIABLE is not set"),
            (21, "may be a remote host"),
        ];
        Assert.All(expected, one =>
        {
            Assert.Contains($"scenario.yaml:{one.Line}:", report.Stderr);
            Assert.Contains(one.Words, report.Stderr);
        });
        Assert.Contains("apt-get install etcd-server", report.Stderr);
    }

    [SlowFact]
    public void Crash_of_an_external_server_is_rejected_with_blackhole_as_a_suggestion()
    {
        using TcpListener own = new(IPAddress.Loopback, 0);
        own.Start();
        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: wrong
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}}}
            components: {one: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: a, target: one, clients: {here: 1}, rate: 50/s}]
            faults: [{id: kill, at: 1s, inject: crash, nodes: [n1]}]
            real: {one: {speaks: postgres, password-from: NO_SUCH_VARIABLE, nodes: {n1: {at: "ADDRESS"}}}}
            """.Replace("ADDRESS", $"{own.LocalEndpoint}")
        );

        Assert.Equal(65, report.Exit);
        Assert.Contains("'crash' needs a container or a server that simlab starts", report.Stderr);
        Assert.Contains("inject: blackhole, nodes: [...]", report.Stderr);
        Assert.False(own.Pending());
    }

    [SlowFact]
    public void Misspelled_program_suggests_the_installed_one()
    {
        Server.Program(RealLanguage.Postgres);
        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: wrong
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}}}
            components: {one: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: a, target: one, clients: {here: 1}, rate: 50/s}]
            real: {one: {speaks: postgres, nodes: {n1: {start: postgress}}}}
            """
        );

        Assert.Contains("program 'postgress' not found", report.Stderr);
        Assert.Contains("did you mean 'postgres'?", report.Stderr);
    }

    [Theory]
    [InlineData(
        "{speaks: postgres, nodes: {n1: {at: \"user:secret@host:1\"}}}",
        "must not contain a user or password"
    )]
    [InlineData("{speaks: postgres, nodes: {n1: {at: host}}}", "HOST:PORT")]
    [InlineData("{speaks: postgres, nodes: {n1: {}}}", "exactly one of 'start'")]
    [InlineData("{speaks: postgres, nodes: {n9: {start: postgres}}}", "unknown node 'n9'")]
    [InlineData("{speaks: oracle, nodes: {n1: {start: postgres}}}", "'oracle' is not a valid value")]
    [InlineData("{speaks: postgres, route: sentinel, nodes: {n1: {start: postgres}}}", "speaks: redis")]
    [InlineData(
        "{speaks: redis, route: sentinel, nodes: {n1: {start: redis-server}}}",
        "at least three nodes"
    )]
    [InlineData(
        "{speaks: redis, settings: [sentinel down-after-milliseconds=5], nodes: {n1: {start: redis-server}}}",
        "require route: sentinel"
    )]
    [InlineData(
        "{speaks: postgres, password-from: \"p4ss!\", nodes: {n1: {start: postgres}}}",
        "not the password"
    )]
    [InlineData("{speaks: redis, route: primary, nodes: {n1: {start: x}}}", "speaks: postgres")]
    [InlineData("{speaks: postgres, promote-after: 1s, nodes: {n1: {start: x}}}", "needs route: primary")]
    [InlineData("{speaks: redis, nodes: {n1: {start: x, container: y}}}", "exactly one of 'start'")]
    [InlineData("{speaks: redis, nodes: {n1: {start: x, port: 1}}}", "'port' requires 'container'")]
    [InlineData("{speaks: redis, nodes: {n1: {container: --all}}}", "must start with a letter or a digit")]
    [InlineData("{speaks: custom, nodes: {n1: {start: x}}}", "must be used together")]
    public void Invalid_real_section_is_rejected_when_the_scenario_loads(string real, string words)
    {
        string[] problems = Testing.TestScenario.Problems(
            """
            scenario: v1
            name: wrong
            duration: 4s
            topology: {regions: {here: {nodes: [n1]}}}
            components: {one: {kind: kv-store, protocol: primary-backup, runs-on: [n1]}}
            workload: [{name: a, target: one, clients: {here: 1}, rate: 50/s}]
            real: {one: REAL}
            """.Replace("REAL", real)
        );

        Assert.Contains(problems, problem => problem.Contains(words, StringComparison.Ordinal));
    }
}
