using System.Runtime.InteropServices;
using System.Text;

namespace Simulation.Applications.Servers.Native;

/// <summary>
/// A program that runs with pipes for its input and output. .NET's own class is not used, because it relies on signal
/// handlers and on the thread pool, which a simulation owns.
/// </summary>
internal sealed unsafe class ChildProcess : IDisposable
{
    private const int CloseOnExec = 0x80000;
    private const int Interrupted = 4;
    private const int NoHang = 1;

    private readonly int _pid;
    private readonly int _input;
    private readonly int _output;
    private int? _status;

    /// <summary>Starts a program.</summary>
    /// <param name="command">The program's full path, and its arguments.</param>
    /// <param name="environment">Its variables, each as <c>NAME=value</c>.</param>
    /// <exception cref="ServerException">The program cannot be started.</exception>
    public ChildProcess(string[] command, IEnumerable<string> environment)
    {
        // Each pipe is a pair of its reading and its writing end.
        int* pipes = stackalloc int[4];
        if (Libc.Pipe(pipes, CloseOnExec) != 0 || Libc.Pipe(pipes + 2, CloseOnExec) != 0)
        {
            throw new ServerException($"{command[0]} cannot start: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        long* actions = stackalloc long[32];
        _ = Libc.InitActions(actions) | Libc.AddDuplicate(actions, pipes[0], 0);
        _ = Libc.AddDuplicate(actions, pipes[3], 1) | Libc.AddDuplicate(actions, pipes[3], 2);
        nint[] arguments = [.. command.Select(Marshal.StringToCoTaskMemUTF8), 0];
        nint[] variables = [.. environment.Select(Marshal.StringToCoTaskMemUTF8), 0];
        int error = Libc.Spawn(out _pid, arguments[0], actions, null, arguments, variables);
        Array.ForEach([.. arguments, .. variables], Marshal.FreeCoTaskMem);
        _ = Libc.DestroyActions(actions) | Libc.Close(pipes[0]) | Libc.Close(pipes[3]);
        (_input, _output) = (pipes[1], pipes[2]);
        if (error != 0)
        {
            _ = Libc.Close(_input) | Libc.Close(_output);
            throw new ServerException($"{command[0]} cannot start: {Marshal.GetPInvokeErrorMessage(error)}");
        }
    }

    public bool HasExited => Wait(NoHang) is not null;

    /// <summary>Waits for the program to end. Returns its exit code, or -1 if a signal has ended it.</summary>
    public int WaitForExit() => Wait(0) is { } status && (status & 0x7F) == 0 ? status >> 8 : -1;

    /// <summary>Returns all that the program writes until it closes its standard output and standard error.</summary>
    public string ReadOutput()
    {
        List<byte> output = [];
        byte[] buffer = new byte[4_096];
        nint count;
        do
        {
            count = Libc.Read(_output, buffer, buffer.Length);
            output.AddRange(buffer.AsSpan(0, Math.Max(0, (int)count)));
        } while (count > 0 || (count < 0 && Marshal.GetLastPInvokeError() == Interrupted));

        return Encoding.UTF8.GetString([.. output]).Trim();
    }

    /// <summary>Closes the pipes, and waits for the program to end.</summary>
    public void Dispose()
    {
        _ = Libc.Close(_input) | Libc.Close(_output);
        WaitForExit();
    }

    private int? Wait(int options)
    {
        while (_status is null && Libc.WaitFor(_pid, out int status, options) is not 0 and var result)
        {
            _status = result < 0 && Marshal.GetLastPInvokeError() == Interrupted ? null : status;
        }

        return _status;
    }
}
