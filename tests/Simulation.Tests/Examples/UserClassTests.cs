using Simulation.Catalogue;
using Simulation.Components;
using Simulation.Components.Extensions;
using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Scenarios.Loading;
using Simulation.Services;
using Simulation.Stores;

namespace Simulation.Tests.Examples;

/// <summary>Tests each way in which a user class can fail to implement an extension interface.</summary>
public sealed class UserClassTests
{
    private static string Here { get; } = typeof(UserClassTests).Assembly.Location;

    [Theory]
    [InlineData(typeof(ICallPolicy), typeof(ValidPolicy), null)]
    [InlineData(typeof(ICallPolicy), typeof(AbstractPolicy), "is abstract and cannot be instantiated")]
    [InlineData(
        typeof(ICallPolicy),
        typeof(PolicyWithParameter),
        "has no public constructor without parameters"
    )]
    [InlineData(typeof(ICallPolicy), typeof(GenericPolicy<>), "is generic and cannot be instantiated")]
    [InlineData(typeof(ICallPolicy), typeof(Other), "is not a class that implements ICallPolicy")]
    [InlineData(typeof(IComparable), typeof(Other), null)]
    [InlineData(typeof(IComparable), typeof(ValidPolicy), "is not a class that implements IComparable")]
    public void An_invalid_class_is_reported_at_the_type_key(Type wanted, Type written, string? expected)
    {
        (string Key, string Message)? problem = Problem(wanted, written.FullName!, Here);

        Assert.Equal(expected is null ? null : "type", problem?.Key);
        Assert.Contains(expected ?? "", problem?.Message ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_type_or_assembly_is_reported_at_its_key()
    {
        Assert.Equal("type", Problem(typeof(ICallPolicy), "Shop.Gone", Here)?.Key);
        Assert.Equal(
            "assembly",
            Problem(typeof(ICallPolicy), typeof(ValidPolicy).FullName!, "gone.dll")?.Key
        );
    }

    [Fact]
    public void A_run_uses_the_strictest_isolation_that_any_component_requires()
    {
        KindCatalog kinds = LabCatalog.Kinds with { Components = [Service.Kind, new IsolatedStore()] };

        Assert.Equal(Isolation.None, IsolationOf(LabCatalog.Kinds, ""));
        Assert.Equal(Isolation.ThreadPool, IsolationOf(LabCatalog.Kinds, ", policy: {timeout: 1s}"));
        Assert.Equal(Isolation.Machine, IsolationOf(kinds, ", policy: {timeout: 1s}"));
    }

    private static Isolation IsolationOf(KindCatalog kinds, string more) =>
        ScenarioLoader
            .Load(
                "test.yaml",
                $$"""
                scenario: v1
                name: alone
                duration: 5s
                components:
                  db: {kind: kv-store, protocol: raft}
                  api: {kind: service, calls: [db]{{more}} }
                workload: [{name: people, target: api, rate: 1/s}]
                """,
                new LoadOptions { Kinds = kinds, ReadFile = _ => null }
            )
            .Cells[0]
            .Isolation;

    private static (string Key, string Message)? Problem(Type wanted, string type, string assembly) =>
        ((string, string)?)
            typeof(UserClass<>)
                .MakeGenericType(wanted)
                .GetMethod(nameof(UserClass<ICallPolicy>.Problem))!
                .Invoke(null, [type, assembly]);

    public class ValidPolicy : ICallPolicy
    {
        public void Build(Polly.ResiliencePipelineBuilder<KvReply?> pipeline, CallPolicyTools tools) { }
    }

    public abstract class AbstractPolicy : ValidPolicy;

    public sealed class PolicyWithParameter(string name) : ValidPolicy
    {
        public string Name => name;
    }

    public sealed class GenericPolicy<T> : ValidPolicy
    {
        public T? Value { get; init; }
    }

    public sealed class Other : IComparable
    {
        public int CompareTo(object? obj) => 0;
    }

    private sealed class IsolatedStore : ComponentDefinition<KvStoreOptions>
    {
        public override string Name => "kv-store";

        public override string Summary => "A store that needs its own process.";

        public override Isolation RequiredIsolation(KvStoreOptions options) => Isolation.Machine;

        public override Component Deploy(ComponentDeployment deployment, KvStoreOptions options) =>
            KvStore.Kind.Deploy(deployment, options);
    }
}
