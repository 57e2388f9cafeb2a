using Acornima.Ast;
using Simulation.Components.Scripts;
using Simulation.Kernel.Options;
using Simulation.Scripts.Api;
using Simulation.Scripts.Syntax;

namespace Simulation.Scripts.Analysis;

/// <summary>Finds and checks a script's uses of components, parameters, metrics and other globals.</summary>
internal sealed class GlobalUses(ValueFlow flow, LineMap lines, ScriptProblems problems)
{
    private const int MetricNameMax = 64;

    private readonly Dictionary<string, string> _metricKinds = new(StringComparer.Ordinal);

    /// <summary>The calls to components and transactions that <see cref="Of"/> has found.</summary>
    public List<Node> Calls { get; } = [];

    /// <summary>Returns the uses that one reference to a global causes.</summary>
    public List<ScriptUse> Of(Identifier name)
    {
        if (ScriptGlobals.FindMissing(name.Name, name.Access()?.PropertyName()) is { } missing)
        {
            Report(name, missing);
            return [];
        }

        if (
            name.Name is "sleep" or "timing"
            && name.Invocation()?.Argument(name.Name == "sleep" ? 0 : 1) is { } duration
            && duration.Constant() is { } constant
        )
        {
            Report(duration, CallOptions.ReadDuration(constant, out _));
        }

        return name.Name switch
        {
            "check" or "count" or "timing" => OfMetric(name, name.Invocation()?.Argument(0) ?? name),
            "params" => Members(name),

            // A scenario without actors may have a component of this name.
            ScriptClass.Self
                when ApiMethod.OfComponents.All(one => one.Name != name.Access()?.PropertyName()) => Members(
                name
            ),
            _ => ScriptGlobals.IsComponent(name.Name) ? OfComponent(name) : [],
        };
    }

    private static bool IsMetricName(string name) =>
        name.Length is > 0 and <= MetricNameMax
        && char.IsAsciiLetterOrDigit(name[0])
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_');

    private void Report(Node node, Mistake? mistake)
    {
        if (mistake is not null)
        {
            problems.Add(node, mistake.Message, mistake.Suggestion);
        }
    }

    private ScriptUse Use(Identifier name, string? member, Node at) =>
        new(name.Name, member, lines.SiteOf(at.Start));

    private List<ScriptUse> Members(Identifier name) =>
        name.AssignedTo() is ObjectPattern pattern
            ? [.. pattern.Properties.Select(property => Use(name, property.PropertyName(), property))]
            : [Use(name, name.Access()?.PropertyName(), name)];

    private List<ScriptUse> OfMetric(Identifier function, Node at)
    {
        if (at is ConditionalExpression choice)
        {
            return [.. OfMetric(function, choice.Consequent), .. OfMetric(function, choice.Alternate)];
        }

        string kind = function.Name;
        string example = kind switch
        {
            "check" => "check(\"in-stock\", left >= 0)",
            "count" => "count(\"sold\") or count(\"sold\", id)",
            _ => "timing(\"wait\", Date.now() - start)",
        };
        CallExpression? call = function.Invocation();
        if (call is null || at.Constant() is not string name)
        {
            problems.Add(at, $"'{kind}' must be called with a literal name", $"write {example}");
        }
        else if (!IsMetricName(name))
        {
            problems.Add(
                at,
                $"'{Mistake.Shorten(name)}' is not a valid metric name",
                $"use up to {MetricNameMax} letters, digits, hyphens and underscores, as in {example}"
            );
        }
        else if (!_metricKinds.TryAdd(name, kind) && _metricKinds[name] != kind)
        {
            problems.Add(
                at,
                $"'{name}' is already the name of a {_metricKinds[name]}",
                $"give this {kind} another name"
            );
        }
        else if (
            call.Arguments.Count < (kind == "count" ? 1 : 2)
            || call.Arguments.Count > (kind == "check" ? 3 : 2)
        )
        {
            problems.Add(call, $"'{kind}' has the wrong number of arguments", $"write {example}");
        }
        else
        {
            return [Use(function, name, function)];
        }

        return [];
    }

    private List<ScriptUse> OfComponent(Identifier name)
    {
        List<ScriptUse> uses = name.Access()?.Invocation() is null ? Members(name) : [];
        foreach (CallExpression call in CallsOn([name]))
        {
            List<ScriptUse> found = [OfCall(name, call, isStatement: false)];
            if (call.Callee.PropertyName() == "transaction")
            {
                IEnumerable<Node> transaction = flow.ReadsOf(flow.ParameterOf(call.Argument(0), 0));
                found.AddRange(
                    CallsOn(transaction).Select(statement => OfCall(name, statement, isStatement: true))
                );
            }

            // A call through an alias may never be made with this component, so it is not a use.
            uses.AddRange(call.Callee == name.Parent() ? found : []);
        }

        return uses;
    }

    private IEnumerable<CallExpression> CallsOn(IEnumerable<Node> receivers) =>
        ValueFlow
            .Closure(receivers, flow.Next)
            .Select(alias => alias.Access()?.Invocation())
            .OfType<CallExpression>();

    private ScriptUse OfCall(Identifier name, CallExpression call, bool isStatement)
    {
        string? member = call.Callee.PropertyName();
        ApiMethod? method = (isStatement ? ApiMethod.OfTransactions : ApiMethod.OfComponents).FirstOrDefault(
            one => one.Name == member
        );
        if (isStatement && member is not null && method is null)
        {
            problems.Add(
                call,
                $"a transaction has no method '{member}'",
                member is "commit" or "rollback" or "abort"
                    ? "return to commit, or call fail(reason) to roll back"
                    : Mistake.Instead(member, ApiMethod.OfTransactions.Select(one => one.Name))
            );
        }

        Calls.Add(call);
        return Use(name, member, call) with
        {
            Options = ReadOptions(call, method),
            UsesResult = flow.IsResultUsed(call),
        };
    }

    /// <summary>Checks the options of a call, and returns those that are literals.</summary>
    /// <param name="known">Null for an endpoint or a misspelt method, which only the scenario tells apart.</param>
    private ScriptCallOptions ReadOptions(CallExpression call, ApiMethod? known)
    {
        ApiMethod method = known ?? ApiMethod.OfEndpoint(call.Callee.PropertyName() ?? "");
        ScriptCallOptions options = ScriptCallOptions.None;
        if (call.Argument(method.Parameters.Count) is not ObjectExpression literal)
        {
            return options;
        }

        foreach (Property property in literal.Properties.OfType<Property>())
        {
            if (
                property.PropertyName() is { } option
                && (known is not null || Spelling.Nearest(option, method.Options) is not null)
            )
            {
                Report(property, CallOptions.Apply(ref options, method, option, property.Value.Constant()));
            }
        }

        return options;
    }
}
