// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alert_edits.h"

#include "engine/authoring/alerts.h"
#include "engine/base/when_ready.h"
#include "ui/common/widgets/cell_editing.h"

#include <QJsonArray>

#include <algorithm>

namespace millrace::ui {

namespace {

std::optional<Alert> findAlert(const std::vector<Alert> &alerts, const QString &id)
{
    const auto found = std::ranges::find(alerts, id, &Alert::id);
    return found == alerts.end() ? std::nullopt : std::optional(*found);
}

bool isSameAlert(const std::optional<Alert> &first, const std::optional<Alert> &second)
{
    return first && second ? first->document == second->document : !first && !second;
}

// An empty text stands for no alert.
QString alertToText(std::optional<Alert> alert)
{
    if (alert && alert->name.trimmed().isEmpty()) { // It could not be read again.
        alert->name = alert->id;
        alert = authoring::withUpdatedDocument(*alert);
    }
    return alert ? QString::fromUtf8(authoring::writeAlerts({*alert})) : QString();
}

std::optional<Alert> alertFromText(const QString &text)
{
    const Result<Alert> alert = authoring::readAlert(text.toUtf8());
    return alert ? std::optional(*alert) : std::nullopt;
}

} // namespace

class AlertEdits::Change : public QUndoCommand
{
public:
    Change(AlertEdits &edits, Edit edit, const QString &text, QString field)
        : QUndoCommand(text), m_edits(edits), m_id(edit.first), m_before(edits.find(m_id)),
          m_after(std::move(edit.second)), m_field(std::move(field))
    {}

    void undo() override { m_edits.apply(m_id, m_before); }
    void redo() override { m_edits.apply(m_id, m_after); }
    int id() const override { return m_field.isEmpty() ? -1 : 1; }
    bool mergeWith(const QUndoCommand *other) override
    {
        const auto *next = static_cast<const Change *>(other);
        if (next->m_id != m_id || next->m_field != m_field)
            return false;
        m_after = next->m_after;
        return true;
    }

private:
    AlertEdits &m_edits;
    const QString m_id;
    const std::optional<Alert> m_before;
    std::optional<Alert> m_after;
    const QString m_field;
};

AlertEdits::AlertEdits(ConfigurationService &service, QObject *parent)
    : QObject(parent), m_service(service), m_undo(new QUndoStack(this)), m_stored(service.alerts())
{
    connect(&service, &ConfigurationService::workspaceChanged, this, &AlertEdits::followStored);
}

void AlertEdits::followStored()
{
    if (!postponeWhileCellIsEdited(this, [this] { followStored(); }))
        reload({});
}

std::vector<Alert> AlertEdits::alerts() const
{
    std::vector<Alert> all = m_stored;
    std::erase_if(all, [this](const Alert &alert) { return m_edits.contains(alert.id); });
    for (const auto &[id, alert] : m_edits) {
        if (alert)
            all.push_back(*alert);
    }
    std::ranges::stable_sort(
        all, [](const Alert &a, const Alert &b) { return a.name.localeAwareCompare(b.name) < 0; });
    return all;
}

std::optional<Alert> AlertEdits::find(const QString &id) const
{
    if (const auto edit = m_edits.find(id); edit != m_edits.end())
        return edit->second;
    return findAlert(m_stored, id);
}

void AlertEdits::put(const Alert &alert, const QString &text, const QString &field)
{
    m_undo->push(new Change(*this, {alert.id, authoring::withUpdatedDocument(alert)}, text, field));
}

void AlertEdits::remove(const QString &id)
{
    m_undo->push(new Change(*this, {id, std::nullopt}, tr("Remove alert"), {}));
}

void AlertEdits::apply(const QString &id, const std::optional<Alert> &alert)
{
    m_bases.try_emplace(id, findAlert(m_stored, id));
    m_edits[id] = alert;
    reload(id);
}

void AlertEdits::reload(const QString &editedId)
{
    m_stored = m_service.alerts();
    if (!m_saving.isRunning()) { // Otherwise an edit may equal the version that is being replaced.
        std::erase_if(m_edits, [this](const auto &edit) {
            return isSameAlert(edit.second, findAlert(m_stored, edit.first))
                || isSameAlert(edit.second, m_bases.at(edit.first));
        });
        std::erase_if(m_bases, [this](const auto &base) { return !m_edits.contains(base.first); });
    }
    Q_EMIT changed(editedId);
}

QStringList AlertEdits::conflictingIds() const
{
    QStringList ids;
    for (const auto &[id, base] : m_bases) {
        if (!m_saving.isRunning() && !isSameAlert(base, findAlert(m_stored, id)))
            ids << id;
    }
    return ids;
}

QStringList AlertEdits::conflicts() const
{
    QStringList names;
    for (const QString &id : conflictingIds()) {
        const std::optional<Alert> &edited = m_edits.at(id);
        names << (edited ? edited : findAlert(m_stored, id))->name;
    }
    return names;
}

void AlertEdits::revertConflicts()
{
    for (const QString &id : conflictingIds())
        m_undo->push(new Change(*this, {id, findAlert(m_stored, id)}, tr("Reload"), {}));
}

void AlertEdits::discard()
{
    m_edits.clear();
    m_bases.clear();
    m_undo->clear();
    reload({});
}

void AlertEdits::overwrite()
{
    for (const QString &id : conflictingIds())
        m_bases[id] = findAlert(m_stored, id);
    save();
}

void AlertEdits::save()
{
    reload({});
    if (!conflictingIds().isEmpty()) {
        Q_EMIT refused();
        return;
    }
    if (!m_saving.tryStart())
        return;

    // Removals go first, because they may free a name.
    std::vector<Edit> edits(m_edits.begin(), m_edits.end());
    std::ranges::stable_partition(edits, [](const Edit &edit) { return !edit.second; });
    saveNext(std::move(edits));
}

void AlertEdits::saveNext(std::vector<Edit> edits)
{
    std::erase_if(edits, [this](const Edit &edit) { return !m_bases.contains(edit.first); });
    if (edits.empty()) {
        if (m_saving.finish())
            return save();
        reload({});
        Q_EMIT saved();
        return;
    }

    const Edit edit = edits.front();
    edits.erase(edits.begin());
    const std::optional<Alert> &base = m_bases.at(edit.first);
    whenReady(this,
              edit.second ? m_service.saveAlert(*edit.second, base)
                          : m_service.removeAlert(edit.first, base),
              [this, edits, id = edit.first, sent = edit.second](const Result<void> &outcome) {
                  if (outcome || outcome.error().code == ErrorCode::NotFound) {
                      if (m_bases.contains(id)) // It may have been discarded meanwhile.
                          m_bases[id] = sent;
                      return saveNext(edits);
                  }
                  m_saving.finish();
                  reload({});
                  if (conflictingIds().contains(id))
                      Q_EMIT refused();
                  else
                      Q_EMIT failed(id, outcome.error().message);
              });
}

// Has the edit and its base for each ID.
QJsonObject AlertEdits::recoveryState() const
{
    QJsonObject state;
    for (const auto &[id, alert] : m_edits)
        state.insert(id, QJsonArray{alertToText(alert), alertToText(m_bases.at(id))});
    return state;
}

void AlertEdits::recover(const QJsonObject &state)
{
    m_undo->beginMacro(tr("Recover edits"));
    for (const QString &id : state.keys()) {
        const QJsonValue entry = state.value(id);
        // Version 1.5 kept no base.
        const QString edited = entry.isArray() ? entry[0].toString() : entry.toString();
        const QString base = entry[1].toString();
        const std::optional<Alert> alert = alertFromText(edited);
        if (!alert && !edited.isEmpty())
            continue;

        const std::optional<Alert> stored = findAlert(m_stored, id);
        m_bases[id] = base == alertToText(stored) ? stored : alertFromText(base);
        if (alert)
            put(*alert, {});
        else
            remove(id);
    }
    m_undo->endMacro();
}

} // namespace millrace::ui

#include "moc_alert_edits.cpp"
