// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

#include <QCoreApplication>

namespace millrace::ui {

/// Opens the dialogs of the Broker page. None blocks; each shows its own errors and refreshes the
/// page when it has succeeded. `context` must outlive `parent`. UI thread only.
class BrokerDialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::BrokerDialogs)

public:
    /// Edits `existing`, or creates a destination if that is null.
    static void editDestination(const BrokerContext &context,
                                const broker::DestinationStatus *existing, QWidget *parent);
    static void sendMessage(const BrokerContext &context, const broker::DestinationName &name,
                            QWidget *parent);
    static void editSettings(const BrokerContext &context, const broker::Settings &current,
                             QWidget *parent);
    /// Adds a user, changes a password, or removes one of `users`.
    static void editUsers(const BrokerContext &context, const QStringList &users, QWidget *parent);

    /// Edits the type called `name` among `types`, or creates one if `name` is empty.
    static void editDocumentType(const BrokerContext &context,
                                 const std::vector<publisher::DocumentType> &types,
                                 const QString &name, QWidget *parent);
    /// Edits `existing`, or creates a connection if that is null.
    static void editConnection(const BrokerContext &context, const publisher::Connection *existing,
                               QWidget *parent);
    /// Publishes a document. `type` is preselected unless it is empty.
    static void publish(const BrokerContext &context, const QString &type, QWidget *parent);

    /// Returns the labels of publisher::Format, in its order.
    static QStringList formatLabels();
    /// Returns the labels of publisher::StorageType, in its order.
    static QStringList storageLabels();
    /// Shows in the message bar where a document went.
    static void showReceipt(const BrokerContext &context, const publisher::Receipt &receipt);

private:
    static void publishAs(const BrokerContext &context, const QStringList &types,
                          const QString &type, QWidget *parent);
};

} // namespace millrace::ui
