// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/tabbed_page/quantity.h"
#include "ui/messaging/broker/broker_tab.h"

#include <QCoreApplication>

namespace millrace::ui {

/// Opens the dialogs of the Broker page. None blocks; each shows its own errors and refreshes the
/// page when it has succeeded. `context` must outlive `parent`. UI thread only.
class BrokerDialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::BrokerDialogs)

public:
    /// Gets the key of the row for what was saved. May be null.
    using OnSaved = std::function<void(const QString &key)>;

    /// Edits `existing`, or creates a destination if that is null.
    static void editDestination(const BrokerContext &context,
                                const broker::DestinationStatus *existing, QWidget *parent,
                                const OnSaved &onSaved = {});
    static void sendMessage(const BrokerContext &context, const broker::DestinationName &name,
                            QWidget *parent);

    /// Edits the type called `name` among `types`, or creates one if `name` is empty.
    static void editDocumentType(const BrokerContext &context,
                                 const std::vector<publisher::DocumentType> &types,
                                 const QString &name, QWidget *parent, const OnSaved &onSaved = {});
    /// Edits `existing`, or creates a connection if that is null.
    static void editConnection(const BrokerContext &context, const publisher::Connection *existing,
                               QWidget *parent, const OnSaved &onSaved = {});
    /// Publishes a document. `type` is preselected unless it is empty.
    static void publish(const BrokerContext &context, const QString &type, QWidget *parent);

    /// Adds a field for a limit that is broker::unlimited while the field is empty.
    static QWidget *addLimit(FormDialog *dialog, const QString &label, qint64 &value, Unit unit);
    /// Returns the labels of publisher::Format, in its order.
    static QStringList formatLabels();
    /// Returns the labels of publisher::StorageType, in its order.
    static QStringList storageLabels();
    /// Shows in the message bar where a document for `connection` went, and why if it has to wait.
    static void showReceipt(const BrokerContext &context, const publisher::Receipt &receipt,
                            const QString &connection);

private:
    static void publishAs(const BrokerContext &context,
                          const std::vector<publisher::DocumentType> &types, const QString &type,
                          QWidget *parent);
};

} // namespace millrace::ui
