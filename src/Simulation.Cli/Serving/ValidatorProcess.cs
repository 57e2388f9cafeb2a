using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;
using Simulation.Experiments.Invocation;
using Simulation.Results.Running;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>
/// Loads and reruns scenarios for the server in a child process with a time and memory limit, so that none can crash or
/// hang the server. The process handles one request at a time and is reused until a request fails.
/// </summary>
/// <param name="folder">The folder to which the paths in a scenario are confined.</param>
internal sealed class ValidatorProcess(string folder, bool allowsScripts = false) : IDisposable
{
    /// <summary>The hidden command that the child process runs.</summary>
    public const string CommandName = "validator";

    /// <summary>The input line that cancels the latest request.</summary>
    public const string CancelLine = "cancel";

    private const string HeapLimitHex = "40000000";

    /// <summary>How long the process may take to abandon a cancelled request. If it does, it stays warm.</summary>
    private static readonly TimeSpan CancelTimeLimit = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _requestLock = new(1);
    private ChildProcess? _process;

    /// <summary>Whether scenarios may have scripts other than the bundled ones.</summary>
    public bool AllowsScripts => allowsScripts;

    /// <summary>Returns the reply to a request. If a limit is exceeded, the reply holds that as a problem.</summary>
    public Task<ValidatorReply> SendAsync(ValidatorRequest request, CancellationToken cancel) =>
        SendAsync(request, _ => { }, cancel);

    /// <summary>Returns the reply to a request, and meanwhile reports the completed percentage of a rerun.</summary>
    public async Task<ValidatorReply> SendAsync(
        ValidatorRequest request,
        Action<int> onProgress,
        CancellationToken cancel
    )
    {
        // The time limit includes the start of the process.
        (string work, string command, int secondsMax) = request.Rerun is null
            ? ("validation", "validate", 15)
            : ("the run", "run", 120);
        await _requestLock.WaitAsync(cancel).ConfigureAwait(false);
        try
        {
            return await ExchangeAsync(request, onProgress, cancel)
                .WaitAsync(TimeSpan.FromSeconds(secondsMax), CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is TimeoutException or IOException or JsonException)
        {
            Kill();
            cancel.ThrowIfCancellationRequested();
            string cause =
                failure is TimeoutException
                    ? $"took longer than {secondsMax} s"
                    : "crashed or needed more than 1 GiB of memory";
            return ValidatorReply.Error(
                $"{work} {cause}; run 'simlab {command}' on this scenario in a terminal"
            );
        }
        finally
        {
            _requestLock.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Kill();
        _requestLock.Dispose();
    }

    private async Task<ValidatorReply> ExchangeAsync(
        ValidatorRequest request,
        Action<int> onProgress,
        CancellationToken cancel
    )
    {
        if (_process is { HasExited: true })
        {
            Kill();
        }

        ChildProcess process = _process ??= Start();
        await process
            .Input.WriteLineAsync(JsonSerializer.Serialize(request, ValidatorJson.Default.ValidatorRequest))
            .ConfigureAwait(false);
        Task<ValidatorReply> reply = ReadReplyAsync(process, onProgress);
        try
        {
            return await reply.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            process.Send(CancelLine);
            await reply.WaitAsync(CancelTimeLimit, CancellationToken.None).ConfigureAwait(false);
            throw;
        }
    }

    private static async Task<ValidatorReply> ReadReplyAsync(ChildProcess process, Action<int> onProgress)
    {
        while (await process.Output.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            ValidatorReply reply = JsonSerializer.Deserialize(line, ValidatorJson.Default.ValidatorReply)!;
            if (reply.Percent is not { } percent)
            {
                return reply;
            }

            onProgress(percent);
        }

        throw new EndOfStreamException();
    }

    private ChildProcess Start()
    {
        ProcessStartInfo start = ConfinedProcess.StartInfo(folder, CommandName, [], allowsScripts);
        start.Environment["DOTNET_GCHeapHardLimit"] = HeapLimitHex;
        return new ChildProcess(start);
    }

    private void Kill() => Interlocked.Exchange(ref _process, null)?.Dispose();
}

/// <summary>A scenario for the validator process to load. At most one of the values is set.</summary>
/// <param name="Text">Scenario text from the page.</param>
/// <param name="Sweep">The specification of a stored sweep, as JSON.</param>
internal sealed record ValidatorRequest(string? Text, string? Sweep)
{
    /// <summary>The index of the design to draw, or null to return the problems in <see cref="Text"/>.</summary>
    public int? DrawnDesign { get; init; }

    /// <summary>The trial of <see cref="Sweep"/> whose scenario is wanted, or null for the sweep's cells.</summary>
    public int? Trial { get; init; }

    /// <summary>The what-if to answer instead, or null.</summary>
    public RerunRequest? Rerun { get; init; }
}

/// <summary>The result of loading a scenario in the validator process.</summary>
/// <param name="Problems">The errors and warnings in scenario text.</param>
/// <param name="Cells">The matrix cells of a sweep, or null if its scenario cannot be loaded.</param>
internal sealed record ValidatorReply(
    IReadOnlyList<ScenarioProblem> Problems,
    IReadOnlyList<IReadOnlyList<CellValue>>? Cells
)
{
    /// <summary>The requested diagram, or null if none was requested or the scenario has errors.</summary>
    public ScenarioDiagram? Diagram { get; init; }

    /// <summary>The scenario of the requested trial, or null.</summary>
    public string? Scenario { get; init; }

    /// <summary>The requested rerun, or null if none was requested or a limit was exceeded.</summary>
    public Rerun? Rerun { get; init; }

    /// <summary>The completed percentage of a rerun whose reply is still to come, or null in the final reply.</summary>
    public int? Percent { get; init; }

    public static ValidatorReply Error(string message) =>
        new([new ScenarioProblem(0, 0, 0, IsWarning: false, message)], null);
}

/// <summary>The JSON format of the validator's requests and replies, one per line.</summary>
[JsonSerializable(typeof(ValidatorRequest))]
[JsonSerializable(typeof(ValidatorReply))]
internal sealed partial class ValidatorJson : JsonSerializerContext;
