// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/content_edit.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/viewer/patient_mask.h"

namespace millrace::ui {

ContentEdit::ContentEdit(const QString &name, const QString &title)
{
    setObjectName(name);
    setAccessibleName(title);
    showAsContent(*this);
    connect(this, &QPlainTextEdit::textChanged, this, [this] {
        if (!m_isLoading)
            Q_EMIT edited();
    });
}

void ContentEdit::setContent(const QByteArray &content, PatientText shown)
{
    m_content = content;
    const bool isCut = content.size() > maxInlineBytes;
    const QString text = QString::fromUtf8(startOfText(content, maxInlineBytes))
        + (isCut ? u"…"_s : QString());
    m_isLoading = true;
    setPlainText(shown == PatientText::Masked ? masked(text) : text);
    m_isLoading = false;
    setReadOnly(isCut || !content.isValidUtf8()
                || (shown == PatientText::Masked && !content.isEmpty()));
}

QByteArray ContentEdit::content() const
{
    if (!document()->isModified())
        return m_content;
    const QString text = document()->toRawText();
    const bool usesCr = m_content.isEmpty()
        ? authoring::textKindOf(text.toUtf8(), {}) == TextKind::Hl7
        : m_content.contains('\r');
    const QString lineEnd = m_content.contains("\r\n") ? u"\r\n"_s : usesCr ? u"\r"_s : u"\n"_s;
    return QString(text).replace(QChar::ParagraphSeparator, lineEnd).toUtf8();
}

} // namespace millrace::ui

#include "moc_content_edit.cpp"
