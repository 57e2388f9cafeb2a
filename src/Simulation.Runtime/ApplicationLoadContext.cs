using System.Reflection;
using System.Runtime.Loader;

namespace Simulation.Runtime;

/// <summary>
/// Loads one application with its own packages and its own copy of ASP.NET Core, so that its package versions are
/// independent of simlab's. All processes of the application share the context, which keeps compiled code warm.
/// </summary>
internal sealed class ApplicationLoadContext : AssemblyLoadContext
{
    private static readonly Dictionary<string, ApplicationLoadContext> Contexts = [];
    private static string? _sqlitePath;

    private readonly string _path;
    private readonly AssemblyDependencyResolver _resolver;
    private readonly HashSet<string> _projects;
    private readonly Dictionary<string, string> _plugIns = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string> _originalPaths = new(StringComparer.Ordinal);
    private readonly HashSet<string> _privateFramework;
    private readonly AssemblyRewriter _rewriter;

    private ApplicationLoadContext(string path, IEnumerable<string> isolatedAssemblies)
        : base(Path.GetFileName(path))
    {
        _path = path;
        _resolver = new AssemblyDependencyResolver(path);
        _projects = ApplicationFiles.ProjectAssemblies(path);
        Config = RuntimeConfig.Of(path);
        string[] replaced =
        [
            .. ApplicationFiles
                .Assemblies(path)
                .Where(name => Runtime.FindAssembly(name) is { } file && FindFile(name) != file),
        ];
        _privateFramework = FrameworkBinding.Exposing(replaced, RuntimeCache.Default);
        _rewriter = new AssemblyRewriter(
            _projects,
            [.. replaced, .. isolatedAssemblies.Where(IsOfAspNetCore)],
            FindFile,
            RuntimeCache.Default
        );
    }

    /// <summary>The application's settings for .NET, or null if it has none.</summary>
    public RuntimeConfig? Config { get; }

    /// <summary>Why an assembly or a native library could not be loaded in isolation, or null if all could.</summary>
    public string? Problem { get; private set; }

    private static DotnetInstallation Runtime => DotnetInstallation.Current;

    /// <summary>The application's main assembly.</summary>
    public Assembly EntryAssembly => field ??= LoadFile(_path);

    /// <summary>Returns the context of an application. It is created once and never unloaded.</summary>
    /// <param name="path">The path of the application's main assembly.</param>
    /// <param name="isolatedAssemblies">The assemblies of ASP.NET Core whose static fields are all separate.</param>
    public static ApplicationLoadContext For(string path, IReadOnlyList<string>? isolatedAssemblies = null)
    {
        using var _ = HookTable.Suspend();
        path = Path.GetFullPath(path);
        string key = string.Join('\n', [path, .. isolatedAssemblies ?? []]);
        lock (Contexts)
        {
            if (!Contexts.TryGetValue(key, out ApplicationLoadContext? context))
            {
                context = new ApplicationLoadContext(path, isolatedAssemblies ?? []);
                Contexts.Add(key, context);
            }

            return context;
        }
    }

    /// <summary>Returns whether an assembly is one of an application's own projects.</summary>
    public static bool IsUserCode(Assembly assembly) =>
        GetLoadContext(assembly) is ApplicationLoadContext context
        && context._projects.Contains(Path.GetFileNameWithoutExtension(assembly.ManifestModule.ScopeName));

    /// <summary>Returns whether each process has its own copy of all static fields of an assembly.</summary>
    public static bool IsIsolated(Assembly assembly)
    {
        using var _ = HookTable.Suspend();
        return GetLoadContext(assembly) is ApplicationLoadContext context
            && context._rewriter.IsIsolated(assembly.GetName().Name!);
    }

    /// <summary>
    /// Resets the counter from which Kestrel takes connection and request ids, so that they do not depend on
    /// earlier runs. Rewriting Kestrel instead would discard its precompiled code.
    /// </summary>
    public static void ResetConnectionIds(long first)
    {
        foreach (
            Assembly assembly in All.OfType<ApplicationLoadContext>()
                .SelectMany(context => context.Assemblies)
        )
        {
            if (assembly.FullName!.StartsWith("Microsoft.AspNetCore.Server.", StringComparison.Ordinal))
            {
                assembly
                    .GetType("Microsoft.AspNetCore.Connections.CorrelationIdGenerator")
                    ?.GetField("_lastId", BindingFlags.Static | BindingFlags.NonPublic)
                    ?.SetValue(null, first);
            }
        }
    }

    /// <summary>Loads an assembly file into this context. A dependency of the same name has priority.</summary>
    public Assembly LoadFile(string path)
    {
        using var _ = HookTable.Suspend();
        AssemblyName name = AssemblyName.GetAssemblyName(path);
        _plugIns.TryAdd(name.Name!, path);
        return LoadFromAssemblyName(new AssemblyName { Name = name.Name });
    }

    /// <summary>Returns whether a loaded assembly is the one that the application gets for that name.</summary>
    public bool Uses(Assembly assembly)
    {
        using var _ = HookTable.Suspend();
        AssemblyLoadContext? owner = GetLoadContext(assembly);
        return owner == this || (owner == Default && IsShared(assembly.GetName().Name!));
    }

    /// <summary>Returns an assembly of the application or of the framework, or null if there is none.</summary>
    public Assembly? TryLoad(AssemblyName name)
    {
        using var _ = HookTable.Suspend();
        return FindFile(name.Name!) is null ? null : LoadFromAssemblyName(name);
    }

    /// <summary>Returns the file to load for an assembly: a rewritten copy, or else the original.</summary>
    /// <exception cref="RuntimeSetupException">The assembly cannot be rewritten.</exception>
    public string Prepare(string name, string path)
    {
        try
        {
            string prepared = _rewriter.Prepare(name, path);
            _originalPaths[prepared] = path;
            return prepared;
        }
        catch (RuntimeSetupException failure)
        {
            Problem ??= $"simlab {failure.Message}";
            throw;
        }
    }

    /// <summary>Returns the file from which <see cref="Prepare"/> made another. Any other path is kept.</summary>
    public string OriginalOf(string path) => _originalPaths.GetValueOrDefault(path, path);

    /// <summary>Returns the handle of a native library as the application would load it, or 0 if it has none.</summary>
    public nint LoadNativeLibrary(string name) => LoadUnmanagedDll(name);

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        using var _ = HookTable.Suspend();
        string name = assemblyName.Name!;
        if (!string.IsNullOrEmpty(assemblyName.CultureName))
        {
            return _resolver.ResolveAssemblyToPath(assemblyName) is { } satellite
                ? LoadFromAssemblyPath(satellite)
                : null;
        }

        if (name == typeof(StaticStorage).Assembly.GetName().Name)
        {
            return typeof(StaticStorage).Assembly;
        }

        if (FindFile(name) is { } path)
        {
            return IsShared(name) ? null : LoadFromAssemblyPath(Prepare(name, path));
        }

        // The default context is next, and must not answer with one of simlab's own packages.
        return DotnetInstallation.FindAssembly(AppContext.BaseDirectory, name) is null
            ? null
            : throw new FileNotFoundException($"Could not load file or assembly '{assemblyName}'.", name);
    }

    protected override nint LoadUnmanagedDll(string unmanagedDllName)
    {
        using var _ = HookTable.Suspend();
        if (_resolver.ResolveUnmanagedDllToPath(unmanagedDllName) is not { } path)
        {
            return 0;
        }

        // Such a library would also use the real network.
        if (File.ReadAllBytes(path).AsSpan().IndexOf("getaddrinfo"u8) >= 0)
        {
            Problem ??=
                $"The native library {Path.GetFileName(path)} opens its own sockets, which simlab cannot simulate."
                + (
                    path.Contains("librdkafka", StringComparison.Ordinal)
                        ? " Confluent.Kafka is therefore not supported. For a model, see 'simlab explain kafka'."
                        : ""
                );
            throw new PlatformNotSupportedException(Problem);
        }

        // Applications share an in-memory database, and see each other's file locks, only in one copy of SQLite.
        return LoadUnmanagedDllFromPath(unmanagedDllName == "e_sqlite3" ? _sqlitePath ??= path : path);
    }

    private static bool IsOfAspNetCore(string name) =>
        DotnetInstallation.FindAssembly(Runtime.AspNetCoreDirectory, name) is not null;

    /// <summary>Returns whether the application uses simlab's copy of a framework assembly.</summary>
    private bool IsShared(string name) =>
        Path.GetDirectoryName(FindFile(name)) == Runtime.FrameworkDirectory
        && !_privateFramework.Contains(name);

    private string? FindOwnFile(string name) =>
        _resolver.ResolveAssemblyToPath(new AssemblyName { Name = name }) ?? _plugIns.GetValueOrDefault(name);

    /// <summary>Finds an assembly as the .NET host does, which prefers the framework unless it is older.</summary>
    private string? FindFile(string name)
    {
        string? own = FindOwnFile(name);
        string? framework = Runtime.FindAssembly(name);
        bool usesAspNetCore =
            Config?.Frameworks.Any(one => one.Name == DotnetInstallation.AspNetCore) != false;
        if (own is null || framework is null || (!usesAspNetCore && IsOfAspNetCore(name)))
        {
            return own ?? framework;
        }

        return AssemblyName.GetAssemblyName(own).Version > AssemblyName.GetAssemblyName(framework).Version
            ? own
            : framework;
    }
}
