// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/stories/preview_user.h"

#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>

namespace millrace::ui::test {

/// A user who counts each click and each filled field. The methods return false if they cannot
/// act. UI thread only.
class CountingUser : public PreviewUser
{
public:
    using PreviewUser::PreviewUser;

    int actions() const { return m_actions; }

    bool push(const char *button) { return count(1, click(button)); }
    bool follow(const QString &link) { return count(1, clickLink(link)); }
    bool go(const QStringList &section) { return count(1, openSection(section)); }
    bool pick(const char *comboBox, const QString &text)
    {
        return count(2, choose(comboBox, text));
    }
    bool fill(const char *field, const QString &text) { return count(1, write(field, text)); }
    /// Fills an editor, which need not be in the active window.
    bool paste(const char *editor, const QString &text)
    {
        QWidget *widget = see(editor);
        return count(1, widget && widget->setProperty("plainText", text));
    }
    /// Fills the visible field that has this label.
    bool fillLabeled(const QString &label, const QString &text)
    {
        millrace::test::waitForIdle();
        for (QWidget *field : window()->findChildren<QWidget *>()) {
            if (field->isVisible() && field->accessibleName() == label)
                return count(
                    1,
                    field->setProperty(field->inherits("QLineEdit") ? "text" : "plainText", text));
        }
        return false;
    }
    /// Clicks the main button of the dialog that is open, or else that of the page's form.
    bool submit()
    {
        millrace::test::waitForIdle();
        QWidget *dialog = QApplication::activeModalWidget();
        if (!dialog)
            return push("formSubmit");
        const auto buttons = dialog->findChildren<QPushButton *>();
        const auto main = std::ranges::find_if(buttons, &QPushButton::isDefault);
        return main != buttons.end() && count(1, click(*main))
            && expect(u"the dialog to close"_s,
                      [dialog] { return QApplication::activeModalWidget() != dialog; });
    }
    /// Clicks `link`, and then enters `path` in the file dialog and confirms it.
    bool pushForFile(const char *link, const QString &path)
    {
        QWidget *button = see(link);
        QTimer::singleShot(0, window(), [this, path] {
            auto *chooser = window()->findChild<QFileDialog *>();
            chooser->findChild<QLineEdit *>(u"fileNameEdit"_s)->setText(path);
            static_cast<QDialog *>(chooser)->accept();
        });
        return count(3, click(button));
    }

    /// Returns the rows of a visible table, one per line, with bars between the cells.
    QString table(const char *name) const
    {
        const auto *view = find<QAbstractItemView>(name);
        QStringList lines;
        for (int row = 0; view && row < view->model()->rowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < view->model()->columnCount(); ++column)
                cells << view->model()->index(row, column).data().toString();
            lines << cells.join(u'|');
        }
        return lines.join(u'\n');
    }

private:
    bool count(int actions, bool isDone)
    {
        m_actions += actions;
        return isDone;
    }

    int m_actions = 0;
};

} // namespace millrace::ui::test
