using Simulation.Kernel.Faults;
using Simulation.Platform.ModelRegistry;

namespace Simulation.Platform.Faults;

/// <summary>The base class of faults that change a model's inputs until they are healed.</summary>
internal abstract class InputFault : Fault
{
    private readonly InputChange _change;
    private readonly (string One, string Many) _effectText;

    private protected InputFault(string registry, InputChange change, (string One, string Many) effect) =>
        (Target, _change, _effectText) = (registry, change, effect);

    /// <inheritdoc/>
    public override string Target { get; }

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ModelEnvironment.Find(context.World, Target) is { } data)
        {
            data.ApplyInputChange(_change);
            context.Effect.Of(_effectText.One, _effectText.Many).Add(1);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) =>
        ModelEnvironment
            .Find(context.World, Target)
            ?.ApplyInputChange(new InputChange(-_change.Shift, -_change.Missing));
}
