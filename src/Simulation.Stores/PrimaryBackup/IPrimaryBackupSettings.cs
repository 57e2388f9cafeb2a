namespace Simulation.Stores.PrimaryBackup;

/// <summary>The options of a component that can run as a primary with standbys.</summary>
internal interface IPrimaryBackupSettings
{
    /// <summary>Returns the settings with the replication options applied.</summary>
    PrimaryBackupOptions EffectivePrimaryBackup();
}
