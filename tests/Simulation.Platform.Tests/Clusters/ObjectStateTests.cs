using Simulation.Components.Clusters.Objects;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Tests.Clusters;

public sealed class ObjectStateTests
{
    private readonly ObjectState _state = new();

    private sealed record Note(string Name) : ClusterObject(Name)
    {
        public string Text { get; init; } = "";

        public override string Kind => "note";
    }

    [Fact]
    public void Write_with_a_stale_revision_returns_a_conflict_and_the_latest_object()
    {
        ClusterObject first = Write(WriteVerb.Create, new Note("a")).Object!;
        ClusterObject second = Write(WriteVerb.Update, (Note)first with { Text = "mine" }).Object!;

        WriteResult late = Write(WriteVerb.Update, (Note)first with { Text = "yours" });

        Assert.Equal(new WriteResult(WriteStatus.Conflict, second), late);
    }

    [Fact]
    public void Deleted_object_remains_until_its_finalizers_are_removed()
    {
        ClusterObject note = Write(WriteVerb.Create, new Note("a") { Finalizers = ["backup"] }).Object!;

        ClusterObject leaving = Write(WriteVerb.Delete, note).Object!;
        Assert.True(leaving.IsLeaving);
        Assert.NotNull(_state.Objects.Find(note.Key));

        Write(WriteVerb.Update, leaving with { Finalizers = [] });
        Assert.Null(_state.Objects.Find(note.Key));
    }

    [Fact]
    public void Recreated_object_has_a_new_identity()
    {
        ClusterObject former = Write(WriteVerb.Create, new Note("a")).Object!;
        Write(WriteVerb.Delete, former);
        Write(WriteVerb.Create, new Note("a"));

        Assert.Equal(WriteStatus.NotFound, Write(WriteVerb.Delete, former).Status);
    }

    [Fact]
    public void Name_ending_in_a_hyphen_gets_a_unique_suffix()
    {
        string first = Write(WriteVerb.Create, new Note("a-")).Object!.Name;
        string second = Write(WriteVerb.Create, new Note("a-")).Object!.Name;

        Assert.Equal(("a-1", "a-2"), (first, second));
    }

    private WriteResult Write(WriteVerb verb, ClusterObject one) =>
        _state.Apply(new ObjectWrite(verb, one), out _);
}
