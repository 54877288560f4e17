// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/base/latest_request.h"
#include "engine/model/queries/search_aids.h"
#include "ui/messages/facet_view.h"

#include <QTimer>

class QLineEdit;
class QToolButton;

namespace millrace::ui {

class FilterLine;

/// Returns the queries for the text of a search, or none if it is invalid.
using QueriesOfSearch = std::function<std::vector<MessageQuery>(const QString &line)>;

/// The facets beside the list of messages. Their check boxes show and change the chips of a
/// FilterLine. Counts are read only while they can be seen; a facet says if that fails. It follows
/// Mask. UI thread only.
class FacetPanel : public QWidget
{
    Q_OBJECT

public:
    /// The user's choices are kept in QSettings below `settingsKey`. The references must outlive
    /// the panel.
    FacetPanel(MessageService &service, FilterLine &line, QueriesOfSearch queriesOf,
               QString settingsKey, QWidget *parent = nullptr);
    ~FacetPanel() override;

    /// Sets the searched channels, whose data types decide the first field.
    void setChannels(const std::vector<ChannelConfig> &channels);
    /// Shows the chips of the search that has just been started, without counts.
    void searchStarted();
    /// Allows counting, since the first results are there.
    void resultsArrived();
    /// Counts again after a while, because messages have changed.
    void noteChange();
    /// Folds the panel while the list needs the room, unless the user opens it.
    void setAvailableWidth(int width);
    /// Returns whether the user has chosen the shown search here, or has scrolled since.
    bool isInUse() const;

Q_SIGNALS:
    void allFieldsRequested();
    /// isInUse() may have changed.
    void useChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QWidget *buildBody();
    void buildFieldInput();
    bool isFolded() const;
    void toggleFold();
    void showFold();
    QStringList fields() const;
    void setFields(const QStringList &fields);
    void addField(const QString &field);
    void showFieldMenu(const QString &field, const QPoint &position);
    void choose(const QString &search);
    void noteUse();
    FacetGroup groupOf(const QString &subject) const;
    void showGroups();
    void count();
    void stopCounting();

    MessageService &m_service;
    FilterLine &m_line;
    const QueriesOfSearch m_queriesOf;
    const QString m_settingsKey;
    SearchChips m_chips; ///< Of the search that has been run.
    std::optional<QString> m_chosenSearch; ///< Set if that was chosen here.
    QStringList m_usualFields;
    std::optional<QStringList> m_chosenFields;
    QStringList m_closed; ///< The subjects of the facets that show only their heading.
    bool m_isFolded = false;
    bool m_isNarrow = false;
    bool m_staysOpen = false; ///< The user has opened it although it is narrow.
    QHash<QString, Facet> m_facets; ///< By subject. They keep the rows in place while outdated.
    QString m_failure;
    bool m_isCounted = false; ///< Whether m_facets belong to m_chips.
    CountingEffort m_effort = CountingEffort::Quick; ///< Of the next count.
    bool m_isRefined = false; ///< Whether a thorough count of this search has been started.
    bool m_hasResults = false;
    bool m_needsCount = false;
    QFuture<void> m_counting;
    LatestRequest m_latest;
    QTimer m_pause;
    FacetView *m_view;
    QWidget *m_body = nullptr;
    QWidget *m_footer = nullptr;
    QLineEdit *m_fieldInput = nullptr;
    QToolButton *m_unfold = nullptr;
};

} // namespace millrace::ui
