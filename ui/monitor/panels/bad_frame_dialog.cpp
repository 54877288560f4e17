// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/bad_frame_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/widgets/text.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QVBoxLayout>

namespace millrace::ui {

BadFrameDialog::BadFrameDialog(const QString &reason, const ByteExcerpt &bytes, QWidget *parent)
    : Dialog(parent)
{
    setObjectName(u"badFrameDialog"_s);
    setWindowTitle(tr("Received bytes"));
    auto *layout = new QVBoxLayout(this);
    const auto addPart = [layout](const QString &title, const QByteArray &data) {
        auto *label = new QLabel(title);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        auto *view = new HexView;
        view->setAccessibleName(title);
        view->setFrameShape(QFrame::StyledPanel);
        view->setData(data);
        layout->addWidget(label);
        layout->addWidget(view, 1);
    };

    const qint64 omitted = bytes.size - bytes.head.size() - bytes.tail.size();
    addPart(u"%1\n%2"_s.arg(reason, byteCount(bytes.size)),
            omitted > 0 ? bytes.head : bytes.head + bytes.tail);
    if (omitted > 0)
        addPart(tr("%1 were not kept here. The last bytes:").arg(byteCount(omitted)), bytes.tail);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout->addWidget(buttons);
    resize(scaled(660, this), scaled(omitted > 0 ? 560 : 380, this));
}

ByteExcerpt maskedFrame(ByteExcerpt bytes)
{
    for (QByteArray *part : {&bytes.head, &bytes.tail}) {
        for (char &byte : *part) {
            if (uchar(byte) >= 0x80 || QChar::isLetterOrNumber(uchar(byte)))
                byte = '*';
        }
    }
    return bytes;
}

} // namespace millrace::ui

#include "moc_bad_frame_dialog.cpp"
