using Simulation.Components.Transactions;
using Simulation.Components.Workloads.Generators;
using Simulation.Kernel.Quantities;

namespace Simulation.Components.Workloads;

/// <summary>The built-in transaction workloads.</summary>
internal static class TransactionWorkloads
{
    /// <summary>The workload kinds, in display order.</summary>
    public static IReadOnlyList<WorkloadKind> All { get; } =
    [
        new(
            "multi-register",
            "Transactions that read several registers or write several.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [MinTxnLength, MaxTxnLength]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new MultiRegisterGenerator(setting),
        },
        new(
            ListAppend,
            "Transactions that read lists and append unique values to them.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [MinTxnLength, MaxTxnLength, MaxWritesPerKey, CommonKeys]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new TransactionGenerator(setting, TransactionFunction.Append),
            AsksLists = true,
        },
        new(
            "commands",
            "Single-list transactions that either read the list, or read it and append a unique value.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [MaxWritesPerKey, CommonKeys]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new CommandGenerator(setting),
            AsksLists = true,
            AsksOneKey = true,
            Objects = ListAppend,
        },
        new(
            "rw-register",
            "Transactions that read registers and write unique values to them.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [MinTxnLength, MaxTxnLength, MaxWritesPerKey, CommonKeys]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new TransactionGenerator(setting, TransactionFunction.Write),
        },
        new(
            "bank",
            "Transfers between accounts, and reads of all accounts; the sum never changes.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [Total, "for-update"]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new BankGenerator(setting),
            InitialValue = BankGenerator.InitialBalance,
        },
        new(
            "long-fork",
            "Single-key writes and reads of key groups. Readers must agree on the order of the writes.",
            ClientLanguage.Transactions,
            WorkloadKind.EvenMix,
            [GroupSize]
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new LongForkGenerator(setting),
            Objects = null,
        },
        new(
            "write-skew",
            "Two transactions each write one key of a pair if both keys are absent. At most one may commit.",
            ClientLanguage.Transactions,
            new OperationMix { Read = Ratio.Zero, Write = WorkloadKind.Percent(100) },
            []
        )
        {
            Client = (workload, number) => new TransactionClient(workload, number),
            Create = setting => new WriteSkewGenerator(setting),
            Objects = null,
        },
    ];

    internal const string MaxWritesPerKey = "max-writes-per-key";

    private const string ListAppend = "list-append";
    private const string MinTxnLength = "min-txn-length";
    private const string MaxTxnLength = "max-txn-length";
    private const string CommonKeys = "common-keys";
    private const string Total = "total";
    private const string GroupSize = "group-size";
}
