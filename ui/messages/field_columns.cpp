// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/field_columns.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/list_columns.h"
#include "ui/messages/message_list_model.h"

#include <QSettings>

namespace millrace::ui {

namespace {

// As in OIE, the column TYPE is empty for JSON. For FHIR, this field says the same.
constexpr QLatin1String resourceTypeField("$.resourceType");

} // namespace

FieldColumns::FieldColumns(MessageService &service, MessageListModel &model, QString settingsKey,
                           QObject *parent)
    : QObject(parent), m_service(service), m_model(model), m_settingsKey(std::move(settingsKey))
{
    const QSettings settings;
    m_chosen = settings.value(m_settingsKey).toStringList();
    m_hidesPatient = settings.value(m_settingsKey + u"HidePatient"_s).toBool();
    m_hidesResourceType = settings.value(m_settingsKey + u"HideResourceType"_s).toBool();

    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &FieldColumns::readWanted);
    connect(&model, &MessageListModel::fieldValuesNeeded, this,
            [this](const ChannelId &channel, MessageId id) {
                m_wanted[channel].push_back(id);
                m_pause.start();
            });
}

void FieldColumns::setAutomatic(const QStringList &fields, const QStringList &patients)
{
    m_latestSearch.discard();
    m_patients = patients;
    m_automatic = fields;
    apply();
}

void FieldColumns::add(const QString &field)
{
    m_chosen += normalizedPath(field);
    m_chosen.removeDuplicates();
    save();
}

void FieldColumns::remove(const QString &field)
{
    m_chosen.removeAll(field);
    m_hidesResourceType |= field == resourceTypeField;
    if (field == patientField)
        m_hidesPatient = true;
    else
        m_automatic.removeAll(field);
    save();
}

void FieldColumns::reset()
{
    m_chosen.clear();
    m_hidesPatient = false;
    m_hidesResourceType = false;
    save();
}

void FieldColumns::lookForPatient()
{
    const bool isShown = m_automatic.contains(patientField);
    if (isShown || m_model.rowCount() == 0 || std::exchange(m_hasLookedForPatient, true))
        return;

    constexpr int maxRows = 10;
    std::map<ChannelId, MessageQuery> queries;
    for (int row = 0; row < std::min(m_model.rowCount(), maxRows); ++row)
        queries[m_model.channelAt(row)].ids.push_back(m_model.idAt(row));

    for (auto &[channel, query] : queries) {
        query.channelId = channel;
        query.fields = QStringList{patientField, resourceTypeField};
        whenReady(this, m_service.findMessages(query), [this](const Result<MessagePage> &page) {
            const auto hasValues = [&page](int column) {
                return page && std::ranges::any_of(page->messages, [column](const auto &each) {
                           return !each.fields.value(column).isEmpty();
                       });
            };
            m_hasFoundPatient |= hasValues(0);
            m_hasFoundFhir |= hasValues(1);
            if (hasValues(0) || hasValues(1))
                Q_EMIT patientFound();
        });
    }
}

void FieldColumns::showPatient()
{
    apply();
}

void FieldColumns::save()
{
    QSettings settings;
    settings.setValue(m_settingsKey, m_chosen);
    settings.setValue(m_settingsKey + u"HidePatient"_s, m_hidesPatient);
    settings.setValue(m_settingsKey + u"HideResourceType"_s, m_hidesResourceType);
    apply();
}

void FieldColumns::apply()
{
    QStringList searched = m_automatic;
    const bool showsPatient = (searched.removeAll(patientField) > 0 || m_hasFoundPatient)
        && !m_hidesPatient;
    QStringList fields = m_chosen + searched;
    if (m_hasFoundFhir && !m_hidesResourceType)
        fields.prepend(resourceTypeField);
    if (showsPatient)
        fields.prepend(patientField);
    fields.removeDuplicates();
    m_model.setFieldColumns(fields);
}

void FieldColumns::readWanted()
{
    for (const auto &[channel, ids] : std::exchange(m_wanted, {})) {
        MessageQuery query = queryForCells(m_model.searchIn(channel));
        query.channelId = channel;
        query.ids = ids;
        query.limit = int(ids.size());
        query.fields = m_model.fieldColumns();
        query.shownPatient = m_patients;

        whenReady(
            this, m_service.findMessages(query),
            [this, query, search = m_latestSearch.current()](const Result<MessagePage> &page) {
                if (query.fields != m_model.fieldColumns() || search.isStale())
                    return;
                QHash<MessageId, QStringList> values;
                for (const MessageSummary &message :
                     page ? page->messages : std::vector<MessageSummary>())
                    values.insert(message.messageId, message.fields);

                const QStringList unread(query.fields.size(), u"?"_s);
                for (const MessageId id : query.ids)
                    m_model.setFieldValues(query.channelId, id, values.value(id, unread));
            });
    }
}

} // namespace millrace::ui

#include "moc_field_columns.cpp"
