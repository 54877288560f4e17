// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/storage_service.h"
#include "engine/base/latest_request.h"

#include <QWidget>

class QTimer;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class ErrorLine;

/// Lists the channels, each with a check box for its search index and the state of that index.
/// UI thread only.
class SearchIndexPanel : public QWidget
{
    Q_OBJECT

public:
    /// `storage` must outlive this object.
    explicit SearchIndexPanel(StorageService &storage, QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void refresh();
    void showChannels(const std::vector<SearchIndexStatus> &channels);
    void applyCheck(QTreeWidgetItem *item);
    void showError(const QString &text);

    StorageService &m_storage;
    QTreeWidget *m_list;
    ErrorLine *m_error;
    QTimer *m_refreshTimer;
    int m_changesUnderWay = 0;
    LatestRequest m_latestRequest;
};

} // namespace millrace::ui
