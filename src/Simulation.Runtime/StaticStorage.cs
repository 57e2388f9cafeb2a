using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Simulation.Runtime;

/// <summary>
/// The static fields of one simulated process. Assemblies that <see cref="StaticsRewriter"/> has rewritten call the
/// static methods of this class, which use the storage of the current thread's process.
/// </summary>
internal sealed class StaticStorage
{
    /// <summary>The new name of a type's static constructor, which now runs once per process.</summary>
    public const string InitializerName = "<Initialize>";

    /// <summary>The type that marks a rewritten module, and holds its module initializer.</summary>
    public const string ModuleTypeName = "<ModuleStatics>";

    private const BindingFlags Declared =
        BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>The storage of all threads outside the simulation, which is why this class is thread-safe.</summary>
    private static readonly StaticStorage Outside = new();

    [ThreadStatic]
    private static StaticStorage? _current;

    [ThreadStatic]
    private static Initializer? _initializer;

    private static long _count;

    private readonly ConcurrentDictionary<nint, TypeStatics> _types = new(concurrencyLevel: 1, capacity: 64);

    /// <summary>The current thread's storage.</summary>
    public static StaticStorage Current
    {
        get => _current ?? Outside;
        set => _current = value;
    }

    /// <summary>A number that no other instance in this OS process has.</summary>
    public long Id { get; } = Interlocked.Increment(ref _count);

    /// <summary>Whether the current thread runs a static constructor of its process.</summary>
    public static bool IsInitializing => _initializer?.Depth > 0;

    /// <summary>
    /// Returns whether the current thread runs the static constructor of a type that all processes share. It is slow.
    /// </summary>
    public static bool IsInitializingSharedType() =>
        new StackTrace()
            .GetFrames()
            .Select(frame => frame.GetMethod()?.Name)
            .FirstOrDefault(name => name is ".cctor" or InitializerName) == ".cctor";

    /// <summary>Returns the name of the method for a field and <c>Get</c>, <c>Set</c> or <c>Address</c>.</summary>
    public static string AccessorName(string field, string access) => $"<{field}>{access}";

    /// <summary>Returns an accessor of a field, or null if the field was not rewritten.</summary>
    public static MethodInfo? FindAccessor(FieldInfo field, string access) =>
        field.IsStatic ? field.DeclaringType?.GetMethod(AccessorName(field.Name, access), Declared) : null;

    /// <summary>Returns the current process's copy of a field, after its type has been initialized.</summary>
    public static ref T Field<T>(Type owner, int index) =>
        ref Initialized(owner).Slot<StrongBox<T>>(index).Value!;

    /// <summary>Returns the copy of a thread-static field for the current process and thread.</summary>
    public static ref T ThreadField<T>(Type owner, int index) =>
        ref Initialized(owner)
            .Slot<ConcurrentDictionary<Thread, StrongBox<T>>>(index)
            .GetOrAdd(Thread.CurrentThread, static _ => new StrongBox<T>())
            .Value!;

    /// <summary>Runs a type's static constructor, unless it has already run in the current process.</summary>
    public static void Initialize(Type type) => Initialized(type);

    /// <summary>Runs a module's initializer, unless it has already run in the current process.</summary>
    public static void InitializeModule(Module module)
    {
        if (module.GetType(ModuleTypeName) is { } type)
        {
            Initialize(type);
        }
    }

    private static TypeStatics Initialized(Type type)
    {
        TypeStatics statics = Current._types.GetOrAdd(type.TypeHandle.Value, static _ => new TypeStatics());
        if (!statics.IsInitialized)
        {
            statics.RunInitializer(type);
        }

        return statics;
    }

    /// <summary>A thread that runs static constructors.</summary>
    private sealed class Initializer
    {
        /// <summary>The number of constructors that it is in.</summary>
        public int Depth { get; set; }

        /// <summary>The type for which it waits while another thread initializes it, or null.</summary>
        public TypeStatics? Awaited { get; set; }
    }

    /// <summary>The fields of one type. Each slot holds its field's value once it has been used.</summary>
    private sealed class TypeStatics
    {
        private readonly object _gate = new();
        private readonly object _slotsGate = new();
        private object?[] _slots = [];
        private Initializer? _owner;
        private TypeInitializationException? _failure;

        public bool IsInitialized { get; private set; }

        public T Slot<T>(int index)
            where T : class, new() =>
            Unsafe.As<T>(_slots is var slots && index < slots.Length ? slots[index] : null)
            ?? Create<T>(index);

        /// <summary>
        /// Runs the initializer as .NET does: other threads wait unless that would deadlock, and a failure lasts.
        /// </summary>
        public void RunInitializer(Type type)
        {
            Initializer current = _initializer ??= new Initializer();
            for (Initializer? other = _owner; other is not null; other = other.Awaited?._owner)
            {
                if (other == current)
                {
                    return;
                }
            }

            current.Awaited = this;
            lock (_gate)
            {
                current.Awaited = null;
                if (!IsInitialized && _failure is null)
                {
                    Run(type, current);
                }
            }

            if (_failure is not null)
            {
                throw _failure;
            }
        }

        private void Run(Type type, Initializer current)
        {
            _owner = current;
            current.Depth++;
            try
            {
                InitializeModule(type.Module);
                type.GetMethod(InitializerName, Declared)?.CreateDelegate<Action>()();
                IsInitialized = true;
            }
            catch (Exception failure)
            {
                _failure = new TypeInitializationException(type.FullName, failure);
            }
            finally
            {
                _owner = null;
                current.Depth--;
            }
        }

        private T Create<T>(int index)
            where T : class, new()
        {
            var created = new T();
            lock (_slotsGate)
            {
                if (index >= _slots.Length)
                {
                    Array.Resize(ref _slots, (2 * index) + 4);
                }

                return (T)(_slots[index] ??= created);
            }
        }
    }
}
