using System.Diagnostics;
using System.Reflection;

namespace Simulation.Components.Extensions;

/// <summary>Loads a user's assembly that a scenario or the command line names.</summary>
internal static class UserAssembly
{
    /// <summary>Loads an assembly into this process. It stays loaded even if the file changes.</summary>
    /// <param name="file">The path, absolute or relative to the current directory.</param>
    /// <exception cref="UnusableAssembly">The file does not exist or cannot be loaded.</exception>
    public static Assembly Load(string file)
    {
        UserCodeGate? gate = UserCodeGate.Current;
        gate?.Admit(file);
        try
        {
            Assembly assembly = Assembly.LoadFrom(Path.GetFullPath(file));
            gate?.Record(assembly);
            return assembly;
        }
        catch (FileNotFoundException)
        {
            throw new UnusableAssembly($"there is no file '{file}'") { IsMissing = true };
        }
        catch (FileLoadException) when (ReadAssemblyName(file) is { } name && IsLoaded(name))
        {
            throw new UnusableAssembly($"another assembly named '{name}' was loaded before '{file}'")
            {
                Suggestion = "give it a unique <AssemblyName>",
            };
        }
        catch (Exception broken)
            when (broken is BadImageFormatException or FileLoadException or IOException or ArgumentException)
        {
            throw new UnusableAssembly($"'{file}' is not a .NET assembly that can be loaded");
        }
    }

    /// <summary>Returns the public types of an assembly, ordered by full name.</summary>
    /// <exception cref="UnusableAssembly">The assembly refers to a missing type or assembly.</exception>
    public static IReadOnlyList<Type> PublicTypes(Assembly assembly)
    {
        try
        {
            return [.. assembly.GetExportedTypes().OrderBy(type => type.FullName, StringComparer.Ordinal)];
        }
        catch (Exception unlinked) when (IsLinkError(unlinked))
        {
            throw CreateLinkError(unlinked);
        }
    }

    /// <summary>
    /// Returns the path of the user assembly that caused an exception, or null if simlab caused it.
    /// </summary>
    public static string? FileOfDefect(Exception failure)
    {
        if (failure.GetBaseException() is UserCodeException broken)
        {
            return broken.Culprit.Assembly.Location;
        }

        Assembly? thrower = new StackTrace(failure.GetBaseException())
            .GetFrames()
            .Select(frame => frame.GetMethod()?.DeclaringType?.Assembly)
            .FirstOrDefault(assembly =>
                assembly is not null && (IsSimlabAssembly(assembly) || ReferencesSimlab(assembly))
            );
        return thrower is null || IsSimlabAssembly(thrower) ? null : thrower.Location;
    }

    /// <summary>Whether an exception was caused by a missing assembly, type or member.</summary>
    internal static bool IsLinkError(Exception failure) =>
        failure
            is TypeLoadException
                or MissingMemberException
                or ReflectionTypeLoadException
                or FileNotFoundException
                or FileLoadException;

    private static string? ReadAssemblyName(string file)
    {
        try
        {
            return AssemblyName.GetAssemblyName(Path.GetFullPath(file)).Name;
        }
        catch (Exception broken) when (broken is BadImageFormatException or IOException)
        {
            return null;
        }
    }

    private static bool IsLoaded(string name) =>
        AppDomain.CurrentDomain.GetAssemblies().Any(assembly => assembly.GetName().Name == name);

    private static bool IsSimlabAssembly(Assembly assembly) =>
        Path.GetDirectoryName(assembly.Location)
        == Path.GetDirectoryName(typeof(UserAssembly).Assembly.Location);

    private static bool ReferencesSimlab(Assembly assembly) =>
        assembly
            .GetReferencedAssemblies()
            .Any(name => name.Name!.StartsWith("Simulation.", StringComparison.Ordinal));

    /// <summary>Creates the error for an assembly that refers to a missing assembly, type or member.</summary>
    internal static UnusableAssembly CreateLinkError(Exception failure)
    {
        string missing = failure switch
        {
            FileNotFoundException { FileName: { } name } => name,
            FileLoadException { FileName: { } name } => name,
            ReflectionTypeLoadException { LoaderExceptions: [{ } first, ..] } => first.Message,
            _ => failure.Message,
        };
        return
            failure is FileNotFoundException && !missing.StartsWith("Simulation.", StringComparison.Ordinal)
            ? new UnusableAssembly($"the assembly depends on '{missing}', which is not in its folder")
            {
                Suggestion = "copy its dependencies into its folder, for example with 'dotnet publish'",
            }
            : new UnusableAssembly($"the assembly was built against another version of simlab: {missing}")
            {
                Suggestion = "rebuild it against this version of simlab",
            };
    }
}

/// <summary>The exception for a user assembly that cannot be used. The message has no final full stop.</summary>
internal sealed class UnusableAssembly(string message) : Exception(message)
{
    /// <summary>Whether the file does not exist.</summary>
    public bool IsMissing { get; init; }

    /// <summary>A suggested fix, or null.</summary>
    public string? Suggestion { get; init; }
}
