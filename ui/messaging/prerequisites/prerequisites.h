// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"

#include <QCoreApplication>

#include <functional>

class QComboBox;
class QWidget;

namespace millrace {
class ChannelService;
class ConfigurationService;
} // namespace millrace

namespace millrace::ui {

class ChannelList;
class ChannelMaker;
class FormDialog;

/// What the Broker and AS4 pages use of the rest of the workspace. It must outlive them.
struct MessagingWorkspace
{
    ConfigurationService &configuration;
    ChannelService &channelService;
    const ChannelList &channels;
    ChannelMaker &maker;
    QString folder; ///< The directory of the workspace.
};

/// Lets a form of these pages create the certificates and channels that it needs, while it stays
/// open. Each dialog shows its own errors. UI thread only.
class Prerequisites
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::Prerequisites)

public:
    /// Our own certificates have a private key.
    enum class Owner { Us, Anybody };

    /// Adds a choice among the workspace's certificates, in which `none` stands for no alias.
    static QComboBox *addCertificateChoice(FormDialog *form, const MessagingWorkspace &workspace,
                                           const QString &label, QString &alias, Owner owner,
                                           const QString &none);
    /// Adds links to such a choice, which import a certificate, and for Us also create and export
    /// one. `suggestion` returns the alias for a new one, and may be null.
    static void addCertificateLinks(FormDialog *form, const MessagingWorkspace &workspace,
                                    QWidget *field, QString &alias, Owner owner,
                                    const std::function<QString()> &suggestion = {});

    /// What the dialog for a new channel asks.
    struct NewChannel
    {
        QString name;
        QString folder = {};
    };
    /// Returns a dialog that says `purpose`, and the values that it keeps. It has a field for the
    /// name, which starts as `name`, made unique.
    static std::pair<FormDialog *, NewChannel *> beginChannel(const MessagingWorkspace &workspace,
                                                              const QString &title,
                                                              const QString &purpose,
                                                              const QString &name, QWidget *parent);
    /// Adds a field for the folder of `channel`, which starts as `folder`.
    static void addFolder(FormDialog *dialog, const QString &label, NewChannel &channel,
                          const QString &folder);
    /// Opens the dialog, which creates and deploys the `<channel>` element that `make` returns.
    static void finishChannel(FormDialog *dialog, const MessagingWorkspace &workspace,
                              const NewChannel &channel,
                              const std::function<Result<PropertyTree>()> &make,
                              const std::function<void(const ChannelId &)> &onStored);
};

} // namespace millrace::ui
