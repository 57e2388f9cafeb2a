using Acornima.Ast;
using Simulation.Components.Scripts;
using Simulation.Scripts.Syntax;

namespace Simulation.Scripts.Analysis;

/// <summary>What is known about a script without running it. It does not change after construction.</summary>
internal sealed class ScriptOutline
{
    private readonly Dictionary<string, List<string>> _references = new(StringComparer.Ordinal);
    private readonly ILookup<string?, CallFacts> _calls;

    public ScriptOutline(Scopes scopes, LineMap lines, ScriptProblems problems)
    {
        var flow = new ValueFlow(scopes);
        var globals = new GlobalUses(flow, lines, problems);
        Dictionary<Node, List<ScriptUse>> uses = scopes.Globals.ToDictionary(Node (name) => name, globals.Of);
        ScriptRules.Report(scopes, problems);
        var awaits = new MissingAwaits(scopes, flow);
        awaits.Report(globals.Calls, problems);
        FindExports(scopes);

        var classes = new ClassOutlines(flow, lines);
        var mutations = new Mutations(scopes, flow);
        ILookup<Node, ParameterRead> reads = new ParameterReads(scopes, lines).Find();
        foreach (Variable variable in scopes.Variables.Where(one => one.IsTopLevel))
        {
            string name = variable.Id.Name;
            List<Node> nodes = variable.Owner.Subtree();
            _references[name] =
            [
                .. nodes
                    .Select(scopes.VariableOf)
                    .Where(used => used is { IsTopLevel: true } && used.Owner != variable.Owner)
                    .Select(used => used!.Id.Name),
            ];
            Declarations.Add(
                new ScriptDeclaration(
                    name,
                    lines.SiteOf(variable.Id.Start),
                    [.. nodes.SelectMany(node => uses.GetValueOrDefault(node) ?? [])]
                )
                {
                    IsExported = Exports.ContainsKey(name),
                    Class = classes.Of(variable.Id),
                    Roles = ClassOutlines.RolesIn(nodes),
                    IsMutable = mutations.IsMutable(variable),
                    HandlesErrors = nodes.Exists(IsErrorHandler),
                    ParameterReads = [.. nodes.SelectMany(node => reads[node])],
                }
            );
            RequireExport(variable.Id, problems);
        }

        DeclareRenamedExports(lines, problems);
        _calls = scopes
            .Nodes.OfType<CallExpression>()
            .Where(call => call.Callee is MemberExpression)
            .ToLookup(
                call => call.Callee.PropertyName(),
                call => new CallFacts(
                    lines.SiteOf(call.Start),
                    awaits.IsMisused(call),
                    call.Callee.PropertyName() == "add" && flow.IsResultUsed(call)
                ),
                StringComparer.Ordinal
            );
    }

    public List<ScriptDeclaration> Declarations { get; } = [];

    /// <summary>The variable of each exported name.</summary>
    public OrderedDictionary<string, Identifier> Exports { get; } = new(StringComparer.Ordinal);

    public IReadOnlyList<ScriptDeclaration> ReachableFrom(IEnumerable<string> names)
    {
        HashSet<string> reached = new(StringComparer.Ordinal);
        Stack<string> pending = new(names);
        while (pending.TryPop(out string? name))
        {
            if (reached.Add(name))
            {
                _references.GetValueOrDefault(name)?.ForEach(pending.Push);
            }
        }

        return Declarations.FindAll(one => reached.Contains(one.Name));
    }

    /// <summary>Returns the calls of a method on any object. Of chained calls, it returns only the last.</summary>
    public IEnumerable<CallFacts> CallsOf(string method) => _calls[method].DistinctBy(call => call.Site);

    private static bool IsErrorHandler(Node node) =>
        node is CatchClause
        || (
            node is CallExpression call
            && (call.Callee.PropertyName(), call.Arguments.Count)
                is
                    ("catch" or "allSettled" or "any" or "race", _)
                    or
                    ("then", > 1)
        );

    private void RequireExport(Identifier name, ScriptProblems problems)
    {
        if (name.Name is ScriptPlan.Setup or ScriptPlan.Verify && !Exports.ContainsKey(name.Name))
        {
            problems.Add(
                name,
                $"'{name.Name}' is not exported, so simlab would not run it",
                "write 'export' before it, or rename it"
            );
        }
    }

    private void FindExports(Scopes scopes)
    {
        foreach (ExportNamedDeclaration export in scopes.Nodes.OfType<ExportNamedDeclaration>())
        {
            Node? declared = export.Declaration;
            foreach (
                Identifier name in (
                    (declared as IFunction)?.Id ?? (declared as IClass)?.Id ?? declared
                ).Targets()
            )
            {
                Exports[name.Name] = name;
            }

            foreach (ExportSpecifier one in export.Specifiers)
            {
                if (one.Local is Identifier local)
                {
                    Exports[(one.Exported as Identifier)?.Name ?? ((StringLiteral)one.Exported).Value] =
                        local;
                }
            }
        }
    }

    /// <summary>Treats <c>export {a as b}</c> as a declaration of b that uses a.</summary>
    private void DeclareRenamedExports(LineMap lines, ScriptProblems problems)
    {
        foreach ((string name, Identifier local) in Exports)
        {
            if (_references.TryAdd(name, [local.Name]))
            {
                Declarations.Add(
                    new ScriptDeclaration(name, lines.SiteOf(local.Start), [])
                    {
                        IsExported = true,
                        Class = Declarations.Find(one => one.Name == local.Name)?.Class,
                    }
                );
            }
            else if (name != local.Name)
            {
                problems.Add(
                    local,
                    $"'{name}' is also the name of another declaration",
                    "rename one of them"
                );
            }
        }
    }
}

/// <summary>How a script treats the result of a method, in case its object turns out to be a component.</summary>
internal sealed record CallFacts(ScriptSite Site, bool LacksAwait, bool UsesSum);
