// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace millrace::kafka {

/// A topic, and the number of one of its partitions.
using Partition = std::pair<QString, qint32>;

/// The place of a record. A plain value.
struct Position
{
    QString topic;
    qint32 partition = 0;
    qint64 offset = 0;

    /// Returns a text like "offset 7 in partition 0 of the topic adt".
    QString text() const
    {
        return QStringLiteral("offset %1 in partition %2 of the topic %3")
            .arg(QString::number(offset), QString::number(partition), topic);
    }
    Partition place() const { return {topic, partition}; }
    bool operator==(const Position &) const = default;
};

/// A record as Kafka holds it. A plain value.
struct Record
{
    Position position; ///< A record that is still to be written has only a topic.
    std::optional<QByteArray> key = {}; ///< An empty key selects a partition like any other.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArray value = {};
    bool isValueNull = false; ///< Such a record is called a tombstone.
    QString damage = {}; ///< Why a consumer could not read all of it.
};

} // namespace millrace::kafka
