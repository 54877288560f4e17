// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/bulk_storage_dialog.h"

#include "engine/authoring/connector_forms.h"
#include "engine/authoring/documents.h"
#include "engine/base/when_ready.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/field_width.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/storage_table_model.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>

namespace millrace::ui {

namespace {

constexpr int unchangedDays = 0;

QSpinBox *makeDaysBox(const QString &name, QWidget *parent)
{
    auto *box = new QSpinBox(parent);
    box->setObjectName(name);
    box->setRange(unchangedDays, 36500);
    box->setSpecialValueText(BulkStorageDialog::tr("Unchanged"));
    setFieldWidth(box, FieldWidth::Short);
    return box;
}

} // namespace

BulkStorageDialog::BulkStorageDialog(ChannelService &service, const ChannelDocuments &documents,
                                     std::vector<ChannelId> channels, QWidget *parent)
    : Dialog(parent), m_service(service), m_documents(documents), m_channels(std::move(channels)),
      m_fields(new QWidget(this)), m_mode(new QComboBox(m_fields)),
      m_metadataDays(makeDaysBox(u"bulkMetadataDays"_s, m_fields)),
      m_contentDays(makeDaysBox(u"bulkContentDays"_s, m_fields)),
      m_progress(new QProgressBar(this)), m_bar(new MessageBar(this))
{
    setObjectName(u"bulkStorageDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Storage and pruning of %n channels", nullptr, int(m_channels.size())));
    m_mode->setObjectName(u"bulkStorageMode"_s);
    m_mode->addItem(tr("Unchanged"));
    for (const StorageMode mode : allStorageModes)
        m_mode->addItem(StorageTableModel::modeTitle(mode), storageModeName(mode));
    auto *form = new QFormLayout(m_fields);
    form->setContentsMargins({});
    form->addRow(tr("Message storage"), m_mode);
    form->addRow(tr("Prune whole messages after (days)"), m_metadataDays);
    form->addRow(tr("Prune content after (days)"), m_contentDays);
    m_progress->setRange(0, int(m_channels.size()));
    m_progress->hide();
    m_bar->setObjectName(u"bulkStorageBar"_s);
    m_bar->setDismissable(false);
    m_bar->setRole(MessageBar::Role::Content);
    m_bar->show(
        MessageBar::Kind::Info, {},
        tr("A new mode applies from the next deployment. Pruned messages cannot be restored."));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Close, this);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(u"bulkStorageSave"_s);
    auto *layout = new QVBoxLayout(this);
    for (QWidget *part : QWidgetList{m_fields, m_progress, m_bar, buttons})
        layout->addWidget(part);
    connect(buttons, &QDialogButtonBox::accepted, this, &BulkStorageDialog::start);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void BulkStorageDialog::start()
{
    m_fields->setEnabled(false);
    m_save->setEnabled(false);
    m_progress->show();
    saveNext();
}

void BulkStorageDialog::saveNext()
{
    while (m_next < m_channels.size() && isVisible()) {
        m_progress->setValue(int(m_next));
        const Result<ChannelConfig> saved = m_service.channelConfig(m_channels[m_next++]);
        if (!saved)
            continue; // It has been deleted.
        const Result<ChannelConfig> channel = changed(*saved);
        if (!channel) {
            m_skipped << u"%1: %2"_s.arg(saved->name, channel.error().message);
            continue;
        }
        whenReady(this, m_service.saveChannel(*channel, *saved),
                  [this, name = saved->name](const Result<void> &done) {
                      if (!done)
                          m_skipped << u"%1: %2"_s.arg(name, done.error().message);
                      saveNext();
                  });
        return;
    }
    finish();
}

Result<ChannelConfig> BulkStorageDialog::changed(const ChannelConfig &channel) const
{
    for (const std::shared_ptr<ChannelDocument> &document : m_documents.all()) {
        if (document->id() == channel.id && document->isModified())
            return Error{ErrorCode::Busy, tr("It has unsaved edits.")};
    }
    PropertyTree document = channel.document;
    if (m_mode->currentIndex() > 0)
        document.set("properties/messageStorageMode", m_mode->currentData().toString().toUtf8());
    const auto setDays = [&document](const char *name, const QSpinBox *days) {
        if (days->value() != unchangedDays)
            document.set(QByteArray("exportData/metadata/pruningSettings/").append(name),
                         QByteArray::number(days->value()));
    };
    setDays("pruneMetaDataDays", m_metadataDays);
    setDays("pruneContentDays", m_contentDays);
    ASSIGN_OR_RETURN(ChannelConfig result, authoring::readChannel(document));
    if (m_mode->currentIndex() > 0 && StorageTableModel::conflictCount(result) > 0)
        return Error{ErrorCode::Invalid, tr("It has a queue that this mode does not allow.")};
    if (m_mode->currentIndex() > 0 && authoring::cannotStreamIn(result, result.storageMode))
        return Error{ErrorCode::Invalid, tr("It streams files, which this mode does not store.")};
    return result;
}

void BulkStorageDialog::finish()
{
    constexpr qsizetype maxListed = 12;
    if (m_skipped.isEmpty())
        return accept();
    m_progress->hide();
    m_bar->show(MessageBar::Kind::Warning,
                tr("%n channels were not changed.", nullptr, int(m_skipped.size())),
                m_skipped.mid(0, maxListed).join(u'\n')
                    + (m_skipped.size() > maxListed ? u"\n…"_s : QString()));
}

} // namespace millrace::ui

#include "moc_bulk_storage_dialog.cpp"
