// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/navigation_target.h"

#include "engine/base/literals.h"

#include <QStringList>
#include <QUrl>

#include <array>

namespace millrace::ui {

namespace {

// These names are saved, and are in the order of their enumerations.
constexpr std::array pageNames{"",
                               "start",
                               "help",
                               "dashboard",
                               "channel",
                               "steps",
                               "connectorText",
                               "messages",
                               "trace",
                               "compare",
                               "tests",
                               "review",
                               "testPeer",
                               "history",
                               "files",
                               "search",
                               "codeTemplates",
                               "globalScripts",
                               "lookupTables",
                               "scriptReference",
                               "broker",
                               "as4",
                               "servers",
                               "connections",
                               "queues",
                               "globalMaps",
                               "threads",
                               "timings",
                               "alerts",
                               "events",
                               "settings",
                               "endpoints",
                               "configurationMap",
                               "certificates",
                               "resources",
                               "keys"};
static_assert(pageNames.size() == size_t(PageId::Keys) + 1);
constexpr std::array partNames{"filter", "transformer", "response"};
constexpr std::array tabNames{"destinations", "dead",     "clients",    "deliveries", "users",
                              "settings",     "types",    "outbound",   "audit",      "transfers",
                              "profiles",     "policies", "as4Settings"};
static_assert(tabNames.size() == size_t(AdminTabId::As4Settings) + 1);

template<typename Enum, size_t count>
QString nameIn(const std::array<const char *, count> &names, Enum value)
{
    return QLatin1String(names[size_t(value)]);
}

template<typename Enum, size_t count>
std::optional<Enum> valueIn(const std::array<const char *, count> &names, const QString &name)
{
    for (size_t at = 0; at < count; ++at) {
        if (name == QLatin1String(names[at]))
            return Enum(at);
    }
    return std::nullopt;
}

QString unlessZero(qint64 number)
{
    return number == 0 ? QString() : QString::number(number);
}

// Converts a place to segments. readPlace() is the reverse.
struct PlaceWriter
{
    PageId page;

    QStringList operator()(std::monostate) const { return {}; }
    QStringList operator()(const PushPlace &) const { return {}; }
    QStringList operator()(const HistoryCheckPlace &) const { return {}; }
    QStringList operator()(const EndpointPlace &) const { return {}; }
    QStringList operator()(const ItemPlace &place) const
    {
        return page == PageId::Tests ? QStringList{u"saved"_s, place.id} : QStringList{place.id};
    }
    QStringList operator()(const TemplatePlace &place) const
    {
        return {u"template"_s, place.index ? QString::number(*place.index) : QString()};
    }
    QStringList operator()(const HelpPlace &place) const { return {place.file, place.anchor}; }
    QStringList operator()(const SummaryPlace &place) const { return {u"summary"_s, place.item}; }
    QStringList operator()(const ConnectorPlace &place) const
    {
        QStringList segments{place.connector ? QString::number(*place.connector) : QString(),
                             QString::fromUtf8(place.key), unlessZero(place.line)};
        if (page == PageId::Channel && place.connector == sourceMetaDataId)
            segments.first() = u"source"_s;
        else if (page == PageId::Channel)
            segments.prepend(u"destinations"_s);
        return segments;
    }
    QStringList operator()(const ScriptPlace &place) const
    {
        QStringList segments{place.script, unlessZero(place.line), unlessZero(place.column)};
        if (page == PageId::Channel)
            segments.prepend(u"scripts"_s);
        return segments;
    }
    QStringList operator()(const StepPlace &place) const
    {
        return {QString::number(place.connector), nameIn(partNames, place.part), place.step,
                unlessZero(place.line), QString::fromUtf8(place.field)};
    }
    QStringList operator()(const MessagesPlace &place) const
    {
        QStringList segments;
        if (place.filter)
            segments << u"filter"_s << *place.filter;
        if (place.scope)
            segments << u"scope"_s << *place.scope;
        if (place.message > 0 && page == PageId::Messages)
            segments << u"message"_s;
        return segments << unlessZero(place.message);
    }
    QStringList operator()(const ComparePlace &place) const
    {
        return {place.first.channel, QString::number(place.first.id), place.second.channel,
                QString::number(place.second.id)};
    }
    QStringList operator()(const HistoryPlace &place) const
    {
        return {QString::number(int(place.subject.kind)), place.subject.id,
                place.comparison == HistoryComparison::Editor ? u"editor"_s : QString()};
    }
    QStringList operator()(const TabPlace &place) const
    {
        return {nameIn(tabNames, place.tab), unlessZero(place.transfer)};
    }
};

ConnectorPlace readConnectorPlace(const QStringList &segments)
{
    const QString connector = segments.value(0);
    return {connector.isEmpty() ? std::nullopt : std::optional(connector.toInt()),
            segments.value(1).toUtf8(), segments.value(2).toInt()};
}

ScriptPlace readScriptPlace(const QStringList &segments)
{
    return {segments.value(0), segments.value(1).toInt(), segments.value(2).toInt()};
}

Place readChannelPlace(QStringList segments)
{
    const QString section = segments.takeFirst();
    if (section == u"summary")
        return SummaryPlace{segments.value(0)};
    if (section == u"source")
        return readConnectorPlace(QStringList(QString::number(sourceMetaDataId)) + segments);
    if (section == u"destinations")
        return readConnectorPlace(segments);
    return section == u"scripts" ? readScriptPlace(segments) : Place();
}

MessagesPlace readMessagesPlace(const QStringList &segments)
{
    MessagesPlace place;
    for (qsizetype at = 0; at < segments.size(); at += 2) {
        if (segments[at] == u"filter")
            place.filter = segments.value(at + 1);
        else if (segments[at] == u"scope")
            place.scope = segments.value(at + 1);
        else if (segments[at] == u"message")
            place.message = segments.value(at + 1).toLongLong();
    }
    return place;
}

Place readPlace(PageId page, const QStringList &segments)
{
    const QString first = segments.value(0);
    const QString second = segments.value(1);
    switch (first.isEmpty() ? PageId::None : page) {
    case PageId::Start:
        return TemplatePlace{second.isEmpty() ? std::nullopt : std::optional(second.toInt())};
    case PageId::Help: return HelpPlace{first, second};
    case PageId::Channel: return readChannelPlace(segments);
    case PageId::Steps:
        return StepPlace{first.toInt(),
                         valueIn<StepPart>(partNames, second).value_or(StepPart::Transformer),
                         segments.value(2), segments.value(3).toInt(), segments.value(4).toUtf8()};
    case PageId::ConnectorText: return readConnectorPlace(segments);
    case PageId::Messages: return readMessagesPlace(segments);
    case PageId::Trace: return MessagesPlace{.message = first.toLongLong()};
    case PageId::Compare:
        return ComparePlace{{first, second.toLongLong()},
                            {segments.value(2), segments.value(3).toLongLong()}};
    case PageId::Tests: return first == u"saved" ? ItemPlace{second} : Place();
    case PageId::History:
        return HistoryPlace{{HistorySubject::Kind(first.toInt()), second},
                            segments.value(2) == u"editor" ? HistoryComparison::Editor
                                                           : HistoryComparison::Previous};
    case PageId::CodeTemplates:
    case PageId::GlobalScripts: return readScriptPlace(segments);
    case PageId::Broker:
    case PageId::As4:
        if (const auto tab = valueIn<AdminTabId>(tabNames, first))
            return TabPlace{*tab, second.toLongLong()};
        return {};
    case PageId::Dashboard:
    case PageId::Servers:
    case PageId::Alerts:
    case PageId::Settings:
    case PageId::Keys: return ItemPlace{first};
    default: return {};
    }
}

} // namespace

QString pageName(PageId page)
{
    return nameIn(pageNames, page);
}

QString NavigationTarget::toString() const
{
    QStringList segments{pageName(page), subject};
    segments += std::visit(PlaceWriter{page}, place);
    while (segments.size() > 2 && segments.last().isEmpty())
        segments.removeLast();
    for (QString &segment : segments)
        segment = QString::fromLatin1(QUrl::toPercentEncoding(segment));
    return segments.join(u'/');
}

NavigationTarget NavigationTarget::fromString(const QString &text)
{
    QStringList segments = text.split(u'/');
    for (QString &segment : segments)
        segment = QUrl::fromPercentEncoding(segment.toLatin1());
    const PageId page = valueIn<PageId>(pageNames, segments.first()).value_or(PageId::None);
    if (page == PageId::None)
        return {};
    return {page, segments.value(1), readPlace(page, segments.mid(2))};
}

} // namespace millrace::ui
