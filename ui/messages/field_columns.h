// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/base/latest_request.h"

#include <QTimer>

#include <map>

namespace millrace::ui {

class MessageListModel;

/// Decides which fields a list of messages shows as columns, and has the engine read their values
/// for the rows that are painted. A value that cannot be read is shown as "?". UI thread only.
class FieldColumns : public QObject
{
    Q_OBJECT

public:
    /// The user's choices are kept in QSettings under `settingsKey`. The references must outlive
    /// this object.
    FieldColumns(MessageService &service, MessageListModel &model, QString settingsKey,
                 QObject *parent);

    /// Sets the result of automaticFields() and of searchedPatients() for a new search.
    void setAutomatic(const QStringList &fields, const QStringList &patients);
    void add(const QString &field);
    /// A searched field returns with the next search for it. Others stay away.
    void remove(const QString &field);
    /// Forgets the user's choices.
    void reset();
    /// Reads the first rows, once there are any, and emits patientFound() if one names a patient.
    /// The data types XML and JSON do not say whether a channel gets CDA or FHIR. FHIR in JSON also
    /// gets a column for the type of the resource.
    void lookForPatient();
    /// Adds the columns that lookForPatient() has found, unless the user has hidden them.
    void showPatient();

Q_SIGNALS:
    void patientFound();

private:
    void apply();
    void save();
    void readWanted();

    MessageService &m_service;
    MessageListModel &m_model;
    const QString m_settingsKey;
    QStringList m_automatic;
    QStringList m_patients;
    QStringList m_chosen;
    bool m_hidesPatient = false;
    bool m_hidesResourceType = false;
    bool m_hasFoundFhir = false;
    bool m_hasLookedForPatient = false;
    bool m_hasFoundPatient = false;
    std::map<ChannelId, std::vector<MessageId>> m_wanted;
    LatestRequest m_latestSearch; ///< The same column has other values in another search.
    QTimer m_pause; ///< Collects the rows of one repaint.
};

} // namespace millrace::ui
