using Acornima.Ast;
using Simulation.Scripts.Api;
using Simulation.Scripts.Syntax;

namespace Simulation.Scripts.Analysis;

/// <summary>Refuses the parts of JavaScript that scripts cannot use.</summary>
internal static class ScriptRules
{
    private static readonly Mistake CommonJsExport = new(
        "a script is an ES module, so it has no 'exports' object",
        "write 'export async function NAME'"
    );

    public static void Report(Scopes scopes, ScriptProblems problems)
    {
        foreach (Node node in scopes.Nodes)
        {
            if (FindMistake(node, scopes) is { } mistake)
            {
                problems.Add(node, mistake.Message, mistake.Suggestion);
            }
        }
    }

    private static Mistake? FindMistake(Node node, Scopes scopes) =>
        node switch
        {
            ImportDeclaration
            or ImportExpression
            or ExportAllDeclaration
            or ExportNamedDeclaration { Source: not null }
            or MetaProperty { Meta.Name: "import" } => new(
                "a script cannot import modules",
                ScriptGlobals.InsteadOfImports
            ),
            ExportDefaultDeclaration => new(
                "a script has no default export",
                "write 'export async function NAME', and use that name in 'run'"
            ),
            ExportNamedDeclaration or Declaration or EmptyStatement or Directive => null,
            ExpressionStatement statement when AssignsExports(statement, scopes) => CommonJsExport,
            Statement when node.Parent() is Module => new(
                "the top level of a script can only declare functions, classes and variables",
                Mistake.MoveToSetup
            ),
            AwaitExpression when node.Function() is null => new(
                "'await' cannot be used at the top level",
                Mistake.MoveToSetup
            ),

            // Jint runs these five forms differently from Node.js.
            ReturnStatement { Argument: not null }
                when node.Function() is IFunction { Async: true, Generator: true } => new(
                "an async generator cannot return a value",
                "yield the value, and then return"
            ),
            LabeledStatement { Body: LabeledStatement } => new(
                "a statement can have only one label",
                "remove this one"
            ),
            YieldExpression
                when node.Function() is IFunction { Async: true }
                    && node.AncestorsInFunction().Any(outer => HasCleanup(outer, scopes)) => new(
                "an async generator cannot yield inside try/finally, for await, or a loop over a generator",
                "return an array from an async function instead"
            ),
            YieldExpression when !IsWholeStatement(node) => new(
                "'yield' is not supported inside an expression",
                "write 'const value = yield ...;' first"
            ),
            AwaitExpression when CannotResume(node) => new(
                "'await' is not supported in a destructuring pattern or a class definition",
                "assign its result to a variable first"
            ),
            CallExpression call
                when UsesSimulation(call, scopes)
                    && !node.Ancestors().Any(outer => outer is IFunction or PropertyDefinition) =>
                Mistake.AtTopLevel,
            MemberExpression
                when node.PropertyName() is { } name
                    && ScriptGlobals.LocaleMethods.Contains(name, StringComparer.Ordinal) =>
                ScriptGlobals.NoLocale(name),
            _ => null,
        };

    private static bool AssignsExports(ExpressionStatement statement, Scopes scopes) =>
        statement.Expression is AssignmentExpression assignment
        && assignment.Left.Subtree().Exists(part => scopes.GlobalOf(part) is "exports" or "module");

    /// <summary>Jint repeats side effects when it resumes in these rare positions, which are not rewritten.</summary>
    private static bool CannotResume(Node node) =>
        node.AncestorsInFunction().Any(outer => outer is ArrayPattern or ObjectPattern or IClass);

    /// <summary>Jint evaluates the rest of an expression when a generator is closed at a yield inside it.</summary>
    private static bool IsWholeStatement(Node node) =>
        node.Parent() is ExpressionStatement or ReturnStatement
        || (
            node.Parent() is VariableDeclarator { Id: Identifier } variable
            && variable.Parent()
                is VariableDeclaration
                {
                    Declarations.Count: 1,
                    Kind: not VariableDeclarationKind.Var
                } declaration
            && declaration.Parent() is not ForStatement
        );

    /// <summary>Jint runs the cleanup of a closed async generator in another order than Node.js.</summary>
    private static bool HasCleanup(Node node, Scopes scopes) =>
        node is TryStatement { Finalizer: not null } or ForOfStatement { Await: true }
        || (
            node is ForOfStatement loop
            && loop.Right.Subtree()
                .Exists(part => scopes.VariableOf(part)?.Value is IFunction { Generator: true })
        );

    private static bool UsesSimulation(CallExpression call, Scopes scopes) =>
        call.Callee is MemberExpression access
            ? ScriptGlobals.IsComponent(scopes.GlobalOf(access.Object))
                && ApiMethod.OfComponents.Any(method => method.Name == access.PropertyName())
            : scopes.GlobalOf(call.Callee) is "sleep" or "check" or "count" or "timing";
}
