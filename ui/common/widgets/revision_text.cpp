// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/revision_text.h"

#include "engine/base/literals.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

constexpr qsizetype maxListedNames = 6;

struct RevisionTextTr
{
    Q_DECLARE_TR_FUNCTIONS(ChangeWords)
};

QString codeSentence(const QStringList &changed)
{
    const QString names = changed.first(std::min(changed.size(), maxListedNames)).join(u", "_s);
    return changed.size() > maxListedNames
        ? RevisionTextTr::tr("Code changed since deployment: %1 and %2 more.")
              .arg(names)
              .arg(changed.size() - maxListedNames)
        : RevisionTextTr::tr("Code changed since deployment: %1.").arg(names);
}

} // namespace

QString changeTag(const ChannelSnapshot &channel)
{
    if (!channel.isChangedSinceDeployed())
        return {};
    return !channel.isEditedSinceDeployed()
        ? RevisionTextTr::tr("code edited", "since the channel was deployed")
        : RevisionTextTr::tr("edited", "since the channel was deployed");
}

QString changeText(const ChannelSnapshot &channel)
{
    if (!channel.isChangedSinceDeployed())
        return {};
    QStringList sentences;
    if (channel.isEditedSinceDeployed())
        sentences << RevisionTextTr::tr("Saved revision %1 is not the deployed revision %2.")
                         .arg(channel.revision)
                         .arg(channel.deployedRevision);
    if (!channel.changedCode.isEmpty())
        sentences << codeSentence(channel.changedCode);
    sentences << RevisionTextTr::tr("Deploy (Ctrl+Alt+P) to use it.");
    return sentences.join(QLatin1Char(' '));
}

} // namespace millrace::ui
