// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/variable_completer.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/small_rows.h"

#include <QCompleter>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QStandardItemModel>
#include <QTextBlock>
#include <QTreeView>

namespace millrace::ui {

namespace {

class VariableCompleter : public QObject
{
public:
    using Variables = std::function<std::vector<TemplateVariable>()>;

    VariableCompleter(QWidget *editor, Variables variables)
        : QObject(editor), m_line(qobject_cast<QLineEdit *>(editor)),
          m_text(qobject_cast<QPlainTextEdit *>(editor)), m_variables(std::move(variables))
    {
        if (m_line) {
            connect(m_line, &QLineEdit::textEdited, this, &VariableCompleter::offer);
            connect(m_line, &QLineEdit::cursorPositionChanged, this, &VariableCompleter::follow);
        } else {
            connect(m_text, &QPlainTextEdit::textChanged, this, &VariableCompleter::offer);
            connect(m_text, &QPlainTextEdit::cursorPositionChanged, this,
                    &VariableCompleter::follow);
        }
    }

protected:
    // Takes these keys from the list, which would pass them on to the editor.
    bool eventFilter(QObject *, QEvent *event) override
    {
        const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key()
                                                          : 0;
        if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab)
            insert(m_completer->popup()->currentIndex());
        else if (key == Qt::Key_Escape)
            m_completer->popup()->hide();
        else
            return false;
        return true;
    }

private:
    QWidget *editor() const { return static_cast<QWidget *>(parent()); }
    QString currentLine() const
    {
        return m_line ? m_line->text() : m_text->textCursor().block().text();
    }
    int column() const
    {
        return m_line ? m_line->cursorPosition() : m_text->textCursor().positionInBlock();
    }

    // Returns the unfinished reference before the caret, such as "${pat", or an empty string.
    QString typed() const
    {
        static const QRegularExpression start(QStringLiteral(R"(\$\{[\w.\-]*$)"));
        return start.match(currentLine().left(column())).captured();
    }

    void follow()
    {
        if (m_completer && m_completer->popup()->isVisible())
            offer();
    }

    void makeList()
    {
        m_model = new QStandardItemModel(this);
        m_completer = new QCompleter(m_model, this);
        m_completer->setWidget(editor());
        auto *list = new QTreeView;
        list->setObjectName(QStringLiteral("variableCompletion"));
        list->setHeaderHidden(true);
        list->setRootIsDecorated(false);
        list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
        m_completer->setPopup(list);
        list->setItemDelegate(new SmallRowDelegate(list));
        list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        list->installEventFilter(this);
        connect(m_completer, qOverload<const QModelIndex &>(&QCompleter::activated), this,
                &VariableCompleter::insert);
    }

    void offer()
    {
        const QString reference = editor()->hasFocus() ? typed() : QString();
        std::vector<TemplateVariable> matches;
        if (!reference.isEmpty())
            matches = m_variables();
        std::erase_if(matches, [&reference](const TemplateVariable &variable) {
            return !variable.text.contains(reference.mid(2), Qt::CaseInsensitive);
        });
        if (matches.empty()) {
            if (m_completer)
                m_completer->popup()->hide();
            return;
        }

        std::ranges::stable_partition(matches, [&reference](const TemplateVariable &variable) {
            return variable.name.startsWith(reference.mid(2), Qt::CaseInsensitive);
        });

        if (!m_completer)
            makeList();
        m_model->clear();
        for (const TemplateVariable &variable : matches) {
            auto *what = new QStandardItem(variable.what);
            what->setForeground(editor()->palette().placeholderText());
            m_model->appendRow({new QStandardItem(variable.text), what});
        }

        QAbstractItemView *list = m_completer->popup();
        m_completer->setCompletionPrefix({});
        QRect place = m_line ? m_line->rect() : m_text->cursorRect();
        place.setWidth(list->sizeHintForColumn(0) + list->sizeHintForColumn(1) + scaled(32, list));
        m_completer->complete(place);
        list->setCurrentIndex(list->model()->index(0, 0));
    }

    // Also replaces the rest of a reference in which the caret is.
    void insert(const QModelIndex &index)
    {
        static const QRegularExpression end(QStringLiteral(R"(^[\w.\-]*\})"));
        const QString text = index.siblingAtColumn(0).data().toString();
        m_completer->popup()->hide();
        const int before = int(typed().size());
        const int length = before + int(end.match(currentLine().mid(column())).capturedLength());
        if (text.isEmpty() || before == 0)
            return;
        if (m_line) {
            m_line->setSelection(column() - before, length);
            m_line->insert(text);
            return;
        }
        QTextCursor cursor = m_text->textCursor();
        cursor.setPosition(cursor.position() - before);
        cursor.setPosition(cursor.position() + length, QTextCursor::KeepAnchor);
        cursor.insertText(text);
        m_text->setTextCursor(cursor);
    }

    QLineEdit *const m_line; ///< Exactly one of these two is set.
    QPlainTextEdit *const m_text;
    const Variables m_variables;
    QStandardItemModel *m_model = nullptr;
    QCompleter *m_completer = nullptr; ///< Made on first use.
};

} // namespace

void completeVariablesIn(QWidget *editor, std::function<std::vector<TemplateVariable>()> variables)
{
    if (qobject_cast<QLineEdit *>(editor) || qobject_cast<QPlainTextEdit *>(editor))
        new VariableCompleter(editor, std::move(variables));
}

} // namespace millrace::ui
