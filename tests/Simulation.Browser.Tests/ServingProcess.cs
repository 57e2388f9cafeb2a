using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Browser.Tests;

/// <summary>Runs <c>simlab serve</c> and other commands in a temporary working directory.</summary>
internal sealed class ServingProcess : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("simlab-serving-");
    private Process? _server;

    /// <summary>The working directory.</summary>
    public string Folder => _folder.FullName;

    /// <summary>The server's base URL.</summary>
    public string Address { get; private set; } = "";

    /// <summary>The standard output of the latest command.</summary>
    public string Output { get; private set; } = "";

    /// <summary>Runs a <c>simlab</c> command in the working directory and returns its exit code.</summary>
    public async Task<int> SimlabAsync(params string[] arguments)
    {
        using Process simlab = Start(arguments);
        Output = await simlab.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await simlab.WaitForExitAsync(TestContext.Current.CancellationToken);
        TestContext.Current.TestOutputHelper?.WriteLine(Output);
        return simlab.ExitCode;
    }

    /// <summary>Starts the server on a free port, or on the one that it had before.</summary>
    public async Task ServeAsync(params string[] arguments)
    {
        _server = Start(["serve", "--port", Address == "" ? "0" : $"{new Uri(Address).Port}", .. arguments]);
        string line = (await _server.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken))!;

        // The same account needs no token.
        Address = line.Split(' ', '?').Single(word => word.StartsWith("http", StringComparison.Ordinal));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Delete(recursive: true);
    }

    /// <summary>Kills the server.</summary>
    public async Task StopAsync()
    {
        if (_server is not null)
        {
            _server.Kill(entireProcessTree: true);
            await _server.WaitForExitAsync();
            _server.Dispose();
            _server = null;
        }
    }

    /// <summary>Starts a <c>simlab</c> command in the working directory.</summary>
    public Process Start(string[] arguments)
    {
        ProcessStartInfo start = SimlabProgram.Command(arguments, Folder);
        start.RedirectStandardError = false;
        return SimlabProgram.Start(start);
    }
}
