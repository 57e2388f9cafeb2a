using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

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

    [ThreadStatic]
    private static StaticStorage? _current;

    [ThreadStatic]
    private static int _initializerDepth;

    private static long _count;

    private readonly Dictionary<nint, TypeStatics> _types = [];

    /// <summary>The current thread's storage. A thread outside the simulation has its own.</summary>
    public static StaticStorage Current
    {
        get => _current ??= new StaticStorage();
        set => _current = value;
    }

    /// <summary>A number that no other instance in this OS process has.</summary>
    public long Id { get; } = Interlocked.Increment(ref _count);

    /// <summary>Whether the current thread runs a static constructor of its process.</summary>
    public static bool IsInitializing => _initializerDepth > 0;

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
        ref Unsafe.As<StrongBox<T>>(Initialized(owner).Slot(index) ??= new StrongBox<T>()).Value!;

    /// <summary>Returns the copy of a thread-static field for the current process and thread.</summary>
    public static ref T ThreadField<T>(Type owner, int index)
    {
        Dictionary<Thread, StrongBox<T>> copies = Field<Dictionary<Thread, StrongBox<T>>?>(
            owner,
            index
        ) ??= [];
        return ref (
            CollectionsMarshal.GetValueRefOrAddDefault(copies, Thread.CurrentThread, out _) ??= new()
        ).Value!;
    }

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
        TypeStatics statics = Current.Of(type);
        if (!statics.IsInitialized)
        {
            statics.RunInitializer(type);
        }

        return statics;
    }

    private TypeStatics Of(Type type)
    {
        nint key = type.TypeHandle.Value;
        if (!_types.TryGetValue(key, out TypeStatics? statics))
        {
            statics = new TypeStatics();
            _types.Add(key, statics);
        }

        return statics;
    }

    /// <summary>The fields of one type. Each slot holds a <see cref="StrongBox{T}"/> once it has been used.</summary>
    private sealed class TypeStatics
    {
        private readonly object _gate = new();
        private object?[] _slots = [];
        private bool _hasStarted;
        private TypeInitializationException? _failure;

        public bool IsInitialized { get; private set; }

        public ref object? Slot(int index)
        {
            if (index >= _slots.Length)
            {
                Array.Resize(ref _slots, index + 4);
            }

            return ref _slots[index];
        }

        /// <summary>Runs the initializer as .NET does: other threads wait, and a failure is permanent.</summary>
        public void RunInitializer(Type type)
        {
            lock (_gate)
            {
                if (!_hasStarted)
                {
                    _hasStarted = true;
                    _initializerDepth++;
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
                        _initializerDepth--;
                    }
                }
            }

            if (_failure is not null)
            {
                throw _failure;
            }
        }
    }
}
