// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/context_help.h"

#include "engine/base/literals.h"
#include "ui/core/page.h"
#include "ui/help/help_library.h"

namespace millrace::ui {

namespace {

// The heading that describes a page, or a tab as "page/tab". The first match counts.
constexpr std::pair<const char *, const char *> pageHeadings[] = {
    {"start", "User guide"},
    {"dashboard", "Dashboard"},
    {"messages", "Message Browser"},
    {"compare", "Comparing messages"},
    {"channel/scripts", "Scripting"},
    {"channel/summary", "Summary"},
    {"files", "Files for git"},
    {"tests", "Saved tests"},
    {"channel", "Channel editor"},
    {"steps", "Scripting"},
    {"connectorText", "Preview and debugger"},
    {"scriptReference", "Writing scripts"},
    {"codeTemplates", "Code templates and global scripts"},
    {"globalScripts", "Code templates and global scripts"},
    {"configurationMap", "Configuration map"},
    {"certificates", "The certificate store"},
    {"resources", "Resources"},
    {"settings", "Workspace settings"},
    {"keys", "User interface"},
};

QString headingOf(const NavigationTarget &location)
{
    const QString tab = location.page + u'/' + location.subpath.value(0);
    for (const auto &[place, heading] : pageHeadings) {
        if (QLatin1String(place) == tab || QLatin1String(place) == location.page)
            return QLatin1String(heading);
    }
    return location.page;
}

} // namespace

NavigationTarget contextHelp(const Page *page)
{
    std::optional<HelpLink> link;
    if (page) {
        const HelpLibrary library;
        link = library.findHeading(page->helpKeyword());
        if (!link)
            link = library.findHeading(headingOf(page->location()));
    }
    const HelpLink target = link.value_or(HelpLink{u"README.md"_s});
    return {u"help"_s, {}, {target.file, target.anchor}};
}

} // namespace millrace::ui
