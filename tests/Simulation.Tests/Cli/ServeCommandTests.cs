using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Simulation.Reports;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Tests <c>simlab serve</c> as a separate process.</summary>
public sealed class ServeCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-serve-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowFact]
    public async Task The_server_runs_until_interrupted()
    {
        using Process simlab = Start("--port", "0", "--out", _folder);
        string line = (await simlab.StandardOutput.ReadLineAsync(Cancel))!;
        string address = line.Split(' ').Single(word => word.StartsWith("http", StringComparison.Ordinal));
        using HttpClient client = new();

        string page = await client.GetStringAsync(address, Cancel);
        using Process interrupt = Process.Start("kill", ["-INT", $"{simlab.Id}"]);
        await simlab.WaitForExitAsync(Cancel);

        Assert.StartsWith("http://127.0.0.1:", address, StringComparison.Ordinal);
        Assert.Contains("No runs yet", page, StringComparison.Ordinal);
        Assert.Equal((int)ExitCode.Interrupted, simlab.ExitCode);
        Assert.Equal("", await simlab.StandardError.ReadToEndAsync(Cancel));
    }

    [SlowFact]
    public async Task Listening_on_all_interfaces_prints_a_security_warning()
    {
        using Process simlab = Start("--listen", "0.0.0.0", "--port", "0", "--out", _folder);

        string warning = (await simlab.StandardError.ReadLineAsync(Cancel))!;
        simlab.Kill();

        Assert.Contains("not encrypted", warning, StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task A_port_in_use_suggests_another_port()
    {
        using TcpListener taken = new(IPAddress.Loopback, 0);
        taken.Start();
        int port = ((IPEndPoint)taken.LocalEndpoint).Port;

        (int exit, string error) = await FailAsync("--port", $"{port}", "--out", _folder);

        Assert.Equal((int)ExitCode.CannotWrite, exit);
        Assert.Equal(
            $"simlab: port {port} is in use; try --port {port + 1}, or --port 0 for any free port\n",
            error
        );
    }

    [SlowFact]
    public async Task A_missing_results_folder_suggests_the_command_that_creates_it()
    {
        string missing = Path.Combine(_folder, "nothing");

        (int exit, string error) = await FailAsync("--out", missing);

        Assert.Equal((int)ExitCode.NoSuchFile, exit);
        Assert.Contains(
            $"simlab run scenarios/hello-partition.yaml --out {missing}",
            error,
            StringComparison.Ordinal
        );
    }

    [SlowTheory]
    [InlineData("--listen evil.example", "takes an IP address")]
    [InlineData("--listen 10.0.0.5:80", "set the port with --port")]
    [InlineData("--port 65536", "from 0 to 65535")]
    [InlineData("--port http", "http")]
    public async Task An_invalid_option_is_explained(string words, string expected)
    {
        (int exit, string error) = await FailAsync([.. words.Split(' '), "--out", _folder]);

        Assert.Equal((int)ExitCode.WrongCommand, exit);
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    private static async Task<(int Exit, string Said)> FailAsync(params string[] words)
    {
        using Process simlab = Start(words);
        string error = await simlab.StandardError.ReadToEndAsync(Cancel);
        await simlab.WaitForExitAsync(Cancel);
        return (simlab.ExitCode, error);
    }

    private static Process Start(params string[] words) =>
        SimlabProgram.Start(SimlabProgram.Command(["serve", .. words]));
}
