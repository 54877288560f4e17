// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"

#include <QObject>
#include <QTimer>
#include <memory>

namespace millrace::ui {

class MessageListModel;
class SearchBar;

/// Says in a SearchBar how far a search has got, what it has found, and which content it could not
/// look into. The text is derived from the model whenever that changes. UI thread only.
class SearchStatus : public QObject
{
    Q_OBJECT

public:
    /// What the bar says once the search has ended.
    enum class Mode {
        Count, ///< The number of matches.
        GapsOnly, ///< That number only if content was not searched.
        Silent, ///< Nothing, because there is no filter.
        Reporting, ///< That a report is being read, however far the search is.
    };

    /// The references must outlive this object.
    SearchStatus(MessageService &service, MessageListModel &model, SearchBar &bar, QObject *parent);
    ~SearchStatus() override;

    /// Forgets the last search. Call this before the model is given `queries`.
    void start(const std::vector<MessageQuery> &queries);
    void setMode(Mode mode);
    /// Returns whether the search has taken long enough for its progress to be shown.
    bool isSlow() const { return m_isSlow; }
    /// Returns one line for each kind of content that was not searched.
    const QStringList &gaps() const { return m_gaps; }
    /// Returns the values of a searched list that no match has.
    const QStringList &unmatched() const { return m_unmatched; }

Q_SIGNALS:
    /// gaps() is no longer empty.
    void gapsFound();
    void unmatchedChanged();

private:
    void update();
    void countOn();
    void findGaps();
    void findUnmatched();
    void setUnmatched(const QStringList &values);

    MessageService &m_service;
    MessageListModel &m_model;
    SearchBar &m_bar;
    std::vector<MessageQuery> m_queries;
    Mode m_mode = Mode::Silent;
    QTimer m_patience; ///< Delays the progress display.
    bool m_isSlow = false;
    std::unique_ptr<QObject> m_awaitingGaps; ///< Null until the search is complete.
    QFuture<void> m_findingGaps;
    QStringList m_gaps;
    std::unique_ptr<QObject> m_awaitingUnmatched; ///< Set while they are looked for.
    QFuture<void> m_findingUnmatched;
    QStringList m_unmatched;
    bool m_knowsUnmatched = false;
    bool m_hasFailed = false; ///< Whether a part of the search has failed.
    bool m_haveRowsChanged = false; ///< Since `m_unmatched` was asked for.
};

} // namespace millrace::ui
