using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Services.Mesh;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Faults;

/// <summary>Options for <c>inject: wrong-rule</c>.</summary>
internal sealed record WrongRuleOptions : MeshFaultOptions
{
    [Option("The mesh member whose incoming calls the rule rejects.", Names = NameKind.Component)]
    public required string To { get; init; }

    [Option("The percentage of calls that the rule rejects.", Min = "1%", Max = "100%")]
    public Ratio Refuse { get; init; } = Ratio.One;
}

/// <summary>
/// Adds a mesh rule that rejects calls. Each caller applies it until the control plane pushes its removal.
/// </summary>
internal sealed class WrongRule(WrongRuleOptions options) : Fault
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<WrongRuleOptions>(
            "wrong-rule",
            "Adds a mesh rule that rejects calls to a service. The control plane pushes the rule and "
                + "its removal.",
            options => new WrongRule(options)
        ) with
        {
            Class = FaultClass.NameService,
            ComponentKind = ServiceMesh.Kind.Name,
        };

    /// <inheritdoc/>
    public override string Target => $"{options.To} in {options.Component}";

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"'{options.To}' is not a member of '{options.Component}'", "set 'to' to a member of the mesh");

    /// <inheritdoc/>
    public override void Inject(FaultContext context) => AdjustRejection(context.World, context.Effect, 1);

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => AdjustRejection(context.World, effect: null, -1);

    private void AdjustRejection(World world, FaultEffect? effect, int change)
    {
        if (
            MeshState.FindByName(world, options.Component) is { } net
            && net.IndexOf(options.To) is >= 0 and var member
        )
        {
            net.AdjustRejection(member, (long)options.Refuse.Millionths * change);
            effect?.Of("rule written", "rules written").Add(1);
        }
    }
}
