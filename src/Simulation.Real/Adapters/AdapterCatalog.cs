using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Language.Format;

namespace Simulation.Real.Adapters;

/// <summary>A protocol that simlab can use with real systems.</summary>
/// <param name="Protocol">The value of <c>speaks:</c>.</param>
/// <param name="FunctionsOf">Returns the single-key operations that are supported with the given
/// options.</param>
/// <param name="Create">Creates an adapter.</param>
/// <param name="MarkerCommand">Returns the command with which the owner of a system allows test load.</param>
internal sealed record AdapterKind(
    RealLanguage Protocol,
    Func<RealOptions, IReadOnlyList<KvFunction>> FunctionsOf,
    Func<AdapterSettings, Adapter> Create,
    Func<AdapterSettings, string> MarkerCommand
)
{
    /// <summary>Whether the protocol supports multi-step transactions.</summary>
    public bool HasTransactions { get; init; }

    /// <summary>Whether the protocol supports producers and consumers.</summary>
    public bool HasMessages { get; init; }

    /// <summary>Whether every node accepts writes, so that clients may use any node.</summary>
    public bool AcceptsWritesOnAnyNode { get; init; }

    /// <summary>The protocol's name in scenarios.</summary>
    public string Name => KebabCase.Of(Protocol.ToString());
}

/// <summary>The catalogue of supported protocols.</summary>
internal static class AdapterCatalog
{
    private static readonly IReadOnlyList<KvFunction> AllFunctions =
    [
        KvFunction.Read,
        KvFunction.Write,
        KvFunction.Cas,
        KvFunction.Increment,
        KvFunction.ReadCounter,
        KvFunction.AddElement,
        KvFunction.RemoveElement,
        KvFunction.ReadSet,
        KvFunction.Enqueue,
        KvFunction.Dequeue,
        KvFunction.GenerateId,
    ];

    public static IReadOnlyList<AdapterKind> All { get; } =
    [
        new(
            RealLanguage.Postgres,
            _ => AllFunctions,
            setting => new PostgresAdapter(setting),
            setting =>
                $"psql -h {setting.Address.Address} -p {setting.Address.Port} -U {setting.Options.User ?? "postgres"} "
                + $"-d {setting.Options.Database ?? "postgres"} -c 'create schema simlab_allowed'"
        )
        {
            HasTransactions = true,
        },
        new(
            RealLanguage.Redis,
            _ => AllFunctions,
            setting => new RedisAdapter(setting),
            setting =>
                $"redis-cli -h {setting.Address.Address} -p {setting.Address.Port} SET simlab_allowed yes"
        ),
        new(
            RealLanguage.Etcd,
            _ =>
                [
                    KvFunction.Read,
                    KvFunction.Write,
                    KvFunction.Cas,
                    KvFunction.AddElement,
                    KvFunction.ReadSet,
                ],
            setting => new EtcdAdapter(setting),
            setting => $"etcdctl --endpoints={setting.Address} put simlab_allowed yes"
        )
        {
            AcceptsWritesOnAnyNode = true,
        },
        new(
            RealLanguage.Rabbitmq,
            _ => [],
            setting => new RabbitAdapter(setting),
            setting =>
                $"rabbitmqadmin --host {setting.Address.Address} declare queue --name simlab_allowed --durable true "
                + "(rabbitmqadmin v1: declare queue name=simlab_allowed durable=true)"
        )
        {
            HasMessages = true,
            AcceptsWritesOnAnyNode = true,
        },
        new(
            RealLanguage.Http,
            HttpAdapter.FunctionsOf,
            setting => new HttpAdapter(setting),
            _ => "make the service respond to GET /simlab-allowed with status 200"
        )
        {
            AcceptsWritesOnAnyNode = true,
        },
        new(
            RealLanguage.Custom,
            CustomAdapter.FunctionsOf,
            setting => new CustomAdapter(setting),
            setting => $"create the marker that {setting.Options.Adapter!.Type}.IsAllowed checks"
        )
        {
            AcceptsWritesOnAnyNode = true,
        },
    ];

    public static AdapterKind KindOf(RealLanguage protocol) => All.First(kind => kind.Protocol == protocol);

    public static Adapter Create(AdapterSettings setting) => KindOf(setting.Options.Speaks).Create(setting);
}
