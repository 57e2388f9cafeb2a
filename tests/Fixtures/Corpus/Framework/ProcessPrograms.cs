using System.Buffers;
using System.Reflection;
using System.Runtime.Loader;

namespace Corpus;

/// <summary>State of the runtime, the process and the machine.</summary>
public static class ProcessPrograms
{
    private static string PluginPath =>
        Path.Combine(AppContext.BaseDirectory, "plugins", "Corpus.Plugin.dll");

    public static void SwitchesAndData()
    {
        WriteLine(
            $"switch: {AppContext.TryGetSwitch("Corpus.Fast", out _)}; data: {AppContext.GetData("Corpus.Owner")}"
        );
        var owner = Unique();
        AppContext.SetSwitch("Corpus.Fast", true);
        AppDomain.CurrentDomain.SetData("Corpus.Owner", owner);
        Pause();
        WriteLine($"switch: {AppContext.TryGetSwitch("Corpus.Fast", out _)}");
        WriteLine($"own: {owner.Equals(AppContext.GetData("Corpus.Owner"))}");
    }

    public static void RuntimeConfiguration()
    {
        WriteLine($"region: {AppContext.GetData("Corpus.Region")}");
        WriteLine($"preview: {AppContext.TryGetSwitch("Corpus.Preview", out var on) && on}");
        WriteLine(
            $"entry: {Assembly.GetEntryAssembly().GetName().Name}; domain: {AppDomain.CurrentDomain.FriendlyName}"
        );
    }

    public static void EnvironmentVariables()
    {
        WriteLine($"set: {Environment.GetEnvironmentVariable("CORPUS_OWNER") is not null}");
        var owner = Unique();
        Environment.SetEnvironmentVariable("CORPUS_OWNER", owner);
        Pause();
        WriteLine($"expanded: {Environment.ExpandEnvironmentVariables("%CORPUS_OWNER%") == owner}");
        WriteLine(
            $"configured: {new ConfigurationBuilder().AddEnvironmentVariables("CORPUS_").Build()["OWNER"] == owner}"
        );
    }

    public static void ExitCode()
    {
        WriteLine($"exit code: {Environment.ExitCode}");
        Environment.ExitCode = 7;
        Pause();
        WriteLine($"exit code: {Environment.ExitCode}");
    }

    public static int ProcessExitHandler()
    {
        AppDomain.CurrentDomain.ProcessExit += (_, _) => WriteLine("exiting");
        Pause();
        WriteLine("returning");
        return 3;
    }

    public static void RedirectedConsole()
    {
        var (original, captured) = (Out, new StringWriter());
        SetOut(captured);
        Pause();
        Write("captured");
        Pause();
        original.WriteLine($"[{captured}]");
    }

    public static void MinimumThreads()
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        WriteLine($"raised: {workers == 517}; accepted: {ThreadPool.SetMinThreads(517, ports)}");
        Pause();
        ThreadPool.GetMinThreads(out workers, out _);
        WriteLine($"workers: {workers}");
    }

    public static void AssemblyResolve()
    {
        WriteLine(Outcome(() => Assembly.Load("Corpus.Absent")));
        var requests = 0;
        AppDomain.CurrentDomain.AssemblyResolve += (_, data) =>
        {
            requests += data.Name.StartsWith("Corpus.Absent") ? 1 : 0;
            return data.Name.StartsWith("Corpus.Plugin") ? Assembly.LoadFrom(PluginPath) : null;
        };
        Pause();
        WriteLine(Assembly.Load("Corpus.Plugin").GetName().Name);
        WriteLine(Outcome(() => Assembly.Load("Corpus.Absent")));
        Pause();
        WriteLine($"requests: {requests}");
    }

    public static async Task PluginContexts()
    {
        foreach (var name in new[] { "first", "second" })
        {
            var plugin = new AssemblyLoadContext(name).LoadFromAssemblyPath(PluginPath);
            var next = plugin
                .GetType("Corpus.Plugin.Counter")
                .GetMethod("Next")
                .CreateDelegate<Func<Task<int>>>();
            WriteLine($"{AssemblyLoadContext.GetLoadContext(plugin).Name}: {await next()}, {await next()}");
        }
    }

    public static void SharedArrayPool()
    {
        // The pool keeps one buffer for the thread and shares the others.
        var buffers = Enumerable.Range(0, 4).Select(_ => ArrayPool<decimal>.Shared.Rent(100)).ToList();
        WriteLine($"used before: {buffers.Count(buffer => buffer[0] != 0)}");
        foreach (var buffer in buffers)
        {
            buffer[0] = 42;
            ArrayPool<decimal>.Shared.Return(buffer);
        }
        Pause();
    }

    public static void TaskIds()
    {
        var first = new TaskCompletionSource().Task.Id;
        Pause();
        WriteLine($"consecutive: {new TaskCompletionSource().Task.Id == first + 1}");
    }

    public static void NamedMutex()
    {
        var mutex = new Mutex(true, "corpus-single-instance", out var created);
        WriteLine($"created: {created}");
        Pause();
        using var again = new Mutex(false, "corpus-single-instance", out created);
        WriteLine($"created again: {created}");
        GC.KeepAlive(mutex);
    }

    public static void FixedTemporaryFile()
    {
        var (path, owner) = (Path.Combine(Path.GetTempPath(), "corpus.pid"), Unique());
        WriteLine($"exists: {File.Exists(path)}");
        File.WriteAllText(path, owner);
        Pause();
        WriteLine($"own: {File.ReadAllText(path) == owner}");
    }

    public static void CurrentDirectory()
    {
        WriteLine($"exists: {Directory.Exists("state")}");
        var owner = Unique();
        Directory.SetCurrentDirectory(Directory.CreateDirectory(Path.Combine("state", owner)).FullName);
        Pause();
        File.WriteAllText("data.txt", "saved");
        WriteLine($"own: {Path.GetFileName(Environment.CurrentDirectory) == owner}");
        WriteLine(File.ReadAllText($"../{owner}/data.txt"));
    }
}
