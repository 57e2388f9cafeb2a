using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Simulation.Cli.Invocation;
using Simulation.Cli.Serving;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Server;
using Simulation.Server.Lab;

namespace Simulation.Cli.Commands;

/// <summary>Serves results over HTTP until interrupted.</summary>
internal sealed class ServeCommand : Command
{
    private const string HelpText = """
        Open the lab in a web browser: watch examples and your own runs, compare them, and follow sweeps.
        You can also add faults with a click, and edit and run scenarios, unless --read-only or
        --listen is given.

        Examples:
          simlab serve
          simlab serve --port 9000 --read-only
          simlab serve --listen 10.0.0.5    # for those who have the printed token
        """;

    private const int DefaultPort = 8080;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly Option<int> _port = CreatePortOption();
    private readonly Option<IPAddress> _listenAddress = CreateListenOption();
    private readonly Option<bool> _readOnly = CommonOptions.Flag(
        "--read-only",
        "Do not allow running scenarios from the browser."
    );
    private readonly Option<bool> _allowScripts = CommonOptions.Flag(
        "--allow-scripts",
        "Run the scripts of edited scenarios and stored runs. Their engine is not a security boundary. "
            + "Default: only the bundled scripts."
    );
    private readonly Option<string> _outFolder = CommonOptions.OutOption();
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public ServeCommand(Shell shell, ILaboratory laboratory)
        : base("serve", HelpText)
    {
        _shell = shell;
        _laboratory = laboratory;
        Array.ForEach<Option>([_port, _listenAddress, _readOnly, _allowScripts, _outFolder], Add);
        SetAction(parsed => (int)RunAsync(parsed).GetAwaiter().GetResult());
    }

    private static Option<int> CreatePortOption()
    {
        Option<int> port = new("--port")
        {
            Description = "The port to listen on, or 0 for any free port.",
            HelpName = "N",
            DefaultValueFactory = _ => DefaultPort,
        };
        port.Validators.Add(result =>
        {
            if (
                result.Tokens.Count == 1
                && int.TryParse(result.Tokens[0].Value, out int number)
                && number is < 0 or > ushort.MaxValue
            )
            {
                result.AddError($"--port must be from 0 to {ushort.MaxValue}");
            }
        });
        return port;
    }

    private static Option<IPAddress> CreateListenOption() =>
        new("--listen")
        {
            Description =
                "The local IP address to listen on, or 0.0.0.0 for all. Other machines need the printed token.",
            HelpName = "ADDRESS",
            DefaultValueFactory = _ => IPAddress.Loopback,
            CustomParser = result =>
            {
                string text = result.Tokens[0].Value;
                if (text == "localhost")
                {
                    return IPAddress.Loopback;
                }

                if (!IPAddress.TryParse(text, out IPAddress? address))
                {
                    result.AddError(
                        $"--listen takes an IP address such as 10.0.0.5, not '{text}'; set the port "
                            + $"with --port"
                    );
                }

                return address;
            },
        };

    private async Task<ExitCode> RunAsync(ParseResult parsed)
    {
        string root = parsed.GetValue(_outFolder)!;
        if (!Directory.Exists(root) && parsed.GetResult(_outFolder) is { Implicit: false })
        {
            throw new CommandFailure(
                ExitCode.NoSuchFile,
                $"the results folder {root} does not exist; choose another with --out, or create it with "
                    + $"'{PrintedCommand.Of("run", "scenarios/hello-partition.yaml", "--out", root)}'"
            );
        }

        // An interrupt must shut the server down in order, so that its child processes are killed.
        _shell.Stop.DelayExit();
        using ValidatorProcess validator = new(
            Directory.GetCurrentDirectory(),
            parsed.GetValue(_allowScripts)
        );
        using ValidatorProcess rerunner = new(Directory.GetCurrentDirectory(), validator.AllowsScripts);
        using ValidatorProcess searcher = new(Directory.GetCurrentDirectory(), validator.AllowsScripts);
        Workbench workbench = new(_laboratory, root, validator, rerunner, searcher);
        using RecreatedEventLog events = new(_shell.Say, validator.AllowsScripts);
        LabServer server = await OpenAsync(root, validator, workbench, events, parsed).ConfigureAwait(false);
        await using (server.ConfigureAwait(false))
        {
            _shell.Out.Write($"simlab is at {server.AddressWithToken}   Press Ctrl+C to stop\n");
            while (!_shell.IsInterrupted)
            {
                await Task.Delay(PollInterval).ConfigureAwait(false);
            }
        }

        return ExitCode.Interrupted;
    }

    private async Task<LabServer> OpenAsync(
        string root,
        ValidatorProcess validator,
        Workbench workbench,
        RecreatedEventLog events,
        ParseResult parsed
    )
    {
        IPAddress address = parsed.GetValue(_listenAddress)!;
        int port = parsed.GetValue(_port);
        bool isReadOnly = parsed.GetValue(_readOnly);
        if (!IPAddress.IsLoopback(address))
        {
            _shell.Say(
                $"simlab: connections to {address} are not encrypted, so use a network that you trust"
            );
        }

        try
        {
            return await LabServer
                .StartAsync(
                    new ServerOptions
                    {
                        Root = root,
                        Address = address,
                        Port = port,
                        States = new ReplayProcess(_shell.Say, validator.AllowsScripts),
                        RecreateEvents = events.OpenAsync,
                        Workbench = isReadOnly ? null : workbench,
                        Sweeps = new StoredSweeps(_laboratory, root, validator),
                        Exercises = ExerciseWhatIf.Pages,
                        AddSettings = ScenarioSettings.AddStored,
                        Complain = text => _shell.Say("simlab: " + text),
                    }
                )
                .ConfigureAwait(false);
        }
        catch (IOException refused)
        {
            SocketError? why = (refused.GetBaseException() as SocketException)?.SocketErrorCode;
            throw new CommandFailure(
                ExitCode.CannotWrite,
                why switch
                {
                    SocketError.AddressAlreadyInUse =>
                        $"port {port} is in use; try --port {port + 1}, or --port 0 for any free port",
                    SocketError.AccessDenied => $"permission denied for port {port}; use port 1024 or higher",
                    SocketError.AddressNotAvailable => $"{address} is not an address of this machine",
                    _ => $"cannot listen at {address}, port {port}: {refused.Message}",
                }
            );
        }
    }
}
