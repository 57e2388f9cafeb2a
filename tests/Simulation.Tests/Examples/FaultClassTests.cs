using Simulation.Catalogue;
using Simulation.Catalogue.Faults;
using Simulation.Components;
using Simulation.Kernel.Faults;

namespace Simulation.Tests.Examples;

public sealed class FaultClassTests
{
    [Fact]
    public void Every_built_in_fault_has_a_class()
    {
        Assert.DoesNotContain(FaultCatalog.All, kind => kind.Class == FaultClass.Other);
    }

    [Fact]
    public void Every_class_has_a_built_in_fault()
    {
        Assert.Equal(
            LabCatalog.Kinds.FaultClasses.Where(name => name != FaultClass.Other),
            LabCatalog.Kinds.FaultClasses.Where(name => FaultCatalog.All.Any(kind => kind.Class == name))
        );
    }

    [Fact]
    public void A_custom_fault_can_define_its_own_class()
    {
        KindCatalog kinds = LabCatalog.Kinds with
        {
            Faults = [EveryNthLost.Kind, EveryNthLost.Kind with { Class = "chance" }],
        };

        Assert.Equal("other", kinds.Faults[0].Class);
        Assert.Equal(["name-service", "chance", "other"], kinds.FaultClasses.TakeLast(3));
    }
}
