using System.Runtime.InteropServices;

namespace Conformance;

/// <summary>The ways in which a process ends, or fails to.</summary>
internal static class Lifetime
{
    private static volatile bool _hasMainFinished;

    public static int Run(string name, string[] arguments)
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Console.WriteLine("exit handler");
        try
        {
            return RunCase(name, arguments);
        }
        finally
        {
            Console.WriteLine("finally");
            _hasMainFinished = true;
        }
    }

    private static int RunCase(string name, string[] arguments)
    {
        switch (name)
        {
            case "foreground-thread":
                new Thread(() => Thread.Sleep(Timeout.Infinite)) { IsBackground = true }.Start();
                new Thread(() =>
                {
                    SpinWait.SpinUntil(() => _hasMainFinished);
                    Thread.Sleep(100);
                    Console.WriteLine("foreground thread");
                }).Start();
                return 3;
            case "exit":
                Environment.Exit(4);
                return 0;
            case "unhandled":
                new Thread(() => throw new InvalidOperationException("planted")).Start();
                break;
            case "fail-fast":
                Environment.FailFast("planted");
                break;
            case "graceful":
                return StopGracefully();
            case "write-on-crash":
                WriteOnCrash(arguments[0]);
                break;
            case "native-sleep":
                return Sleep(3_600);
            case "read-line":
                Console.ReadLine();
                return 1;
        }

        Thread.Sleep(Timeout.Infinite);
        return 0;
    }

    private static int StopGracefully()
    {
        using var terminated = new ManualResetEventSlim();
        using var registration = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            terminated.Set();
        });
        Console.WriteLine("started");
        terminated.Wait();
        Thread.Sleep(TimeSpan.FromSeconds(1));
        return 0;
    }

    /// <summary>Holds an exclusive lock on a file, and tries to change the file in a finally block.</summary>
    private static void WriteOnCrash(string path)
    {
        using var file = new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.None);
        try
        {
            file.Write("flushed "u8);
            file.Flush();
            file.Write("buffered "u8);
            Thread.Sleep(Timeout.Infinite);
        }
        finally
        {
            Outcome.Of(file.Flush);
            Outcome.Of(() => File.Delete(path));
        }
    }

    [DllImport("libc", EntryPoint = "sleep")]
    private static extern int Sleep(int seconds);
}
