// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/copy_editor.h"

#include "engine/model/run_record.h"
#include "ui/core/source_map_editor.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/link_button.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace millrace::ui {

CopyEditor::CopyEditor(MessageId original, const ConnectorMessage &source, QWidget *parent)
    : QWidget(parent), m_original(original), m_stored(source.raw->data),
      m_text(new QPlainTextEdit(this)),
      m_carriageReturns(new QCheckBox(tr("Send line breaks as CR"), this)),
      m_sourceMap(new SourceMapEditor(this))
{
    const std::optional<QString> text = losslessText(m_stored);
    m_lineEnds = LineEnds(text.value_or(QString()));
    m_text->setObjectName(u"copyText"_s);
    m_text->setAccessibleName(tr("Raw content"));
    m_text->setFont(editorFont());
    m_text->setTabChangesFocus(true);
    m_text->setWordWrapMode(QTextOption::WrapAnywhere);
    m_text->setPlainText(
        text.value_or(tr("The content is not UTF-8 text. It is sent byte for byte.")));
    m_text->setReadOnly(!text);
    m_text->document()->setModified(false);
    m_carriageReturns->setHidden(m_lineEnds.areAllCr());
    setFocusProxy(m_text);

    ValueMap sourceMap = source.sourceMap;
    removeRunEntries(sourceMap);
    m_sourceMap->setSourceMap(sourceMap);
    m_sourceMap->hide();
    auto *showMap = new LinkButton(tr("Edit the source map"));
    connect(showMap, &QAbstractButton::clicked, this, [this, showMap] {
        m_sourceMap->show();
        showMap->hide();
    });

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_text, 2);
    column->addWidget(m_carriageReturns);
    column->addWidget(showMap, 0, Qt::AlignLeft);
    column->addWidget(m_sourceMap, 1);
}

RawMessage CopyEditor::message() const
{
    RawMessage copy;
    copy.content = content();
    copy.sourceMap = m_sourceMap->sourceMap();
    copy.reprocessing = Reprocessing{m_original};
    return copy;
}

QByteArray CopyEditor::content() const
{
    if (!m_text->document()->isModified() && !m_carriageReturns->isChecked())
        return m_stored;

    // toPlainText() would replace no-break spaces.
    const QStringList lines = m_text->document()->toRawText().split(QChar::ParagraphSeparator);
    const bool usesCr = m_carriageReturns->isChecked() || m_lineEnds.areAllCr();
    return (usesCr ? lines.join(u'\r') : m_lineEnds.join(lines)).toUtf8();
}

} // namespace millrace::ui

#include "moc_copy_editor.cpp"
