// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/text_fields.h"

#include "engine/base/literals.h"
#include "ui/common/forms/form_groups.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/forms/template_highlighter.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/field_width.h"

#include <QAbstractTextDocumentLayout>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int minVisibleLines = 3;
constexpr int maxVisibleLines = 14;

bool isNumeric(PropertyKind kind)
{
    return kind == PropertyKind::Number || kind == PropertyKind::Port
        || kind == PropertyKind::Duration;
}

FieldWidth widthOfLine(const PropertySpec &spec)
{
    // OIE's keys tell which settings hold only a few characters, or one name.
    static const QRegularExpression few(
        u"(Delimiter|Bytes|quote(Escape)?Token|ACKCode|statusCode|page(Width|Height))$"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression name(u"(user(name)?|realm|clientId|serviceName)$"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QString key = QString::fromUtf8(spec.key);
    if (isNumeric(spec.kind) || key.contains(few))
        return FieldWidth::Short;
    const bool isName = spec.kind == PropertyKind::HostName || spec.kind == PropertyKind::Password
        || key.contains(name);
    return isName ? FieldWidth::Medium : FieldWidth::Full;
}

// A text pane with the border of a field: red while it is invalid, accent while it has the focus.
class TextBox : public QPlainTextEdit
{
public:
    explicit TextBox(QWidget *parent) : QPlainTextEdit(parent)
    {
        // The frame is painted below and encloses the scroll bars.
        setFrameStyle(int(QFrame::Box) | int(QFrame::Plain));
        setLineWidth(2);
        setTabChangesFocus(true);
        setFont(editorFont());
    }

protected:
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::Paint) { // Paint the frame around the viewport.
            QPainter painter(this);
            const Tokens &tokens = Tokens::of(palette());
            painter.fillRect(rect(), tokens[Token::Base]);
            painter.setRenderHint(QPainter::Antialiasing);
            painter.setPen(tokens[Token::Control]);
            painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
            const bool isInvalid = property("invalid").toBool();
            if (isInvalid || hasFocus())
                paintFocusRing(&painter, rect(), tokens[isInvalid ? Token::Error : Token::Accent],
                               4);
            return true;
        }
        return QPlainTextEdit::event(event);
    }
    void focusInEvent(QFocusEvent *event) override
    {
        QPlainTextEdit::focusInEvent(event);
        update();
    }
    void focusOutEvent(QFocusEvent *event) override
    {
        QPlainTextEdit::focusOutEvent(event);
        update();
    }
};

} // namespace

LineField::LineField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_line(new QLineEdit(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_line, 1);
    const PropertyKind kind = spec().kind;
    if (kind == PropertyKind::Password)
        m_line->setEchoMode(QLineEdit::PasswordEchoOnEdit);
    setFieldWidth(m_line, widthOfLine(spec()));
    adopt(m_line);
    if (!isNumeric(kind) && !spec().choices.empty())
        m_line->setPlaceholderText(specText(spec().choices.front().label));
    if (isNumeric(kind)) {
        m_unit = new QLabel(this);
        m_unit->setForegroundRole(QPalette::PlaceholderText);
        // The room for each meaning is kept, so that none widens the row.
        for (const PropertyChoice &choice : spec().choices)
            m_unit->setMinimumWidth(fontMetrics().horizontalAdvance(specText(choice.label)) + 2);
        layout->addWidget(m_unit);
        connect(m_line, &QLineEdit::textChanged, this, &LineField::showMeaning);
        showMeaning();
    } else if (kind == PropertyKind::Folder || kind == PropertyKind::File) {
        const QString title = kind == PropertyKind::File ? tr("Choose a file")
                                                         : tr("Choose a folder");
        auto *choose = new QToolButton(this);
        choose->setIcon(icon(u"folder"_s));
        choose->setToolTip(title);
        adopt(choose, u"choose"_s, title);
        connect(choose, &QToolButton::clicked, this, [this, title] { choosePath(title); });
        layout->addWidget(choose);
    }

    layout->addStretch();
    connect(m_line, &QLineEdit::textEdited, this, &PropertyField::edited);
}

void LineField::showMeaning()
{
    const auto special = std::ranges::find(spec().choices, m_line->text().trimmed().toUtf8(),
                                           &PropertyChoice::value);
    const QString unit = spec().kind == PropertyKind::Duration ? tr("ms") : QString();
    m_unit->setText(special == spec().choices.end() ? unit : specText(special->label));
    m_unit->setHidden(unit.isEmpty() && spec().choices.empty());
}

void LineField::read(const PropertyTree &properties)
{
    const QString text = QString::fromUtf8(properties.value(spec().key, spec().defaultValue));
    if (m_line->text() == text)
        return;
    m_line->setText(text);
    if (!m_line->hasFocus())
        m_line->setCursorPosition(0); // Show the start of a long value.
}

void LineField::write(PropertyTree &properties) const
{
    properties.set(spec().key, m_line->text().toUtf8());
}

bool LineField::insertVariable(const QString &text)
{
    if (spec().use != PropertyUse::Template)
        return false;
    m_line->insert(text);
    Q_EMIT edited();
    return true;
}

void LineField::choosePath(const QString &title)
{
    const auto take = [this](const QString &path) {
        if (path.isEmpty())
            return;
        m_line->setText(path);
        Q_EMIT edited();
        Q_EMIT left();
    };
    if (!engineHost(*this).isEmpty())
        return take(askForEnginePath(this, {title, m_line->text()}, {}));
    auto *dialog = new QFileDialog(this, title, m_line->text());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const bool isFolder = spec().kind == PropertyKind::Folder;
    dialog->setFileMode(isFolder ? QFileDialog::Directory : QFileDialog::ExistingFile);
    dialog->setOption(QFileDialog::ShowDirsOnly, isFolder);
    connect(dialog, &QFileDialog::fileSelected, this, take);
    dialog->open();
}

MultiLineField::MultiLineField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_text(new TextBox(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_text, 0, Qt::AlignTop);
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    if (spec().syntax != PropertySyntax::Plain) {
        new TemplateHighlighter(*m_text, spec().syntax);
    } else if (spec().use == PropertyUse::Literal) { // Prose.
        m_text->setFont(font());
    }
    adopt(m_text);
    fitHeight();
    connect(m_text->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged,
            this, &MultiLineField::fitHeight);
    connect(m_text, &QPlainTextEdit::textChanged, this, [this] {
        const QString text = m_text->toPlainText();
        if (text == m_lastText)
            return;
        m_lastText = text;
        fitHeight();
        Q_EMIT edited();
    });
}

void MultiLineField::read(const PropertyTree &properties)
{
    // The editor normalizes line endings, so the stored text is kept until the user edits it.
    QString text = QString::fromUtf8(properties.value(spec().key, spec().defaultValue));
    text.replace(u"\r\n"_s, u"\n"_s).replace(QLatin1Char('\r'), QLatin1Char('\n'));
    if (m_text->toPlainText() == text)
        return;
    const QSignalBlocker blocker(m_text);
    const int caret = m_text->textCursor().position();
    m_text->setPlainText(text);
    m_lastText = m_text->toPlainText();
    QTextCursor cursor = m_text->textCursor();
    cursor.setPosition(std::min(caret, int(text.size())));
    m_text->setTextCursor(cursor);
    fitHeight();
}

void MultiLineField::write(PropertyTree &properties) const
{
    properties.set(spec().key, m_text->toPlainText().toUtf8());
}

bool MultiLineField::insertVariable(const QString &text)
{
    if (spec().use != PropertyUse::Template)
        return false;
    m_text->insertPlainText(text);
    return true;
}

void MultiLineField::fitHeight()
{
    if (m_text->sizePolicy().verticalPolicy() != QSizePolicy::Fixed)
        return; // See fillHeight().
    // The size of a plain text's layout is in lines, including those that wrapping adds.
    const int needed = std::max(m_text->blockCount(), int(m_text->document()->size().height()));
    const bool isTemplate = spec().use == PropertyUse::Template && !isCode(spec());
    const int lines = std::clamp(needed, isTemplate ? 1 : minVisibleLines, maxVisibleLines);
    m_text->setFixedHeight(m_text->fontMetrics().lineSpacing() * lines + scaled(13, this));
}

} // namespace millrace::ui

#include "moc_text_fields.cpp"
