// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace millrace::authoring {

/// What a sample looks like. A plain value.
struct SampleFormat
{
    QString dataType; ///< As in channel files, such as "DELIMITED".
    QByteArray delimiter = {}; ///< For CSV, as its setting spells it.
    bool hasHeader = false; ///< Whether the first row of CSV looks like titles.
};

/// Recognizes HL7 v2, X12, XML, JSON and CSV from the start of `content`. That is a guess, to be
/// offered to the user. Thread-safe.
std::optional<SampleFormat> guessSampleFormat(const QByteArray &content);

} // namespace millrace::authoring
