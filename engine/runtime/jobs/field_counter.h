// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_reports.h"

#include <QHash>

#include <map>

namespace millrace {

/// Counts the values of HL7 v2, XML and JSON messages by message type and field. Its memory use is
/// bounded. Not thread-safe.
class FieldCounter
{
public:
    /// Counts one message. Returns false, and counts nothing, if it has another format or cannot be
    /// read completely.
    bool add(const QByteArray &content);
    /// Complete also has the first component of a field that never has a second one, and all
    /// counted values instead of the most frequent ones.
    enum class Detail { Summary, Complete };
    /// Returns the statistics of all messages added, most frequent type first.
    std::vector<MessageTypeStatistics> statistics(Detail detail = Detail::Summary) const;
    /// Returns the statistics of all messages added, as if they had one type without a name.
    MessageTypeStatistics statisticsOfAllTypes() const;

private:
    struct Field
    {
        FieldStatistic statistic;
        std::array<int, 3> place = {}; ///< Sorts the fields of a type.
        QHash<QString, qint64> values;
        qint64 lastMessage = 0; ///< The last one with a value, as Type::messages counts them.
        int repetitions = 0; ///< In that message's latest segment with a value.
        int occurrence = 0; ///< Of that segment.
    };
    struct Type
    {
        qint64 messages = 0;
        QHash<QString, int> groups; ///< Numbers the segments or paths as they first appear.
        std::map<QString, Field> fields;
    };

    void countValue(Field &field, const QString &value);

    std::map<std::pair<QString, QString>, Type> m_types; ///< By name and its path.
    qint64 m_fieldCount = 0;
    qint64 m_valueCount = 0;
};

} // namespace millrace
