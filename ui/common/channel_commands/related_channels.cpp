// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/related_channels.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"

#include <QApplication>
#include <QMessageBox>
#include <QPushButton>

namespace millrace::ui {

namespace {

class RelatedChannelsQuestion : public QMessageBox
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::RelatedChannelsQuestion)

public:
    RelatedChannelsQuestion(ChannelAction action, const std::vector<ChannelSnapshot> &related,
                            QObject *context, const WithRelatedChannels &proceed)
        : QMessageBox(Warning, u"Millrace"_s, {}, NoButton, QApplication::activeWindow())
    {
        setObjectName(u"relatedChannels"_s);
        setTextFormat(Qt::PlainText);
        const bool starts = action == ChannelAction::Deploy || action == ChannelAction::Start;
        setText(starts ? tr("The selection depends on channels that are not started.")
                       : tr("Other channels depend on the selection."));
        setInformativeText(namesOf(related) + u"\n\n"_s
                           + (starts ? tr("Messages that are sent to them may fail.")
                                     : tr("Their messages may fail if they keep running.")));

        QPushButton *include = addButton(includeText(action), AcceptRole);
        include->setObjectName(u"includeRelated"_s);
        connect(include, &QPushButton::clicked, context, [proceed, related] { proceed(related); });
        QPushButton *skip = addButton(tr("Only the selection"), AcceptRole);
        skip->setObjectName(u"skipRelated"_s);
        connect(skip, &QPushButton::clicked, context, [proceed] { proceed({}); });
        QPushButton *cancel = addButton(Cancel);
        cancel->setObjectName(u"cancelRelated"_s);
        setDefaultButton(cancel);
    }

private:
    static QString includeText(ChannelAction action)
    {
        switch (action) {
        case ChannelAction::Deploy:
        case ChannelAction::Start: return tr("Start them too");
        case ChannelAction::Undeploy: return tr("Undeploy them too");
        case ChannelAction::Pause: return tr("Pause them too");
        case ChannelAction::Stop:
        case ChannelAction::Halt: break;
        }
        return tr("Stop them too");
    }

    static QString namesOf(const std::vector<ChannelSnapshot> &channels)
    {
        QStringList names;
        for (const ChannelSnapshot &channel : channels)
            names << (channel.enabled ? channel.name : tr("%1 (disabled)").arg(channel.name));
        constexpr qsizetype maxListed = 30; // More could push the buttons off the screen.
        const QString listed = names.mid(0, maxListed).join(u", "_s);
        if (names.size() <= maxListed)
            return listed;
        return tr("%1, and %2 more").arg(listed, QString::number(names.size() - maxListed));
    }
};

} // namespace

void whenRelatedChosen(DeploymentService &deployment, ChannelAction action,
                       const std::vector<ChannelId> &ids, QObject *context,
                       const WithRelatedChannels &proceed)
{
    whenReady(context, deployment.relatedChannels(action, ids),
              [=](const Result<std::vector<ChannelSnapshot>> &related) {
                  // The command itself reports an engine that cannot be reached.
                  if (!related || related->empty())
                      return proceed({});

                  auto *question = new RelatedChannelsQuestion(action, *related, context, proceed);
                  question->setAttribute(Qt::WA_DeleteOnClose);
                  question->setModal(true);
                  QObject::connect(context, &QObject::destroyed, question, &QObject::deleteLater);
                  question->show();
              });
}

} // namespace millrace::ui
