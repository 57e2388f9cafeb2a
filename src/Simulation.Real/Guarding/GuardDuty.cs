using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Simulation.Real.Guarding;

/// <summary>
/// The main loop of the guard process. It starts programs for simlab and cleans up when the pipe from simlab
/// closes for any reason. Each resource is registered before it is created.
/// </summary>
internal sealed class GuardDuty
{
    private readonly List<GuardRequest> _resources = [];
    private readonly TextWriter _replyWriter;
    private Journal? _journal;

    private GuardDuty(TextWriter answers) => _replyWriter = answers;

    /// <summary>Processes commands until the input ends, then cleans up.</summary>
    /// <param name="orders">The pipe from simlab.</param>
    /// <param name="answers">The pipe to simlab.</param>
    /// <returns>An error message for each resource that could not be cleaned up.</returns>
    public static async Task<IReadOnlyList<string>> Watch(TextReader orders, TextWriter answers)
    {
        // A signal for simlab may also reach this process, which must stay alive until it has cleaned up.
        ProcessTree.LeaveTerminal();
        using PosixSignalRegistration interrupt = IgnoreSignal(PosixSignal.SIGINT);
        using PosixSignalRegistration kill = IgnoreSignal(PosixSignal.SIGTERM);
        using PosixSignalRegistration hangUp = IgnoreSignal(PosixSignal.SIGHUP);
        var duty = new GuardDuty(answers);
        duty.Reply(new GuardReply(GuardReply.Ready, Environment.ProcessId, null));
        while (await orders.ReadLineAsync() is { } line)
        {
            duty.Handle(GuardRequest.Deserialize<GuardRequest>(line));
        }

        IReadOnlyList<string> remaining = await Cleanup.CleanUpAll(duty._resources);
        if (remaining.Count == 0 && duty._journal is { } journal)
        {
            journal.Delete();
        }

        string? failures = remaining.Count == 0 ? null : string.Join("; ", remaining);
        duty.Reply(new GuardReply(GuardReply.CleanedUp, Environment.ProcessId, failures));
        return remaining;
    }

    /// <summary>
    /// Cleans up the runs whose journals remain in a folder, for example after a power failure.
    /// </summary>
    /// <returns>The number of runs that were cleaned up, and an error message for each failure.</returns>
    public static async Task<(int Healed, IReadOnlyList<string> Left)> Heal(string folder)
    {
        int healed = 0;
        List<string> remaining = [];
        foreach (
            string journal in Directory.Exists(folder) ? Directory.GetFiles(folder, "*" + JournalEnding) : []
        )
        {
            GuardRequest[] orders =
            [
                .. File.ReadLines(journal).Select(GuardRequest.Deserialize<GuardRequest>),
            ];
            if (orders is [{ Running: { } guard }, ..] && ProcessTree.IsRunning(guard))
            {
                // The run is still in progress.
                continue;
            }

            IReadOnlyList<string> failures = await Cleanup.CleanUpAll(orders);
            remaining.AddRange(failures);
            if (failures.Count == 0)
            {
                healed++;
                File.Delete(journal);
            }
        }

        return (healed, remaining);
    }

    /// <summary>The file extension of cleanup journals.</summary>
    public const string JournalEnding = ".unhealed";

    private static PosixSignalRegistration IgnoreSignal(PosixSignal signal) =>
        PosixSignalRegistration.Create(signal, context => context.Cancel = true);

    private void Handle(GuardRequest request)
    {
        if (request.Journal is { } journal)
        {
            _journal = new Journal(journal);
            WriteToJournal(new GuardRequest { Running = ProcessTree.IdentityOf(Environment.ProcessId) });
        }
        else if (request.Start is { } program)
        {
            Reply(Start(request.Number, program));
        }
        else
        {
            RecordResource(request);
        }
    }

    /// <summary>Records a resource in memory and in the journal.</summary>
    private void RecordResource(GuardRequest request)
    {
        _resources.Add(request);
        WriteToJournal(request);
    }

    private void WriteToJournal(GuardRequest request) => _journal?.Write(request);

    private GuardReply Start(int number, ProgramSpec request)
    {
        ProcessStartInfo start = new(request.Words[0], request.Words.Skip(1))
        {
            UseShellExecute = false,
            WorkingDirectory = request.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            Process process = Process.Start(start)!;
            RecordResource(new GuardRequest { Running = ProcessTree.IdentityOf(process.Id) });
            process.StandardInput.Close();
            KeepLog(process, request.Log);
            return new GuardReply(number, process.Id, null);
        }
        catch (Exception failure)
            when (failure
                    is System.ComponentModel.Win32Exception
                        or IOException
                        or UnauthorizedAccessException
            )
        {
            return new GuardReply(number, 0, failure.Message);
        }
    }

    private static void KeepLog(Process process, string file)
    {
        var log = TextWriter.Synchronized(new StreamWriter(file, append: true) { AutoFlush = true });
        void Keep(object sender, DataReceivedEventArgs output)
        {
            if (output.Data is { } line)
            {
                log.WriteLine(line);
            }
        }

        process.OutputDataReceived += Keep;
        process.ErrorDataReceived += Keep;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    private void Reply(GuardReply answer)
    {
        try
        {
            _replyWriter.WriteLine(GuardRequest.Serialize(answer));
            _replyWriter.Flush();
        }
        catch (IOException)
        {
            // simlab has exited, so its command pipe is about to close.
        }
    }
}
