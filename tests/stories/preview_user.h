// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/stories/simulated_user.h"
#include "tests/ui/preview_channel.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/line_overlay.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/viewer/content_text.h"

#include <QLabel>
#include <QTextBrowser>
#include <QTreeWidget>

namespace millrace::ui::test {

/// A SimulatedUser who works in the script editor and reads its preview. The getters wait until the
/// UI is idle, and return empty values for what is not shown. UI thread only.
class PreviewUser : public SimulatedUser
{
public:
    /// The window is 1280 by 720; see askedSize().
    explicit PreviewUser(Engine &engine) : SimulatedUser(engine)
    {
        window()->resize(askedSize({1280, 720}));
    }

    /// Returns the visible script editor, or null.
    ScriptEditor *editor() const
    {
        millrace::test::waitForIdle();
        for (ScriptEditor *editor : page()->findChildren<ScriptEditor *>()) {
            if (editor->isVisible())
                return editor;
        }
        return nullptr;
    }
    CodeArea *area() const { return editor()->findChild<CodeArea *>(); }
    QString note(int line) const
    {
        const LineNotes notes = editor() ? editor()->overlay()->notes() : LineNotes();
        return notes.contains(line) ? notes.at(line).text : QString();
    }
    /// Returns the tooltip of the note beside `line`.
    QString noteDetails(int line) const
    {
        return note(line).isEmpty() ? QString() : editor()->overlay()->notes().at(line).details;
    }
    QString label(const char *name) const
    {
        millrace::test::waitForIdle();
        return find<QLabel>(name) ? find<QLabel>(name)->text() : QString();
    }
    /// Returns the verdict. An error that has left no result is in the pane, and not below it.
    QString status() const
    {
        const QString below = label("previewStatus");
        return below.isEmpty() ? label("previewNotice") : below;
    }
    /// Returns the text of the Input, Output or Sent tab.
    QString content() const
    {
        millrace::test::waitForIdle();
        const auto *text = find<ContentText>("previewText");
        return text ? text->content().text : QString();
    }
    /// Returns the fields of content() that are marked as changed.
    QStringList changedFields() const
    {
        const QString text = content();
        QStringList fields;
        for (const TextRange &range : text.isEmpty()
                 ? std::vector<TextRange>()
                 : find<ContentText>("previewText")->differences())
            fields << text.mid(range.start, range.end - range.start);
        return fields;
    }
    /// Returns the rows of a tree, one per line, with bars between the cells.
    QString rows(const char *tree) const
    {
        QString text;
        auto *widget = see<QTreeWidget>(tree);
        if (!widget)
            return text;
        for (QTreeWidgetItemIterator item(widget); *item; ++item) {
            for (int column = 0; column < widget->columnCount(); ++column)
                text += (*item)->text(column) + (column + 1 < widget->columnCount() ? u'|' : u'\n');
        }
        return text;
    }

    /// Types `text` over the line at the caret, and closes the completion list.
    void replaceLine(const QString &text)
    {
        press(Qt::Key_End);
        press(Qt::Key_Home, Qt::ShiftModifier);
        type(text);
        press(Qt::Key_Escape);
    }
    void clickMargin(int line)
    {
        const QPoint start = area()->pointAt(
            area()->send(CodeArea::SCI_POSITIONFROMLINE, line - 1));
        QTest::mouseClick(area()->viewport(), Qt::LeftButton, {}, QPoint(6, start.y() + 6));
    }
    /// Clicks the last occurrence of `text` in the errors of the Message Browser.
    bool clickInErrors(const QString &text)
    {
        auto *errors = clickTab("detailTabs", u"Errors"_s) ? see<QTextBrowser>("errors") : nullptr;
        const qsizetype at = errors ? errors->toPlainText().lastIndexOf(text) : -1;
        if (at < 0)
            return false;
        QTextCursor cursor(errors->document());
        cursor.setPosition(int(at) + 2);
        errors->setTextCursor(cursor);
        QTest::mouseClick(errors->viewport(), Qt::LeftButton, {},
                          errors->cursorRect(cursor).center());
        return true;
    }
};

} // namespace millrace::ui::test

/// Verifies that a string contains `part`, and prints the string if it does not.
#define VERIFY_CONTAINS(text, part)                                                                \
    do {                                                                                           \
        const QString whole = (text);                                                              \
        QVERIFY2(whole.contains(part), qPrintable(whole));                                         \
    } while (false)
