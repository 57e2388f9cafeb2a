using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Runtime;

/// <summary>Describes compiled code in the terms of its source.</summary>
internal static class SourceNames
{
    /// <summary>Returns a method's type and name. A lambda or state machine is named after its method.</summary>
    public static string Of(MethodDefinition method)
    {
        string name = method.Name;
        TypeDefinition type = method.DeclaringType;
        for (; type.IsNested && type.Name.StartsWith('<'); type = type.DeclaringType)
        {
            name =
                name.StartsWith('<') || type.Name.StartsWith("<>", StringComparison.Ordinal)
                    ? name
                    : type.Name;
        }

        string owner = type.FullName[(type.FullName.LastIndexOf('.') + 1)..].Replace('/', '.');
        return $"{owner}.{name.TrimStart('<').Split('>')[0]}";
    }

    /// <summary>Returns the file and line of an IL offset, as in <c> (Bank.cs:12)</c>, or nothing.</summary>
    public static string LineOf(MethodDefinition method, int offset)
    {
        IEnumerable<SequencePoint> points = method.DebugInformation.SequencePoints.Where(one =>
            !one.IsHidden
        );
        return (points.LastOrDefault(one => one.Offset <= offset) ?? points.FirstOrDefault()) is { } point
            ? $" ({point.Document.Url.Split('/', '\\')[^1]}:{point.StartLine})"
            : "";
    }
}
