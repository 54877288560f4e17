// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/workspace_commands.h"

#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/history_target.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/replace/search_page.h"
#include "ui/shell/edits/page_editors.h"
#include "ui/shell/page_area.h"

#include <algorithm>

namespace millrace::ui {

WorkspaceCommands::WorkspaceCommands(const EngineServices &services, CommandRegistry &registry,
                                     PageArea &pages, ChannelDocuments &documents,
                                     const ChannelCommands &channelCommands, MessageBar &notice)
    : QObject(&pages), m_folder(services.folder), m_pages(pages),
      m_channelCommands(channelCommands), m_notice(notice), m_folderNotice(new MessageBar(&pages)),
      m_editors(std::make_shared<PageEditors>(pages, services.configuration)),
      m_text(services.channels, documents, m_editors, this)
{
    registry.add(u"edit.search"_s,
                 {tr("&Search in workspace…"), u"search"_s, u"Ctrl+Shift+F"_s,
                  tr("Find and replace text in all scripts and settings")},
                 [this] { Q_EMIT navigationRequested({PageId::Search}); });
    registry.add(u"edit.definition"_s,
                 {tr("Go to &definition"),
                  {},
                  u"F12"_s,
                  tr("Show where the function at the cursor is defined")},
                 [this] { goToDefinition(); });
    registry.add(u"edit.usages"_s,
                 {tr("&Find usages"),
                  {},
                  u"Shift+F12"_s,
                  tr("List all code that uses the name at the cursor")},
                 [this] { findUsages(); });
    registry.add(
        u"edit.replaceUsages"_s,
        {tr("Replace usages…"), {}, {}, tr("Replace the name at the cursor in all scripts")},
        [this] {
            if (SearchPage *page = findUsages())
                page->startReplacing();
        });
    registry.add(u"edit.history"_s,
                 {tr("Show re&visions"),
                  {},
                  u"Ctrl+Alt+H"_s,
                  tr("Compare or revert the revisions of the current channel or scripts")},
                 [this] { showHistory(); });
    connect(&m_text, &WorkspaceText::refreshed, this, [this] {
        if (const auto action = std::exchange(m_afterRefresh, {}))
            action();
    });

    connect(&m_folder, &FolderService::statusChanged, this, &WorkspaceCommands::showFolderStatus);
    showFolderStatus();
}

void WorkspaceCommands::extend(LocatorIndex &index)
{
    index.setTextSearch([this](const QString &text) { return scriptLines(text); });
    connect(&m_text, &WorkspaceText::refreshed, &index, &LocatorIndex::textChanged);
}

std::vector<LocatorItem> WorkspaceCommands::scriptLines(const QString &text)
{
    constexpr qsizetype minLength = 3;
    constexpr size_t maxLines = 10;
    if (text.isEmpty()) // The locator has just been opened.
        m_text.refresh();
    std::vector<LocatorItem> items;
    if (text.size() < minLength)
        return items;

    for (const SearchHit &hit : searchWorkspace(m_text.owners(), *searchExpression(text, {}),
                                                SearchScope::Scripts, maxLines)) {
        const QString before = hit.textBefore();
        LocatorItem item{before + hit.match.captured() + hit.textAfter(),
                         hit.owner->name + u" › "_s + hit.place(),
                         u"code"_s,
                         {},
                         hit.target()};
        for (qsizetype i = 0; i < hit.match.capturedLength(); ++i)
            item.positions << int(before.size() + i);
        items.push_back(std::move(item));
    }
    return items;
}

// Tells the user if there is none.
QString WorkspaceCommands::nameAtCaret()
{
    const ScriptEditor *editor = focusedScriptEditor();
    const QString name = editor ? identifierAt(editor->text(), {editor->line(), editor->column()})
                                : QString();
    if (name.isEmpty())
        m_notice.show(MessageBar::Kind::Info, tr("Place the cursor on a name in a script first."));
    return name;
}

// Returns the page that lists them, or null.
SearchPage *WorkspaceCommands::findUsages()
{
    if (nameAtCaret().isEmpty())
        return nullptr;
    const ScriptEditor *editor = focusedScriptEditor();
    const UsedName name = usedNameAt(editor->text(), {editor->line(), editor->column()});
    Q_EMIT navigationRequested({PageId::Search});
    auto *page = qobject_cast<SearchPage *>(m_pages.current());
    if (page)
        page->findUsages(name);
    return page;
}

void WorkspaceCommands::goToDefinition()
{
    const QString name = nameAtCaret();
    if (name.isEmpty())
        return;
    ScriptEditor *editor = focusedScriptEditor();
    if (const std::optional<TextPosition> position = findDefinition(editor->text(), name))
        return editor->goTo(position->line, position->column);
    const Page *page = m_pages.current();
    m_afterRefresh = [this, name, from = page ? page->location() : NavigationTarget()] {
        goToDefinitionElsewhere(name, from);
    };
    m_text.refresh();
}

// Prefers the other steps of the same list, then the libraries that are enabled for the channel. Of
// equal definitions the last one is used, as in JavaScript.
void WorkspaceCommands::goToDefinitionElsewhere(const QString &name, const NavigationTarget &from)
{
    const std::vector<CodeTemplateLibrary> libraries = m_editors->libraries();
    const auto rankOf = [&](const SearchHit &hit) {
        const auto library = std::ranges::find(libraries, hit.owner->subject.id,
                                               &CodeTemplateLibrary::id);
        if (hit.owner->subject.kind == HistorySubject::Kind::Library)
            return library != libraries.end() && library->isEnabledFor(from.subject) ? 2 : 1;
        const NavigationTarget target = hit.target();
        const auto *steps = target.at<StepPlace>();
        const bool isSameList = steps && target.isSamePage(from)
            && steps->isSameList(*from.at<StepPlace>());
        return isSameList ? 3 : 0;
    };

    std::optional<SearchHit> best;
    for (const SearchHit &hit : searchWorkspace(m_text.owners(), definitionExpression(name),
                                                SearchScope::Code, SIZE_MAX)) {
        if (rankOf(hit) >= (best ? rankOf(*best) : 1))
            best = hit;
    }

    if (!best) {
        return m_notice.show(
            MessageBar::Kind::Info,
            tr("%1 is not a function of this script or of a code template.").arg(name));
    }
    Q_EMIT navigationRequested(best->target());
}

void WorkspaceCommands::showHistory()
{
    const Page *page = m_pages.current();
    const NavigationTarget location = page ? page->location() : NavigationTarget();
    NavigationTarget target{PageId::History};
    if (location.page == PageId::GlobalScripts) {
        target = targetForHistory({HistorySubject::Kind::GlobalScripts});
    } else if (location.page == PageId::CodeTemplates) {
        const QString id = location.at<ScriptPlace>()->script;
        for (const CodeTemplateLibrary &library : m_editors->libraries()) {
            if (library.id == id || std::ranges::count(library.templates, id, &CodeTemplate::id))
                target = targetForHistory({HistorySubject::Kind::Library, library.id});
        }
    } else if (!m_channelCommands.selection().empty()) {
        target = targetForHistory(
            {HistorySubject::Kind::Channel, m_channelCommands.selection().front()});
    }
    Q_EMIT navigationRequested(target);
}

void WorkspaceCommands::showFolderStatus()
{
    const NavigationTarget filesPage{PageId::Files};
    const FolderStatus status = m_folder.status();
    m_folderNotice->dismiss();
    const Page *page = m_pages.current();
    const bool differs = status.needsAttention();
    if ((!differs && status.possibleSecrets.isEmpty())
        || (page && page->location().isSamePage(filesPage)))
        return;
    m_folderNotice->announce(MessageBar::Kind::Warning,
                             differs ? tr("The workspace and its files differ.")
                                     : tr("The files for git may contain a password."),
                             status.error, {{tr("Show files"), [this, filesPage] {
                                                 m_folderNotice->dismiss();
                                                 Q_EMIT navigationRequested(filesPage);
                                             }}});
}

} // namespace millrace::ui

#include "moc_workspace_commands.cpp"
