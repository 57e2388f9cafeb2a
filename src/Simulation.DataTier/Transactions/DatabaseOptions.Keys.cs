using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;

namespace Simulation.DataTier.Transactions;

/// <content>The rules for operations on single keys.</content>
internal sealed partial record DatabaseOptions : IKeyStoreOptions, IReplicatedOptions
{
    GroupSettings IReplicatedOptions.GroupSettings => Plan.Store.GroupSettings;

    KeyRules IKeyStoreOptions.KeyRules =>
        KeyRules.Of(Product, Plan.Store.Protocol.Name == PrimaryBackupStore.Name);

    ChosenProduct? IKeyStoreOptions.Product => Product;

    string? IKeyStoreOptions.LeaderSetting(string region) => Plan.Store.Protocol.LeaderSettingOf(region);

    ScanSupport IKeyStoreOptions.Scans =>
        Isolation is null ? Plan.Store.ScansOf(Product) : ScanSupport.AnyReplica;

    bool IKeyStoreOptions.MergesCounters =>
        Isolation is null && ((IKeyStoreOptions)Plan.Store.Written).MergesCounters;

    bool IKeyStoreOptions.TakesMessageValues =>
        Isolation is null && ((IKeyStoreOptions)Plan.Store.Written).TakesMessageValues;
}
