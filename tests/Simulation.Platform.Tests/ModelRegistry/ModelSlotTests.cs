using Simulation.Kernel;
using Simulation.Services.Workers;

namespace Simulation.Platform.Tests.ModelRegistry;

public sealed class ModelSlotTests
{
    [Fact]
    public void Old_version_is_unloaded_after_its_last_batch_completes()
    {
        List<(int, int)> served = [];
        var slot = new ModelSlot(batch => served.Add((batch.Version, batch.Size)));
        slot.Load(0, 5);
        slot.SetServing(0);
        ModelBatch first = slot.BeginBatch(3);
        slot.Load(1, 7);

        slot.SetServing(1);
        Assert.Equal((0, 12), (first.Version, slot.Bytes));
        Assert.Equal(1, slot.BeginBatch(1).Version);
        slot.EndBatch(first);

        Assert.Equal(7, slot.Bytes);
        Assert.False(slot.IsLoaded(0));
        Assert.Equal([(0, 3)], served);
    }

    [Fact]
    public void Loaded_version_takes_no_batches_until_it_is_serving()
    {
        var slot = new ModelSlot(_ => { });
        slot.Load(0, 5);

        Assert.False(slot.IsReady);
        Assert.Throws<InvariantViolation>(() => slot.BeginBatch(1));
    }
}
