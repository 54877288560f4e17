// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"

#include <QAbstractButton>
#include <QScrollArea>

#include <map>

class QHBoxLayout;

namespace millrace::ui {

class ChannelList;

/// Identifies the part of a channel that a FlowNode represents.
struct FlowTarget
{
    enum class Part { Source, Filter, Transformer, Destination, Post };
    Part part = Part::Source;
    MetaDataId metaDataId = sourceMetaDataId; ///< Set for destinations.

    bool operator==(const FlowTarget &) const = default;
};

/// A compact strip has one line per node and leaves the details to the tooltips.
enum class FlowDensity { Full, Compact };

/// One button of a FlowStrip, with an icon, a title, a detail text and a problem marker.
class FlowNode : public QAbstractButton
{
    Q_OBJECT

public:
    FlowNode(FlowTarget subpath, FlowDensity density, QWidget *parent);

    const FlowTarget &subpath() const { return m_flowTarget; }
    void setTexts(const QString &iconName, const QString &title, const QString &detail);
    void setCurrent(bool isCurrent);
    /// An inactive node is drawn dashed.
    void setActive(bool isActive);
    void setProblems(int count);
    int problems() const { return m_problems; }
    bool isActive() const { return m_isActive; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void describe();

    FlowTarget m_flowTarget;
    FlowDensity m_density;
    QString m_iconName;
    QString m_title;
    QString m_detail;
    bool m_isCurrent = false;
    bool m_isActive = true;
    int m_problems = 0;
};

/// A horizontally scrolling diagram of a channel: source, filter, transformer, destination chains
/// and postprocessor. Clicking a node emits chosen(). It only displays the configuration and cannot
/// fail. UI thread only.
class FlowStrip : public QScrollArea
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    explicit FlowStrip(const ChannelList &channels, QWidget *parent = nullptr);

    /// Shows `channel`. May recreate the nodes, which invalidates pointers to them.
    void setChannel(const ChannelConfig &channel, FlowDensity density);
    FlowDensity density() const { return m_density; }
    void setCurrent(const std::optional<FlowTarget> &subpath);
    /// Sets the number of problems of each connector.
    void setProblems(const std::map<MetaDataId, int> &problems);
    /// Returns the node for a target, or null if it is not shown.
    FlowNode *node(const FlowTarget &subpath) const;
    const std::vector<FlowNode *> &nodes() const { return m_nodes; }

Q_SIGNALS:
    void chosen(const millrace::ui::FlowTarget &subpath);

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fitHeight();
    void rebuild(const ChannelConfig &channel);
    FlowNode *addNode(QHBoxLayout *layout, const FlowTarget &subpath, QWidget *parent);
    void update(const ChannelConfig &channel);
    void applyState();

    const ChannelList &m_channels;
    QWidget *m_content = nullptr;
    FlowDensity m_density = FlowDensity::Full;
    std::vector<std::pair<MetaDataId, int>> m_shape; ///< Each destination and its chain.
    std::vector<FlowNode *> m_nodes;
    std::optional<FlowTarget> m_current;
    std::map<MetaDataId, int> m_problems;
};

} // namespace millrace::ui
