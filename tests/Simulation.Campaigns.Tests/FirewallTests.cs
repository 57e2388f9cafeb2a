using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Campaigns.Tests;

/// <summary>Tests workers in separate network namespaces that can reach only the sweep's port.</summary>
public sealed class FirewallTests : IDisposable
{
    private const int Skipped = 77;

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-firewall-").FullName;

    [SlowFact]
    public async Task Killing_firewalled_workers_neither_loses_nor_duplicates_results()
    {
        Requirement.Linux("network namespaces");
        string secret = Path.Combine(_folder, "cluster.secret");
        await File.WriteAllTextAsync(secret, "a secret of this test", TestContext.Current.CancellationToken);
        ProcessStartInfo start = new("bash")
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["COLUMNS"] = "0";
        string[] arguments =
        [
            Repository.PathOf("tests", "Simulation.Campaigns.Tests", "workers-behind-firewalls.sh"),
            SimlabProgram.Executable,
            _folder,
            "--tls",
            secret,
        ];
        Array.ForEach(arguments, start.ArgumentList.Add);

        using Process script = Process.Start(start)!;
        Task<string> stderr = script.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        string stdout = await script.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await script.WaitForExitAsync(TestContext.Current.CancellationToken);
        if (script.ExitCode == Skipped)
        {
            Assert.Skip(stdout.Trim());
        }

        Assert.True(script.ExitCode == 0, $"exit {script.ExitCode}: {stdout}\n{await stderr}");
        Assert.Contains("\"unknown\":0}", stdout);
        Assert.Equal(Enumerable.Range(0, 2_000), Journal.In(_folder).Recorded().Order());
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
