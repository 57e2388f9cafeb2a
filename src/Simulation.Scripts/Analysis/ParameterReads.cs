using Acornima;
using Acornima.Ast;
using Simulation.Components.Scripts;
using Simulation.Scripts.Syntax;

namespace Simulation.Scripts.Analysis;

/// <summary>Finds where a parameter, direct or destructured, is used as a boolean or a number.</summary>
internal sealed class ParameterReads(Scopes scopes, LineMap lines)
{
    /// <summary>Returns the conversions, by the expression that reads the parameter.</summary>
    public ILookup<Node, ParameterRead> Find() =>
        (
            from global in scopes.Globals
            where global.Name == "params"
            from read in ReadsOf(global)
            let type = TypeAt(read.Node)
            where read.Member is not null && type is not null
            select (
                read.Node,
                Read: new ParameterRead(read.Member!, type.Value, lines.SiteOf(read.Node.Start))
            )
        ).ToLookup(one => one.Node, one => one.Read);

    private IEnumerable<(string? Member, Node Node)> ReadsOf(Identifier global) =>
        global.Access() is { } access ? [(access.PropertyName(), access)]
        : global.AssignedTo() is ObjectPattern pattern
            ? from property in pattern.Properties.OfType<Property>()
            from target in property.Targets()
            from read in scopes.VariableOf(target)?.Reads ?? []
            select (property.PropertyName(), (Node)read)
        : [];

    private ReadType? TypeAt(Node value) =>
        value.Parent() switch
        {
            IfStatement
            or WhileStatement
            or DoWhileStatement
            or UnaryExpression { Operator: Operator.LogicalNot } => ReadType.Condition,
            ForStatement loop when loop.Test == value => ReadType.Condition,
            ConditionalExpression choice when choice.Test == value => ReadType.Condition,
            LogicalExpression logical when logical.Left == value && !IsDefault(logical) => ReadType.Condition,
            LogicalExpression or ConditionalExpression or ChainExpression => TypeAt(value.Parent()!),
            UnaryExpression { Operator: not (Operator.TypeOf or Operator.Void or Operator.Delete) } =>
                ReadType.Number,
            BinaryExpression binary => TypeBeside(
                binary.Operator,
                binary.Left == value ? binary.Right : binary.Left
            ),
            AssignmentExpression assignment when assignment.IsArithmetic() => TypeBeside(
                assignment.Operator,
                assignment.Left
            ),
            CallExpression call => scopes.GlobalOf(
                (call.Callee as MemberExpression)?.Object ?? call.Callee
            ) switch
            {
                "Boolean" => ReadType.Condition,
                "Math" => ReadType.Number,
                "Number" when call.Callee is Identifier => ReadType.Number,
                _ => null,
            },
            _ => null,
        };

    /// <summary>Returns whether an expression only supplies a default, as <c>params.mode || "fast"</c> does.</summary>
    private static bool IsDefault(LogicalExpression logical) =>
        logical.Operator == Operator.NullishCoalescing
        || (logical.Operator == Operator.LogicalOr && logical.Right.Constant() is string or double);

    private ReadType? TypeBeside(Operator operation, Node other) =>
        operation switch
        {
            Operator.In or Operator.InstanceOf => null,
            Operator.Addition or Operator.AdditionAssignment when IsText(other) => null,
            Operator.Equality
            or Operator.Inequality
            or Operator.StrictEquality
            or Operator.StrictInequality => other switch
            {
                BooleanLiteral flag => flag.Value ? ReadType.True : ReadType.Condition,
                NullLiteral or Identifier { Name: "undefined" } => null,
                _ => IsText(other) ? null : ReadType.Number,
            },
            _ => ReadType.Number,
        };

    private bool IsText(Node node) =>
        (scopes.VariableOf(node)?.Value ?? node) is StringLiteral or TemplateLiteral
        || (
            node is BinaryExpression { Operator: Operator.Addition } sum
            && (IsText(sum.Left) || IsText(sum.Right))
        );
}
