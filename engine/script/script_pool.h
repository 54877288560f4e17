// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/budget.h"
#include "engine/base/jvm/class_path.h"
#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/scripts/source_location.h"
#include "engine/script/script_access.h"
#include "engine/script/script_context.h"
#include "engine/script/text_reader.h"
#include "engine/text/xml/lazy_xml.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <memory>
#include <optional>
#include <vector>

namespace millrace {

class ScriptTrace;

/// Describes why a script run produced no result.
struct ScriptFailure
{
    /// An Abandoned script has ignored a halt or a time limit, and may still be running.
    enum class Kind { Threw, SyntaxError, TimedOut, OutOfMemory, Stopped, Abandoned };
    Kind kind = Kind::Threw;
    QString message; ///< For example, "TypeError: x is undefined".
    SourceLocation location; ///< The innermost position in the user's code, if known.
    QString stack;
    bool inFilter = false; ///< A filter rule failed, rather than a transformer step.
    QString scriptName = {}; ///< The name under which the script was compiled.

    /// Returns the location as text, or the script's name if the location is unknown.
    QString where() const { return location.line > 0 ? location.toString() : scriptName; }
    /// Formats the error as it is stored with a message: "<type> error", the location, the message
    /// and the stack, on separate lines.
    QString text(const QString &type) const;
};

/// The resource limits of each script run.
struct ScriptLimits
{
    std::chrono::milliseconds timeout{0}; ///< 0 means no timeout, as in OIE.
    size_t memoryBytes = 256u << 20; ///< Per runtime, including E4X documents.
    ScriptAccess access{};
    /// The limits of the work on a message. Its processor time includes scripts.
    BudgetLimits message = {};
};

/// The optional parts of a ScriptPool.
struct ScriptPoolOptions
{
    std::shared_ptr<ScriptTrace> trace = {}; ///< Set for a preview.
    /// Called by the caller of a script that was abandoned, with the script's name and the reason.
    std::function<void(const ScriptContext &, const ScriptFailure &)> onAbandoned = {};
    std::optional<ClassPath> drivers = {}; ///< See JavaPlan::drivers.
};

/// The rules and steps of one connector, which are compiled together.
struct FilterTransformerSource
{
    QString name; ///< For error messages, such as "Destination 2 'Lab'".
    std::vector<ScriptElement> rules;
    std::vector<ScriptElement> steps;
    CodeContext context = CodeContext::None; ///< Selects the code templates.
};

/// Identifies a compiled script within its pool. An invalid ID means that there is nothing to run.
struct ScriptId
{
    int number = -1;
    bool valid() const { return number >= 0; }
};

/// How `msg` and `tmp` appear to scripts: as E4X XML, a JavaScript object or a string.
enum class MessageForm { Xml, Json, Raw };

/// The input of a filter and transformer run. The pointers are optional and not owned.
struct FilterTransformerInput
{
    QByteArray message; ///< Already serialized to `form`.
    MessageForm form = MessageForm::Xml;
    std::optional<QByteArray> outboundTemplate; ///< Serialized; `tmp` exists only if set.
    MessageForm outboundForm = MessageForm::Xml;
    /// For response transformers: supplies the response variables and receives their final values.
    Response *response = nullptr;
    /// Receives the text of `responseStatus` if the script set it to something that is not a
    /// status.
    QString *responseStatusText = nullptr;
    std::shared_ptr<const XmlView> messageView = {}; ///< If set, it replaces `message`.
    std::shared_ptr<const XmlView> templateView = {}; ///< If set, it equals `outboundTemplate`.
    bool skipsSteps = false; ///< Only the filter runs.
};

/// The result of a filter and transformer run.
struct FilterTransformerOutput
{
    bool accepted = true;
    QByteArray message; ///< `tmp` if it exists, otherwise `msg`. Also set if rejected.
    /// The rules that ran and did not pass, as positions among the enabled rules.
    std::vector<size_t> failedRules = {};
    /// May replace `message` if that variable came from a view.
    std::optional<LazyXml> lazyMessage = {};
    /// The elapsed time of each rule that ran, with its position among the enabled rules.
    std::vector<std::pair<size_t, std::chrono::nanoseconds>> ruleTimes = {};
    /// The elapsed time of each enabled step, up to the one that returned.
    std::vector<std::chrono::nanoseconds> stepTimes = {};
};

/// The result of a JavaScript Writer's script.
struct JavaScriptWriterResult
{
    Response response; ///< SENT unless the script returned another status.
    bool isScriptsOwn = false; ///< The script returned a whole Response.
};

/// The result of a script run. Exactly one member is set.
template<typename T>
struct ScriptOutcome
{
    std::optional<T> value;
    std::optional<ScriptFailure> failure;
};

/// Compiles the scripts of one channel and runs them. See docs/reference/scripting.md.
///
/// Compile on the deploying thread. After that, any number of threads may run scripts at once. A
/// run blocks, and returns a ScriptFailure if the script throws, exceeds a limit or is stopped.
class ScriptPool
{
public:
    virtual ~ScriptPool() = default;

    /// Creates an empty pool whose scripts can call the given code templates. With `jvm`, their
    /// Java classes are those of the JVM, which starts when a script first uses one.
    static std::unique_ptr<ScriptPool> create(const QString &channelName,
                                              const ScriptLimits &limits,
                                              std::vector<CodeTemplate> templates = {},
                                              std::optional<ClassPath> jvm = {},
                                              ScriptPoolOptions options = {});

    /// Compiles the enabled rules and steps, or returns an invalid ID if there are none. Fails with
    /// Invalid on a syntax error or unusable element, for example "Source, step 2 'edit', line 3:
    /// unexpected token".
    virtual Result<ScriptId, CompileError> compileFilterTransformer(
        const FilterTransformerSource &source) = 0;
    /// Compiles a function body; the first argument names it in errors. Returns an invalid ID if it
    /// has only comments and `return;` or `return message;`. Fails with Invalid on a syntax error.
    virtual Result<ScriptId, CompileError> compileScript(
        const QString &name, const QString &script, CodeContext context = CodeContext::None) = 0;

    /// Runs the rules and, if they accept the message, the steps.
    virtual ScriptOutcome<FilterTransformerOutput> runFilterTransformer(
        ScriptId id, ScriptContext &context, const FilterTransformerInput &input) = 0;
    /// Returns the new message, or std::nullopt if the script returned null or undefined.
    virtual ScriptOutcome<std::optional<QByteArray>> runPreprocessor(ScriptId id,
                                                                     ScriptContext &context,
                                                                     const QByteArray &message) = 0;
    /// Returns the script's Response, or std::nullopt for null or undefined. Any other value
    /// becomes the text of a SENT response.
    virtual ScriptOutcome<std::optional<Response>> runPostprocessor(ScriptId id,
                                                                    ScriptContext &context) = 0;
    /// Returns the script's result as text, even "undefined". A binary message is passed in as
    /// Base64. New attachments are added to `context.extracted`.
    virtual ScriptOutcome<QByteArray> runAttachmentHandler(ScriptId id, ScriptContext &context,
                                                           const QByteArray &message,
                                                           ContentForm form) = 0;
    /// Runs the script of a JavaScript Writer.
    virtual ScriptOutcome<JavaScriptWriterResult> runWriter(ScriptId id,
                                                            ScriptContext &context) = 0;
    /// Runs the script of a JavaScript Reader, which may return a string, a RawMessage or a list of
    /// them. Null, undefined and empty strings yield no message.
    virtual ScriptOutcome<std::vector<RawMessage>> runReader(ScriptId id,
                                                             ScriptContext &context) = 0;
    /// Returns the next message of a batch, or std::nullopt if the script returned null or
    /// undefined.
    virtual ScriptOutcome<std::optional<QByteArray>> runBatchScript(ScriptId id,
                                                                    ScriptContext &context,
                                                                    TextReader &reader) = 0;
    /// Runs the query script of a Database Reader.
    virtual ScriptOutcome<ScriptRows> runRowQuery(ScriptId id, ScriptContext &context) = 0;
    /// Runs the post-process script of a Database Reader for `context.processedRows`.
    virtual ScriptOutcome<bool> runRowUpdate(ScriptId id, ScriptContext &context) = 0;
    /// Runs an authentication script. Only true and a successful AuthenticationResult accept.
    virtual ScriptOutcome<ScriptVerdict> runAuthenticator(ScriptId id, ScriptContext &context) = 0;
    /// Runs a deploy or undeploy script.
    virtual ScriptOutcome<bool> runLifecycle(ScriptId id, ScriptContext &context) = 0;

    /// Interrupts all running scripts. They, and all later runs until reset(), fail with Stopped.
    virtual void requestStop() = 0;
    virtual void reset() = 0;
    /// Undoes what the scripts of a preview have changed in the built-ins, such as a new method of
    /// String.prototype. No script may be running.
    virtual void restoreBuiltIns() = 0;

    /// Returns the trace of the preview, or null for a deployed channel.
    virtual ScriptTrace *trace() const = 0;
};

} // namespace millrace
