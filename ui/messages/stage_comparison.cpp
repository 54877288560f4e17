// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/stage_comparison.h"

#include "engine/authoring/sent_content.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <map>
#include <set>

namespace millrace::ui {

namespace {

QByteArray comparedBytes(const Content &content, ContentType type)
{
    return type == ContentType::Sent ? authoring::sentPayload(content.data) : content.data;
}

void hideValues(authoring::ContentDifference &difference, const PatientMask &mask)
{
    const bool isMove = difference.field.endsWith(u"(order)"); // It has names instead of values.
    const auto hidden = [&](const QString &text) {
        return mask.withoutKnown(isMove ? text : maskedField(difference.field, text));
    };
    difference = {mask.withoutKnown(difference.field), hidden(difference.before),
                  hidden(difference.after)};
}

std::vector<std::vector<size_t>> foldedRows(const std::vector<authoring::ContentDifference> &all)
{
    std::map<QStringList, std::vector<size_t>> alike;
    for (size_t at = 0; at < all.size(); ++at)
        alike[{withoutPositions(all[at].field), all[at].before, all[at].after}].push_back(at);

    std::vector<std::vector<size_t>> rows;
    for (const auto &[change, group] : alike) {
        if (group.size() >= 3) {
            rows.push_back(group);
            continue;
        }
        for (const size_t at : group)
            rows.push_back({at});
    }
    std::ranges::sort(rows);
    return rows;
}

StageComparison compareStage(const std::array<ComparedMessage, 2> &messages, StageKey stage)
{
    const StageContent first = stageContent(messages[0].message, messages[0].channel, stage);
    const StageContent second = stageContent(messages[1].message, messages[1].channel, stage);
    StageComparison result{stage, {first.content.has_value(), second.content.has_value()}, {}};
    if (!first.content || !second.content)
        return result;
    TextFormat format;
    format.dataType = {first.content->dataType, {}};
    if (first.dataType && first.dataType->name == format.dataType.name)
        format.dataType = *first.dataType;
    if (stage.type == ContentType::Encoded || stage.type == ContentType::ProcessedResponse)
        format.direction = ContentDirection::Outbound;

    // Undecodable text would be compared by lines, which the panes do not name. Reading both sides
    // as Latin-1 keeps different bytes different.
    std::array bytes{comparedBytes(*first.content, stage.type),
                     comparedBytes(*second.content, stage.type)};
    if (!std::ranges::all_of(bytes, &QByteArray::isValidUtf8)) {
        for (QByteArray &side : bytes)
            side = QString::fromLatin1(side).toUtf8();
    }
    result.differences = authoring::compareContents(bytes[0], bytes[1], format);
    result.rows = foldedRows(result.differences); // Masked values could be equal by chance.
    for (authoring::ContentDifference &difference : result.differences) {
        for (const ComparedMessage &side : messages) {
            if (side.mask)
                hideValues(difference, *side.mask);
        }
    }
    return result;
}

} // namespace

QString withoutPositions(QString field)
{
    static const QRegularExpression position(uR"(\[\d+\])"_s);
    return field.remove(position);
}

std::vector<StageComparison> compareStages(const std::array<ComparedMessage, 2> &messages)
{
    std::set<MetaDataId> connectors;
    for (const ComparedMessage &side : messages) {
        for (const ConnectorMessage &connector : side.message.connectorMessages)
            connectors.insert(connector.metaDataId);
    }
    std::vector<StageComparison> stages;
    for (const MetaDataId connector : connectors) {
        for (const ContentType type : stagesOf(connector)) {
            const StageKey stage{connector, type};
            if (storedAs(stage) != stage)
                continue;
            StageComparison compared = compareStage(messages, stage);
            if (compared.hasContent[0] || compared.hasContent[1])
                stages.push_back(std::move(compared));
        }
    }
    return stages;
}

} // namespace millrace::ui
