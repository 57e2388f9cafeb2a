using System.Reflection;

namespace Corpus;

/// <summary>Lists the programs (<c>--list</c>) or runs one of them (<c>Class.Method</c>).</summary>
internal static class Runner
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static async Task<int> Main(string[] args)
    {
        var programs = typeof(Runner)
            .Assembly.GetExportedTypes()
            .Where(type => type.Name.EndsWith("Programs", StringComparison.Ordinal))
            .SelectMany(type => type.GetMethods(Declared))
            .ToDictionary(method => $"{method.DeclaringType.Name}.{method.Name}");
        if (args is ["--list"])
        {
            WriteLine(string.Join('\n', programs.Keys.Order(StringComparer.Ordinal)));
            return 0;
        }
        if (args is not [var name] || !programs.TryGetValue(name, out var program))
        {
            Error.WriteLine("Pass --list or the name of a program.");
            return 64;
        }
        var result = program.Invoke(null, BindingFlags.DoNotWrapExceptions, null, null, null);
        if (result is Task task)
        {
            await task;
            result = program.ReturnType == typeof(Task<int>) ? await (Task<int>)task : null;
        }
        return result as int? ?? Environment.ExitCode;
    }
}
