// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/channel/mapped_path_line.h"

#include "engine/base/literals.h"
#include "ui/document/channel_document.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/link_button.h"

#include <QHBoxLayout>
#include <QPainter>

namespace millrace::ui {

namespace {

// Mapped paths begin alike, so their end must stay visible.
class MiddleElidedLabel : public ElidedLabel
{
public:
    using ElidedLabel::ElidedLabel;

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setPen(palette().color(foregroundRole()));
        painter.drawText(contentsRect(), int(alignment()),
                         fontMetrics().elidedText(text(), Qt::ElideMiddle, contentsRect().width()));
    }
};

} // namespace

MappedPathLine::MappedPathLine(const ChannelDocument &document, MetaDataId connector,
                               const QByteArray &key, const PathMappings &mappings, QWidget *parent)
    : QWidget(parent), m_document(document), m_connector(connector), m_key(key),
      m_mappings(mappings), m_local(new MiddleElidedLabel(this)),
      m_map(new LinkButton(tr("Map Windows paths"), this))
{
    m_local->setObjectName(u"local."_s + QString::fromUtf8(key));
    m_local->setForegroundRole(QPalette::PlaceholderText);
    m_map->setObjectName(u"map."_s + QString::fromUtf8(key));
    m_map->setToolTip(tr("Map all drives and shares of this channel to new local folders"));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_map);
    layout->addWidget(m_local, 1);
    connect(m_map, &LinkButton::clicked, this, &MappedPathLine::mapAll);
    connect(&document, &ChannelDocument::changed, this, &MappedPathLine::refresh);
    connect(&mappings.configuration(), &ConfigurationService::workspaceChanged, this,
            &MappedPathLine::refresh);
    refresh();
}

void MappedPathLine::refresh()
{
    const ConnectorConfig *connector = m_document.channel().connector(m_connector);
    const QString path = connector ? connector->properties.trimmed(m_key) : QString();
    if (!PathMap::isForeign(path))
        return hide();
    const Result<QString> local = m_mappings.current().toLocal(path);
    const bool canMap = !local
        && !m_mappings.proposalFor({m_document.channel()}).mappings.isEmpty();
    m_local->setText(local ? tr("Mapped to %1").arg(*local) : QString());
    m_map->setVisible(canMap);
    setVisible(local || canMap);
}

void MappedPathLine::mapAll()
{
    m_mappings.apply(m_mappings.proposalFor({m_document.channel()}), this,
                     [this](const Result<void> &saved) {
                         if (!saved)
                             m_local->setText(saved.error().message);
                     });
}

} // namespace millrace::ui

#include "moc_mapped_path_line.cpp"
