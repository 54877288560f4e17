// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/response.h"
#include "engine/script/js/js.h"
#include "engine/script/script_access.h"
#include "engine/script/script_context.h"

#include <array>
#include <chrono>
#include <functional>
#include <memory>
#include <vector>

namespace millrace {

class RunControl;
class RunResources;
class RuntimeCode;

class ScriptProgram;
class ScriptTrace;

/// The kind of script being run, which determines the globals it sees.
enum class ScriptStage {
    FilterTransformer,
    ResponseTransformer,
    Preprocessor,
    Postprocessor,
    Writer,
    Lifecycle,
    Reader,
    Authenticator,
    Batch,
    AttachmentHandler
};

/// The variable maps available to scripts.
enum class MapKind { Source, Connector, Channel, Response, GlobalChannel, Global, Configuration };
inline constexpr int mapKindCount = 7;

/// The values of a global map that `put()` or `putSync()` accesses.
enum class MapSection { Plain, Synchronized };

/// A mutable value that a run has taken from a map or put into it. When the run ends, the map's
/// data is updated from it. Objects that global maps hold by reference need no update.
struct LiveValue
{
    MapKind map;
    MapSection section;
    QString key;
    JSValue value;
    Value original; ///< What the map held. Null for a value that was put into a message's map.
};

/// The identity of a thrown value. For comparison only: it does not keep the value alive.
struct ThrownValue
{
    ThrownValue() = default;
    explicit ThrownValue(JSValueConst value)
        : tag(JS_VALUE_GET_TAG(value)),
          object(JS_VALUE_HAS_REF_COUNT(value) ? JS_VALUE_GET_PTR(value) : nullptr)
    {}
    bool operator==(const ThrownValue &) const = default;

    int tag = JS_TAG_UNINITIALIZED;
    const void *object = nullptr; ///< Null for values that are not reference counted.
};

/// The state of one script run. It lives on the running thread's stack and owns none of the objects
/// it points to.
struct HostRun
{
    ScriptContext *context = nullptr;
    ScriptStage stage = ScriptStage::Lifecycle;
    const char *loggerName = "";
    const ScriptProgram *program = nullptr; ///< Maps program lines to script lines.
    ThrownValue thrown; ///< The last thrown value that was not an Error object.
    QString throwStack; ///< The stack trace of `thrown`.
    std::vector<LiveValue> live;
    bool hasReadJson = false; ///< Also through an object in a map. See WholeNumbers.
    qsizetype initialChannelKeys = 0; ///< The size of the channel map when the run began.
    qsizetype initialResponseKeys = 0; ///< Likewise, for the response map.
    /// When each step began. Limited to its capacity, because a script could add to it.
    std::vector<std::chrono::steady_clock::time_point> stepStarts;
    /// One for each database connection that the run has made. It expires when that is closed.
    std::vector<std::weak_ptr<void>> connections;
};

/// The functions of runtime.js that are called from C++.
enum class HostHelper {
    KindOf,
    Unwrap,
    JavaDate,
    JavaMap,
    JavaList,
    JavaBytes,
    JavaException,
    MessageContent,
    Calendar,
    FlatRows,
    ResultMap,
    Passes,
    Verdict,
    Outgoing,
    LegacyRegExp,
    RawMessages,
    Sharing,
    Jvm,
    Probes,
    Refuse,
    Stack
};
inline constexpr int hostHelperCount = 21;

/// The limits and permissions that native functions must observe.
struct HostEnvironment
{
    std::function<bool()> shouldStop; ///< True if the run was stopped or exceeded a limit.
    std::function<size_t()> memoryLeft; ///< Bytes remaining below the memory limit.
    size_t memoryLimit = 0;
    ScriptAccess access{};
    std::optional<ClassPath> jvm = {}; ///< Set if Java classes are those of the JVM.
    std::shared_ptr<ScriptTrace> trace = {}; ///< Set in a preview.
    /// Set in a preview. It is told of each `key` that a map's `function`, such as "$g", misses.
    std::function<void(const QString &function, const QString &key)> onMissingKey = {};
    /// Called when a script reads the message of a response that has none. May be null.
    std::function<void()> onEmptyResponse = {};
    std::optional<ClassPath> drivers = {}; ///< Where JDBC drivers are found, if they may be used.
};

/// Provides the OIE script API (the message, the maps, `logger`, `router` and so on) in one QuickJS
/// context. The API objects are created once and read the current run through run(), which makes
/// starting a run cheap. See docs/reference/scripting.md.
///
/// Use only on the thread that holds the runtime. The caller owns a returned JSValue; a
/// JSValueConst is borrowed.
class Host
{
public:
    /// What belongs to one run, of the several that may be inside a realm. Owns nothing.
    struct Scope
    {
        const RunControl *control = nullptr;
        HostRun *run = nullptr;
        quint64 runNumber = 0;
        const HostEnvironment *environment = nullptr; ///< Null for the host's own.
        RunResources *resources = nullptr; ///< Null for the host's own.
    };

    /// Installs the classes of the maps, the message and responses in `context`, which must already
    /// have the built-ins and E4X. `code` must outlive the host. Call runRuntime() next.
    static std::unique_ptr<Host> install(JSContext *context, RuntimeCode &code);
    ~Host();

    /// Runs runtime.js, which builds the rest of the API on the C++ functions in `native`. Returns
    /// false if memory runs out; the context is then unusable.
    bool runRuntime(JSValueConst native);

    /// Returns the host that was installed in `context`.
    static Host &of(JSContext *context)
    {
        return *static_cast<Host *>(JS_GetContextOpaque(context));
    }

    void setEnvironment(HostEnvironment environment) { m_environment = std::move(environment); }
    const HostEnvironment &environment() const
    {
        return m_scope.environment ? *m_scope.environment : m_environment;
    }
    /// Returns whether the script must end. Native functions that block or run long poll this.
    bool shouldStop() const { return m_environment.shouldStop && m_environment.shouldStop(); }
    /// Returns the files and processes opened by the current run.
    RunResources &resources() { return m_scope.resources ? *m_scope.resources : *m_resources; }
    /// Returns the function of the lazily loaded JavaScript file `name`, or JS_EXCEPTION.
    JSValue loadPart(const QByteArray &name);

    /// Starts `run` and defines the globals of its stage. `run` must stay valid until end().
    void begin(HostRun &run);
    /// Ends the run, writes live values back to the maps and deletes the run's globals. Returns
    /// false if a global cannot be deleted; the context must not be reused then.
    bool end();
    /// Ends a run whose HostRun no longer exists.
    void abandon();

    const Scope &scope() const { return m_scope; }
    /// Returns whether the current run began in another realm.
    bool isVisited() const { return m_scope.environment && m_scope.environment != &m_environment; }
    /// Returns whether the run with this number has begun and not yet ended.
    bool isRunning(quint64 runNumber) const;
    /// Sets the current scope and its globals aside, and restores those of `control`. Returns false
    /// if it had none and starts with an empty scope.
    bool switchScope(const RunControl *control);
    /// Fills an empty scope to continue the run `origin` of another realm. `run` must stay valid
    /// until endVisit().
    void beginVisit(HostRun &run, const Scope &origin);
    /// Fills an empty scope for a visitor that is no script. `environment` must stay valid until
    /// endVisit().
    void beginVisit(const HostEnvironment &environment) { m_scope.environment = &environment; }
    /// Discards the current scope, after writing its live values back to the maps. Returns the same
    /// as end().
    bool endVisit();

    /// Sets a global, such as `msg`, for the current run. Takes ownership of `value`.
    void setGlobal(const char *name, JSValue value);
    JSValue global(const char *name) const { return JS_GetPropertyStr(m_context, m_global, name); }
    /// Sets `phase[0]` and the logger name to "filter" or "transformer".
    void setPhase(const char *phase);

    JSContext *context() const { return m_context; }
    /// Returns the current run, or null between runs.
    HostRun *run() const { return m_scope.run; }
    quint64 runNumber() const { return m_scope.runNumber; }
    JSValueConst status(MessageStatus status) const;
    JSValueConst map(MapKind kind) const { return m_maps[size_t(kind)]; }
    JSValueConst helper(HostHelper helper) const { return m_helpers[size_t(helper)]; }

private:
    Host(JSContext *context, RuntimeCode &code);

    void makeBase();
    void addClasses(JSValueConst native);
    void defineGlobals(const HostRun &run);
    void moveProperties(JSValueConst from, JSValueConst to);
    bool sweep();

    JSContext *m_context;
    RuntimeCode &m_code;
    HostEnvironment m_environment;
    std::unique_ptr<RunResources> m_resources;
    Scope m_scope;
    std::vector<std::pair<Scope, JSValue>> m_suspended; ///< With the globals of each.
    quint64 m_runCount = 0;
    JSValue m_global = JS_UNDEFINED;
    JSValue m_base = JS_UNDEFINED; ///< The global object's prototype, with all built-ins.
    uint32_t m_permanentGlobals = 0; ///< The number of globals that cannot be moved, such as NaN.
    std::vector<JSAtom> m_names; ///< Keeps the atoms of common globals alive between runs.
    JSValue m_inheritedByData = JS_UNDEFINED; ///< See host/realm_reuse.js.
    JSValue m_destinationSet = JS_UNDEFINED;
    std::array<JSValue, mapKindCount> m_maps;
    std::array<JSValue, allMessageStatuses.size()> m_statuses;
    std::array<JSValue, hostHelperCount> m_helpers;
};

/// Ends the script, after Host::shouldStop(), with an error that it cannot catch.
JSValue throwInterrupted(JSContext *context);

/// Returns the context of the running script. If none runs, throws a TypeError and returns null.
inline ScriptContext *runContext(JSContext *context)
{
    HostRun *run = Host::of(context).run();
    if (!run)
        JS_ThrowTypeError(context, "no script is running");
    return run ? run->context : nullptr;
}

} // namespace millrace
