using System.Diagnostics;

namespace Simulation.Testing;

/// <summary>The client programs that must print the same with a real RabbitMQ as with <c>kind: rabbitmq</c>.</summary>
public static class RabbitClients
{
    /// <summary>The program that runs cases with RabbitMQ.Client 7 and MassTransit. It is built on first use.</summary>
    public static string Current => field ??= Build("RabbitMq");

    /// <summary>The program that uses RabbitMQ.Client 6. It is built on first use.</summary>
    public static string Version6 => field ??= Build("RabbitMq6");

    /// <summary>The cases, which follow the connection string in the arguments of <see cref="Current"/>.</summary>
    public static IEnumerable<string> Cases => LinesOf("cases.txt");

    /// <summary>The output of both programs with a real RabbitMQ 4.2.</summary>
    public static IEnumerable<string> Outcomes => LinesOf("outcomes.txt");

    /// <summary>Removes the text of an error from a line of output, which leaves its code.</summary>
    public static string OutcomeOf(string line) => line.Split(" // ")[0];

    /// <summary>Runs <c>dotnet</c>, and returns the lines of its output.</summary>
    public static string[] RunDotnet(params string[] arguments)
    {
        using Process process = Process.Start(
            new ProcessStartInfo("dotnet", arguments)
            {
                RedirectStandardOutput = true,
                UseShellExecute = false,
            }
        )!;
        using var limit = new CancellationTokenSource(SimlabProgram.HangTimeout);
        using CancellationTokenRegistration _ = limit.Token.Register(process.Kill);
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0
            ? output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries)
            : throw new InvalidOperationException($"dotnet {arguments[0]} failed:\n{output}");
    }

    private static string FolderOf(string project) =>
        Repository.PathOf("tests", "Fixtures", "Corpus", project);

    private static IEnumerable<string> LinesOf(string file) =>
        File.ReadAllText(Path.Combine(FolderOf("RabbitMq"), file))
            .ReplaceLineEndings("\n")
            .Replace("\n  ", " ", StringComparison.Ordinal)
            .Split('\n')
            .Where(line => line is [not '#', ..]);

    private static string Build(string project)
    {
        // Two test projects may need the same program at once.
        using var building = new Mutex(initiallyOwned: false, "simlab-tests-" + project);
        building.WaitOne();
        try
        {
            RunDotnet("build", FolderOf(project), "-c", "Debug", "-v", "quiet", "-nodeReuse:false");
            return Path.Combine(FolderOf(project), "bin", "Debug", "net11.0", project + ".dll");
        }
        finally
        {
            building.ReleaseMutex();
        }
    }
}
