// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

#include <QWidget>

#include <functional>

class QHBoxLayout;
class QLabel;

namespace millrace::ui {

class As4Example;
class ChannelList;
class ChannelMaker;
class LinkButton;

/// A strip above all pages with things to try in an example.
///
/// It shows the example that was opened last while that is deployed, also after a restart. Closing
/// it lasts until an example is opened again. Errors go to ChannelMaker::failed() and to the bar of
/// As4Example. UI thread only.
class ExampleStrip : public QWidget
{
    Q_OBJECT

public:
    /// The references must outlive this object. `settingsKey` is where the choice is remembered.
    ExampleStrip(const ChannelList &channels, ChannelMaker &maker, As4Example &as4,
                 const QString &settingsKey, QWidget *parent);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    void removalRequested();

private:
    void addAdmissions(ChannelMaker &maker);
    void addConversion(const ChannelId &id);
    void addBroker(ChannelMaker &maker);
    void addAs4(As4Example &as4);
    /// Starts the links of the example whose main channel is `id`.
    void addExample(const ChannelId &id);
    LinkButton *addLink(const QString &name, const QString &text, const std::function<void()> &run);
    void addLink(const QString &name, const QString &text, const NavigationTarget &target);
    void addButtons();

    void choose(const ChannelId &id);
    void sendSeries(ChannelMaker &maker);
    bool isStopped(const ChannelId &id) const;
    bool isReady(const ChannelId &id) const;
    void refresh();

    const ChannelList &m_channels;
    const QString m_settingsKey;
    ChannelId m_chosen; ///< The main channel of the example, or empty if the strip was closed.
    QHBoxLayout *m_row;
    QLabel *m_title;
    QList<std::pair<ChannelId, QWidget *>> m_examples; ///< The links of each.
    LinkButton *m_labSwitch = nullptr;
    LinkButton *m_archiveSwitch = nullptr;
    qint64 m_seriesEnd = 0; ///< What the ADT example will have received after the current series.
    qint64 m_published = 0; ///< Includes the documents that are still on their way.
};

} // namespace millrace::ui
