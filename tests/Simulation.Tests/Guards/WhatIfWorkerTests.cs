using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using static Simulation.Tests.Guards.GuardedScenarios;

namespace Simulation.Tests.Guards;

/// <summary>Tests the what-if route with its real worker process.</summary>
public sealed class WhatIfWorkerTests : IDisposable
{
    private const string Crash = "{id: added, at: 1s, inject: crash, nodes: [db-1]}";

    private readonly Site _site = new();
    private HttpClient _client = null!;
    private string _key = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _client?.Dispose();
        _site.Dispose();
    }

    [SlowFact]
    [Landing]
    public async Task Bad_input_is_refused_and_the_next_rerun_works()
    {
        await StoreAndServeAsync(Plain);
        _site.AddUserCode();
        _site.Write("../outside/delays.txt", "1ms\n2ms\n");
        string[] files = Directory.GetFiles(_site.PathOf(""), "*", SearchOption.AllDirectories);
        (string Scenario, string Fault, string Problem)[] cases =
        [
            (Plain, Crash.MustReplace("db-1", "n9"), "unknown node 'n9'"),
            (Plain, Crash.MustReplace("1s", "9s"), "outside the run"),
            (Plain, "crash", "must be a map"),
            (Plain, "", "empty"),
            (Plain, "id: a\nat: 1s\ninject: crash\nextensions: [My.dll]", "'extensions'"),
            (
                Plain,
                "{id: a, at: 1s, inject: latency, add: {empirical: ../outside/delays.txt}}",
                "is outside"
            ),
            (RestlessComponent, Crash, "refused"),
            (Plain + "script: 'export const verify = () => check(\"a\", true);'", Crash, "--allow-scripts"),
            (Plain + "matrix: {seed: [1, 2]}", Crash, "exactly one run"),
            ("[]", Crash, "damaged"),
        ];

        foreach ((string scenario, string fault, string problem) in cases)
        {
            ReplaceStoredScenario(scenario);
            Assert.Contains(
                problem,
                (await RerunAsync(fault)).GetProperty("problem").GetString(),
                StringComparison.Ordinal
            );
        }

        ReplaceStoredScenario(Plain);
        Assert.Empty((await RerunAsync(Crash)).GetProperty("warnings").EnumerateArray());
        Assert.Contains(
            "had no effect",
            (await RerunAsync("{id: a, at: 1s, inject: crash, roles: [cache]}"))
                .GetProperty("warnings")[0]
                .GetString(),
            StringComparison.Ordinal
        );
        Assert.False(_site.HasRunUserCode);
        Assert.Equal(files, Directory.GetFiles(_site.PathOf(""), "*", SearchOption.AllDirectories));
    }

    [SlowFact]
    public async Task A_run_without_its_written_scenario_takes_faults_but_offers_no_settings()
    {
        await StoreAndServeAsync(Plain);
        Assert.NotEmpty((await RerunAsync()).GetProperty("settings").EnumerateArray());
        File.Delete(_site.PathOf("results/guarded/latest/scenario.written.yaml"));

        JsonElement reply = await RerunAsync(Crash);

        Assert.Equal(JsonValueKind.Null, reply.GetProperty("settings").ValueKind);
        Assert.Contains("id: added", reply.GetProperty("scenario").GetString(), StringComparison.Ordinal);
        Assert.Contains(
            "products are expanded",
            await _client.GetStringAsync($"new/text?name={_key}", Cancel),
            StringComparison.Ordinal
        );
    }

    [SlowFact]
    [RealTime]
    public async Task A_rerun_repeats_the_stored_run_after_a_cancellation_and_after_the_death_of_the_worker()
    {
        Requirement.Unix("pgrep");

        // Hedging runs on the thread pool, which only the worker's main thread can simulate.
        string scenario = WithPolicy("T").MustReplace("type: T, assembly: My.dll", "hedge: {after: 1ms}");
        await StoreAndServeAsync(scenario);
        string stored = await File.ReadAllTextAsync(
            _site.PathOf("results/guarded/latest/result.json"),
            Cancel
        );
        async Task AssertRepeatsAsync()
        {
            ReplaceStoredScenario(scenario);
            JsonElement fingerprint = (await RerunAsync()).GetProperty("playback").GetProperty("fingerprint");
            Assert.Contains($"\"fingerprint\": \"{fingerprint}\"", stored, StringComparison.Ordinal);
        }

        await AssertRepeatsAsync();
        int worker = WorkerId();
        (await StartLongRerunAsync(scenario)).Dispose();
        await AssertRepeatsAsync();
        Assert.Equal(worker, WorkerId());

        using StreamReader doomed = await StartLongRerunAsync(scenario);
        using Process process = Process.GetProcessById(worker);
        process.Kill();
        Assert.Contains("the run crashed", await doomed.ReadToEndAsync(Cancel), StringComparison.Ordinal);
        await AssertRepeatsAsync();
    }

    private async Task StoreAndServeAsync(string scenario)
    {
        _site.Write("guarded.yaml", scenario);
        (int exit, string output) = await _site.RunAsync("run", "guarded.yaml");
        Assert.True(exit == 0, output);
        _client = await _site.ServeAsync();
        _key = Regex
            .Match(await _client.GetStringAsync("table", Cancel), @"/runs/(\w+)/play")
            .Groups[1]
            .Value;
    }

    private void ReplaceStoredScenario(string text) =>
        _site.Write("results/guarded/latest/scenario.written.yaml", text);

    private async Task<JsonElement> RerunAsync(params string[] faults)
    {
        using StreamReader lines = await StartRerunAsync(faults);
        return JsonElement.Parse((await lines.ReadToEndAsync(Cancel)).TrimEnd().Split('\n')[^1]);
    }

    /// <summary>Starts a rerun of many hours, and waits until it reports progress.</summary>
    private async Task<StreamReader> StartLongRerunAsync(string scenario)
    {
        ReplaceStoredScenario(scenario.MustReplace("duration: 2s", "duration: 50h"));
        StreamReader lines = await StartRerunAsync([]);
        int percent = 0;
        while (percent == 0)
        {
            percent = JsonElement
                .Parse((await lines.ReadLineAsync(Cancel))!)
                .GetProperty("percent")
                .GetInt32();
        }

        return lines;
    }

    private async Task<StreamReader> StartRerunAsync(string[] faults)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "new/what-if")
        {
            Content = JsonContent.Create(new { run = _key, faults }),
        };
        HttpResponseMessage response = await _client.SendAsync(
            request,
            HttpCompletionOption.ResponseHeadersRead,
            Cancel
        );
        return new StreamReader(await response.Content.ReadAsStreamAsync(Cancel));
    }

    /// <summary>Returns the process id of the server's only child.</summary>
    private int WorkerId()
    {
        using Process pgrep = Process.Start(
            new ProcessStartInfo("pgrep", ["-P", $"{_site.LatestProcessId}"])
            {
                RedirectStandardOutput = true,
                UseShellExecute = false,
            }
        )!;
        return int.Parse(pgrep.StandardOutput.ReadToEnd(), CultureInfo.InvariantCulture);
    }
}
