using System.Collections.Concurrent;
using System.CommandLine;
using System.Text.Json;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Serving;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>The child process of a <see cref="ValidatorProcess"/>. Exits when its input is closed.</summary>
internal sealed class ValidatorCommand : Command
{
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    /// <summary>The server sends a request only after the previous reply, so this is about the current one.</summary>
    private volatile bool _isCancelled;

    public ValidatorCommand(Shell shell, ILaboratory laboratory)
        : base(
            ValidatorProcess.CommandName,
            "Validate and rerun scenarios for 'serve', which starts this command itself."
        )
    {
        _shell = shell;
        _laboratory = laboratory;
        Hidden = true;
        Add(new ExtensionFlags().NoExtensions);
        SetAction(_ =>
        {
            // The main thread replies, because only its simulations can use the thread pool.
            using BlockingCollection<string> requests = [];
            new Thread(() => ReadRequests(requests)) { IsBackground = true }.Start();
            foreach (string line in requests.GetConsumingEnumerable())
            {
                Send(ReplyTo(JsonSerializer.Deserialize(line, ValidatorJson.Default.ValidatorRequest)!));
            }
        });
    }

    private void ReadRequests(BlockingCollection<string> requests)
    {
        while (_shell.In.ReadLine() is { } line)
        {
            _isCancelled = line == ValidatorProcess.CancelLine;
            if (!_isCancelled)
            {
                requests.Add(line);
            }
        }

        // A slow reply must not outlive the server.
        Environment.Exit((int)ExitCode.Held);
    }

    private ValidatorReply ReplyTo(ValidatorRequest request) =>
        request switch
        {
            { Rerun: { } rerun } => new([], null)
            {
                Rerun = WhatIf.Run(
                    _laboratory,
                    rerun,
                    percent => Send(new([], null) { Percent = percent }),
                    () => _isCancelled
                ),
            },
            { Text: { } text, DrawnDesign: { } design } => new([], null)
            {
                Diagram = Workbench.Draw(_laboratory, text, design),
            },
            { Text: { } text } => new(Workbench.Check(_laboratory, text), null),
            { Sweep: { } sweep, Trial: { } trial } => Workbench.LoadTrial(_laboratory, sweep, trial),
            _ => new([], SweepPlan.CellsOf(SweepBrief.ReadOfAnyVersion(request.Sweep!)!, _laboratory)),
        };

    private void Send(ValidatorReply reply)
    {
        _shell.Out.WriteLine(JsonSerializer.Serialize(reply, ValidatorJson.Default.ValidatorReply));
        _shell.Out.Flush();
    }
}
