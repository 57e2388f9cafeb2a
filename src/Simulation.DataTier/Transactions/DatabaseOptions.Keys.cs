using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;

namespace Simulation.DataTier.Transactions;

/// <content>The rules for operations on single keys.</content>
internal sealed partial record DatabaseOptions : IKeyStoreOptions, IReplicatedOptions
{
    GroupSettings IReplicatedOptions.GroupSettings => DatabasePlan.Resolve(this).Store.GroupSettings;

    KeyRules IKeyStoreOptions.KeyRules =>
        KeyRules.Of(Product, DatabasePlan.Resolve(this).Store.Protocol.Name == PrimaryBackupStore.Name);

    ChosenProduct? IKeyStoreOptions.Product => Product;

    string? IKeyStoreOptions.LeaderSetting(string region) =>
        DatabasePlan.Resolve(this).Store.Protocol.LeaderSettingOf(region);

    ScanSupport IKeyStoreOptions.Scans =>
        Isolation is null ? DatabasePlan.Resolve(this).Store.ScansOf(Product) : ScanSupport.AnyReplica;

    bool IKeyStoreOptions.MergesCounters =>
        Isolation is null && ((IKeyStoreOptions)DatabasePlan.Resolve(this).Store.Written).MergesCounters;

    bool IKeyStoreOptions.TakesMessageValues =>
        Isolation is null && ((IKeyStoreOptions)DatabasePlan.Resolve(this).Store.Written).TakesMessageValues;
}
