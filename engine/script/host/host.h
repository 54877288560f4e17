// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/response.h"
#include "engine/script/host/js.h"
#include "engine/script/script_access.h"
#include "engine/script/script_context.h"

#include <array>
#include <functional>
#include <memory>
#include <vector>

namespace millrace {

class RunResources;
class RuntimeCode;

class ScriptProgram;

/// The kind of script being run, which determines the globals it sees.
enum class ScriptStage {
    FilterTransformer,
    ResponseTransformer,
    Preprocessor,
    Postprocessor,
    Writer,
    Lifecycle,
    Reader,
    Batch,
    AttachmentHandler
};

/// The variable maps available to scripts.
enum class MapKind { Source, Connector, Channel, Response, GlobalChannel, Global, Configuration };
inline constexpr int mapKindCount = 7;

/// A mutable map value, such as an array, object, XML or date. Every get() during a run returns the
/// same JavaScript object, which is written back to the map when the run ends.
struct LiveValue
{
    MapKind map;
    QString key;
    JSValue value;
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
    MergedMessage,
    FlatRows,
    ResultMap,
    Passes,
    Verdict,
    Outgoing,
    LegacyRegExp,
    RawMessages
};
inline constexpr int hostHelperCount = 16;

/// The limits and permissions that native functions must observe.
struct HostEnvironment
{
    std::function<bool()> shouldStop; ///< True if the run was stopped or exceeded a limit.
    std::function<size_t()> memoryLeft; ///< Bytes remaining below the memory limit.
    size_t memoryLimit = 0;
    ScriptAccess access{};
};

/// Provides the OIE script API (the message, the maps, `logger`, `router` and so on) in one QuickJS
/// context. The API objects are created once and read the current run through run(), which makes
/// starting a run cheap. See docs/scripting.md.
///
/// Use only on the thread that holds the runtime. The caller owns a returned JSValue; a
/// JSValueConst is borrowed.
class Host
{
public:
    /// Installs the API in `context`, which must already have the built-ins and E4X. `code` must
    /// outlive the host. Returns null if memory runs out; the context is then unusable.
    static std::unique_ptr<Host> install(JSContext *context, RuntimeCode &code);
    ~Host();

    /// Returns the host that was installed in `context`.
    static Host &of(JSContext *context)
    {
        return *static_cast<Host *>(JS_GetContextOpaque(context));
    }

    void setEnvironment(HostEnvironment environment) { m_environment = std::move(environment); }
    const HostEnvironment &environment() const { return m_environment; }
    /// Returns whether the script must end. Native functions that block or run long poll this.
    bool shouldStop() const { return m_environment.shouldStop && m_environment.shouldStop(); }
    /// Returns the files and processes opened by the current run.
    RunResources &resources() { return *m_resources; }
    /// Returns the function of the lazily loaded JavaScript file `name`, or JS_EXCEPTION.
    JSValue loadPart(const QByteArray &name);

    /// Starts `run` and defines the globals of its stage. `run` must stay valid until end().
    void begin(HostRun &run);
    /// Ends the run, writes live values back to the maps and deletes the run's globals. Returns
    /// false if a global cannot be deleted; the context must not be reused then.
    bool end();

    /// Sets a global, such as `msg`, for the current run. Takes ownership of `value`.
    void setGlobal(const char *name, JSValue value);
    JSValue global(const char *name) const { return JS_GetPropertyStr(m_context, m_global, name); }
    /// Sets `phase[0]` and the logger name to "filter" or "transformer".
    void setPhase(const char *phase);

    JSContext *context() const { return m_context; }
    /// Returns the current run, or null between runs.
    HostRun *run() const { return m_run; }
    quint64 runNumber() const { return m_runNumber; }
    JSValueConst status(MessageStatus status) const;
    JSValueConst map(MapKind kind) const { return m_maps[size_t(kind)]; }
    JSValueConst helper(HostHelper helper) const { return m_helpers[size_t(helper)]; }

private:
    Host(JSContext *context, RuntimeCode &code);

    void makeBase();
    JSValue makeNatives();
    bool runRuntime(const QByteArray &bytecode);
    bool sweep();

    JSContext *m_context;
    RuntimeCode &m_code;
    HostEnvironment m_environment;
    std::unique_ptr<RunResources> m_resources;
    HostRun *m_run = nullptr;
    quint64 m_runNumber = 0;
    JSValue m_global = JS_UNDEFINED;
    JSValue m_base = JS_UNDEFINED; ///< The global object's prototype, with all built-ins.
    uint32_t m_permanentGlobals = 0; ///< The number of globals that cannot be moved, such as NaN.
    std::vector<JSAtom> m_names; ///< Keeps the atoms of common globals alive between runs.
    JSValue m_destinationSet = JS_UNDEFINED;
    std::array<JSValue, mapKindCount> m_maps;
    std::array<JSValue, allMessageStatuses.size()> m_statuses;
    std::array<JSValue, hostHelperCount> m_helpers;
};

/// Returns the context of the running script. If none runs, throws a TypeError and returns null.
inline ScriptContext *runContext(JSContext *context)
{
    HostRun *run = Host::of(context).run();
    if (!run)
        JS_ThrowTypeError(context, "no script is running");
    return run ? run->context : nullptr;
}

} // namespace millrace
