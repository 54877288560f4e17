// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/broker_example.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/built_in_channels.h"

namespace millrace::authoring::broker_example {

QByteArray publisherFile()
{
    return builtInFile(u":/examples/publish_admissions.xml"_s);
}

QByteArray subscriberFile(const QString &folder)
{
    return adt_example::withFileWriter(builtInFile(u":/examples/receive_admissions.xml"_s),
                                       folder + u"/admissions"_s);
}

std::vector<QByteArray> documents(qint64 first)
{
    const QString pattern = u"<result><id>%1</id><ward>Ward %2</ward><bed>%3</bed></result>"_s;
    std::vector<QByteArray> all;
    for (qint64 id = first; id < first + documentCount; ++id)
        all.push_back(pattern.arg(id).arg(id % 4 + 1).arg(id % 30 + 1).toUtf8());
    return all;
}

} // namespace millrace::authoring::broker_example
