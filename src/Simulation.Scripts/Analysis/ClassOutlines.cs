using Acornima.Ast;
using Simulation.Components.Scripts;
using Simulation.Scripts.Syntax;

namespace Simulation.Scripts.Analysis;

/// <summary>Finds the methods of a script's classes, and the roles that its code can take.</summary>
internal sealed class ClassOutlines(ValueFlow flow, LineMap lines)
{
    /// <summary>Returns the roles that some code passes to <c>become</c>, or all if one is not a literal.</summary>
    public static string[] RolesIn(List<Node> nodes) =>
        [
            .. nodes
                .Where(node => node is not MethodDefinition && node.PropertyName() == "become")
                .SelectMany(node => RolesOf(node.Invocation()?.Argument(0))),
        ];

    /// <summary>Returns the class that a name denotes, or null if it denotes something else.</summary>
    public ScriptClass? Of(Identifier name)
    {
        List<IClass> chain = [];
        Node? next = name;
        while (flow.DefinitionOf(next) is IClass type && !chain.Contains(type))
        {
            chain.Add(type);
            next = type.SuperClass;
        }

        IEnumerable<ClassMethod> methods =
            from type in chain
            from member in type.Body.Body.OfType<ClassProperty>().Reverse()
            where member is { Static: false, Key: not PrivateIdentifier, Value: IFunction }
            where
                member is PropertyDefinition or { Kind: PropertyKind.Method }
                && member.PropertyName() is not null
            select new ClassMethod(
                member.PropertyName()!,
                lines.SiteOf(member.Key.Start),
                [.. ReturnsOf(member.Value!)]
            );
        return chain.Count == 0
            ? null
            : new(
                lines.SiteOf(name.Start),
                [.. methods.DistinctBy(one => one.Name, StringComparer.Ordinal).Reverse()]
            )
            {
                UnknownBase = next is null ? null : lines.SiteOf(next.Start),
            };
    }

    private static IEnumerable<string> RolesOf(Node? argument) =>
        argument is ConditionalExpression choice
            ? [.. RolesOf(choice.Consequent), .. RolesOf(choice.Alternate)]
        : argument?.Constant() is string role ? [role]
        : ScriptClass.Roles;

    private IEnumerable<(ScriptSite, int)> ReturnsOf(Node function) =>
        from node in function.Subtree()
        where node is ReturnStatement && node.Function() == function
        select (lines.SiteOf(node.Start), lines.SiteOf(node.End - 1).Line);
}
