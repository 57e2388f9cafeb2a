using System.Diagnostics;
using System.Globalization;
using Simulation.Testing;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ServerScenarios;

namespace Simulation.Tests.Applications;

/// <summary>Observes the processes and files of real servers from outside simlab.</summary>
public sealed class ServerCleanupTests : IDisposable
{
    private readonly Site _site = new();

    public void Dispose() => _site.Dispose();

    [SlowFact]
    public async Task A_server_is_confined_and_nothing_outlives_a_killed_worker()
    {
        string server = KeysOf("postgres") + ", cpu-limit: 10m";
        _site.Write("it.yaml", Script(server, "", "a 1 do $$ begin loop end loop; end $$"));
        Process simlab = _site.Start("run", "it.yaml", "--jobs", "1");
        bool IsBusy(int pid) => Read(pid, "cmdline").Contains(") DO", StringComparison.Ordinal);
        await WaitUntil(() => DescendantsOf(simlab.Id).Any(IsBusy));
        int worker = ChildrenOf(simlab.Id).Single(pid => DescendantsOf(pid).Any(IsBusy));
        int[] processes = [.. DescendantsOf(worker)];
        int backend = processes.Single(IsBusy);
        var folder = new DirectoryInfo($"/proc/{backend}/cwd").ResolveLinkTarget(returnFinalTarget: false)!;
        string parent = Path.GetFullPath(Path.Combine(folder.FullName, "..", ".."));

        Assert.All(processes, pid =>
            Assert.DoesNotContain("Uid:\t0\t", Read(pid, "status"), StringComparison.Ordinal)
        );
        Assert.DoesNotContain("SYSV", Read(backend, "maps"), StringComparison.Ordinal);
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            new DirectoryInfo(parent).UnixFileMode
        );
        using (var killed = Process.GetProcessById(worker))
        {
            killed.Kill();
        }

        await WaitUntil(() =>
            !Directory.Exists(parent) && processes.All(pid => Read(pid, "cmdline").Length == 0)
        );
        Assert.Contains("UNKNOWN", (await Site.FinishAsync(simlab)).Output, StringComparison.Ordinal);
    }

    private static async Task WaitUntil(Func<bool> condition)
    {
        var waited = Stopwatch.StartNew();
        while (!condition())
        {
            Assert.True(waited.Elapsed < SimlabProgram.HangTimeout, "the condition was not met");
            await Task.Delay(100, TestContext.Current.CancellationToken);
        }
    }

    private static IEnumerable<int> DescendantsOf(int pid) =>
        ChildrenOf(pid).SelectMany(child => DescendantsOf(child).Prepend(child));

    private static IEnumerable<int> ChildrenOf(int parent) =>
        from folder in Directory.GetDirectories("/proc")
        let name = Path.GetFileName(folder)
        where name.All(char.IsAsciiDigit)
        let pid = int.Parse(name, CultureInfo.InvariantCulture)
        where Read(pid, "status").Contains($"\nPPid:\t{parent}\n", StringComparison.Ordinal)
        select pid;

    /// <summary>Returns a file of a process, or an empty string if the process is gone.</summary>
    private static string Read(int pid, string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/{file}");
        }
        catch (IOException)
        {
            return "";
        }
    }
}
