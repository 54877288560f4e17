// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "ui/common/widgets/tab_order.h"

#include <QCoreApplication>

#include <functional>

namespace millrace::ui {

/// Shows the changes that an import held back as differences, and lets the user choose the parts to
/// apply. None is chosen at first. No operation can fail. UI thread only.
class ImportReviewDialog : public Dialog
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ImportReviewDialog)

public:
    ImportReviewDialog(const QString &fileName, const std::vector<HeldChange> &changes,
                       QWidget *parent);

    const ImportParts &chosenParts() const { return m_chosen; }

private:
    ImportParts m_chosen;
};

/// Imports a file from elsewhere, asks about the changes that are held back, and calls `done`
/// unless `parent` is destroyed first. Declined changes are named in the outcome's warnings.
/// `channels` must outlive `parent`. UI thread only.
void importWithReview(ChannelService &channels, const QString &fileName, const QByteArray &xml,
                      QWidget *parent,
                      const std::function<void(const Result<ImportOutcome> &)> &done);

/// Opens a dialog with the lines of ImportOutcome::migration. UI thread only.
void showMigrationReport(const QStringList &report, QWidget *parent);

} // namespace millrace::ui
