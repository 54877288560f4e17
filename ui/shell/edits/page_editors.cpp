// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/page_editors.h"

#include "ui/editor/shared_code/code_templates_page.h"
#include "ui/editor/shared_code/global_scripts_page.h"
#include "ui/shell/page_area.h"

namespace millrace::ui {

std::vector<CodeTemplateLibrary> PageEditors::libraries() const
{
    auto *page = qobject_cast<CodeTemplatesPage *>(m_pages.find({PageId::CodeTemplates}));
    return page && page->isModified() ? page->libraries().all()
                                      : m_configurationService.codeTemplateLibraries();
}

ChannelScripts PageEditors::globalScripts() const
{
    auto *page = qobject_cast<GlobalScriptsPage *>(m_pages.find({PageId::GlobalScripts}));
    return page && page->isModified() ? page->texts() : m_configurationService.globalScripts();
}

Page *PageEditors::openInBackground(PageId type)
{
    if (Page *page = m_pages.find({type}))
        return page;
    const Page *current = m_pages.current();
    Page *page = m_pages.open({type});
    if (current)
        m_pages.open(current->location());
    return page;
}

void PageEditors::editLibraries(const QString &undoText,
                                const std::vector<CodeTemplateLibrary> &libraries)
{
    qobject_cast<CodeTemplatesPage *>(openInBackground(PageId::CodeTemplates))
        ->libraries()
        .edit(undoText, [&libraries](CodeLibraries::Libraries &edited) { edited = libraries; });
}

void PageEditors::editGlobalScripts(const ChannelScripts &scripts)
{
    qobject_cast<GlobalScriptsPage *>(openInBackground(PageId::GlobalScripts))->edit(scripts);
}

} // namespace millrace::ui
