using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Import.Aspire;

/// <summary>
/// Finds the routes of minimal APIs. It follows constant strings, handlers and route groups through the stack,
/// variables, fields, arguments and results of the methods that use ASP.NET Core's builders.
/// </summary>
internal sealed class MappedRoutes
{
    /// <summary>Each pass carries a group through at least one more call.</summary>
    private const int Passes = 4;
    private const int GroupDepthMax = 8;
    private const string Computed = "{computed}";

    /// <summary>The last known value of each variable, parameter and field, and the result of each method.</summary>
    private readonly Dictionary<object, object> _values = [];
    private readonly OrderedDictionary<Instruction, Mapping> _mappings = [];
    private Stack<object?> _stack = [];

    public MappedRoutes(IEnumerable<TypeDefinition> types)
    {
        MethodDefinition[] methods =
        [
            .. types
                .SelectMany(type => type.Methods)
                .Where(method =>
                    method.HasBody && method.Body.Instructions.Any(one => IsBuilderCall(one.Operand))
                ),
        ];
        for (int pass = 0; pass < Passes; pass++)
        {
            Array.ForEach(methods, Interpret);
        }
    }

    /// <summary>The conventional route of controllers, or null if there is none.</summary>
    public string? ControllerPattern { get; private set; }

    public IEnumerable<Route> Routes =>
        from mapping in _mappings.Values
        where mapping.Method != "GROUP"
        let chain = mapping.WithGroups().Take(GroupDepthMax).Reverse().ToList()
        select new Route(
            mapping.Method,
            string.Join('/', chain.Select(one => one.Pattern)),
            NeedsInput(mapping.Handler)
                || (
                    chain.Exists(one => one.Calls.Contains("RequireAuthorization"))
                    && !chain.Exists(one => one.Calls.Contains("AllowAnonymous"))
                )
        );

    private static bool IsBuilderCall(object? operand) =>
        operand is MethodReference { DeclaringType.Namespace: "Microsoft.AspNetCore.Builder" };

    private static bool NeedsInput(MethodDefinition? handler) =>
        AttributeRoutes.NeedsLogin(handler)
        || handler?.Parameters.Any(one =>
            one is { IsOptional: false, ParameterType: { IsPrimitive: true } or { Name: "Guid" } }
        ) == true;

    private void Interpret(MethodDefinition method)
    {
        Dictionary<Instruction, Stack<object?>> stacksAtTargets = [];
        _stack = [];
        foreach (Instruction instruction in method.Body.Instructions)
        {
            if (
                instruction.Previous?.OpCode.FlowControl
                is FlowControl.Branch
                    or FlowControl.Return
                    or FlowControl.Throw
            )
            {
                _stack = stacksAtTargets.GetValueOrDefault(instruction) ?? [];
            }

            Execute(instruction, method);
            if (instruction.Operand is Instruction target)
            {
                stacksAtTargets[target] = new(_stack.Reverse());
            }
        }
    }

    private void Execute(Instruction instruction, MethodDefinition method)
    {
        OpCode code = instruction.OpCode;
        if (code.FlowControl == FlowControl.Call && instruction.Operand is MethodReference callee)
        {
            bool isNew = code.Code == Code.Newobj;
            object?[] arguments = Pop(callee.Parameters.Count + (callee.HasThis && !isNew ? 1 : 0));
            object? result = isNew
                ? arguments.LastOrDefault() as MethodDefinition
                : Call(instruction, callee, arguments);
            Push(
                result,
                isNew || callee.ReturnType.GetElementType().MetadataType != MetadataType.Void ? 1 : 0
            );
            return;
        }

        object? top = Pop(CountOf(code.StackBehaviourPop)).LastOrDefault();
        int pushes = CountOf(code.StackBehaviourPush);
        object? place = PlaceOf(instruction, method);
        if (place is not null && pushes == 0 && top is not null)
        {
            _values[place] = top;
        }

        Push(
            code.Code switch
            {
                Code.Ldstr or Code.Ldftn => instruction.Operand,
                Code.Dup or Code.Castclass => top,
                _ => place is null ? null : _values.GetValueOrDefault(place),
            },
            pushes
        );
    }

    private object? Call(Instruction site, MethodReference callee, object?[] arguments)
    {
        var receiver = arguments.FirstOrDefault() as Mapping;
        if (callee.GetElementMethod() is MethodDefinition own)
        {
            foreach (
                (ParameterDefinition parameter, object? value) in own.Parameters.Zip(
                    arguments.Skip(own.HasThis ? 1 : 0)
                )
            )
            {
                if (value is not null)
                {
                    _values[parameter] = value;
                }
            }

            return _values.GetValueOrDefault(own) ?? receiver;
        }

        switch (IsBuilderCall(callee) ? callee.Name : "")
        {
            case "MapGroup" or "MapGet" or "MapPost" or "MapPut" or "MapDelete" or "MapPatch":
                _mappings.TryAdd(site, new(callee.Name["Map".Length..].ToUpperInvariant()));
                Mapping mapping = _mappings[site];
                (mapping.Group, mapping.Pattern, mapping.Handler) = (
                    receiver,
                    arguments[1] as string ?? Computed,
                    arguments[^1] as MethodDefinition
                );
                return mapping;
            case "MapControllerRoute" or "MapDefaultControllerRoute":
                ControllerPattern = arguments.ElementAtOrDefault(2) as string ?? "{controller}/{action}";
                return null;
            default:
                // Conventions such as WithName return their receiver.
                receiver?.Calls.Add(callee.Name);
                return receiver;
        }
    }

    /// <summary>Returns the variable, parameter, field or result that an instruction accesses, or null.</summary>
    private static object? PlaceOf(Instruction instruction, MethodDefinition method) =>
        instruction.OpCode.Code switch
        {
            >= Code.Ldarg_0 and <= Code.Ldarg_3 and var code => method.Parameters.ElementAtOrDefault(
                code - Code.Ldarg_0 - (method.HasThis ? 1 : 0)
            ),
            >= Code.Ldloc_0 and <= Code.Ldloc_3 and var code => method.Body.Variables[code - Code.Ldloc_0],
            >= Code.Stloc_0 and <= Code.Stloc_3 and var code => method.Body.Variables[code - Code.Stloc_0],
            Code.Ret => method,
            _ => instruction.Operand is VariableDefinition or ParameterDefinition or FieldDefinition
                ? instruction.Operand
                : null,
        };

    /// <summary>Returns the number of values in a stack behaviour, whose name lists them, as in Popref_popi.</summary>
    private static int CountOf(StackBehaviour behaviour) =>
        behaviour is StackBehaviour.Pop0 or StackBehaviour.Push0 ? 0 : behaviour.ToString().Split('_').Length;

    private object?[] Pop(int count)
    {
        object?[] values = new object?[count];
        for (int index = count - 1; index >= 0; index--)
        {
            _stack.TryPop(out values[index]);
        }

        return values;
    }

    private void Push(object? value, int count)
    {
        for (int index = 0; index < count; index++)
        {
            _stack.Push(value);
        }
    }

    /// <summary>A call that maps a route or a group of routes.</summary>
    private sealed class Mapping(string method)
    {
        public string Method => method;

        public Mapping? Group { get; set; }

        public string Pattern { get; set; } = "";

        public MethodDefinition? Handler { get; set; }

        /// <summary>The names of the methods that were called on its builder.</summary>
        public HashSet<string> Calls { get; } = new(StringComparer.Ordinal);

        public IEnumerable<Mapping> WithGroups()
        {
            for (Mapping? one = this; one is not null; one = one.Group)
            {
                yield return one;
            }
        }
    }
}
