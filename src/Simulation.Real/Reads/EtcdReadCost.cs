using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Simulation.Language.Format;
using Simulation.Real.Adapters;
using Simulation.Real.Guarding;
using Simulation.Real.Targets;

namespace Simulation.Real.Reads;

/// <summary>
/// Measures the CPU time that three etcd members on loopback spend on reads. Unlike a rate, it barely depends on the
/// machine's other load. The clients use gRPC, because the cost of the JSON gateway would hide that of the read.
/// </summary>
internal sealed class EtcdReadCost : IDisposable
{
    /// <summary>The number of concurrent reads, which are spread evenly over the members.</summary>
    private const int Clients = 999;

    private const int ReadsPerClient = 10;
    private const int Rounds = 5;

    /// <summary>The <c>key</c> field of a request for the key <c>k</c>, in the Protocol Buffers encoding.</summary>
    private static readonly byte[] Key = [0x0A, 1, (byte)'k'];

    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            EnableMultipleHttp2Connections = true,
        }
    );
    private readonly List<StartedServer> _members = [];

    /// <summary>The path of etcd, or null if it is not installed.</summary>
    public static string? Executable => ServerProgram.FindOnPath("etcd");

    /// <summary>Starts a cluster, and measures it several times.</summary>
    /// <returns>
    /// The version, and for each run the busiest member's CPU time per serializable read divided by that per
    /// linearizable read. This is the ratio of linearizable to serializable throughput if the CPU is the bottleneck.
    /// </returns>
    /// <exception cref="RealSystemException">etcd does not start, or a request fails.</exception>
    public static async Task<(double[] Ratios, string Software)> Measure(int runCount, RealWishes options)
    {
        await using Guard guard = await Guard.Launch(options.Guard());
        using EtcdReadCost cluster = new();
        CancellationToken cancellation = options.CalledOff;
        try
        {
            await cluster.Start(guard, options);
            double[] ratios = new double[runCount];
            for (int run = 0; run < runCount; run++)
            {
                ratios[run] = await cluster.MeasureRatio(cancellation);
            }

            string version = await cluster._http.GetStringAsync(
                UriOf(cluster._members[0], "version"),
                cancellation
            );
            return (ratios, $"etcd {JsonNode.Parse(version)?["etcdserver"]}");
        }
        catch (Exception failure)
            when (failure is HttpRequestException or { InnerException: TimeoutException })
        {
            throw new RealSystemException("nodes", "an etcd request failed: " + failure.Message);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private static Uri UriOf(StartedServer member, string path) => new($"http://{member.Address}/{path}");

    private async Task Start(Guard guard, RealWishes options)
    {
        string prefix = $"simlab_{RandomNumberGenerator.GetHexString(12)}_";
        NodeAddresses[] nodes =
        [
            .. Enumerable
                .Range(1, 3)
                .Select(number => new NodeAddresses($"e{number}", FreePort.Find(), FreePort.Find())),
        ];
        foreach (NodeAddresses node in nodes)
        {
            ServerLayout layout = new()
            {
                Folder = Path.Combine(options.ServerFolder ?? Path.GetTempPath(), prefix + node.Node),
                Addresses = node,
                Members = nodes,
                Options = new RealOptions { Speaks = RealLanguage.Etcd, Nodes = [] },

                // A busy machine must not cause an election.
                Arguments = ["etcd", "--election-timeout=3000"],
                ScenarioFolder = "",
            };
            _members.Add(await StartedServer.Create(guard, new EtcdProgram(), Executable!, layout));
            await _members[^1].Start();
        }

        await Task.WhenAll(_members.Select(member => member.AwaitListening())).WaitAsync(options.CalledOff);

        // A member answers once it has joined. The value has 256 bytes, as in etcd's published benchmark.
        byte[] put = [.. Key, 0x12, 0x80, 0x02, .. new byte[256]];
        await Task.WhenAll(_members.Select(member => Call(member, "Put", put, options.CalledOff)));
        await MeasureBusiest(Key, readsPerClient: 3, options.CalledOff);
    }

    /// <summary>Alternates the two kinds of read, so that a change in the machine's load affects both.</summary>
    private async Task<double> MeasureRatio(CancellationToken cancellation)
    {
        byte[] serializableRead = [.. Key, 0x38, 1];
        double[] ratios = new double[Rounds];
        for (int round = 0; round < Rounds; round++)
        {
            double serializable = await MeasureBusiest(serializableRead, ReadsPerClient, cancellation);
            ratios[round] = serializable / await MeasureBusiest(Key, ReadsPerClient, cancellation);
        }

        return ratios.Order().ElementAt(Rounds / 2);
    }

    /// <summary>Lets every client repeat a read, and returns the CPU seconds of the busiest member.</summary>
    private async Task<double> MeasureBusiest(byte[] read, int readsPerClient, CancellationToken cancellation)
    {
        async Task RunClient(int number)
        {
            for (int count = 0; count < readsPerClient; count++)
            {
                await Call(_members[number % _members.Count], "Range", read, cancellation);
            }
        }

        double[] before = [.. _members.Select(member => member.CpuTime.TotalSeconds)];
        await Task.WhenAll(Enumerable.Range(0, Clients).Select(RunClient));
        return _members.Zip(before, (member, start) => member.CpuTime.TotalSeconds - start).Max();
    }

    private async Task Call(
        StartedServer member,
        string method,
        byte[] message,
        CancellationToken cancellation
    )
    {
        using HttpRequestMessage request = new(HttpMethod.Post, UriOf(member, "etcdserverpb.KV/" + method))
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent([
                0,
                0,
                0,
                (byte)(message.Length >> 8),
                (byte)(message.Length & 0xFF),
                .. message,
            ]),
        };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/grpc");
        using HttpResponseMessage response = await _http.SendAsync(request, cancellation);
        if (
            !response.TrailingHeaders.TryGetValues("grpc-status", out IEnumerable<string>? status)
            || status.First() != "0"
        )
        {
            throw new HttpRequestException(
                $"{response.Headers}{response.TrailingHeaders}".ReplaceLineEndings(" ")
            );
        }
    }
}
