// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/script_marks.h"

#include "engine/model/config/hidden_steps.h"
#include "ui/common/core/script_target.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/script_texts.h"

#include <QCoreApplication>

#include <algorithm>

namespace millrace::ui {

namespace {

struct ScriptMarks
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ScriptMarks)
};

constexpr qsizetype maxNoteLength = 300;

bool concerns(const ProblemLocation &place, const ChannelConfig &channel,
              const ScriptPosition &script)
{
    const SourceLocation &location = script.location;
    if (place.part == ProblemPart::Scripts) {
        const NavigationTarget target = scriptTarget(channel, {}, script.connector, location);
        const auto *own = target.at<ScriptPlace>();
        return target.page == PageId::Channel && own
            && own->script.compare(place.item, Qt::CaseInsensitive) == 0;
    }
    if (place.connector != script.connector)
        return false;
    const std::vector<ScriptElement> *elements = elementsAt(channel, script.connector, location);
    if (!elements)
        return place.part == ProblemPart::Properties
            && (location.context == CodeContext::DestinationDispatcher
                || location.context == CodeContext::SourceReceiver);
    const ProblemPart part = location.kind == SourceLocation::Kind::Rule ? ProblemPart::Filter
        : location.context == CodeContext::ResponseTransformer ? ProblemPart::ResponseTransformer
                                                               : ProblemPart::Transformer;
    const ScriptElement *element = listedElement(*elements, location.index);
    return place.part == part && element && element->sequenceNumber == place.item;
}

QString valuesText(const LineValues &line, const PreviewMask &mask, QStringView separator)
{
    static const QStringList keywords{u"if"_s, u"while"_s, u"switch"_s, u"return"_s, u"throw"_s};
    QStringList values;
    for (const QString &value : line.values)
        values << mask.value(value);
    if (line.count > line.values.size())
        values << ScriptMarks::tr("… ran %1 times").arg(grouped(line.count));
    const QString text = values.join(separator);
    constexpr qsizetype longestName = 16; // A longer one would leave no room for the value.
    const bool isKey = line.name.size() > 1 && (line.name[0] == u'\'' || line.name[0] == u'"');
    const QString name = isKey ? line.name.sliced(1).chopped(1) : line.name;
    return name.isEmpty() || name.size() > longestName
        ? text
        : name + (keywords.contains(line.name) ? u" "_s : u" = "_s) + text;
}

} // namespace

int EditedScript::lineOf(const ScriptPosition &other) const
{
    return isSameScript(position, other) ? other.location.line - linesBefore : 0;
}

ScriptPosition EditedScript::positionOf(int line) const
{
    ScriptPosition at = position;
    at.location.line = line + linesBefore;
    return at;
}

QString PreviewMask::sentence(const QString &text) const
{
    return !m_isOn ? text : m_known ? m_known->hidden(text) : masked(text);
}

QString PreviewMask::name(const QString &text) const
{
    return !m_isOn ? text : m_known ? m_known->withoutKnown(text) : masked(text);
}

QString PreviewMask::value(const QString &text) const
{
    static const QStringList harmless{u"true"_s, u"false"_s, u"null"_s, u"undefined"_s};
    return !m_isOn || harmless.contains(text) ? text : masked(text);
}

// A converted value is not among the known ones, so masking hides the whole explanation.
QString fhirProblemText(const fhir::Problem &problem, const PreviewMask &mask)
{
    return mask.isOn() ? ScriptMarks::tr("Invalid FHIR at %1").arg(mask.name(problem.path))
                       : problem.sentence();
}

QString blockedText(const BlockedCall &call, const PreviewMask &mask)
{
    if (call.reason == BlockedCall::Reason::NoReply)
        return ScriptMarks::tr("No sample reply for %1.").arg(call.target);
    if (call.reason == BlockedCall::Reason::AfterSkippedWrite)
        return ScriptMarks::tr(
                   "The preview skips database writes, so this query may miss a row: %1")
            .arg(mask.value(call.target));
    if (call.reason == BlockedCall::Reason::Variable)
        return ScriptMarks::tr("The preview may not read the environment variable %1.")
            .arg(mask.sentence(call.target));
    if (call.reason == BlockedCall::Reason::UncopiedObject)
        return ScriptMarks::tr("%1 holds an object that the preview could not copy.")
            .arg(mask.sentence(call.target));
    if (call.reason != BlockedCall::Reason::Blocked) {
        // Parameters and bodies may have any part of a patient field.
        const QString text = call.reason == BlockedCall::Reason::Assumed
            ? ScriptMarks::tr("Not recorded, so its answer is simulated: %1")
            : ScriptMarks::tr("Not recorded: %1");
        return text.arg(mask.value(call.target));
    }
    const QString target = mask.sentence(call.target);
    switch (call.kind) {
    case SideEffect::Files: return ScriptMarks::tr("Blocked file access: %1").arg(target);
    case SideEffect::Network: return ScriptMarks::tr("Blocked network access: %1").arg(target);
    case SideEffect::Processes: return ScriptMarks::tr("Blocked program: %1").arg(target);
    case SideEffect::Channels: break; // These calls can always be recorded or skipped.
    case SideEffect::Jvm: return ScriptMarks::tr("The channel needs the JVM: %1").arg(call.target);
    }
    return {};
}

QString listedCallText(const ListedCall &call, const PreviewMask &mask)
{
    using enum ListedCall::Handling;
    QString text;
    switch (call.handling) {
    case Replayed: text = ScriptMarks::tr("Replayed: %1"); break;
    case Recorded: text = ScriptMarks::tr("Recorded: %1"); break;
    case Skipped: text = ScriptMarks::tr("Skipped: %1"); break;
    case Redirected: text = ScriptMarks::tr("Answered by the redirected database: %1"); break;
    }
    const QString content = QString::fromUtf8(call.content.left(10 * maxNoteLength));
    const bool hasContent = !content.isEmpty() && content != u"[]";
    return text.arg(mask.value(hasContent ? call.name + u" · "_s + content : call.name));
}

std::vector<RunProblem> runProblems(const PreviewSession &session, const EditedScript &script,
                                    const PreviewMask &mask)
{
    using enum CodeProblem::Severity;
    std::vector<RunProblem> problems;
    std::set<int> lines;
    const auto add = [&](const ScriptPosition &at, const QString &text,
                         CodeProblem::Severity severity, bool isInPreview) {
        const int line = script.lineOf(at);
        if (line > 0 && lines.insert(line).second)
            problems.push_back({{line, 0, text.left(maxNoteLength), severity}, isInPreview});
    };

    if (const PreviewRun *run = session.isFresh() ? session.lastRun().get() : nullptr) {
        // A blocked call explains the error that it causes.
        for (const BlockedCall &call : session.blocked())
            add(call.position, blockedText(call, mask), Warning,
                &call == &session.blocked().front() && !session.allowed());
        const std::vector<PreviewScriptError> &errors = run->result.errors;
        for (const PreviewScriptError &error : run->errorFrames)
            add(error.position, mask.sentence(error.text), Error,
                !errors.empty() && errors.front().text == error.text);
    }

    for (const PreviewScriptError &error : session.storedErrors())
        add(error.position,
            ScriptMarks::tr("Message %1 failed here: %2")
                .arg(QString::number(session.sample().message.messageId),
                     mask.sentence(error.text)),
            Error, false);
    return problems;
}

std::vector<CodeProblem> nameWarnings(const std::vector<ChannelProblem> &problems,
                                      const ChannelConfig &channel, const EditedScript &script)
{
    std::vector<CodeProblem> warnings;
    for (const ChannelProblem &problem : problems) {
        const bool isMistake = !problem.isError() && !problem.isAboutPortability()
            && !problem.has(ProblemTrait::Java) && !problem.is("unmapped-path"_code);
        // Some checks count the lines of a step, and others those of the Iterator around it.
        ProblemLocation place = problem.location;
        const bool isOfInnerStep = !script.sequenceNumber.isEmpty()
            && place.item == script.sequenceNumber;
        const int line = place.line - (isOfInnerStep ? 0 : script.linesBefore);
        if (isOfInnerStep)
            place.item = place.item.section(u'-', 0, 0);
        if (isMistake && line > 0 && problem.location.field.isEmpty()
            && concerns(place, channel, script.position))
            warnings.push_back(
                {line, 0, problem.text(), CodeProblem::Severity::Warning, problem.excerpt});
    }
    return warnings;
}

LineNotes valueNotes(const PreviewResult &result, const EditedScript &script,
                     const PreviewMask &mask)
{
    LineNotes notes;
    const auto add = [&notes](int line, const QString &text, const QString &details) {
        LineNote &note = notes[line];
        if (note.text.size() < maxNoteLength)
            note.text += (note.text.isEmpty() ? QString() : u" · "_s) + text.left(maxNoteLength);
        if (note.details.size() < 10 * maxNoteLength)
            note.details += (note.details.isEmpty() ? QString() : u"\n"_s) + details;
    };

    // The argument of a call such as logger.info() appears below as a log entry.
    const auto repeatsLog = [&](const LineValues &values) {
        static const QStringList methods{u"trace"_s, u"debug"_s, u"info"_s, u"warn"_s, u"error"_s};
        return methods.contains(values.name)
            && std::ranges::any_of(result.log, [&](const PreviewLogEntry &entry) {
                   return script.lineOf(entry.position) == script.lineOf(values.position);
               });
    };

    for (const LineValues &values : result.lines) {
        if (const int line = script.lineOf(values.position); line > 0 && !repeatsLog(values))
            add(line, valuesText(values, mask, u", "), valuesText(values, mask, u"\n    "));
    }

    for (const PreviewLogEntry &entry : result.log) {
        if (const int line = script.lineOf(entry.position); line > 0) {
            const QString text = mask.sentence(entry.text).left(maxNoteLength);
            add(line, ScriptMarks::tr("Log: %1").arg(text.simplified()), text);
        }
    }

    for (const OieDifference &difference : result.oieDifferences) {
        if (const int line = script.lineOf(difference.position); line > 0)
            add(line, difference.diagnostic.text(), difference.textWithCode());
    }

    for (const ListedCall &call : result.calls) {
        const int line = script.lineOf(call.position);
        if (line > 0 && call.handling == ListedCall::Handling::Skipped) {
            const QString text = listedCallText(call, mask);
            add(line, text.simplified(), text.left(maxNoteLength));
        }
    }
    return notes;
}

std::vector<PreviewedVariable> previewedVariables(const PreviewResult &result,
                                                  const EditedScript &script,
                                                  const PreviewMask &mask)
{
    // The keys of an object may come from the message.
    const auto isMasked = [&mask](const ValuePart &part) {
        return std::ranges::any_of(part.path,
                                   [&mask](const QString &key) { return mask.name(key) != key; });
    };

    std::vector<PreviewedVariable> variables;
    for (const LineValues &values : result.lines) {
        const ScriptPosition &at = values.position;
        const int line = std::max(0, script.lineOf(at));
        const bool isShared = at.connector == script.position.connector
            && at.location.context == script.position.location.context
            && at.location.kind != SourceLocation::Kind::CodeTemplate;
        if (values.parts.empty() || (line == 0 && !isShared))
            continue;
        variables.push_back({values.name, line, values.parts});
        if (mask.isOn())
            std::erase_if(variables.back().parts, isMasked);
    }
    return variables;
}

OutcomeText outcomeText(const PreviewRun &run, size_t index, const PreviewMask &mask)
{
    const ElementOutcome &outcome = run.result.elements[index];
    const auto mayCauseFailure = [&outcome](const BlockedCall &call) {
        return call.position.connector == outcome.position.connector
            && (call.hasThrown() || call.reason == BlockedCall::Reason::UncopiedObject);
    };
    switch (outcome.verdict) {
    case ElementOutcome::Verdict::Accepted:
        return {u"check"_s, Token::Good, ScriptMarks::tr("Would accept")};
    case ElementOutcome::Verdict::Rejected:
        return {u"filter"_s, Token::Warning, ScriptMarks::tr("Would reject")};
    case ElementOutcome::Verdict::Failed:
        if (std::ranges::any_of(run.result.blocked, mayCauseFailure))
            return {u"warning"_s, Token::Warning, ScriptMarks::tr("Not checked")};
        return {u"error"_s, Token::Error, ScriptMarks::tr("Would fail")};
    case ElementOutcome::Verdict::Completed: break;
    }

    QString text;
    QString only;
    const auto add = [&](const QString &name, const std::optional<QString> &value) {
        if (text.size() >= maxNoteLength)
            return only.clear();
        const QString shown = !value ? ScriptMarks::tr("(removed)")
            : value->isEmpty()       ? u"''"_s
                                     : mask.value(value->left(maxNoteLength).simplified());
        only = text.isEmpty() ? shown : QString();
        text += (text.isEmpty() ? QString() : u", "_s)
            + (name.isEmpty() ? shown : name + u" = "_s + shown);
    };

    for (const ContentChange &change : run.changes[index])
        add(change.name, change.range ? std::optional(change.after) : std::nullopt);
    for (const MapChange &change : outcome.mapChanges)
        add(mask.name(change.key), change.value.value_or(u"null"_s));
    return {u"check"_s, Token::Good, text, only};
}

} // namespace millrace::ui
