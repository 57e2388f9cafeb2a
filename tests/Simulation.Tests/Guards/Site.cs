using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Simulation.Testing;

namespace Simulation.Tests.Guards;

/// <summary>A temporary folder in which simlab processes are started, with a second folder beside it.</summary>
internal sealed class Site : IDisposable
{
    private static readonly Lazy<byte[]> UserCode = new(() =>
        Compile("My", File.ReadAllText(Repository.PathOf("tests", "data", "user-code", "Misbehaving.cs")))
    );

    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("simlab-guards-");
    private readonly List<Process> _processes = [];

    public Site()
    {
        Directory.CreateDirectory(PathOf("results"));
        Directory.CreateDirectory(PathOf("../outside"));
    }

    /// <summary>Whether any code of My.dll has run.</summary>
    public bool HasRunUserCode => File.Exists(PathOf("ran"));

    /// <summary>The environment variables that the processes get besides those of the tests.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public int LatestProcessId => _processes[^1].Id;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public string PathOf(string name) => Path.GetFullPath(Path.Combine(_home.FullName, "site", name));

    public void Write(string name, string text) => File.WriteAllText(PathOf(name), text);

    /// <summary>Writes My.dll, compiled from tests/data/user-code.</summary>
    public void AddUserCode() => File.WriteAllBytes(PathOf("My.dll"), UserCode.Value);

    public void AddFifo(string name)
    {
        Requirement.Unix("mkfifo");
        using Process mkfifo = Process.Start("mkfifo", [PathOf(name)]);
        mkfifo.WaitForExit();
    }

    public Process Start(params string[] words)
    {
        ProcessStartInfo start = SimlabProgram.Command(words, PathOf(""));
        start.RedirectStandardInput = true;
        foreach ((string name, string value) in Variables)
        {
            start.Environment[name] = value;
        }

        _processes.Add(SimlabProgram.Start(start));
        return _processes[^1];
    }

    public Task<(int Exit, string Output)> RunAsync(params string[] words) => FinishAsync(Start(words));

    /// <summary>Waits for a process, and returns its standard output followed by its standard error.</summary>
    public static async Task<(int Exit, string Output)> FinishAsync(Process process)
    {
        string[] streams = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(Cancel),
                process.StandardError.ReadToEndAsync(Cancel)
            )
            .WaitAsync(SimlabProgram.HangTimeout, Cancel);
        await process.WaitForExitAsync(Cancel);
        return (process.ExitCode, string.Concat(streams));
    }

    /// <summary>Sends SIGTERM to a process once the user code has reported that it is stuck.</summary>
    public async Task TerminateWhenStuckAsync(Process process)
    {
        var waited = Stopwatch.StartNew();
        while (!File.Exists(PathOf("stuck")))
        {
            Assert.True(
                waited.Elapsed < SimlabProgram.HangTimeout && !process.HasExited,
                "the user code was not reached"
            );
            await Task.Delay(50, Cancel);
        }

        using Process kill = Process.Start("kill", ["-TERM", $"{process.Id}"]);
        await kill.WaitForExitAsync(Cancel);
    }

    public async Task<HttpClient> ServeAsync(params string[] options)
    {
        Process server = Start(["serve", "--port", "0", .. options]);
        string line = (await server.StandardOutput.ReadLineAsync(Cancel))!;
        return new HttpClient
        {
            BaseAddress = new Uri(Regex.Match(line, @"http://\S+").Value),
            Timeout = SimlabProgram.HangTimeout,
        };
    }

    public static async Task<string> PostAsync(HttpClient client, string path, string text)
    {
        using HttpResponseMessage response = await client.PostAsJsonAsync(path, new { text }, Cancel);
        return await response.Content.ReadAsStringAsync(Cancel);
    }

    /// <summary>Runs scenario text as the page does, and returns the final status as JSON.</summary>
    public static async Task<string> RunFromPageAsync(HttpClient client, string text)
    {
        string status = await PostAsync(client, "new/run", text);
        string id = Regex.Match(status, @"""id"": ?""(\w+)""").Groups[1].Value;
        while (Regex.IsMatch(status, @"""exit"": ?null"))
        {
            await Task.Delay(100, Cancel);
            status = await client.GetStringAsync($"new/run/{id}", Cancel);
        }

        return status;
    }

    public void Dispose()
    {
        foreach (Process process in _processes)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }

        _home.Delete(recursive: true);
    }

    /// <summary>Compiles against exactly the projects that extending.md lists for users to pack.</summary>
    public static byte[] Compile(string name, string source)
    {
        string guide = File.ReadAllText(Repository.PathOf("src", "docs", "extending.md"));
        IEnumerable<string> references = Regex
            .Match(guide, "for layer in ([^;]+);")
            .Groups[1]
            .Value.Split(' ')
            .Select(layer => $"Simulation.{layer}.dll")
            .Concat(["Akka.dll", "Polly.Core.dll"])
            .Select(file => Path.Combine(AppContext.BaseDirectory, file))
            .Concat(
                Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System*.dll")
            );
        using MemoryStream image = new();
        var emitted = CSharpCompilation
            .Create(
                name,
                [CSharpSyntaxTree.ParseText(source)],
                references.Select(path => MetadataReference.CreateFromFile(path)),
                new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
            )
            .Emit(image);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        return image.ToArray();
    }
}
