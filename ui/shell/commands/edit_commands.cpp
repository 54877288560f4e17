// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/edit_commands.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/editor/channel/connector_pane.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/steps/step_pane.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_outline.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QScopedValueRollback>
#include <QShortcut>

namespace millrace::ui {

namespace {

constexpr char widgetKeyProperty[] = "widgetKey";

// Returns the effect of the action or shortcut that `widget` has for `key`, if any.
std::function<void()> boundEffect(const QWidget *widget, const QKeySequence &key)
{
    for (QAction *action : widget->actions()) {
        if (action->shortcut() == key && action->isEnabled())
            return [action] { action->trigger(); };
    }
    for (QShortcut *shortcut : widget->findChildren<QShortcut *>(Qt::FindDirectChildrenOnly)) {
        if (shortcut->key() == key)
            return [shortcut] { Q_EMIT shortcut->activated(); };
    }
    return {};
}

template<typename Widget>
Widget *firstVisibleIn(const QWidget *page)
{
    const QList<Widget *> all = page->findChildren<Widget *>();
    const auto found = std::ranges::find_if(all, &QWidget::isVisible);
    return found == all.end() ? nullptr : *found;
}

template<typename Widget>
Widget *widgetAround(QWidget *inner)
{
    for (QWidget *outer = inner; outer; outer = outer->parentWidget()) {
        if (auto *found = qobject_cast<Widget *>(outer))
            return found;
    }
    return nullptr;
}

} // namespace

EditCommands::EditCommands(PageArea *pages) : QObject(pages), m_pages(pages)
{
    using enum Subject;
    add(u"cut"_s, tr("Cu&t"), u"Ctrl+X"_s, EditableSelection,
        tr("Move the selection to the clipboard"));
    add(u"copy"_s, tr("&Copy"), u"Ctrl+C"_s, Selection, tr("Copy the selection to the clipboard"));
    add(u"paste"_s, tr("&Paste"), u"Ctrl+V"_s, EditableSelection,
        tr("Insert what is on the clipboard"));
    add(u"selectAll"_s, tr("Select &all"), u"Ctrl+A"_s, Selection,
        tr("Select the whole text or list"));
    add(u"find"_s, tr("F&ind…"), u"Ctrl+F"_s, Search, tr("Find text in the script or page"));
    add(u"replace"_s, tr("R&eplace…"), u"Ctrl+H"_s, Script,
        tr("Find and replace text in the script"));
    add(u"rename"_s, tr("Re&name variable…"), u"F2"_s, Script,
        tr("Rename the variable or function at the cursor"));
    add(u"selectNext"_s, tr("Select next &occurrence"), u"Ctrl+D"_s, Script,
        tr("Edit several places of the script at once"));
    add(u"comment"_s, tr("Co&mment or uncomment"), u"Ctrl+/"_s, Script,
        tr("Turn the selected lines off or on"));
    add(u"duplicateLine"_s, tr("Duplicate &line"), u"Ctrl+Shift+D"_s, Script,
        tr("Repeat the line or the selected text"));
    add(u"reindent"_s, tr("Reindent"), u"Ctrl+Shift+I"_s, Script,
        tr("Format the indentation of the script"));

    // Enabling is queued, because the focus also moves while a page is being destroyed.
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) {
        const bool isChooser = qobject_cast<Locator *>(now) || qobject_cast<QMenuBar *>(now)
            || qobject_cast<QMenu *>(now);
        if (now && !isChooser)
            m_focused = now;
        QMetaObject::invokeMethod(this, &EditCommands::enable, Qt::QueuedConnection);
    });
    connect(pages, &PageArea::locationChanged, this, &EditCommands::enable, Qt::QueuedConnection);
}

void EditCommands::add(const QString &id, const QString &text, const QString &key, Subject subject,
                       const QString &description)
{
    QAction *action = m_pages->context().registry.add(
        u"edit."_s + id, {text, {}, {}, description}, [this, key, subject] {
            if (const auto effect = effectOf(QKeySequence(key), subject))
                effect();
        });
    action->setProperty(widgetKeyProperty, QKeySequence(key));
    m_commands.emplace_back(action, subject);
}

QKeySequence EditCommands::shownKey(const QAction *action)
{
    return action->shortcut().isEmpty() ? action->property(widgetKeyProperty).value<QKeySequence>()
                                        : action->shortcut();
}

// A menu shows what follows a tab as the shortcut. Other lists of commands need the plain text.
void EditCommands::showKeysIn(QMenu *menu)
{
    for (QAction *action : menu->actions()) {
        if (!action->property(widgetKeyProperty).isValid())
            continue;
        const QString text = action->text();
        connect(menu, &QMenu::aboutToShow, action, [action, text] {
            action->setText(text + u'\t' + shownKey(action).toString(QKeySequence::NativeText));
        });
        connect(menu, &QMenu::aboutToHide, action, [action, text] { action->setText(text); });
    }
}

bool EditCommands::takeKey(const QKeyEvent &event)
{
    if (m_isPressing)
        return false;

    const QKeySequence key(event.keyCombination());
    std::function<void()> effect;
    if (event.matches(QKeySequence::Find))
        effect = effectOf(key, Subject::Search);
    else if (event.matches(QKeySequence::Paste) || event.matches(QKeySequence::Copy))
        effect = effectOf(key, Subject::EditableSelection);
    if (effect)
        effect();
    return bool(effect);
}

std::function<void()> EditCommands::pressing(const QKeySequence &key, QWidget *widget)
{
    return [this, key, widget] {
        const QScopedValueRollback guard(m_isPressing, true);
        widget->setFocus();
        QKeyEvent press(QEvent::KeyPress, key[0].key(), key[0].keyboardModifiers());
        QCoreApplication::sendEvent(widget, &press);
    };
}

std::function<void()> EditCommands::effectOf(const QKeySequence &key, Subject subject)
{
    const Page *page = m_pages->current();
    QWidget *focused = m_focused && m_focused->isVisible() ? m_focused.get() : nullptr;
    if (!page)
        return {};

    const ScriptEditor *script = widgetAround<ScriptEditor>(focused);
    if (subject == Subject::Script) {
        CodeArea *area = script ? script->findChild<CodeArea *>() : nullptr;
        return area && !area->isReadOnly() ? pressing(key, area) : nullptr;
    }

    if (subject == Subject::Search) {
        if (const Page *focusedPage = widgetAround<Page>(focused);
            focusedPage && !page->isAncestorOf(focusedPage))
            page = focusedPage; // The documentation can be open beside the current page.
        if (const ScriptEditor *searched = script ? script : firstVisibleIn<ScriptEditor>(page))
            return pressing(key, searched->focusProxy());
        if (const auto effect = boundEffect(page, key))
            return effect;
        if (FilterEdit *filter = firstVisibleIn<FilterEdit>(page))
            return [filter] { filter->setFocus(Qt::ShortcutFocusReason); };
        return [this] { m_pages->context().registry.run(u"edit.search"_s); };
    }

    const bool hasContent = focused && !qobject_cast<PageOutline *>(focused)
        && (qobject_cast<QAbstractScrollArea *>(focused)
            || focused->testAttribute(Qt::WA_InputMethodEnabled)
            || qobject_cast<QLineEdit *>(focused) || qobject_cast<QLabel *>(focused));
    if (hasContent) {
        if (const auto effect = boundEffect(focused, key))
            return effect;
        const bool isRefused = subject == Subject::EditableSelection
            && focused->property("readOnly").toBool();
        return isRefused ? nullptr : pressing(key, focused);
    }

    // In the outline or on a link such as Add, the user means the page's steps or destinations. On
    // a check box of a form, a paste has only missed its field.
    const bool isInForm = widgetAround<ConnectorPane>(focused) || widgetAround<StepPane>(focused);
    const bool isElsewhere = focused && !page->isAncestorOf(focused)
        && !qobject_cast<PageOutline *>(focused);
    if (isInForm || isElsewhere)
        return {};

    const NavigationTarget location = page->location();
    const auto *place = location.at<ConnectorPlace>();
    const auto *table = page->findChild<DestinationTable *>();
    if (table && place && place->connector != sourceMetaDataId)
        return boundEffect(table, key);
    return boundEffect(page, key);
}

void EditCommands::enable()
{
    for (const auto &[action, subject] : m_commands)
        action->setEnabled(
            bool(effectOf(action->property(widgetKeyProperty).value<QKeySequence>(), subject)));
}

} // namespace millrace::ui

#include "moc_edit_commands.cpp"
