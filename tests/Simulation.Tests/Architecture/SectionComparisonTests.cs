using Mono.Cecil;
using Mono.Cecil.Cil;
using Simulation.Kernel.Options;

namespace Simulation.Tests.Architecture;

/// <summary>
/// No behaviour depends on whether a whole section of options differs from its defaults, because then every key of the
/// section changes that behaviour. The test reads the compiled code, so the spelling of a comparison does not matter.
/// </summary>
public sealed class SectionComparisonTests
{
    /// <summary>Validation may refuse a section that has no effect at all. Only such refusals use these methods.</summary>
    private static readonly string[] Refusals = ["BalancerOptions.get_IsDefault"];

    [SlowFact]
    [Landing]
    public void Only_validation_compares_whole_sections()
    {
        HashSet<string> sections =
        [
            .. LabAssemblies
                .All.SelectMany(assembly => assembly.GetTypes())
                .Where(type => type.GetProperties().Any(one => one.IsDefined(typeof(OptionAttribute), false)))
                .Select(type => type.FullName!),
        ];

        string[] found = [.. LabAssemblies.All.SelectMany(one => MethodsThatCompare(one.Location, sections))];

        string[] others =
        [
            .. found.Except(Refusals).Where(one => !one.Contains("Validat", StringComparison.Ordinal)),
        ];
        Assert.Empty(Refusals.Except(found));
        Assert.True(others.Length == 0, "Test the one option that decides:\n" + string.Join('\n', others));
    }

    private static string[] MethodsThatCompare(string assembly, HashSet<string> sections)
    {
        using var module = ModuleDefinition.ReadModule(assembly);
        return
        [
            .. module
                .GetTypes()
                .SelectMany(type => type.Methods)
                .Where(method => method.HasBody && !IsEquality(method))
                .Where(method => method.Body.Instructions.Any(one => Compares(one, sections)))
                .Select(SourceNameOf),
        ];
    }

    private static bool Compares(Instruction instruction, HashSet<string> sections) =>
        instruction.Operand is MethodReference called
        && IsEquality(called)
        && sections.Contains(called.DeclaringType.FullName);

    private static bool IsEquality(MethodReference method) =>
        method.Name is "op_Equality" or "op_Inequality" or "Equals";

    /// <summary>The compiler puts the name of a method in angle brackets to name its lambdas and iterators.</summary>
    private static string SourceNameOf(MethodDefinition method)
    {
        TypeDefinition type = method.DeclaringType;
        string name = method.Name == "MoveNext" ? type.Name : method.Name;
        while (type.Name.StartsWith('<') && type.DeclaringType is { } outer)
        {
            type = outer;
        }

        return $"{type.Name}.{name.TrimStart('<').Split('>')[0]}";
    }
}
