// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/destination_clipboard.h"

#include "engine/authoring/channel_parts.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "ui/common/document/channel_edits.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

struct DestinationClipboard
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DestinationClipboard)
};

const QString destinationsMimeType = u"application/x-millrace-destinations"_s;
const QString originMimeType = u"application/x-millrace-origin"_s; // The ID of their channel.

std::vector<PropertyTree> clipboardElements(const QMimeData *data)
{
    if (!data)
        return {};

    const bool isList = data->hasFormat(destinationsMimeType);
    const Result<PropertyTree> root = authoring::readElement(
        isList ? data->data(destinationsMimeType) : data->text().toUtf8());
    if (!root)
        return {};
    return isList ? root->children : std::vector{*root};
}

// As in responseMap.get('d1') or ${d1.message}.
bool namesDestinationByNumber(const PropertyTree &element)
{
    static const QRegularExpression key(uR"((['"]|\$!?\{?)d\d+\b)"_s);
    return QString::fromUtf8(element.text).contains(key)
        || std::ranges::any_of(element.children, namesDestinationByNumber);
}

} // namespace

std::unique_ptr<QMimeData> destinationsMimeData(PropertyTree document,
                                                const std::vector<MetaDataId> &ids)
{
    PropertyTree list;
    list.name = "list";
    QStringList names;
    for (const MetaDataId id : ids) {
        list.children.push_back(*connectorElement(document, id));
        list.children.back().name = "connector";
        list.children.back().set("mode", "DESTINATION");
        names << list.children.back().string("name");
    }

    auto data = std::make_unique<QMimeData>();
    data->setData(destinationsMimeType, writeProperties(list));
    data->setData(originMimeType, document.trimmed("id").toUtf8());
    data->setText(names.join(u'\n'));
    return data;
}

Result<PastedDestinations> withPastedDestinations(const ChannelConfig &channel,
                                                  const QMimeData *data)
{
    const std::vector<PropertyTree> elements = clipboardElements(data);
    const auto isDestination = [](const PropertyTree &element) {
        return element.name == "connector" && element.trimmed("mode") != u"SOURCE";
    };
    if (elements.empty() || !std::ranges::all_of(elements, isDestination))
        return Error{ErrorCode::Invalid,
                     DestinationClipboard::tr("The clipboard has no destination.")};

    PastedDestinations pasted{channel};
    for (const PropertyTree &element : elements) {
        ASSIGN_OR_RETURN(
            const authoring::PartImport added,
            authoring::importChannelPart(pasted.channel, writeProperties(element), {}));
        ASSIGN_OR_RETURN(pasted.channel, authoring::readChannel(added.document));
        pasted.ids.push_back(added.connector);
        pasted.notes << added.notes;

        // Scripts elsewhere may find a destination by its name, or by its number before a cut.
        const QString name = pasted.channel.destinations.back().name;
        const auto formerId = MetaDataId(element.number("metaDataId", 0));
        const bool wasCut = data->data(originMimeType) == channel.id.toUtf8()
            && !channel.connector(formerId);
        const QString changed = DestinationClipboard::tr(
            "%1 was pasted as %2. Scripts and settings that refer to it were not changed.");
        if (name != element.trimmed("name"))
            pasted.notes << changed.arg(element.trimmed("name"), name);
        if (wasCut)
            pasted.notes << changed.arg(u"D%1"_s.arg(formerId), u"D%1"_s.arg(added.connector));
        if (namesDestinationByNumber(element)) {
            pasted.notes << DestinationClipboard::tr(
                                "D%1 seems to use a response by its number, such as d1. Check that "
                                "the number is still right.")
                                .arg(added.connector);
        }
    }
    return pasted;
}

} // namespace millrace::ui
