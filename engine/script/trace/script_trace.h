// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/trace/call_session.h"
#include "engine/script/trace/script_debugger.h"
#include "engine/script/trace/site_table.h"
#include "engine/script/trace/skipped_files.h"
#include "engine/script/trace/skipped_updates.h"

#include <atomic>
#include <mutex>

namespace millrace {

/// Records what the scripts of a preview do. Each list has a limit, beyond which entries are
/// dropped. See docs/reference/preview.md.
///
/// Cannot fail. Thread-safe, except for sites() and skippedFiles().
class ScriptTrace
{
public:
    /// What is recorded.
    struct Options
    {
        PreviewRequest::Detail detail = PreviewRequest::Detail::Results;
        ScriptDebugger *debugger = nullptr; ///< If set, it must outlive the runs of the scripts.
        QString timeoutError = {}; ///< If set, replaces the error that names the Script timeout.
        bool tracksStatements = false; ///< See takeReached().
    };
    /// What a rule or step can change.
    struct Snapshot
    {
        std::vector<std::pair<QString, ValueMap>> maps; ///< By the name that scripts use.
        QByteArray message; ///< Empty if it is too large.
    };

    ScriptTrace(const Options &options, CallSession::Options calls)
        : m_options(options), m_calls(std::move(calls))
    {}

    const Options &options() const { return m_options; }
    /// Returns the probes that the compiler must add to the next script, which is at `origin`.
    e4x::ProbeOptions probesFor(const SourceLocation &origin) const;
    SiteTable &sites() { return m_sites; }
    CallSession &calls() { return m_calls; }
    SkippedFiles &skippedFiles() { return m_skippedFiles; }

    /// Notes that a script has ended.
    void countRun()
    {
        ++m_runCount;
        endInspection(); // An interruption may have skipped it.
    }
    qint64 runCount() const { return m_runCount; }
    /// Returns a number for DebugValue::reference that has not been used before.
    int newReference() { return ++m_lastReference; }

    void addLogEntry(PreviewLogEntry entry);
    void addError(PreviewScriptError error);
    void addBlockedCall(BlockedCall call);
    /// Adds a BlockedCall for the global object `name`, unless it has one.
    void addUncopiedObject(const QString &name, const ScriptPosition &position);
    void removeUncopiedObject(const QString &name);
    void addMissingKey(MissingKey key);
    /// Returns a number for the next two methods, which is valid until takeResult().
    int addCall(ListedCall call);
    void appendToCall(int call, const QByteArray &content);
    void setHandling(int call, ListedCall::Handling handling);
    /// Returns the skipped updates among the calls.
    SkippedUpdates skippedUpdates() const;

    /// Notes that a script has read the message of a response that has none.
    void noteEmptyResponseRead() { m_hasReadEmptyResponse = true; }
    /// Returns whether that has happened since the last call.
    bool takeEmptyResponseRead() { return m_hasReadEmptyResponse.exchange(false); }

    /// Counts a difference from OIE. Returns whether it is wanted, and so worth finding its line.
    bool countDifference(const Diagnostic &note);
    /// Adds a difference unless it is known.
    void addDifference(OieDifference difference);
    /// Between these calls it is the preview that reads the script's values, so no difference
    /// counts.
    void beginInspection() { m_isInspecting = true; }
    void endInspection() { m_isInspecting = false; }

    /// Counts an evaluation of the expression at `site`. Returns whether its value is wanted.
    bool countValue(int site, MetaDataId connector);
    /// Adds a value after countValue() has returned true.
    void addValue(int site, MetaDataId connector, const QString &text);
    /// Returns whether the expression at `site` is assigned to a variable and has no parts yet.
    bool wantsParts(int site, MetaDataId connector) const;
    /// Sets LineValues::parts after wantsParts() has returned true.
    void setParts(int site, MetaDataId connector, std::vector<ValuePart> parts);

    /// Notes that the statement at `site` is about to run.
    void reach(int site);
    /// Returns the sites of the statements that were reached since the last call.
    std::set<int> takeReached();

    /// Starts a rule or step. If a step is in progress, it has completed.
    void beginElement(const ScriptPosition &position, Snapshot now);
    bool isInElement() const;
    /// Ends the rule or step in progress, if any.
    void endElement(ElementOutcome::Verdict verdict, const Snapshot &now);

    /// Returns what has been recorded. The members that do not come from scripts are empty.
    PreviewResult result() const;
    /// Like result(), and starts over.
    PreviewResult takeResult();

private:
    PreviewResult resultLocked() const;

    const Options m_options;
    SiteTable m_sites;
    CallSession m_calls;
    SkippedFiles m_skippedFiles;
    std::atomic<qint64> m_runCount = 0;
    std::atomic<int> m_lastReference = 0;
    std::atomic<bool> m_isInspecting = false;
    std::atomic<bool> m_hasReadEmptyResponse = false;

    mutable std::mutex m_mutex; ///< Guards the members below.
    PreviewResult m_result;
    SkippedUpdates m_skippedUpdates;
    std::map<std::pair<int, MetaDataId>, size_t> m_lineIndexes; ///< By site and connector.
    std::optional<std::pair<ScriptPosition, Snapshot>> m_element;
    /// By code, variant and arguments.
    std::map<std::tuple<QByteArray, QByteArray, QStringList>, int> m_differenceCounts;
    std::set<int> m_reached;
};

/// Returns the start of `text` as one line, with visible line breaks.
QString shortenedToLine(const QString &text);

} // namespace millrace
