// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/alerts/alert_edits.h"

#include "engine/authoring/alerts.h"
#include "engine/base/when_ready.h"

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
    connect(&service, &ConfigurationService::workspaceChanged, this, [this] { reload({}); });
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
    m_edits[id] = alert;
    reload(id);
}

void AlertEdits::reload(const QString &editedId)
{
    const std::vector<Alert> before = std::exchange(m_stored, m_service.alerts());
    if (!m_saving.isRunning()) { // Otherwise an edit may equal the version that is being replaced.
        std::erase_if(m_edits, [this](const auto &edit) {
            return isSameAlert(edit.second, findAlert(m_stored, edit.first));
        });
        std::erase_if(m_conflicts, [this](const QString &id) { return !m_edits.contains(id); });
        for (const Alert &known : before) {
            if (m_edits.contains(known.id) && !isSameAlert(known, findAlert(m_stored, known.id))) {
                m_conflicts.insert(known.id);
                Q_EMIT changedExternally(known.name);
            }
        }
    }
    Q_EMIT changed(editedId);
}

void AlertEdits::revertConflicts()
{
    for (const QString &id : std::exchange(m_conflicts, {}))
        m_undo->push(new Change(*this, {id, findAlert(m_stored, id)}, tr("Reload"), {}));
}

void AlertEdits::save()
{
    if (!m_saving.tryStart())
        return;
    // Removals go first, because they may free a name.
    std::vector<Edit> edits(m_edits.begin(), m_edits.end());
    std::ranges::stable_partition(edits, [](const Edit &edit) { return !edit.second; });
    m_originals = m_stored;
    saveNext(std::move(edits));
}

// Whatever is stored beyond the results of this save is someone else's change.
void AlertEdits::endSave()
{
    m_saving.finish();
    m_stored = m_originals;
    reload({});
}

void AlertEdits::saveNext(std::vector<Edit> edits)
{
    if (edits.empty()) {
        const bool savesAgain = m_saving.isRequested();
        endSave();
        if (savesAgain && !m_conflicts.empty())
            Q_EMIT failed(*m_conflicts.begin(), tr("The alert was changed elsewhere."));
        else if (savesAgain)
            save();
        else if (m_conflicts.empty()) // Otherwise the warning of changedExternally() must stay.
            Q_EMIT saved();
        return;
    }

    const Edit edit = edits.front();
    edits.erase(edits.begin());
    whenReady(this,
              edit.second ? m_service.saveAlert(*edit.second, findAlert(m_originals, edit.first))
                          : m_service.removeAlert(edit.first, findAlert(m_originals, edit.first)),
              [this, edits, id = edit.first, sent = edit.second](const Result<void> &outcome) {
                  if (outcome || outcome.error().code == ErrorCode::NotFound) {
                      std::erase_if(m_originals, [&id](const Alert &old) { return old.id == id; });
                      m_conflicts.erase(id);
                      if (sent)
                          m_originals.push_back(*sent);
                      return saveNext(edits);
                  }
                  endSave();
                  Q_EMIT failed(id, outcome.error().message);
                  const std::optional<Alert> edited = find(id);
                  if (outcome.error().code == ErrorCode::Conflict && edited) {
                      m_conflicts.insert(id);
                      Q_EMIT changedExternally(edited->name);
                  }
              });
}

QJsonObject AlertEdits::recoveryState() const
{
    QJsonObject state;
    for (auto [id, alert] : m_edits) {
        if (alert && alert->name.trimmed().isEmpty()) { // It could not be read again.
            alert->name = id;
            alert = authoring::withUpdatedDocument(*alert);
        }
        state.insert(id, alert ? QString::fromUtf8(authoring::writeAlerts({*alert})) : QString());
    }
    return state;
}

void AlertEdits::recover(const QJsonObject &state)
{
    m_undo->beginMacro(tr("Recover edits"));
    for (const QString &id : state.keys()) {
        const QByteArray xml = state.value(id).toString().toUtf8();
        if (xml.isEmpty())
            remove(id);
        else if (const Result<Alert> alert = authoring::readAlert(xml))
            put(*alert, {});
    }
    m_undo->endMacro();
}

} // namespace millrace::ui

#include "moc_alert_edits.cpp"
