// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/call_session.h"

#include "engine/model/secrets/credentials.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Matches today's date with any time of day, and the seconds or milliseconds since 1970 of about
// now.
QRegularExpression presentTimePattern()
{
    const QDateTime now = QDateTime::currentDateTime();
    QStringList days;
    for (const QDate day : {now.date(), now.toUTC().date()}) {
        days << day.toString(u"yyyy'[-/]?'MM'[-/]?'dd"_s) << day.toString(u"dd'[./]'MM'[./]'yyyy"_s)
             << day.toString(u"MM/dd/yyyy"_s);
    }
    const QString epoch = QString::number(now.toSecsSinceEpoch()).chopped(4);
    return QRegularExpression(
        uR"((?<!\d)(?:(?:%1)(?:(?:[T +]|%20)?\d\d(?:(?::|%3A)?\d\d){1,2}(?:\.?\d+)?)?)"
        uR"(|EPOCH\d{4}(?:\d{3})?)(?!\d))"_s.replace(u"%1"_s, days.join(u'|'))
            .replace(u"EPOCH"_s, epoch));
}

// Returns how much of the start and the end of two texts is the same, from 0 to 1.
double resemblance(const QByteArray &a, const QByteArray &b)
{
    const qsizetype shorter = std::min(a.size(), b.size());
    const qsizetype start = std::ranges::mismatch(a, b).in1 - a.begin();
    const qsizetype end =
        std::mismatch(a.rbegin(), a.rbegin() + (shorter - start), b.rbegin()).first - a.rbegin();
    return a == b ? 1 : double(start + end) / double(std::max(a.size(), b.size()));
}

using RecordedTextChange = std::function<QByteArray(const QByteArray &)>;

void changeCallTexts(OutsideCall &call, const RecordedTextChange &change)
{
    call.target = QString::fromUtf8(change(call.target.toUtf8()));
    if (call.content)
        call.content = change(*call.content);
}

void changeAnswerTexts(CallAnswer &answer, const RecordedTextChange &change)
{
    const auto changed = [&change](const QString &text) {
        return QString::fromUtf8(change(text.toUtf8()));
    };
    answer.error = changed(answer.error);
    answer.statusMessage = changed(answer.statusMessage);
    answer.body = change(answer.body);
    for (QString &line : answer.lines)
        line = changed(line);
    for (ValueList &row : answer.rows) {
        for (Value &cell : row) {
            if (const QString *text = cell.get<QString>())
                cell = changed(*text);
        }
    }
}

// Calls are matched and answered with the values. Only recording() has references.
CallSession::Options withReferencesExpanded(CallSession::Options options)
{
    for (CallRecording &recording : options.recordings) {
        const RecordedTextChange expand = [&](const QByteArray &text) {
            return ConfigurationReferences::expanded(text, recording.configuration,
                                                     options.configuration);
        };
        for (RecordedCall &recorded : recording.calls) {
            changeCallTexts(recorded.call, expand);
            changeAnswerTexts(recorded.answer, expand);
        }
    }
    return options;
}

// Collects the texts of settings as header lines. An entry of a table is named by its first child.
void collectSettingLines(const PropertyTree &element, const QByteArray &name, QStringList &lines)
{
    if (element.name == "entry" && element.children.size() == 2)
        return collectSettingLines(element.children[1], element.children[0].text, lines);
    // One of the settings is the whole message, which would be copied several times.
    const bool isContent = element.text.size() > (1 << 20) && !isCredentialName(name)
        && !QByteArrayView(element.text).trimmed().startsWith("http");
    if (!element.text.isEmpty() && !isContent)
        lines += QString::fromUtf8(name) + u": "_s + QString::fromUtf8(element.text);
    for (const PropertyTree &child : element.children)
        collectSettingLines(child, child.name == "string" ? name : child.name, lines);
}

} // namespace

CallSession::CallSession(Options options)
    : m_options(withReferencesExpanded(std::move(options))),
      m_credentials([this](const QByteArray &text) { return m_input.contains(text); })
{
    m_credentials.addConfiguration(m_options.configuration);
    m_credentials.addSecrets(m_options.secrets);
}

void CallSession::restart(Options options)
{
    const std::lock_guard lock(m_mutex);
    m_options = withReferencesExpanded(std::move(options));
    m_input.clear();
    m_credentials = CallCredentials(
        [this](const QByteArray &text) { return m_input.contains(text); });
    m_credentials.addConfiguration(m_options.configuration);
    m_credentials.addSecrets(m_options.secrets);

    m_changingValues.clear();
    m_databaseUrls.clear();
    m_targets.clear();
    m_replayed.clear();
    m_recording = {};
}

void CallSession::setInput(const QByteArray &input)
{
    const std::lock_guard lock(m_mutex);
    m_input = input;
    m_changingValues.clear();
}

void CallSession::addChangingValue(const QByteArray &text)
{
    constexpr qsizetype maxValues = 10'000;
    const std::lock_guard lock(m_mutex);
    if (m_options.recorded && m_changingValues.size() < maxValues)
        m_changingValues << text << text.toUpper() << QByteArray(text).replace("-", "");
}

void CallSession::addLogin(const QString &url, const QStringList &secrets)
{
    const std::lock_guard lock(m_mutex);
    m_databaseUrls.insert(url);
    for (const QString &secret : secrets)
        m_credentials.addUsed(secret.toUtf8());
}

void CallSession::addSentSettings(const PropertyTree &settings)
{
    QStringList lines;
    collectSettingLines(settings, settings.name, lines);
    const std::lock_guard lock(m_mutex);
    for (const QString &line : std::as_const(lines)) {
        const QString value = line.section(u':', 1).trimmed();
        const bool isUrl = value.startsWith(u"http://") || value.startsWith(u"https://");
        if ((!isUrl && !isCredentialName(line.section(u':', 0, 0).toUtf8()))
            || m_options.published.contains(value.toUtf8()))
            continue;
        m_credentials.addSent(line);
    }
}

bool CallSession::has(const OutsideCall &call) const
{
    return std::ranges::any_of(m_options.recordings, [&call](const CallRecording &recording) {
        return std::ranges::any_of(recording.calls, [&call](const RecordedCall &recorded) {
            return recorded.call.matches(call);
        });
    });
}

std::optional<CallAnswer> CallSession::replay(const OutsideCall &call)
{
    const std::lock_guard lock(m_mutex);
    for (const CallRecording &recording : m_options.recordings) {
        // Only recordings of the same call form a sequence. A later one with wildcards is for
        // other calls.
        const RecordedCall *found = nullptr;
        for (const RecordedCall &recorded : recording.calls) {
            if (found ? recorded.call != found->call : !recorded.call.matches(call))
                continue;
            found = &recorded;
            if (m_replayed.insert(found).second) {
                m_recording.calls.push_back(recorded);
                break;
            }
        }
        if (found)
            return found->answer;
    }
    return std::nullopt;
}

std::optional<OutsideCall> CallSession::nearest(const OutsideCall &call) const
{
    const std::lock_guard lock(m_mutex);
    std::optional<OutsideCall> best;
    double bestScore = -1;
    for (const CallRecording &recording : m_options.recordings) {
        for (const RecordedCall &recorded : recording.calls) {
            const OutsideCall &other = recorded.call;
            const double score = 2 * resemblance(other.name().toUtf8(), call.name().toUtf8())
                + resemblance(other.content.value_or(""), call.content.value_or(""))
                + (m_replayed.contains(&recorded) ? 0 : 1);
            if (other.kind == call.kind && score > bestScore) {
                best = other;
                bestScore = score;
            }
        }
    }
    return best;
}

OutsideCall CallSession::admit(OutsideCall call)
{
    constexpr size_t maxTargets = 10'000;
    const std::lock_guard lock(m_mutex);
    // Any other header may be a credential with a name of the site's own.
    call.headers.removeIf([this](const QString &line) {
        const QByteArray value = line.section(u':', 1).trimmed().toUtf8();
        return m_credentials.maskHeader(line) != line || value.isEmpty()
            || !m_input.contains(value);
    });
    m_credentials.maskNamed(call);
    changeCallTexts(call,
                    [this](const QByteArray &text) { return m_credentials.withoutKnown(text); });
    if (m_targets.size() < maxTargets)
        m_targets.insert(call.target);
    return call;
}

void CallSession::record(OutsideCall call, CallAnswer answer)
{
    const std::lock_guard lock(m_mutex);
    call.target = QString::fromUtf8(withWildcards(call.target.toUtf8()));
    if (call.content)
        call.content = withWildcards(*call.content);
    m_credentials.maskNamed(answer);
    m_recording.calls.push_back({std::move(call), std::move(answer)});
}

// Requires m_mutex. Without wildcards, a call with the time or a new UUID could never be replayed.
QByteArray CallSession::withWildcards(QByteArray text) const
{
    for (const QByteArray &value : m_changingValues)
        text.replace(value, anyText);
    QByteArray result;
    qsizetype copied = 0;
    for (auto found = presentTimePattern().globalMatch(QString::fromLatin1(text));
         found.hasNext();) {
        const QRegularExpressionMatch match = found.next();
        // A date alone is a part of each time stamp in a message from today, so it proves nothing.
        constexpr qsizetype longestDate = 10;
        if (match.capturedLength() > longestDate && m_input.contains(match.captured().toLatin1()))
            continue;
        result += text.sliced(copied, match.capturedStart() - copied) + anyText;
        copied = match.capturedEnd();
    }
    return result + text.sliced(copied);
}

QByteArray CallSession::withoutCredentials(const QByteArray &text) const
{
    const std::lock_guard lock(m_mutex);
    return m_credentials.withoutKnown(text);
}

// Requires m_mutex.
ConfigurationReferences CallSession::references() const
{
    return ConfigurationReferences(m_options.configuration, [this](const QByteArray &value) {
        return m_input.contains(value) || m_options.published.contains(value);
    });
}

std::function<QByteArray(const QByteArray &)> CallSession::secretFilter() const
{
    const std::lock_guard lock(m_mutex);
    const RecordedTextChange hide = [this, hiding = references()](const QByteArray &text) {
        std::set<QString> keys;
        return hiding.hidden(withoutCredentials(text), ConfigurationReferences::Escaped::Reference,
                             keys);
    };
    return [hide](const QByteArray &text) { return withBase64Rewritten(hide(text), hide); };
}

CallRecording CallSession::recording() const
{
    const std::lock_guard lock(m_mutex);
    CallRecording recording = m_recording;
    const ConfigurationReferences hiding = references();
    std::set<QString> keys;

    // A value may have turned out to be a credential only after it was recorded.
    const RecordedTextChange hide = [&](const QByteArray &text) {
        return hiding.hidden(m_credentials.withoutKnown(text),
                             ConfigurationReferences::Escaped::Wildcard, keys);
    };

    for (RecordedCall &recorded : recording.calls) {
        changeCallTexts(recorded.call, [&hide](const QByteArray &text) {
            return withBase64Rewritten(hide(text), hide, credentialMask);
        });
        changeAnswerTexts(recorded.answer, [&hide](const QByteArray &text) {
            return withBase64Rewritten(hide(text), hide);
        });
    }

    recording.removeRepetitions();
    recording.configuration = usedConfiguration(recording, hiding, keys);
    return recording;
}

// Requires m_mutex. Any entry may be a secret, so one is kept only if the calls show it anyway.
QMap<QString, QString> CallSession::usedConfiguration(const CallRecording &recording,
                                                      const ConfigurationReferences &hiding,
                                                      std::set<QString> hiddenKeys) const
{
    QStringList targets;
    for (const QString &target : m_targets) {
        targets += QString::fromUtf8(hiding.hidden(m_credentials.withoutKnown(target.toUtf8()),
                                                   ConfigurationReferences::Escaped::Wildcard,
                                                   hiddenKeys));
    }

    constexpr qsizetype shortestValue = 4; // A shorter one is found by chance.
    QMap<QString, QString> used;
    const ValueMap &entries = m_options.configuration;
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QString text = entry->toText();
        const QByteArray bytes = text.toUtf8();
        const auto isInTarget = [&text](const QString &target) { return target.contains(text); };
        const auto isInContent = [&bytes](const RecordedCall &recorded) {
            return recorded.call.content && recorded.call.content->contains(bytes);
        };
        if (m_credentials.wasUsed(bytes))
            used.insert(entry.key(), QLatin1String(credentialMask));
        else if (m_databaseUrls.contains(text)) // A replay needs only the kind of database.
            used.insert(entry.key(), text.section(u':', 0, 1) + u':');
        else if (hiddenKeys.contains(entry.key()))
            used.insert(entry.key(), ConfigurationReferences::placeholder(entry.key(), text));
        else if (text.size() >= shortestValue && m_credentials.withoutKnown(bytes) == bytes
                 && (std::ranges::any_of(targets, isInTarget)
                     || std::ranges::any_of(recording.calls, isInContent)))
            used.insert(entry.key(), text);
    }
    return used;
}

} // namespace millrace
