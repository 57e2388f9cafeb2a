using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Crdt;

/// <summary>Implements the operations of each CRDT type.</summary>
internal static class CrdtFunctions
{
    /// <summary>Returns the initial state of a key.</summary>
    public static Lattice CreateEmpty(CrdtType type) =>
        type switch
        {
            CrdtType.LwwMap => LwwRegister.Empty,
            CrdtType.MvRegister or CrdtType.OrSet => DotSet.Empty,
            CrdtType.Counter => PnCounter.Zero,
        };

    /// <summary>Returns whether a type supports an operation.</summary>
    public static bool Supports(CrdtType type, KvFunction function) =>
        type switch
        {
            CrdtType.LwwMap or CrdtType.MvRegister => KvFunctions.IsOfRegister(function),
            CrdtType.Counter => function is KvFunction.Increment or KvFunction.ReadCounter,
            CrdtType.OrSet => function
                is KvFunction.AddElement
                    or KvFunction.RemoveElement
                    or KvFunction.ReadSet,
        };

    /// <summary>
    /// Returns the result of a read. A register with concurrent values returns them as a list.
    /// </summary>
    public static Value Read(CrdtType type, Lattice state) =>
        (type, state) switch
        {
            (CrdtType.LwwMap, LwwRegister register) => register.Winner?.Value ?? Value.Nil,
            (CrdtType.MvRegister, DotSet register) => register.Values switch
            {
                [] => Value.Nil,
                [Value only] => only,
                Value[] several => Value.Of(several),
            },
            (CrdtType.Counter, PnCounter counter) => Value.Of(counter.Number),
            (CrdtType.OrSet, DotSet set) => Value.Of(set.Values),
            _ => throw new InvariantViolation($"the state does not match CRDT type {type}"),
        };

    /// <summary>
    /// Returns the state after an update. The caller must already have checked a compare-and-set.
    /// </summary>
    public static Lattice Update(Lattice state, KvRequest request, long actor, HybridStamp stamp) =>
        (state, request.Function) switch
        {
            (LwwRegister register, _) => register.Write(
                actor,
                new StampedWrite(request.Key, request.Argument, request.Operation, stamp)
            ),
            (PnCounter counter, _) => counter.Add(actor, request.Argument.AsNumber),
            (DotSet set, KvFunction.AddElement) => set.Add(actor, request.Argument),
            (DotSet set, KvFunction.RemoveElement) => set.Remove(actor, request.Argument),
            (DotSet register, _) => register.Write(actor, request.Argument),
            _ => throw new InvariantViolation("unknown type of CRDT state"),
        };
}
