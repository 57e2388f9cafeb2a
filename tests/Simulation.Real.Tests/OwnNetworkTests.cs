using Simulation.Language.Format;
using Simulation.Real.Targets;

namespace Simulation.Real.Tests;

/// <summary>Tests faults between cluster members, which a client-side proxy cannot inject.</summary>
public sealed class OwnNetworkTests
{
    /// <summary>
    /// Each node acknowledges a write after connecting to n2. It returns 502 if refused and 504 on a timeout.
    /// </summary>
    private const string Relay = """
        scenario: v1
        name: relay
        duration: 8s
        topology: {regions: {near: {nodes: [n1]}, far: {nodes: [n2]}}}
        components: {db: {kind: kv-store, protocol: primary-backup}}
        workload:
          - {name: users, target: db, clients: {near: 1}, rate: 30/s, mix: {write: 100%}, timeout: 5s}
        faults:
          - {id: cut, at: 1s, for: 1s, inject: blackhole, link: [n1, n2]}
          - {id: lossy, at: 2s, for: 2s, inject: packet-loss, loss: 30%, link: [n1, n2]}
          - {id: narrow, at: 4s, for: 1s, inject: bandwidth, rate: 100B/s, link: [n1, n2]}
          - {id: slow, at: 5s, for: 1s, inject: latency, add: 400ms, link: [n1, n2]}
          - {id: reset, at: 6s, for: 1s, inject: reject, link: [n1, n2]}
        expect:
          - {that: availability < 50%, during: cut}
          - {that: availability < 85%, during: lossy}
          - {that: availability > 15%, during: lossy}
          - {that: availability < 50%, during: narrow}
          - {that: availability < 50%, during: slow}
          - {that: availability < 50%, during: reset}
          - {that: availability > 50%, during: 7s..8s}
        real:
          db:
            speaks: http
            network: own
            write: {put: "/{key}"}
            nodes:
              n1: {start: [python3, "{here}/relay.py", "{address}", "{peer}", "{peer n2}"]}
              n2: {start: [python3, "{here}/relay.py", "{address}", "{peer}", "{peer n2}"]}
        """;

    private const string Program = """
        import socket, sys
        from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
        address, own, other = [(word.split(":")[0], int(word.split(":")[1])) for word in sys.argv[1:]]
        listener = socket.create_server(own, backlog=1000)
        class Relay(BaseHTTPRequestHandler):
            def do_PUT(self):
                try:
                    socket.create_connection(other, timeout=0.5).close()
                    self.send_response(204)
                except OSError as error:
                    self.send_response(502 if isinstance(error, ConnectionRefusedError) else 504)
                self.send_header("Connection", "close")
                self.end_headers()
        ThreadingHTTPServer.request_queue_size = 100
        ThreadingHTTPServer(address, Relay).serve_forever()
        """;

    public OwnNetworkTests() =>
        Assert.SkipWhen(OwnNetwork.Unavailability is not null, "no network namespaces");

    [SlowFact]
    public void Packets_between_members_are_dropped_delayed_and_rejected()
    {
        Server.Program(RealLanguage.Http);
        using TestFolder folder = new();
        File.WriteAllText(Path.Combine(folder.Path, "relay.py"), Program);

        using RealRunProcess lab = RealRunProcess.Start(
            Relay,
            folder,
            "--out",
            Path.Combine(folder.Path, "results")
        );

        Assert.Empty(lab.Finish().FailedExpectations);
        string[] histories = Directory.GetFiles(folder.Path, "history.jsonl", SearchOption.AllDirectories);
        Assert.Contains(histories, file => File.ReadAllText(file).Contains("status 502"));
    }

    /// <summary>A Raft minority serves nothing, and simlab can cut it off without being told how.</summary>
    [SlowFact]
    public void A_partition_reaches_the_links_between_members_by_default()
    {
        Server.Program(RealLanguage.Etcd);

        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: minority
            duration: 12s
            warmup: 2s
            topology: {regions: {eu: {nodes: [e1, e2]}, us: {nodes: [e3]}}, links: [{between: [eu, us], latency: 1ms}]}
            components: {store: {product: etcd}}
            workload: [{name: users, target: store, clients: {us: 3}, rate: 20/s}]
            faults: [{id: cut, at: 4s, for: 5s, inject: partition, groups: [[eu], [us]]}]
            expect: [{that: availability < 25%, during: cut}]
            real:
              store: {speaks: etcd, nodes: {e1: {start: etcd}, e2: {start: etcd}, e3: {start: etcd}}}
            """
        );

        Assert.Empty(report.FailedExpectations);
    }

    /// <summary>The new primary commits nothing until the old one has become its standby.</summary>
    [SlowFact]
    public void Partitioned_primary_is_replaced_and_rejoins_as_a_standby()
    {
        Server.Program(RealLanguage.Postgres);

        RealReport report = RealRunProcess.Run(
            """
            scenario: v1
            name: failover
            duration: 14s
            topology: {regions: {here: {nodes: [p1, p2]}, apps: {nodes: [a1]}}}
            components:
              db: {kind: kv-store, failover: patroni, runs-on: [here], primary-backup: {mode: semi-sync}}
            workload:
              - {name: writers, target: db, clients: {apps: 2}, rate: 10/s, mix: {write: 100%}}
            faults:
              - {id: cut, at: 1s, for: 1500ms, inject: blackhole, roles: [primary]}
              - {id: hidden, at: 3s, inject: blackhole, link: [p1, apps]}
            expect:
              - {that: availability < 100%, during: cut}
              - {that: availability > 0%, during: 4s..14s}
            real:
              db:
                speaks: postgres
                route: primary
                promote-after: 300ms
                network: own
                nodes: {p1: {start: postgres}, p2: {start: postgres}}
            """
        );

        Assert.Empty(report.FailedExpectations);
    }
}
