using System.Collections;
using System.Globalization;
using Simulation.Applications.Processes;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Gives each process its own environment variables, folders, command line, time zone and culture.</summary>
internal static class EnvironmentHooks
{
    private const string Type = "System.Environment";

    private static ProcessEnvironment Current => ApplicationProcess.Current.Environment;

    [Hook(Type, "GetEnvironmentVariableCore")]
    private static string? GetVariable(string name) => Current.Variables.GetValueOrDefault(name);

    [Hook(Type, "SetEnvironmentVariableCore")]
    private static void SetVariable(string name, string? value)
    {
        if (value is null)
        {
            Current.Variables.Remove(name);
        }
        else
        {
            Current.Variables[name] = value;
        }
    }

    [Hook(Type, "GetEnvironmentVariables()")]
    private static IDictionary Variables() => new Hashtable(Current.Variables);

    [Hook(Type, "GetCommandLineArgs")]
    private static string[] CommandLine() => Current.CommandLine;

    [Hook("System.AppContext", "get_BaseDirectory")]
    private static string BaseDirectory() => Current.BaseDirectory;

    [Hook(Type, "get_CurrentDirectory")]
    private static string CurrentDirectory() => Current.CurrentDirectory;

    [Hook(Type, "set_CurrentDirectory")]
    private static void SetCurrentDirectory(string path) =>
        Current.CurrentDirectory = Directory.Exists(path)
            ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))
            : throw new DirectoryNotFoundException($"Could not find a part of the path '{path}'.");

    /// <summary>Keeps files such as Data Protection keys out of the real user's home folder.</summary>
    [Hook(Type, "GetFolderPathCore", When = nameof(IsInHome))]
    private static string FolderPath(Environment.SpecialFolder folder) =>
        Directory.CreateDirectory(Path.Combine(Current.HomeDirectory!, PathInHome(folder)!)).FullName;

    /// <summary>Resolves a relative path for all file APIs. An ended process must not change any more files.</summary>
    [Hook("System.IO.Path", "GetFullPath(String)", When = nameof(NeedsProcess))]
    private static string FullPath(string path)
    {
        SimThread.Current.ThrowIfEnded();
        return Path.GetFullPath(path, Current.CurrentDirectory);
    }

    [Hook("System.IO.Path", "GetTempPath()", When = nameof(HasOwnTemporaryFolder))]
    private static string TemporaryFolder() =>
        Directory.CreateDirectory(Path.Combine(Current.HomeDirectory!, ".tmp")).FullName
        + Path.DirectorySeparatorChar;

    [Hook("System.TimeZoneInfo", "GetTzEnvironmentVariable", IsPlatformSpecific = true)]
    private static string LocalZone() =>
        GetVariable("TZ") is { Length: > 0 } zone ? zone.TrimStart(':') : "UTC";

    /// <summary>Returns the culture of a locale such as <c>de_DE.UTF-8</c>, as ICU does.</summary>
    [Hook("System.Globalization.CultureInfo", "GetUserDefaultCulture")]
    [Hook("System.Globalization.CultureInfo", "GetUserDefaultUICulture")]
    private static CultureInfo DefaultCulture()
    {
        string locale = (
            GetVariable("LC_ALL") ?? GetVariable("LC_MESSAGES") ?? GetVariable("LANG") ?? ""
        ).Split('.', '@')[0];
        try
        {
            return CultureInfo.GetCultureInfo(locale is "C" or "POSIX" ? "" : locale.Replace('_', '-'));
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }

    private static bool HasOwnTemporaryFolder() =>
        Current.HomeDirectory is not null && GetVariable("TMPDIR") is null;

    private static bool NeedsProcess(string? path) =>
        ApplicationProcess.Current.HasEnded || (!string.IsNullOrEmpty(path) && !Path.IsPathRooted(path));

    private static bool IsInHome(Environment.SpecialFolder folder) =>
        Current.HomeDirectory is not null && PathInHome(folder) is not null;

    private static string? PathInHome(Environment.SpecialFolder folder) =>
        folder switch
        {
            Environment.SpecialFolder.UserProfile => "",
            Environment.SpecialFolder.ApplicationData => ".config",
            Environment.SpecialFolder.LocalApplicationData => ".local/share",
            Environment.SpecialFolder.MyDocuments => "Documents",
            _ => null,
        };
}
