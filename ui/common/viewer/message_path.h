// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"
#include "ui/common/core/navigation_target.h"

#include <QWidget>

#include <map>

class QToolButton;

namespace millrace::ui {

/// A place that a message has passed.
struct PathStep
{
    QString label;
    std::optional<MessageStatus> status = {}; ///< Chooses the chip. Unset if it is not known.
    QString state = {}; ///< The status in words.
    NavigationTarget target = {}; ///< What a click opens, unless `connector` is set.
    std::optional<MetaDataId> connector = {}; ///< Set for a connector of the message itself.
    bool followsPrevious = true; ///< False for a step beside the previous one.
    bool isResolved = false; ///< Whether its failure needs no more attention.
};

/// The parts of a message's path that lie outside its channel.
struct PathLinks
{
    std::vector<PathStep> before; ///< Oldest first.
    std::map<MetaDataId, std::vector<PathStep>> after; ///< By the connector that they follow.
};

/// Shows the path of a message as one line of buttons with statuses: where it came from, its source
/// and destinations, and where those sent it. What does not fit is in a menu, but never the step
/// with the worst status. Its height is fixed, and nothing can fail. UI thread only.
class MessagePath : public QWidget
{
    Q_OBJECT

public:
    explicit MessagePath(QWidget *parent = nullptr);

    /// Shows the connectors of `message`, which may be null. The links are kept only if it is the
    /// same message as before.
    void setMessage(const Message *message, const QString &channelName);
    void setLinks(const PathLinks &links);
    /// Highlights the connector that the panes follow, and keeps it in view.
    void setShownConnector(MetaDataId connector);
    const std::vector<PathStep> &steps() const { return m_steps; }

Q_SIGNALS:
    void connectorChosen(millrace::MetaDataId connector);
    void navigationRequested(const millrace::ui::NavigationTarget &target);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    class Button;

    void rebuild();
    std::vector<size_t> stepsByImportance() const;
    void arrange();
    void choose(size_t index);
    void fillMenu();

    std::pair<ChannelId, MessageId> m_message;
    std::vector<PathStep> m_connectors;
    PathLinks m_links;
    std::vector<PathStep> m_steps;
    MetaDataId m_shown = sourceMetaDataId;
    std::vector<Button *> m_buttons; ///< Reused, so that the focus stays. May outnumber the steps.
    QToolButton *m_more;
};

} // namespace millrace::ui
