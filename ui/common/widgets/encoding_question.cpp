// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/encoding_question.h"

#include "engine/authoring/text_file.h"
#include "engine/base/literals.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns the first lines on which encodings differ, or else the first lines.
QString tellingLines(const QByteArray &text)
{
    constexpr qsizetype maxLines = 20;
    constexpr qsizetype maxLineLength = 200;
    QStringList all;
    QStringList telling;
    for (const QByteArray &line : QByteArray(text).replace('\r', '\n').split('\n')) {
        const bool isAscii = std::ranges::all_of(line, [](uchar byte) { return byte < 0x80; });
        QStringList &lines = isAscii ? all : telling;
        if (!line.isEmpty() && lines.size() < maxLines)
            lines += QString::fromUtf8(line).left(maxLineLength);
    }
    return (telling.isEmpty() ? all : telling).join(u'\n');
}

class EncodingQuestion : public QDialog
{
    Q_DECLARE_TR_FUNCTIONS(EncodingQuestion)

public:
    EncodingQuestion(const QString &fileName, QByteArray bytes, QWidget *parent)
        : QDialog(parent), m_bytes(std::move(bytes)), m_encoding(new QComboBox(this)),
          m_preview(new QPlainTextEdit(this)),
          m_buttons(new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this))
    {
        setObjectName(u"encodingQuestion"_s);
        setWindowTitle(tr("Choose the encoding"));
        auto *question = new QLabel(
            tr("%1 is not in UTF-8. Choose the encoding in which its text looks right.")
                .arg(QFileInfo(fileName).fileName()),
            this);
        question->setTextFormat(Qt::PlainText);
        question->setWordWrap(true);
        m_encoding->setObjectName(u"encoding"_s);
        m_encoding->setEditable(true);
        m_encoding->addItems({u"windows-1252"_s, u"ISO-8859-1"_s, u"ISO-8859-15"_s,
                              u"windows-1250"_s, u"windows-1251"_s, u"macintosh"_s, u"UTF-16LE"_s,
                              u"UTF-16BE"_s});
        m_preview->setObjectName(u"preview"_s);
        m_preview->setReadOnly(true);
        m_buttons->button(QDialogButtonBox::Ok)->setText(tr("Import"));

        auto *form = new QFormLayout(this);
        form->addRow(question);
        form->addRow(tr("&Encoding:"), m_encoding);
        form->addRow(tr("&Text:"), m_preview);
        form->addRow(m_buttons);

        connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
        connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        connect(m_encoding, &QComboBox::currentTextChanged, this, [this] { showText(); });
        showText();
    }

    Result<QByteArray> text() const
    {
        return authoring::decodeTextFile(m_bytes, m_encoding->currentText());
    }

private:
    void showText()
    {
        const Result<QByteArray> decoded = text();
        m_preview->setPlainText(decoded ? tellingLines(*decoded) : decoded.error().message);
        m_buttons->button(QDialogButtonBox::Ok)->setEnabled(decoded.ok());
    }

    const QByteArray m_bytes;
    QComboBox *const m_encoding;
    QPlainTextEdit *const m_preview;
    QDialogButtonBox *const m_buttons;
};

} // namespace

void decodeImportedFile(QWidget *owner, const QString &fileName, const QByteArray &bytes,
                        const std::function<void(const QByteArray &)> &use)
{
    if (const Result<QByteArray> text = authoring::decodeTextFile(bytes)) {
        use(*text);
        return;
    }

    auto *dialog = new EncodingQuestion(fileName, bytes, owner);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &QDialog::accepted, dialog, [dialog, use] {
        if (const Result<QByteArray> text = dialog->text())
            use(*text);
    });
    dialog->open();
}

} // namespace millrace::ui
