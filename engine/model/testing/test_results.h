// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The results of a message in the form in which they are compared. All types are plain values.

#include "engine/base/ids.h"
#include "engine/base/literals.h"

#include <QMap>

#include <optional>

namespace millrace {

/// What a channel made of a message, by part. Parts have names such as "source/status",
/// "d1/sent", "source/channelMap/mrn" and "write1/content".
using TestResults = QMap<QString, QByteArray>;

/// Returns "source", "d1" and so on.
inline QString connectorPart(MetaDataId id)
{
    return id == sourceMetaDataId ? u"source"_s : u'd' + QString::number(id);
}

/// Returns the connector of a part such as "d2/sent" or "message3/d2/sent". It is the source for
/// any other part.
inline MetaDataId connectorOfPart(const QString &part)
{
    const QString owner =
        part.section(u'/', part.startsWith(u"message") ? 1 : 0).section(u'/', 0, 0);
    return owner.startsWith(u'd') ? owner.mid(1).toInt() : sourceMetaDataId;
}

/// A result that is not as expected.
struct TestDifference
{
    QString part; ///< A key of TestResults.
    QString field; ///< Such as "PID-5.1". Empty if the part differs as a whole.
    std::optional<QString> expected; ///< Unset if there was no such value.
    std::optional<QString> actual;
    bool isIgnored = false;
    /// How many differences it stands for. Of many in one field of a list, such as "OBX[*]-5", a
    /// comparison may describe only the first ones. The last of those then counts the rest.
    qint64 count = 1;

    /// Returns the name of the value. It is also the rule that ignores it.
    QString path() const
    {
        return field.isEmpty() || field.startsWith(u'/') ? QString(part + field)
                                                         : QString(part + u'/' + field);
    }
};

} // namespace millrace
