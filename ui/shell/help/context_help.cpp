// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help/context_help.h"

#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/shell/help/help_library.h"

#include <QVariant>

namespace millrace::ui {

namespace {

// Returns the heading that describes the page.
QString headingOf(const NavigationTarget &location)
{
    switch (location.page) {
    case PageId::Start: return u"Tutorial"_s;
    case PageId::Messages: return u"Message Browser"_s;
    case PageId::Compare: return u"Comparing messages"_s;
    case PageId::Files: return u"Files for git"_s;
    case PageId::Tests: return u"Saved tests"_s;
    case PageId::Review: return u"Reviewing a change"_s;
    case PageId::Channel:
        if (location.at<ScriptPlace>())
            return u"Scripting"_s;
        return location.at<SummaryPlace>() ? u"Summary"_s : u"Channel editor"_s;
    case PageId::Steps: return u"Scripting"_s;
    case PageId::ConnectorText: return u"Preview and debugger"_s;
    case PageId::ScriptReference: return u"Writing scripts"_s;
    case PageId::CodeTemplates:
    case PageId::GlobalScripts: return u"Code templates and global scripts"_s;
    case PageId::LookupTables: return u"Lookup tables"_s;
    case PageId::ConfigurationMap: return u"Configuration map"_s;
    case PageId::Certificates: return u"The certificate store"_s;
    case PageId::Settings: return u"Workspace settings"_s;
    case PageId::Connections:
    case PageId::GlobalMaps:
    case PageId::Threads:
    case PageId::Timings: return u"Monitor"_s;
    case PageId::Keys: return u"User interface"_s;
    default: return pageName(location.page);
    }
}

// A part of a page can name a heading of its own in the dynamic property "helpKeyword".
QString keywordAtFocus(const Page &page)
{
    for (const QWidget *widget = page.focusWidget(); widget; widget = widget->parentWidget()) {
        const QString keyword = widget->property("helpKeyword").toString();
        if (!keyword.isEmpty() && widget->isVisible())
            return keyword;
    }
    return page.helpKeyword();
}

} // namespace

NavigationTarget contextHelp(const Page *page)
{
    std::optional<HelpLink> link;
    if (page) {
        const HelpLibrary library;
        link = library.findHeading(keywordAtFocus(*page));
        if (!link)
            link = library.findHeading(headingOf(page->location()));
    }
    const HelpLink target = link.value_or(HelpLink{u"README.md"_s});
    return {PageId::Help, {}, HelpPlace{target.file, target.anchor}};
}

} // namespace millrace::ui
