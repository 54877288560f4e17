// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/recorded_calls_dialog.h"

#include "engine/base/when_ready.h"
#include "engine/model/testing/call_recording.h"
#include "ui/common/theme/fonts.h"
#include "ui/editor/tests/content_edit.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QPushButton>

namespace millrace::ui {

RecordedCallsDialog::RecordedCallsDialog(TestService &service, const ChannelId &channel,
                                         const QByteArray &unsaved, PatientText shown,
                                         QWidget *parent)
    : Dialog(parent), m_service(service), m_channel(channel), m_problem(new MessageBar),
      m_text(new ContentEdit(u"recordedCalls"_s, tr("Recorded calls")))
{
    setObjectName(u"recordedCallsDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Recorded calls"));
    resize(scaled(860, this), scaled(600, this));
    auto *notice = new MessageBar;
    notice->setDismissable(false);
    notice->setRole(MessageBar::Role::Content);
    m_problem->setDismissable(false);
    m_text->setPlaceholderText(placeholderText());
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(u"recordedCallsSave"_s);
    m_save->setProperty("primary", true);
    m_save->setEnabled(false);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(notice);
    m_problem->setRole(MessageBar::Role::Content);
    layout->addWidget(m_problem);
    layout->addWidget(m_text, 1);
    layout->addWidget(buttons);
    notice->show(MessageBar::Kind::Info,
                 tr("A recording is kept until you delete it, and can end up in git."),
                 tr("Remove any patient data from it, and any credential that is not masked."));
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    whenReady(this, service.recordedCalls(channel), [=, this](const Result<QByteArray> &saved) {
        const Result<CallRecording> older = saved ? CallRecording::read(*saved) : saved.error();
        if (!older) {
            m_problem->show(MessageBar::Kind::Error, tr("The saved calls cannot be read."),
                            older.error().message);
        }
        if (!saved)
            return;
        m_stored = *saved;
        // Without new calls the text stays as it was written.
        Result<CallRecording> all = CallRecording::read(unsaved);
        const bool merges = older && all && !unsaved.isEmpty();
        if (merges)
            all->addOlder(*older);
        m_text->setContent(merges ? all->text() : *saved, shown);
        m_save->setEnabled(true);
    });
}

QString RecordedCallsDialog::placeholderText()
{
    return tr("No calls are recorded. To write them by hand, see Recorded calls in the help.");
}

void RecordedCallsDialog::accept()
{
    if (!m_save->isEnabled())
        return;
    m_save->setEnabled(false);
    whenReady(this, m_service.recordedCalls(m_channel), [this](const Result<QByteArray> &stored) {
        if (!stored || std::exchange(m_stored, *stored) == *stored)
            return save();
        m_save->setEnabled(true);
        m_save->setText(tr("Overwrite"));
        m_problem->show(
            MessageBar::Kind::Error, tr("The calls were not saved."),
            tr("This was changed elsewhere. Overwrite that change, or cancel to keep it."));
    });
}

void RecordedCallsDialog::save()
{
    whenReady(this, m_service.saveRecordedCalls(m_channel, m_text->content()),
              [this](const Result<void> &saved) {
                  if (saved)
                      return QDialog::accept();
                  m_save->setEnabled(true);
                  m_problem->show(MessageBar::Kind::Error, tr("The calls were not saved."),
                                  saved.error().message);
              });
}

} // namespace millrace::ui

#include "moc_recorded_calls_dialog.cpp"
