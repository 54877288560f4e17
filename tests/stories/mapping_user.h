// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/stories/preview_user.h"
#include "tests/ui/drop.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/steps/sample_tree.h"
#include "ui/editor/steps/step_list_model.h"

#include <QApplication>
#include <QDialog>
#include <QMenu>

namespace millrace::ui::test {

/// A PreviewUser who works in the mapping table, and counts each click, drag, shortcut and typed
/// text as one action. A field is named by the end of its accessor, such as "['PID.3.1']", or by
/// the name of its row. UI thread only.
class MappingUser : public PreviewUser
{
public:
    using PreviewUser::PreviewUser;

    int actions() const { return m_actions; }
    /// Counts `actions`, and returns whether they were done and the UI is idle again.
    bool counted(int actions, bool isDone)
    {
        m_actions += actions;
        return isDone && millrace::test::waitForIdle();
    }
    bool enter(const QString &text)
    {
        type(text);
        return counted(1, true);
    }

    QTreeView *inbound() const { return see<QTreeView>("sampleTree"); }
    QTreeView *outbound() const { return see<QTreeView>("outboundTree"); }
    QTreeView *table() const { return see<QTreeView>("stepTree"); }

    /// Returns the row of a field and scrolls to it. Expanding a row to reach it is an action.
    QModelIndex field(QTreeView *tree, const QString &name)
    {
        const bool isAccessor = name.startsWith(u'[');
        const QModelIndex found =
            tree->model()
                ->match(tree->model()->index(0, 0),
                        isAccessor ? SampleTreeModel::PathRole : SampleTreeModel::NameRole, name, 1,
                        (isAccessor ? Qt::MatchEndsWith : Qt::MatchExactly) | Qt::MatchRecursive)
                .value(0);
        for (QModelIndex parent = found.parent(); parent.isValid(); parent = parent.parent())
            m_actions += tree->isExpanded(parent) ? 0 : 1;
        tree->scrollTo(found);
        return found;
    }
    /// Drags an inbound field onto one in `targets`, or else in the outbound tree.
    bool map(const QString &source, const QString &target, QTreeView *targets = nullptr)
    {
        QTreeView *onto = targets ? targets : outbound();
        if (!inbound() || !onto || !clickItem(inbound(), field(inbound(), source)))
            return false;
        const std::unique_ptr<QMimeData> data(
            inbound()->model()->mimeData({inbound()->currentIndex()}));
        const QPoint at = onto->visualRect(field(onto, target)).center();
        return counted(1, drop(onto->viewport(), at, *data, Qt::CopyAction));
    }
    /// Clicks an outbound field and types its source.
    bool set(const QString &target, const QString &text)
    {
        return outbound() && counted(1, clickItem(outbound(), field(outbound(), target)))
            && enter(text + u'\n');
    }

    /// Returns what the bar below the table says about the last edit.
    QString answerToEdit() const
    {
        const auto *bar = find<MessageBar>("stepsAnswer");
        return bar ? bar->text().trimmed() : QString();
    }
    /// Adds a conversion to a row that has none.
    bool convert(const QString &target, const QString &name)
    {
        return counted(1, clickItem(table(), cellOf(target, ConversionColumn))) && answer(name);
    }
    /// Gives the source of the current row a `where`.
    bool takeWhere(const QString &field, const QString &values)
    {
        return counted(1, click("rowAddWhere")) && counted(2, write("conditionSubject", field))
            && counted(2, write("conditionValues", values + u'\n'));
    }

    /// Returns the entries of the menu that is open.
    static QStringList question()
    {
        QStringList texts;
        if (const auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget())) {
            for (const QAction *action : menu->actions())
                texts << action->text();
        }
        return texts;
    }
    /// Chooses from the menu that is open.
    bool answer(const QString &text)
    {
        const qsizetype entry = question().indexOf(text);
        if (!expect(u"%1 among: %2"_s.arg(text, question().join(u" | "_s)),
                    [&] { return entry >= 0; }))
            return false;
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        menu->setActiveAction(menu->actions().at(entry));
        QTest::keyClick(menu, Qt::Key_Return);
        return counted(1, activate());
    }
    /// Presses Enter in the menu that is open.
    bool acceptDefault()
    {
        QWidget *menu = QApplication::activePopupWidget();
        if (menu)
            QTest::keyClick(menu, Qt::Key_Return);
        return counted(1, menu && activate());
    }
    /// Types into the dialog that is open, and presses Enter.
    bool confirm(const char *name, const QString &text = {})
    {
        QDialog *dialog = see<QDialog>(name);
        if (!dialog)
            return false;
        QTest::keyClicks(dialog->focusWidget(), text);
        QTest::keyClick(dialog, Qt::Key_Return);
        return counted(text.isEmpty() ? 1 : 2, activate());
    }
    /// Gives the focus back to the window, which the offscreen platform does not do.
    bool activate()
    {
        QWidget *wanted = QApplication::activeModalWidget() ? QApplication::activeModalWidget()
                                                            : window();
        wanted->activateWindow();
        return QTest::qWaitForWindowActive(wanted);
    }

    QModelIndex cellOf(const QString &target, StepColumn column) const
    {
        const QAbstractItemModel *model = table()->model();
        return model
            ->match(model->index(0, 0), TargetRole, target, 1,
                    Qt::MatchExactly | Qt::MatchRecursive)
            .value(0)
            .siblingAtColumn(column);
    }
    /// Double-clicks a cell of the table.
    bool open(const QString &target, StepColumn column)
    {
        const QModelIndex cell = cellOf(target, column);
        if (!clickItem(table(), cell))
            return false;
        QTest::mouseDClick(table()->viewport(), Qt::LeftButton, {},
                           table()->visualRect(cell).center());
        return counted(1, true);
    }
    /// Returns the rows that the table shows, with bars between the cells and a space for each
    /// loop.
    QStringList tableRows(const QModelIndex &parent = {}) const
    {
        QStringList lines;
        const QTreeView *view = table();
        for (int at = 0; at < view->model()->rowCount(parent); ++at) {
            const QModelIndex first = view->model()->index(at, 0, parent);
            if (view->isRowHidden(at, parent))
                continue;
            QStringList cells{
                first.data(first.data(TargetRole).isValid() ? int(TargetRole) : 0).toString()};
            for (const int column : {SourceColumn, ConversionColumn, ResultColumn})
                cells << first.siblingAtColumn(column).data().toString();
            lines << cells.join(u'|');
            for (const QString &inner : tableRows(first))
                lines << u' ' + inner;
        }
        return lines;
    }

private:
    int m_actions = 0;
};

} // namespace millrace::ui::test
