using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Simulation.Server.Lab;

namespace Simulation.Tests.Server;

/// <summary>Tests the access control and concurrency limit for running scenarios from the browser.</summary>
public sealed class WorkbenchTests
{
    private const string Scenario = """{"text":"scenario: v1","run":"throughput-limit.0","faults":[]}""";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "", HttpStatusCode.OK)]
    [InlineData("same-origin", "{own}", HttpStatusCode.OK)]
    [InlineData("cross-site", "https://evil.example", HttpStatusCode.Forbidden)]
    [InlineData("cross-site", "", HttpStatusCode.Forbidden)]
    [InlineData("same-site", "http://localhost:3000", HttpStatusCode.Forbidden)]
    [InlineData("none", "", HttpStatusCode.Forbidden)]
    [InlineData("", "http://127.0.0.1:1", HttpStatusCode.Forbidden)]
    [InlineData("", "null", HttpStatusCode.Forbidden)]
    public async Task Only_same_origin_requests_can_start_a_run(
        string site,
        string origin,
        HttpStatusCode expected
    )
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync();
        await using ServedFolder served = folder;

        foreach (string path in new[] { "new/check", "new/topology", "new/what-if", "new/run" })
        {
            using HttpRequestMessage request = Post(path, Scenario);
            if (site.Length > 0)
            {
                request.Headers.Add("Sec-Fetch-Site", site);
            }

            if (origin.Length > 0)
            {
                string own = folder.Client.BaseAddress!.ToString().TrimEnd('/');
                request.Headers.Add("Origin", origin.Replace("{own}", own, StringComparison.Ordinal));
            }

            Assert.Equal(expected, (await folder.Client.SendAsync(request, Cancel)).StatusCode);
        }

        if (expected == HttpStatusCode.OK)
        {
            // The server responds before the run starts.
            await bench.FirstStart.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancel);
        }

        Assert.Equal(expected == HttpStatusCode.OK ? 1 : 0, bench.Started);
    }

    [Fact]
    public async Task A_foreign_host_header_cannot_start_a_run()
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync();
        await using ServedFolder served = folder;
        using HttpRequestMessage request = Post("new/run", Scenario);
        request.Headers.Host = "evil.example";

        Assert.Equal(HttpStatusCode.Forbidden, (await folder.Client.SendAsync(request, Cancel)).StatusCode);
        Assert.Equal(0, bench.Started);
    }

    [Theory]
    [InlineData("text/plain", Scenario, HttpStatusCode.UnsupportedMediaType)]
    [InlineData("application/x-www-form-urlencoded", Scenario, HttpStatusCode.UnsupportedMediaType)]
    [InlineData("application/json", "", HttpStatusCode.BadRequest)]
    [InlineData("application/json", "[]", HttpStatusCode.BadRequest)]
    [InlineData("application/json", "{\"text\":7}", HttpStatusCode.BadRequest)]
    [InlineData("application/json", "{\"text\":\"\\ud800\"}", HttpStatusCode.BadRequest)]
    [InlineData("application/json", "{large}", HttpStatusCode.RequestEntityTooLarge)]
    public async Task An_invalid_request_body_is_rejected(string type, string body, HttpStatusCode expected)
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync();
        await using ServedFolder served = folder;
        string large = JsonSerializer.Serialize(new { text = new string('#', 300_000) });
        using HttpRequestMessage request = Post("new/run", body == "{large}" ? large : body, type);

        Assert.Equal(expected, (await folder.Client.SendAsync(request, Cancel)).StatusCode);
        Assert.Equal(0, bench.Started);
        Assert.Empty(folder.Warnings);
    }

    [Theory]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    [InlineData("OPTIONS")]
    [InlineData("GET")]
    public async Task Only_POST_starts_a_run(string method)
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync();
        await using ServedFolder served = folder;
        using HttpRequestMessage request = new(new HttpMethod(method), "new/run");

        Assert.False((await folder.Client.SendAsync(request, Cancel)).IsSuccessStatusCode);
        Assert.Equal(0, bench.Started);
    }

    [Theory]
    [InlineData("""{"run":"throughput-limit.0"}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"throughput-limit.0","faults":"{}"}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"throughput-limit.0","faults":[{}]}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"throughput-limit.0","faults":[],"changes":["a"]}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"throughput-limit.0","faults":[],"changes":{"a":{}}}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"throughput-limit.0","faults":[],"action":"fly"}""", HttpStatusCode.BadRequest)]
    [InlineData("""{"run":"../secret.txt","faults":[]}""", HttpStatusCode.NotFound)]
    public async Task An_invalid_what_if_request_is_explained(string body, HttpStatusCode expected)
    {
        (ServedFolder folder, _) = await ServeAsync();
        await using ServedFolder served = folder;
        using HttpRequestMessage request = Post("new/what-if", body);

        using HttpResponseMessage response = await folder.Client.SendAsync(request, Cancel);

        Assert.Equal(expected, response.StatusCode);
        Assert.Contains(
            "\"problem\"",
            await response.Content.ReadAsStringAsync(Cancel),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_read_only_server_refuses_a_what_if()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        using HttpRequestMessage request = Post("new/what-if", Scenario);

        Assert.Equal(
            HttpStatusCode.MethodNotAllowed,
            (await folder.Client.SendAsync(request, Cancel)).StatusCode
        );
    }

    [Theory]
    [InlineData("new/run")]
    [InlineData("new/what-if")]
    [InlineData("new/table")]
    [InlineData("new/search")]
    [InlineData("new/sweeps/1a2b/0")]
    public async Task Running_scenarios_is_disabled_on_a_non_loopback_address(string path)
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync(IPAddress.Any);
        await using ServedFolder served = folder;
        using HttpRequestMessage request = Post(path, Scenario);

        Assert.Equal(
            HttpStatusCode.MethodNotAllowed,
            (await folder.Client.SendAsync(request, Cancel)).StatusCode
        );
        Assert.Equal(HttpStatusCode.NotFound, (await folder.Client.GetAsync("new", Cancel)).StatusCode);
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await folder.Client.GetAsync("new/text?name=sample", Cancel)).StatusCode
        );
        Assert.DoesNotContain("/new", await folder.TextAsync(""), StringComparison.Ordinal);
        Assert.Equal(0, bench.Started);
    }

    [Fact]
    public async Task A_third_run_waits_for_the_others_and_a_repeated_request_starts_none()
    {
        (ServedFolder folder, FakeWorkbench bench) = await ServeAsync();
        await using ServedFolder served = folder;

        JsonElement[] runs =
        [
            await StartAsync("a"),
            await StartAsync("a"),
            await StartAsync("b"),
            await StartAsync("c"),
        ];
        string first = $"{runs[0].GetProperty("id")}";
        using HttpRequestMessage stop = Post($"new/run/{first}/stop", "{}");
        await folder.Client.SendAsync(stop, Cancel);
        while (bench.Started < 3)
        {
            await folder.TextAsync("status");
        }

        Assert.Equal(first, $"{runs[1].GetProperty("id")}");
        Assert.Equal("waits for the run of a and the run of b", $"{runs[3].GetProperty("words")}");
        Assert.Equal(
            ["130", "", ""],
            JsonElement
                .Parse(await folder.TextAsync("status"))
                .GetProperty("work")
                .EnumerateArray()
                .Select(work => $"{work.GetProperty("exit")}")
        );

        async Task<JsonElement> StartAsync(string name)
        {
            using HttpRequestMessage request = Post(
                "new/run",
                JsonSerializer.Serialize(new { text = name, name })
            );
            using HttpResponseMessage response = await folder.Client.SendAsync(request, Cancel);
            return JsonElement.Parse(await response.Content.ReadAsStringAsync(Cancel));
        }
    }

    private static async Task<(ServedFolder Folder, FakeWorkbench Bench)> ServeAsync(
        IPAddress? address = null
    )
    {
        ServedFolder folder = await ServedFolder.WithAsync();
        FakeWorkbench bench = new();
        await folder.ServeAsync(
            new ServerOptions
            {
                Root = folder.Root,
                Address = address ?? IPAddress.Loopback,
                Workbench = bench,
            }
        );
        return (folder, bench);
    }

    private static HttpRequestMessage Post(string path, string body, string type = "application/json") =>
        new(HttpMethod.Post, path)
        {
            Content = new StringContent(body, Encoding.UTF8, new MediaTypeHeaderValue(type)),
        };

    /// <summary>A fake workbench that counts runs. Each run continues until it is cancelled.</summary>
    private sealed class FakeWorkbench : IWorkbench
    {
        public string Schema => "{}";

        public IReadOnlyList<string> KeysByUse => [];

        public string Folder => "";

        private int _started;

        public int Started => _started;

        public TaskCompletionSource FirstStart { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public IReadOnlyList<OfferedScenario> Scenarios() => [new("sample", "A sample", IsFile: false)];

        public string? Text(string name) => name == "sample" ? "scenario: v1" : null;

        public Task<IReadOnlyList<ScenarioProblem>> CheckAsync(string text, CancellationToken cancel) =>
            Task.FromResult<IReadOnlyList<ScenarioProblem>>([]);

        public Task<ScenarioDiagram?> DrawAsync(string text, int design, CancellationToken cancel) =>
            Task.FromResult<ScenarioDiagram?>(null);

        public Task<Rerun> RerunAsync(
            RerunRequest request,
            Action<int> onProgress,
            CancellationToken cancel
        ) => Task.FromResult(new Rerun(null, "", ["not repeated"]));

        public Task<FinishedRun> TabulateAsync(
            string text,
            Action<RunProgress> onProgress,
            CancellationToken cancel
        ) => RunAsync(text, onProgress, cancel);

        public Task<FinishedRun> RunTrialAsync(
            string brief,
            int trial,
            Action<RunProgress> onProgress,
            CancellationToken cancel
        ) => RunAsync(brief, onProgress, cancel);

        public async Task<FinishedRun> RunAsync(
            string text,
            Action<RunProgress> onProgress,
            CancellationToken cancel
        )
        {
            Interlocked.Increment(ref _started);
            FirstStart.TrySetResult();
            await Task.Delay(Timeout.Infinite, cancel);
            throw new InvalidOperationException("it never ends by itself");
        }
    }
}
