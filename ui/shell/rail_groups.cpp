// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/rail_groups.h"

#include "ui/shell/page_rail.h"
#include "ui/shell/pages.h"
#include "ui/workspace/settings/settings_page.h"

#include <algorithm>

namespace millrace::ui {

namespace {

std::vector<OutlineRow> messagingOutlineRows(PageId page)
{
    using enum AdminTabId;
    const auto row = [page](const QString &title, AdminTabId tab) {
        return OutlineRow{title, {page, {}, TabPlace{tab}}};
    };
    if (page == PageId::As4) {
        return {row(PageRail::tr("Transfers"), Transfers),
                row(PageRail::tr("Exchange profiles"), Profiles),
                row(PageRail::tr("Conformance policies"), Policies),
                row(PageRail::tr("Settings"), As4Settings)};
    }
    return {{PageRail::tr("Broker"), {}},
            row(PageRail::tr("Queues and topics"), Destinations),
            row(PageRail::tr("Dead messages"), DeadMessages),
            row(PageRail::tr("Clients"), Clients),
            row(PageRail::tr("Deliveries"), Deliveries),
            row(PageRail::tr("Users"), Users),
            row(PageRail::tr("Settings"), BrokerSettings),
            {PageRail::tr("Publisher"), {}},
            row(PageRail::tr("Document types"), DocumentTypes),
            row(PageRail::tr("Outbound store"), OutboundStore),
            row(PageRail::tr("Audit log"), AuditLog)};
}

} // namespace

const std::vector<RailGroup> &railGroups()
{
    using enum PageId;
    static const std::vector<RailGroup> groups{
        {[] { return PageRail::tr("Channels"); }, "channel", {Dashboard}},
        {[] { return PageRail::tr("Messages"); }, "search", {Messages}},
        {[] { return PageRail::tr("Code"); },
         "code",
         {CodeTemplates, GlobalScripts, LookupTables, Search, History, Files}},
        {[] { return PageRail::tr("Tests"); }, "flask", {Tests, TestPeer}},
        {[] { return PageRail::tr("Servers"); }, "plug", {Servers}},
        {[] { return PageRail::tr("Broker"); }, "stack", {Broker}},
        {[] { return PageRail::tr("AS4"); }, "globe", {As4}},
        {[] { return PageRail::tr("Monitor"); },
         "watch",
         {Queues, Connections, GlobalMaps, Threads, Timings, Alerts, Events}},
        {[] { return PageRail::tr("Settings"); },
         "settings",
         {Settings, Endpoints, ConfigurationMap, Certificates, Resources, Keys}},
    };
    return groups;
}

const RailGroup *railGroupOf(const NavigationTarget &location)
{
    PageId page = location.page;
    if (isChannelSection(location) || page == PageId::Start || page == PageId::Review)
        page = PageId::Dashboard;
    else if (page == PageId::Compare)
        page = PageId::Messages;
    const auto found = std::ranges::find_if(railGroups(), [page](const RailGroup &group) {
        return std::ranges::count(group.pages, page) > 0;
    });
    return found == railGroups().end() ? nullptr : &*found;
}

std::vector<OutlineRow> railOutlineRows(const NavigationTarget &location)
{
    if (location.page == PageId::Broker || location.page == PageId::As4)
        return messagingOutlineRows(location.page);
    const RailGroup *group = railGroupOf(location);
    if (!group || group->pages.size() == 1)
        return {};
    std::vector<OutlineRow> rows;
    for (const PageId page : group->pages) {
        rows.push_back({std::ranges::find(pageTypes(), page, &PageType::id)->title(), {page}});
        if (page != PageId::Settings)
            continue;
        for (const SettingsPage::Section &section : SettingsPage::sections())
            rows.push_back({section.title, {page, {}, ItemPlace{section.name}}, 1});
    }
    return rows;
}

} // namespace millrace::ui
