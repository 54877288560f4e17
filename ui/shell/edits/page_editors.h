// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/document/shared_code_editors.h"

namespace millrace::ui {

class Page;
class PageArea;

/// Implements SharedCodeEditors with the Code Templates and Global Scripts pages. While one of them
/// has no unsaved edits, the saved version is used. UI thread only.
class PageEditors final : public SharedCodeEditors
{
public:
    /// The arguments must be valid whenever a method is called.
    PageEditors(PageArea &pages, const ConfigurationService &configurationService)
        : m_pages(pages), m_configurationService(configurationService)
    {}

    std::vector<CodeTemplateLibrary> libraries() const override;
    ChannelScripts globalScripts() const override;
    void editLibraries(const QString &undoText,
                       const std::vector<CodeTemplateLibrary> &libraries) override;
    void editGlobalScripts(const ChannelScripts &scripts) override;

private:
    Page *openInBackground(PageId type);

    PageArea &m_pages;
    const ConfigurationService &m_configurationService;
};

} // namespace millrace::ui
