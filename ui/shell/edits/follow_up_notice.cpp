// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/follow_up_notice.h"

#include "engine/authoring/connector_types.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/widgets/message_bar.h"

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns an empty string for a setting that the form does not show.
QString changedSettingText(const ConnectorConfig &connector, const FollowUp &followUp)
{
    const ConnectorTypeInfo &type = *findConnectorType(authoring::connectorTypes(),
                                                       connector.transportName, connector.mode);
    const SettingChange &change = followUp.changes.front();
    const PropertySpec &spec = *std::ranges::find(type.properties, change.key, &PropertySpec::key);
    if (!isInUse(spec, type, connector.properties))
        return {};
    if (!followUp.description.isEmpty())
        return specText(followUp.description);

    QString value = QString::fromUtf8(change.text);
    if (const auto choice = std::ranges::find(spec.choices, change.text, &PropertyChoice::value);
        choice != spec.choices.end())
        value = specText(choice->label);
    else if (change.key.endsWith("/queueEnabled") && change.text == "false")
        value = FollowUpNotice::tr("Never"); // As QueueField shows it.
    else if (spec.kind == PropertyKind::Flag)
        value = change.text == "true" ? FollowUpNotice::tr("On") : FollowUpNotice::tr("Off");
    return u"%1: %2"_s.arg(specText(spec.label), value);
}

QString followUpText(const ChannelConfig &channel, const FollowUp &followUp)
{
    const QString value = QString::fromUtf8(followUp.changes.front().text);
    switch (followUp.kind) {
    case FollowUp::Kind::DataType:
        return FollowUpNotice::tr("Data type: %1").arg(dataTypeLabel(value));
    case FollowUp::Kind::Sample: return FollowUpNotice::tr("Inbound template");
    case FollowUp::Kind::AttachmentHandler:
        return FollowUpNotice::tr("Attachment handler: %1")
            .arg(value == u"None" ? FollowUpNotice::tr("None") : value);
    case FollowUp::Kind::Settings: break;
    }
    const ConnectorConfig &connector = *channel.connector(followUp.connector);
    const QString text = changedSettingText(connector, followUp);
    return connector.isSource() || text.isEmpty() ? text : u"%1 · %2"_s.arg(connector.name, text);
}

QString followUpLines(const ChannelConfig &channel, const std::vector<FollowUp> &followUps)
{
    QStringList lines;
    for (const FollowUp &followUp : followUps)
        lines << followUpText(channel, followUp);
    lines.removeAll(QString());
    return lines.join(u'\n');
}

// Returns what must stay as it is for a notice about `followUps` to be true.
QByteArrayList noticeBasis(const ChannelConfig &channel, const FollowUps &followUps)
{
    QByteArrayList basis{channel.attachmentHandler.type.toUtf8()};
    for (const std::vector<FollowUp> *list : {&followUps.made, &followUps.offered}) {
        for (const FollowUp &followUp : *list) {
            const ConnectorConfig *connector = channel.connector(followUp.connector);
            if (!connector)
                return {};
            basis << connector->transportName.toUtf8()
                  << connector->transformer.inbound.name.toUtf8()
                  << connector->transformer.outbound.name.toUtf8();
            for (const SettingChange &change : followUp.changes)
                basis << connector->properties.value(change.key);
        }
    }
    return basis;
}

} // namespace

void FollowUpNotice::watch(ChannelDocument &document, QWidget &window)
{
    auto *bar = new MessageBar(&window);
    bar->setObjectName(u"followUpNotice"_s);
    // Queued, because the document may be destroyed with the window, which dismissing would search.
    const auto remove = [bar] {
        bar->dismiss();
        bar->deleteLater();
    };
    QObject::connect(&document, &QObject::destroyed, bar, remove, Qt::QueuedConnection);

    struct Shown
    {
        FollowUps followUps;
        QByteArrayList basis;
        int undoIndex = 0;
    };
    const auto shown = std::make_shared<Shown>();
    // An offer stays while the user goes on typing, until it is outdated or its edit is undone.
    QObject::connect(document.undoStack(), &QUndoStack::indexChanged, bar,
                     [bar, shown, open = QPointer(&document)](int index) {
                         if (!bar->hasMessage())
                             return;
                         if (index < shown->undoIndex || shown->followUps.offered.empty() || !open
                             || noticeBasis(open->channel(), shown->followUps) != shown->basis)
                             bar->dismiss();
                     });

    const auto accept = [bar, shown, &document] {
        const std::vector<FollowUp> offered = shown->followUps.offered;
        bar->dismiss();
        const Result<void> done = document.edit(tr("Change related settings"),
                                                [&](PropertyTree &tree) {
                                                    for (const FollowUp &followUp : offered)
                                                        applyFollowUp(tree, followUp);
                                                });
        if (!done)
            bar->show(MessageBar::Kind::Error, tr("The settings were not changed."),
                      done.error().message);
    };

    const auto show = [bar, shown, accept, &document](FollowUps followUps) {
        // The sample follows each key that is typed, and does not affect messages.
        std::erase_if(followUps.made,
                      [](const FollowUp &each) { return each.kind == FollowUp::Kind::Sample; });
        const QString made = followUpLines(document.channel(), followUps.made);
        const QString offered = followUpLines(document.channel(), followUps.offered);
        if (made.isEmpty() && offered.isEmpty())
            return;
        *shown = {followUps, noticeBasis(document.channel(), followUps),
                  document.undoStack()->index()};
        if (offered.isEmpty())
            return bar->show(MessageBar::Kind::Good, tr("Also changed:"), made);
        const QString text = made.isEmpty()
            ? offered
            : u"%1\n\n%2\n%3"_s.arg(offered, tr("Also changed:"), made);
        bar->ask(tr("Change these settings too?"), text, {{tr("Change"), accept}});
    };
    QObject::connect(&document, &ChannelDocument::followedUp, bar, show);
}

} // namespace millrace::ui
