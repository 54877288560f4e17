// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/broker_settings.h"

#include "engine/base/literals.h"

#include <limits>

namespace millrace::broker {

namespace {

constexpr qint64 largestSetting = std::numeric_limits<qint64>::max() >> 21;

// Calls `visitor` for each setting, with the range of a number or the names of an enumeration.
template<typename Visitor>
void visitSettings(DestinationSettings &s, Visitor &visitor)
{
    visitor.number(u"maxNumMsgs"_s, s.maxNumMsgs, unlimited, largestSetting);
    visitor.number(u"maxTotalMsgBytes"_s, s.maxTotalMsgBytes, unlimited, largestSetting);
    visitor.number(u"maxBytesPerMsg"_s, s.maxBytesPerMsg, unlimited, largestSetting);
    visitor.choice(
        u"limitBehavior"_s, s.limitBehavior,
        {u"FLOW_CONTROL"_s, u"REJECT_NEWEST"_s, u"REMOVE_OLDEST"_s, u"REMOVE_LOW_PRIORITY"_s});
    visitor.number(u"maxNumProducers"_s, s.maxNumProducers, unlimited, largestSetting);
    visitor.number(u"maxNumActiveConsumers"_s, s.maxNumActiveConsumers, unlimited, largestSetting);
    visitor.number(u"maxNumBackupConsumers"_s, s.maxNumBackupConsumers, unlimited, largestSetting);
    visitor.number(u"consumerFlowLimit"_s, s.consumerFlowLimit, 1, largestSetting);
    visitor.choice(u"useDMQ"_s, s.useDMQ, {u"false"_s, u"true"_s});
    visitor.number(u"maxRedeliveries"_s, s.maxRedeliveries, unlimited, largestSetting);
    visitor.number(u"redeliveryDelay"_s, s.redeliveryDelay, 0, largestSetting);
    visitor.choice(u"pause"_s, s.pause, {u"NONE"_s, u"PRODUCERS"_s, u"CONSUMERS"_s, u"ALL"_s});
}

template<typename Visitor>
void visitSettings(Settings &s, Visitor &visitor)
{
    const QStringList flag{u"false"_s, u"true"_s};
    Limits &limits = s.limits;
    visitor.text(u"host"_s, s.host);
    visitor.number(u"port"_s, s.port, 0, 65535);
    visitor.text(u"certificate"_s, s.certificate);
    visitor.choice(u"allowsAnonymous"_s, s.allowsAnonymous, flag);
    visitor.number(u"maxMessages"_s, limits.maxMessages, unlimited, largestSetting);
    visitor.number(u"maxBytes"_s, limits.maxBytes, unlimited, largestSetting);
    visitor.number(u"maxMessageBytes"_s, limits.maxMessageBytes, 1, 255 << 20);
    visitor.number(u"maxMemoryBytes"_s, limits.maxMemoryBytes, 1, largestSetting);
    visitor.number(u"maxSendsPerTransaction"_s, limits.maxSendsPerTransaction, 1, largestSetting);
    visitor.number(u"maxAcknowledgementsPerTransaction"_s, limits.maxAcknowledgementsPerTransaction,
                   1, largestSetting);
    visitor.choice(u"truncatesDeadMessages"_s, limits.truncatesDeadMessages, flag);
    visitor.choice(u"logsDeadMessages"_s, limits.logsDeadMessages, flag);
}

struct SettingWriter
{
    void text(const QString &name, const QString &value) { values[name] = value; }
    void number(const QString &name, qint64 value, qint64, qint64)
    {
        values[name] = QString::number(value);
    }
    template<typename T>
    void choice(const QString &name, T value, const QStringList &names)
    {
        values[name] = names.value(int(value));
    }

    SettingValues values;
};

struct SettingReader
{
    void text(const QString &name, QString &value)
    {
        if (remaining.contains(name))
            value = remaining.take(name);
    }
    template<typename T>
    void number(const QString &name, T &value, qint64 lowest, qint64 highest)
    {
        if (!remaining.contains(name))
            return;
        const QString given = remaining.take(name);
        const qsizetype unit = given.isEmpty() ? -1 : u"bkm"_s.indexOf(given.back().toLower());
        bool ok = false;
        qint64 parsed = (unit < 0 ? given : given.chopped(1)).toLongLong(&ok);
        if (unit > 0 && qAbs(parsed) <= highest)
            parsed *= qint64(1) << (10 * unit);
        if (ok && parsed >= lowest && parsed <= highest)
            value = T(parsed);
        else
            refuse(name, u"a number from %1 to %2"_s.arg(lowest).arg(highest), given);
    }
    template<typename T>
    void choice(const QString &name, T &value, const QStringList &names)
    {
        if (!remaining.contains(name))
            return;
        const QString given = remaining.take(name);
        for (qsizetype index = 0; index < names.size(); ++index) {
            if (names[index].compare(given, Qt::CaseInsensitive) == 0) {
                value = T(index);
                return;
            }
        }
        refuse(name, u"one of "_s + names.join(u", "_s), given);
    }
    void refuse(const QString &name, const QString &expected, const QString &given)
    {
        problem = u"%1 takes %2, not \"%3\""_s.arg(name, expected, given);
    }

    SettingValues remaining;
    QString problem = {};
};

template<typename T>
SettingValues writeSettings(T settings)
{
    SettingWriter writer;
    visitSettings(settings, writer);
    return writer.values;
}

template<typename T>
Result<T> readSettings(T settings, const SettingValues &values)
{
    SettingReader reader{values};
    visitSettings(settings, reader);
    if (!reader.problem.isEmpty())
        return Error{ErrorCode::Invalid, reader.problem};
    if (!reader.remaining.isEmpty())
        return Error{
            ErrorCode::Invalid,
            u"There is no setting \"%1\". Choose from %2"_s.arg(
                reader.remaining.firstKey(), writeSettings(settings).keys().join(u", "_s))};
    return settings;
}

} // namespace

SettingValues toValues(const DestinationSettings &settings)
{
    return writeSettings(settings);
}

Result<DestinationSettings> withValues(DestinationSettings settings, const SettingValues &values)
{
    return readSettings(settings, values);
}

SettingValues toValues(const Settings &settings)
{
    return writeSettings(settings);
}

Result<Settings> withValues(Settings settings, const SettingValues &values)
{
    return readSettings(std::move(settings), values);
}

std::optional<DestinationName> parseAddress(const QString &address)
{
    for (const DestinationKind kind : {DestinationKind::Queue, DestinationKind::Topic}) {
        if (const QString prefix = DestinationName{kind}.address(); address.startsWith(prefix))
            return DestinationName{kind, address.mid(prefix.size())};
    }
    return std::nullopt;
}

bool matchesPattern(const QString &pattern, const QString &topic)
{
    const QList<QStringView> segments = QStringView(topic).split(u'.');
    // Whether the pattern so far matches the first n segments.
    std::vector<bool> matches(size_t(segments.size()) + 1);
    matches[0] = true;
    for (const QStringView part : QStringView(pattern).split(u'.')) {
        const bool repeats = part == u"**" || part == u">";
        std::vector<bool> next(matches.size());
        next[0] = part == u">" && matches[0];
        for (size_t n = 1; n < next.size(); ++n) {
            const bool fits = repeats || part == u"*" || part == segments[qsizetype(n) - 1];
            next[n] = (fits && matches[n - 1]) || (repeats && next[n - 1])
                || (part == u">" && matches[n]);
        }
        matches = std::move(next);
    }
    return matches.back();
}

} // namespace millrace::broker
