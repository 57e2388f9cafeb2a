using System.Collections.Immutable;
using System.Reflection;
using System.Security.Cryptography;

namespace Simulation.Components.Extensions;

/// <summary>
/// Decides whether a scenario may use code that it names, and records what was loaded. The gate is in force while
/// the scenario is loaded and while it runs. <see cref="UserAssembly.Load"/> checks it before it opens a file.
/// </summary>
/// <param name="refusal">The reason why user code is refused, or null to allow it.</param>
/// <param name="allowedHashes">The SHA-256 hashes of the builds that may be loaded, or null to allow any.</param>
public sealed class UserCodeGate(string? refusal, IReadOnlyList<string>? allowedHashes)
{
    [ThreadStatic]
    private static UserCodeGate? _current;

    /// <summary>The gate that is in force on the calling thread, or null outside a scenario.</summary>
    public static UserCodeGate? Current => _current;

    /// <summary>The error message for any attempt to use user code, or null if user code is allowed.</summary>
    public string? Refusal { get; } = refusal is null ? null : $"extensions are refused here: {refusal}";

    /// <summary>Whether the scenario names user code, even code that was refused or has not been loaded.</summary>
    public bool IsRequested { get; private set; }

    /// <summary>The full path and SHA-256 hash of each admitted file, in the order of first use.</summary>
    public ImmutableList<(string Path, string Hash)> Files { get; private set; } = [];

    /// <summary>The assemblies that were loaded through this gate.</summary>
    public ImmutableList<Assembly> Assemblies { get; private set; } = [];

    /// <summary>The full names of the classes that the scenario names with a <c>type</c> key.</summary>
    public ImmutableList<string> Classes { get; private set; } = [];

    /// <summary>Called after an assembly is loaded and before any of its code runs.</summary>
    public Action<UserCodeGate>? OnLoaded { get; init; }

    /// <summary>Returns whether a full path came with a stored result, and the user has not named it.</summary>
    internal Func<string, bool>? IsReceived { get; init; }

    /// <summary>Calls a function with this gate in force on the calling thread.</summary>
    public T Enforce<T>(Func<T> action)
    {
        UserCodeGate? outer = _current;
        _current = this;
        try
        {
            return action();
        }
        finally
        {
            _current = outer;
        }
    }

    /// <summary>Records that the scenario names user code, and returns whether that is allowed.</summary>
    public bool Request()
    {
        IsRequested = true;
        return Refusal is null;
    }

    /// <summary>Checks that a file may be loaded, and returns its SHA-256 hash in hexadecimal.</summary>
    /// <param name="file">The path of the assembly, absolute or relative to the current directory.</param>
    /// <exception cref="UnusableAssembly">User code is refused, or the file is unreadable or another build.</exception>
    public string Admit(string file)
    {
        if (!Request())
        {
            throw new UnusableAssembly(Refusal!);
        }

        string path = FullPathOf(file);
        if (Files.Find(known => known.Path == path).Hash is { } admitted)
        {
            return admitted;
        }

        if (IsReceived?.Invoke(path) == true)
        {
            throw new UnusableAssembly(
                $"'{file}' is inside the results, and opening them runs no code from there"
            )
            {
                Suggestion = "if you trust it, pass its folder with --code",
            };
        }

        string hash = HashOf(file);
        if (allowedHashes is not null && !allowedHashes.Contains(hash, StringComparer.Ordinal))
        {
            throw new UnusableAssembly($"'{file}' differs from the build that the sweep was started with")
            {
                Suggestion = "copy that build to this machine",
            };
        }

        Files = Files.Add((path, hash));
        return hash;
    }

    internal void Record(Assembly assembly)
    {
        if (!Assemblies.Contains(assembly))
        {
            Assemblies = Assemblies.Add(assembly);
            OnLoaded?.Invoke(this);
        }
    }

    internal void Record(string className) =>
        Classes = Classes.Contains(className) ? Classes : Classes.Add(className);

    private static string FullPathOf(string file) =>
        file.Length == 0 || file.Contains('\0')
            ? throw new UnusableAssembly($"'{file}' is not a valid path")
            : Path.GetFullPath(file).Replace('\\', '/');

    private static string HashOf(string file)
    {
        try
        {
            // Pipes and devices report a length of zero. Reading one could block or never end.
            var target = new FileInfo(file);
            if ((target.ResolveLinkTarget(returnFinalTarget: true) ?? target) is FileInfo { Length: 0 })
            {
                throw new UnusableAssembly($"'{file}' is not a .NET assembly that can be loaded");
            }

            using FileStream stream = File.OpenRead(file);
            return Convert.ToHexStringLower(SHA256.HashData(stream));
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw new UnusableAssembly(
                Directory.Exists(file) ? $"'{file}' is a folder, not an assembly"
                : File.Exists(file) ? $"'{file}' cannot be read: {unreadable.Message}"
                : $"there is no file '{file}'"
            )
            {
                IsMissing = !Path.Exists(file),
                Suggestion = "build it first; the path is relative to the file that names it",
            };
        }
    }
}
