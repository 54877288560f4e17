// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/sent_properties.h"

#include "engine/authoring/documents.h"
#include "engine/authoring/sent_content.h"

#include <QCoreApplication>

#include <algorithm>

namespace millrace::ui {

namespace {

QString withoutPackage(const QByteArray &name)
{
    return QString::fromUtf8(name.mid(name.lastIndexOf('.') + 1));
}

// Appends the non-empty leaves below `parent`, except `payload`.
void collectSentProperties(const PropertyTree &parent, const QString &prefix,
                           const PropertyTree *payload, std::vector<SentProperty> &out)
{
    for (const PropertyTree &element : parent.children) {
        const QString path = prefix + withoutPackage(element.name);
        if (!element.children.empty())
            collectSentProperties(element, path + u'/', payload, out);
        else if (&element != payload && !element.text.trimmed().isEmpty())
            out.push_back({path, QString::fromUtf8(element.text)});
    }
}

} // namespace

std::optional<SentProperties> readSentProperties(const QByteArray &xml,
                                                 const std::vector<ConnectorTypeInfo> &types)
{
    const Result<PropertyTree> root = authoring::readElement(xml);
    if (!root)
        return std::nullopt;
    const QByteArray className = authoring::sentPropertiesClass(*root);
    const auto type = std::ranges::find(types, className, &ConnectorTypeInfo::propertiesClass);
    const bool isKnown = type != types.end();
    if (!isKnown && !className.endsWith("Properties"))
        return std::nullopt;

    SentProperties sent;
    sent.className = withoutPackage(className);
    const PropertyTree *payload = authoring::sentPayloadElement(*root, types);
    if (payload) {
        sent.payloadName = QString::fromUtf8(payload->name);
        sent.payload = payload->text;
        sent.isPayloadSent = !isKnown || authoring::isPayloadSent(*root, *type);
        int number = 0;
        for (QByteArray value : authoring::sentSqlValues(*root)) {
            value.replace("\r\n", "\n").replace('\r', '\n').replace("\n", "\n--    ");
            sent.sqlValues += "\n-- " + QByteArray::number(++number) + ": " + value;
        }
    }
    if (isKnown && type->summary) {
        const QByteArray label = type->summaryLabel.toUtf8();
        sent.addresses.push_back(
            {QCoreApplication::translate("PropertySpec", label.constData()), type->summary(*root)});
    }
    collectSentProperties(*root, {}, payload, sent.all);
    return sent;
}

} // namespace millrace::ui
