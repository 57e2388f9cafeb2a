using Akka.Actor;
using Akka.Persistence;

/// <summary>Writes a value to a register, or reads the register if the value is null.</summary>
public sealed record Request(string Key, long? Value);

/// <summary>The value of a register, which is null before the first write.</summary>
public sealed record Reply(long? Value);

/// <summary>The event that the journal stores for each write.</summary>
public sealed record Written(long? Value);

/// <summary>An event-sourced register. It is correct only while the cluster runs one instance per key.</summary>
public sealed class Register : ReceivePersistentActor
{
    private long? _value;

    public Register(string key)
    {
        PersistenceId = "register-" + key;
        Recover<Written>(written => _value = written.Value);
        Command<Request>(read => read.Value is null, _ => Sender.Tell(new Reply(_value)));
        Command<Request>(write => Persist(new Written(write.Value), written =>
            {
                _value = written.Value;
                Sender.Tell(new Reply(_value));
            }));
    }

    public override string PersistenceId { get; }
}
