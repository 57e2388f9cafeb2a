using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.Crdt;

/// <summary>Defines <c>protocol: crdt</c>.</summary>
internal sealed class CrdtProtocol : ProtocolDefinition<CrdtOptions>
{
    public override string Name => "crdt";

    public override string Summary =>
        "Every replica accepts updates to data types whose states merge in any order.";

    public override IReadOnlyList<string> Events => CrdtStore.Happenings;

    public override IReadOnlyList<string> Sections => ["crdt"];

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, CrdtOptions settings) =>
        CrdtStore.Deploy(deployment, settings);

    public override bool Supports(CrdtOptions settings, KvFunction function) =>
        CrdtFunctions.Supports(settings.Type, function);

    public override string? DescribeSupport(CrdtOptions defaults, IReadOnlyList<KvFunction> functions)
    {
        CrdtType[] types = Enum.GetValues<CrdtType>();
        CrdtType[] serving =
        [
            .. types.Where(type => functions.All(function => CrdtFunctions.Supports(type, function))),
        ];
        return serving.Length == 0 ? null
            : serving.Length == types.Length ? Name
            : $"{Name} (type: {KebabCase.Of(serving[0].ToString())})";
    }
}
