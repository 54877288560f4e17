// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/search_reading.h"

#include <QWidget>

namespace millrace::ui {

class ElidedLabel;

/// The row below the search that says how it was read, and offers other readings as links. It is
/// hidden if it has nothing to say. UI thread only.
class ReadingRow : public QWidget
{
    Q_OBJECT

public:
    explicit ReadingRow(QWidget *parent = nullptr);

    /// Shows the reading of `line`, which has been run in `channel`.
    void setSearch(const QString &line, const ChannelConfig &channel);
    /// What the search has found so far.
    enum class Found { Nothing, SomeOrUnknown };
    void setFound(Found found);

Q_SIGNALS:
    /// The user has chosen an offer. `line` is the whole search.
    void searchChosen(const QString &line);

private:
    void showReading();

    authoring::SearchReading m_reading;
    std::vector<authoring::SearchOffer> m_offersIfEmpty;
    Found m_found = Found::SomeOrUnknown;
    ElidedLabel *m_label;
    QWidget *m_links;
};

} // namespace millrace::ui
