// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/tabbed_page/admin_page.h"
#include "ui/common/tabbed_page/feed.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messaging/prerequisites/prerequisites.h"

#include <QAction>
#include <QCoreApplication>
#include <QPushButton>
#include <QTreeWidget>

namespace millrace::ui::test {

/// The real workspace around a page whose own services are fake. UI thread only.
class PageSurroundings : public Workspace
{
public:
    MessagingWorkspace parts()
    {
        return {m_services.configuration, m_services.channels, m_channels, m_maker,
                m_services.dataDir};
    }

private:
    const EngineServices m_services = engine().services();
    ChannelList m_channels{m_services.channels, m_services.configuration};
    ChannelMaker m_maker{m_services.channels,      m_services.deployment, m_services.messages,
                         m_services.configuration, m_services.publisher,  m_channels};
};

/// Operates an AdminPage whose services answer at once. UI thread only.
class AdminPageDriver
{
protected:
    QString type() const { return pageName(m_page->location().page); }
    // Each answer takes one pass, and no chain of requests is this long.
    static void settle()
    {
        for (int pass = 0; pass < 10; ++pass) {
            QCoreApplication::processEvents();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    }
    void show(const QString &tab)
    {
        m_page->goTo(targetAt(type(), {}, {tab}));
        settle();
    }
    void poll()
    {
        m_page->findChild<Feed *>()->poll();
        settle();
    }
    template<typename T>
    T *find(const char *name) const
    {
        return m_page->findChild<T *>(QLatin1String(name));
    }
    template<typename T>
    T *field(const char *accessibleName) const
    {
        for (T *each : m_page->findChildren<T *>()) {
            if (each->isVisible() && each->accessibleName() == QLatin1String(accessibleName))
                return each;
        }
        qFatal("There is no field %s", accessibleName);
    }
    MessageBar *bar() const { return m_page->findChild<MessageBar *>(type() + u"Bar"_s); }
    // Returns the topmost form that is shown.
    FormDialog *dialog() const
    {
        FormDialog *top = nullptr;
        for (FormDialog *each : m_page->findChildren<FormDialog *>())
            top = each->isVisible() ? each : top;
        return top;
    }
    // Returns the titles of the empty states that are shown.
    QStringList emptyStates() const
    {
        QStringList titles;
        for (const EmptyState *state : m_page->findChildren<EmptyState *>()) {
            if (state->isVisible())
                titles << state->title();
        }
        return titles;
    }
    void run(const char *command)
    {
        m_page->findChild<QAction *>(type() + u'.' + QLatin1String(command))->trigger();
        settle();
    }
    void submit()
    {
        dialog()->findChild<QPushButton *>(u"formSubmit"_s)->click();
        settle();
    }
    void choose(const char *text)
    {
        for (QAbstractButton *link : bar()->findChildren<QAbstractButton *>()) {
            if (link->isVisible() && link->text() == QLatin1String(text))
                link->click();
        }
        settle();
    }
    void select(const char *table, int row)
    {
        find<RowTable>(table)->selectRow(row);
        settle();
    }
    QStringList column(const char *table, int index) const
    {
        const QAbstractItemModel *model = find<RowTable>(table)->model();
        QStringList cells;
        for (int row = 0; row < model->rowCount(); ++row)
            cells << model->index(row, index).data().toString();
        return cells;
    }
    // Returns the classes of the controls for which a screen reader has no name.
    QByteArrayList unnamedControls() const
    {
        QByteArrayList classes;
        for (const QWidget *widget : m_page->findChildren<QWidget *>()) {
            if (widget->isVisible() && widget->focusPolicy() & Qt::TabFocus
                && widget->accessibleName().isEmpty()
                && widget->property("text").toString().isEmpty())
                classes << widget->metaObject()->className();
        }
        return classes;
    }
    // Returns the content and the properties on display.
    QString shownText() const
    {
        QString text;
        for (const ContentPane *pane : m_page->findChildren<ContentPane *>())
            text += pane->isVisible() ? pane->text()->toPlainText() : QString();
        for (const ErrorLine *error : m_page->findChildren<ErrorLine *>(u"contentError"_s))
            text += error->isVisible() ? error->text() : QString();
        for (QTreeWidget *tree : m_page->findChildren<QTreeWidget *>()) {
            for (QTreeWidgetItemIterator row(tree); *row && tree->isVisible(); ++row)
                text += (*row)->text(1);
        }
        return text;
    }

    std::unique_ptr<AdminPage> m_page;
};

} // namespace millrace::ui::test
