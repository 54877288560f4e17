// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/site_report.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/site/await_result.h"
#include "engine/authoring/site/connector_address.h"
#include "engine/authoring/site/map_layout.h"
#include "engine/authoring/site/map_svg.h"
#include "engine/authoring/site/step_lines.h"
#include "engine/model/workspace/shown_path.h"

#include <QDate>

namespace millrace::site {

namespace {

// The policy would stop a script or a request even if some text were not escaped.
const QString reportHead = uR"(<meta charset=utf-8>
<meta http-equiv=Content-Security-Policy content="default-src 'none'; style-src 'unsafe-inline'">
<meta name=viewport content="width=device-width">
<style>
body { font: 14px/1.45 Inter, system-ui, sans-serif; color: #1d2228; background: #fff;
       max-width: 1400px; margin: 24px auto; padding: 0 24px }
h2 { margin: 2em 0 .4em; border-bottom: 1px solid #8b949e } h3 { margin: 1em 0 .2em; font-size: 1em }
h2, h3 { break-after: avoid; overflow-wrap: anywhere } section, tr, svg, li { break-inside: avoid }
table { border-collapse: collapse; width: 100% } a { color: #0b6482 } p, ul { margin: .4em 0 }
th, td { text-align: left; vertical-align: top; padding: 3px 16px 3px 0; white-space: pre-wrap;
         border-bottom: 1px solid #d8dce1 }
td, li { overflow-wrap: anywhere } .connectors { table-layout: fixed }
.connectors th:nth-child(3) { width: 30% } .connectors th:nth-child(4) { width: 10% }
li { white-space: pre-wrap } .note { color: #57606a } .bad { color: #b3261e }
svg { display: block; max-width: 100%; font-size: 13px }
path { fill: none; stroke: #57606a } polygon, .detail { fill: #57606a }
rect { fill: #eff1f3; stroke: #c5cbd1 } .channel rect { fill: #fff; stroke: #6e7781 }
.unknown rect { stroke: #6e7781; stroke-dasharray: 4 3 } .channel text:not(.detail) { font-weight: 600 }
@page { size: landscape; margin: 12mm }
@media print { body { margin: 0; padding: 0; font-size: 10pt; max-width: none }
               svg { max-height: 165mm } }
</style>
)"_s;

// All text enters the document through this function.
QString element(const QString &tag, const QString &text)
{
    return u"<%1>%2</%3>"_s.arg(tag, text.toHtmlEscaped(), tag.section(u' ', 0, 0));
}

QString cells(const QString &tag, const QStringList &texts)
{
    QString html;
    for (const QString &text : texts)
        html += element(tag, text);
    return html;
}

QString connectorTitle(const ConnectorConfig &connector)
{
    return connector.isSource() ? u"Source"_s
                                : u"D%1 %2"_s.arg(connector.metaDataId).arg(connector.name);
}

const PropertyTree &elementOf(const ConnectorConfig &connector, const ChannelConfig &channel)
{
    if (connector.isSource())
        return *channel.document.child("sourceConnector");
    const auto index = size_t(&connector - channel.destinations.data());
    return channel.document.child("destinationConnectors")->children.at(index);
}

QString queueText(const ConnectorConfig &connector)
{
    if (connector.isSource())
        return SourceSettings::from(connector.properties).respondAfterProcessing ? u"Off"_s
                                                                                 : u"On"_s;
    const auto queue = DestinationSettings::from(connector.properties);
    const QString interval = u"every %1 s"_s.arg(queue.retryIntervalMillis / 1000.0);
    if (!queue.queueEnabled) {
        return queue.retryCount > 0
            ? u"Never; retries: %1, %2"_s.arg(queue.retryCount).arg(interval)
            : u"Never"_s;
    }
    QString text = (queue.sendFirst ? u"On failure; retries "_s : u"Always; retries "_s) + interval;
    if (queue.rotate)
        text += u"; rotates"_s;
    if (queue.threadCount > 1)
        text += u"; %1 threads"_s.arg(queue.threadCount);
    return text;
}

QString daysText(int days)
{
    return days == 1 ? u"1 day"_s : u"%1 days"_s.arg(days);
}

QString storageText(const ChannelConfig &channel)
{
    static const QMap<StorageMode, QString> modes{
        {StorageMode::Development, u"Development stores the content of every stage."_s},
        {StorageMode::Production, u"Production stores raw, encoded, sent and response content."_s},
        {StorageMode::Raw, u"Raw stores the raw content."_s},
        {StorageMode::Metadata, u"Metadata stores statuses, errors and custom metadata."_s},
        {StorageMode::Disabled, u"Disabled stores no messages."_s}};
    QStringList sentences{u"Storage mode "_s + modes[channel.storageMode]};
    if (channel.storageMode == StorageMode::Disabled)
        return sentences.first();
    if (channel.encryption.content)
        sentences << u"Content is encrypted."_s;
    if (channel.removeContentOnCompletion) {
        sentences << (channel.removeOnlyFilteredOnCompletion
                          ? u"Filtered content is removed on completion."_s
                          : u"Content is removed on completion, unless the message has failed."_s);
    }
    if (channel.storeAttachments) {
        sentences << (channel.removeAttachmentsOnCompletion
                          ? u"Attachments are removed on completion."_s
                          : u"Attachments are stored."_s);
    }
    return sentences.join(u' ');
}

QString retentionText(const ChannelConfig &channel, const PrunerSettings &pruner)
{
    if (channel.storageMode == StorageMode::Disabled)
        return u"Any messages from an earlier mode are kept indefinitely."_s;
    const PruningSettings &pruning = channel.pruning;
    QStringList periods;
    if (pruning.contentDays >= 0 && channel.storageMode != StorageMode::Metadata)
        periods << u"content after "_s + daysText(*pruning.contentDays);
    if (pruning.metadataDays >= 0)
        periods << u"whole messages after "_s + daysText(*pruning.metadataDays);
    if (periods.isEmpty())
        return u"Messages are kept indefinitely."_s;

    QString text = u"The Data Pruner removes %1, except for those that are %2."_s.arg(
        periods.join(u" and "_s),
        pruning.pruneErrored ? u"unfinished or queued"_s
                             : u"unfinished, queued or have an error"_s);
    if (pruning.archive && pruner.archives)
        text += u" It archives them first."_s;
    return pruner.enabled ? text : text + u" Here, its schedule is off."_s;
}

// These are warnings, because a change outside the channel can remove them before it starts.
bool mayPreventStart(const ChannelProblem &problem)
{
    return problem.is("shared-port"_code) || problem.is("invalid-variable-value"_code)
        || problem.is("missing-certificate"_code)
        || (problem.is("missing-configuration-key"_code)
            && problem.location.part == ProblemPart::Properties);
}

// A problem's own text and place can quote a script or any setting, so this has fixed words.
QString obstacleText(const ChannelProblem &problem, const ChannelConfig &channel)
{
    static const QStringList parts = u"Summary,Storage,Data types,Attachments,Dependencies,"
                                     "Settings,Filter,Transformer,Response transformer,Scripts,"
                                     "Code template,Global scripts,Linked folder"_s.split(u',');
    const ProblemLocation &at = problem.location;
    QStringList place{parts.value(int(at.part))};
    if (const ConnectorConfig *connector = at.connector ? channel.connector(*at.connector)
                                                        : nullptr) {
        place.prepend(connectorTitle(*connector));
        if (const ConnectorTypeInfo *type = findConnectorType(
                authoring::connectorTypes(), connector->transportName, connector->mode)) {
            const auto spec = std::ranges::find(type->properties, at.item.toUtf8(),
                                                &PropertySpec::key);
            if (spec != type->properties.end() && !spec->label.isEmpty())
                place.last() = spec->label;
        }
    }
    if (at.line > 0)
        place << u"line %1"_s.arg(at.line);
    return u"%1: %2 [%3]"_s.arg(place.join(u", "_s),
                                QString::fromUtf8(problem.diagnostic.type().meaning).remove(u'`'),
                                QString::fromUtf8(problem.diagnostic.code));
}

class ReportWriter
{
public:
    ReportWriter(const Site &site, const PrunerSettings &pruner, RuleValues values)
        : m_site(site), m_pruner(pruner), m_values(values)
    {}

    void addChannel(size_t index, const std::vector<ChannelProblem> &problems)
    {
        const ChannelConfig &channel = m_site.channels[index];
        QStringList obstacles;
        for (const ChannelProblem &problem : problems) {
            if (problem.isError() || mayPreventStart(problem))
                obstacles << obstacleText(problem, channel);
        }
        obstacles.removeDuplicates();

        QString verdict = obstacles.isEmpty() ? u"Yes"_s : u"May not start"_s;
        if (firstError(problems))
            verdict = u"No"_s;
        if (!channel.enabled)
            verdict = obstacles.isEmpty() ? u"Once it is enabled"_s : verdict + u"; disabled"_s;
        m_obstructed += obstacles.isEmpty() ? 0 : 1;

        m_overview += u"<tr><td>%1</td>%2%3</tr>\n"_s.arg(
            element(u"a href=\"#c%1\""_s.arg(index), channel.name),
            cells(u"td"_s, {channel.source.transportName, addressText(channel.source)}),
            element(obstacles.isEmpty() ? u"td"_s : u"td class=bad"_s, verdict));
        m_sections += u"<section>"_s + element(u"h2 id=c%1"_s.arg(index), channel.name)
            + element(u"p class=note"_s,
                      u"ID %1%2"_s.arg(channel.id, channel.enabled ? u""_s : u", disabled"_s));
        if (!obstacles.isEmpty())
            m_sections += u"<ul class=bad>"_s + cells(u"li"_s, obstacles) + u"</ul>\n"_s;
        m_sections += element(u"p"_s,
                              storageText(channel) + u' ' + retentionText(channel, m_pruner));
        addConnectors(channel);
    }

    QString html(const ReportRequest &request, const QString &map) const
    {
        QString summary = u"Channels: %1. With an obstacle to running here: %2."_s
                              .arg(m_site.channels.size())
                              .arg(m_obstructed);
        if (request.unreadableItems > 0)
            summary += u" Files or items that could not be read, and are missing: %1."_s.arg(
                request.unreadableItems);
        if (m_obstructed > 0 || request.unreadableItems > 0)
            summary += u" For details, run \"millrace validate\"."_s;
        const QString note =
            u"The saved configuration on %1. Scripts, templates, samples, configuration values, "
            "the credentials and queries of URLs, and warnings that are turned off are omitted. %2"_s
                .arg(QDate::currentDate().toString(Qt::ISODate),
                     m_values == RuleValues::Included
                         ? u"The values in rules and rows are included, and may be confidential."_s
                         : u"So are the values in rules and rows."_s);

        const QString title = u"Site report: "_s + request.subject;
        return u"<!DOCTYPE html>\n<html lang=en>\n"_s + QLatin1String(reportMarker) + reportHead
            + element(u"title"_s, title) + element(u"h1"_s, title) + element(u"p"_s, summary)
            + element(u"p class=note"_s, note) + u"\n<div class=map>\n"_s + map
            + u"</div>\n<h2>Overview</h2>\n<table><thead><tr>"_s
            + cells(u"th"_s, {u"Channel"_s, u"Source"_s, u"Address"_s, u"Deploys here"_s})
            + u"</tr></thead>\n"_s + m_overview + u"</table>\n"_s + m_sections + u"</html>\n"_s;
    }

private:
    ConnectorAddress address(const ConnectorConfig &connector) const
    {
        return addressOf(connector, m_site.configuration, ConfigurationValues::Omitted);
    }

    QString addressText(const ConnectorConfig &connector) const
    {
        if (connector.transportName == u"Channel Writer") {
            const QString id = connector.properties.trimmed("channelId");
            const auto target = std::ranges::find(m_site.channels, id, &ChannelConfig::id);
            if (target != m_site.channels.end())
                return target->name;
            const bool isMissing = !id.isEmpty() && id != u"none" && !id.contains(u'$');
            return isMissing ? id + u" (not in this workspace)"_s : id;
        }
        const ConnectorAddress found = address(connector);
        if (found.kind == ConnectorAddress::Kind::Unknown)
            return u"Unknown"_s;
        const QString place = shownPath(found.place, m_site.folder);
        return QString(found.protocol + u' ' + place + found.path).trimmed();
    }

    void addConnectors(const ChannelConfig &channel)
    {
        static const QStringList encryptions{{}, u"No"_s, u"Yes"_s, u"SSH"_s, u"Set elsewhere"_s};
        std::vector<const ConnectorConfig *> connectors{&channel.source};
        for (const ConnectorConfig &destination : channel.destinations)
            connectors.push_back(&destination);

        m_sections += u"\n<table class=connectors><thead><tr>"_s
            + cells(u"th"_s, {u"Connector"_s, u"Type"_s, u"Address"_s, u"TLS"_s, u"Queue"_s})
            + u"</tr></thead>\n"_s;
        for (const ConnectorConfig *connector : connectors) {
            const bool isOn = connector->isSource() || connector->enabled;
            const QString type = u"%1\n%2 → %3"_s.arg(connector->transportName,
                                                      connector->transformer.inbound.name,
                                                      connector->transformer.outbound.name);
            m_sections += u"<tr>"_s
                + cells(isOn ? u"td"_s : u"td class=note"_s,
                        {connectorTitle(*connector) + (isOn ? u""_s : u" (disabled)"_s), type,
                         addressText(*connector), encryptions[int(address(*connector).encryption)],
                         queueText(*connector)})
                + u"</tr>\n"_s;
        }
        m_sections += u"</table></section>\n"_s;

        for (const ConnectorConfig *connector : connectors) {
            const QString title = connectorTitle(*connector);
            const PropertyTree &settings = elementOf(*connector, channel);
            addSteps(title + u": accepts a message if"_s,
                     ruleLines(connector->filter.rules, m_values));
            addSteps(title + u": transformer"_s, rowLines(settings, "transformer", m_values));
            addSteps(title + u": response transformer"_s,
                     rowLines(settings, "responseTransformer", m_values));
        }
    }

    void addSteps(const QString &title, const std::vector<StepLine> &lines)
    {
        if (lines.empty())
            return;
        m_sections += element(u"h3"_s, title) + u"<ul>\n"_s;
        for (const StepLine &line : lines) {
            m_sections += element(u"li style=\"margin-left:%1em\""_s.arg(2 * line.depth), line.text)
                + u'\n';
        }
        m_sections += u"</ul>\n"_s;
    }

    const Site &m_site;
    const PrunerSettings m_pruner;
    const RuleValues m_values;
    QString m_overview;
    QString m_sections;
    int m_obstructed = 0;
};

} // namespace

Result<SiteReport> makeReport(const EngineServices &services, const ReportRequest &request,
                              const std::stop_token &stop)
{
    const Error canceled{ErrorCode::Stopped, u"The report was canceled"_s};
    const Site site = readSite(services, stop);
    const auto pruner = awaitResult(services.messages.prunerSettings(), stop);
    if (!pruner)
        return canceled;
    RETURN_IF_ERROR(*pruner);

    ReportWriter writer(site, **pruner, request.values);
    for (size_t at = 0; at < site.channels.size(); ++at) {
        const auto problems = awaitResult(services.channels.checkChannel(site.channels[at]), stop);
        if (!problems)
            return canceled;
        for (const ChannelProblem &problem : *problems) {
            if (problem.is("check-failed"_code))
                return Error{ErrorCode::Io, problem.text()};
        }
        writer.addChannel(at, *problems);
    }

    const Result<SiteMap> map = layOut(mapOf(site, MapUse::Report), MapUse::Report, stop);
    if (stop.stop_requested())
        return canceled;
    const QString problem = map ? QString() : map.error().message;
    const QString picture = map
        ? mapAsSvg(*map)
        : element(u"p class=bad"_s, u"There is no map, because %1."_s.arg(problem));
    return SiteReport{writer.html(request, picture).toUtf8(), problem};
}

} // namespace millrace::site
