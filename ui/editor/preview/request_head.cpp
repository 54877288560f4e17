// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/request_head.h"

#include "engine/base/literals.h"
#include "ui/editor/preview/script_marks.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

constexpr qsizetype maxShownValue = 1000;

QString settingLabel(const QString &text)
{
    return text.isEmpty() ? text
                          : QCoreApplication::translate("PropertySpec", text.toUtf8().constData());
}

} // namespace

// Values and what follows the host of a URL are masked completely, because they may be encoded or
// be parts of a field.
QStringList requestHead(const authoring::SentRequest &request, const QString &channelName,
                        const PreviewMask &mask)
{
    QStringList lines;
    QString address = request.address;
    if (request.isAddressAChannel && !channelName.isEmpty())
        address = channelName;
    static const QRegularExpression throughHost(uR"(^(?:[^/?#]*://)?+[^/?#]*[/?#])"_s);
    const bool isUrl = request.addressLabel.isEmpty() || address.contains("://"_L1);
    const qsizetype kept = isUrl ? throughHost.match(address).capturedLength()
                                 : address.indexOf(u'?') + 1;
    if (kept > 0)
        address = address.first(kept) + mask.value(address.sliced(kept));
    if (!address.isEmpty()) {
        address = mask.sentence(address);
        lines << (request.addressLabel.isEmpty()
                      ? address
                      : settingLabel(request.addressLabel) + ": "_L1 + address);
    }

    for (const authoring::SentRequest::Field &field : request.fields) {
        const QString name =
            QString(settingLabel(field.label) + u' ' + mask.name(field.name)).trimmed();
        const QString value = mask.value(field.value.left(maxShownValue));
        lines << name + ": "_L1 + value + (field.value.size() > maxShownValue ? u"…"_s : QString());
    }

    for (QString &line : lines)
        line.replace(u'\r', u'␍').replace(u'\n', u'␊');
    return lines;
}

} // namespace millrace::ui
