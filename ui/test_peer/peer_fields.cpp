// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/test_peer/peer_fields.h"

#include "engine/authoring/outline.h"
#include "engine/base/literals.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/segmented_switch.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>

namespace millrace::ui {

QHBoxLayout *makeFieldRow(const QString &label, QWidget *pane)
{
    auto *heading = new QLabel(label, pane);
    heading->setFont(semibold(heading->font()));
    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(6, pane));
    row->addWidget(heading);
    return row;
}

SegmentedSwitch *makeProtocolSwitch(const QString &name, QWidget *parent)
{
    auto *protocol = new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, parent);
    protocol->setObjectName(name);
    protocol->addSegment(QCoreApplication::translate("PeerFields", "MLLP"));
    protocol->addSegment(QCoreApplication::translate("PeerFields", "HTTP"));
    return protocol;
}

QPlainTextEdit *makeContentEditor(const QString &name, const QString &label, QWidget *parent)
{
    auto *editor = new QPlainTextEdit(parent);
    editor->setObjectName(name);
    editor->setAccessibleName(label);
    editor->setPlaceholderText(label);
    editor->setFont(editorFont());
    editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    editor->setTabChangesFocus(true);
    return editor;
}

QByteArray editedContent(const QPlainTextEdit &editor)
{
    // toPlainText() would also replace no-break spaces.
    QByteArray content = editor.document()
                             ->toRawText()
                             .replace(QChar::ParagraphSeparator, u'\n')
                             .replace(QChar::LineSeparator, u'\n')
                             .toUtf8();
    return authoring::textKindOf(content, {}) == TextKind::Hl7 ? content.replace('\n', '\r')
                                                               : content;
}

} // namespace millrace::ui
