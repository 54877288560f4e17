// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/core/navigation_target.h"
#include "ui/messaging/as4/as4_feed.h"

#include <QWidget>

class QLabel;

namespace millrace::ui {

class ContentPreview;
class ErrorLine;
class FragmentMap;
class RowTable;

/// Shows the transfer that the feed watches: its fragments, its events, and the envelope of the
/// selected event. Views of envelopes are audited, so only the user selects events. Its
/// QWidget::actions() are its commands. UI thread only.
class TransferView : public QWidget
{
    Q_OBJECT

public:
    TransferView(const As4Context &context, QWidget *parent);

    /// Shows the state of the feed.
    void refresh();

Q_SIGNALS:
    /// Asks for the editor of the exchange profile `name`.
    void profileRequested(const QString &name);
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    QWidget *makeHead();
    QWidget *makeAdvice();
    void showFacts();
    void showEvents();
    void selectEvent(qint64 id);
    void selectLastEventOf(int fragment);
    void loadEnvelope();
    void showEnvelope();
    void saveReceipt();
    void exportSourceMessage();

    const As4Context m_context;
    as4::TransferDetail m_detail;
    QAction *m_openMessage = nullptr;
    QAction *m_showReceipt = nullptr;
    QAction *m_saveReceipt = nullptr;
    QAction *m_exportSource = nullptr;
    QLabel *m_legend = nullptr;
    FragmentMap *m_fragments = nullptr;
    QLabel *m_facts = nullptr;
    ErrorLine *m_error = nullptr;
    QWidget *m_adviceRow = nullptr;
    QLabel *m_advice = nullptr;
    RowTable *m_events = nullptr;
    ContentPreview *m_preview = nullptr;
    std::optional<QByteArray> m_envelope;
    LatestRequest m_envelopeRequest;
    bool m_followsEvents = true; ///< Whether the user has left the timeline at its end.
};

} // namespace millrace::ui
