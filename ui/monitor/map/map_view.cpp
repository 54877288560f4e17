// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/map/map_view.h"

#include "engine/api/endpoint_service.h"
#include "engine/authoring/site/await_result.h"
#include "engine/authoring/site/map_layout.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/write_file.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/menu_button.h"
#include "ui/common/widgets/message_bar.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QMenu>
#include <QTimer>
#include <QToolButton>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

site::SiteMap readWholeMap(const EngineServices &services, const std::stop_token &stop)
{
    const auto used = site::awaitResult(services.endpoints.endpoints(), stop);
    return site::mapOf(site::readSite(services, stop), site::MapUse::Window,
                       used && used->ok() ? **used : EndpointList());
}

} // namespace

struct MapView::Drawing
{
    std::shared_ptr<const site::SiteMap> whole;
    site::SiteMap part;
    std::optional<Result<site::SiteMap>> laidOut = {}; ///< Unset if `part` is already shown.
};

MapView::MapView(const EngineServices &services, const ChannelList &channels,
                 ChannelCommands &commands, const List &list, QWidget *page)
    : QWidget(page), m_services(services), m_channels(channels), m_list(list),
      m_canvas(new MapCanvas(channels, commands, list.received, this)), m_problem(new QLabel(this)),
      m_state(new ElidedLabel(this)), m_notice(new MessageBar(page)), m_pause(new QTimer(this))
{
    setObjectName(u"mapView"_s);
    setProperty("helpKeyword", u"The map"_s);
    setFocusProxy(m_canvas);
    m_pool.setMaxThreadCount(4);
    m_state->setObjectName(u"mapState"_s);
    m_problem->setObjectName(u"mapProblem"_s);
    m_problem->setTextFormat(Qt::PlainText);
    m_problem->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_problem->setWordWrap(true);
    m_problem->setAlignment(Qt::AlignCenter);
    m_problem->hide();

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *line = new QFrame(this);
    line->setFrameShape(QFrame::HLine);
    line->setFrameShadow(QFrame::Plain);
    line->setFixedHeight(1);
    layout->addWidget(line);
    layout->addWidget(m_canvas, 1);
    layout->addWidget(m_problem, 1);
    m_buttons = makeButtons();
    auto *footer = new QHBoxLayout;
    m_state->setContentsMargins(scaled(12, this), 0, 0, 0);
    footer->addWidget(m_state, 1);
    footer->addWidget(m_buttons);
    layout->addLayout(footer);
    m_buttons->hide();

    m_pause->setSingleShot(true);
    m_pause->setInterval(100);
    connect(m_pause, &QTimer::timeout, this, &MapView::draw);
    connect(&channels, &ChannelList::listChanged, this, &MapView::reload);
    connect(&services.configuration, &ConfigurationService::workspaceChanged, this,
            &MapView::reload);
}

MapView::~MapView()
{
    m_stopDrawing.request_stop();
    m_stopReports.request_stop();
    m_pool.waitForDone();
}

void MapView::setPlace(Place place)
{
    m_buttons->setVisible(place == Place::Alone);
    showState();
    m_canvas->resetZoom();
    reload();
}

bool MapView::hasProblem() const
{
    return !m_problem->isHidden();
}

QWidget *MapView::makeButtons()
{
    auto *row = new QWidget(this);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(scaled(12, this), scaled(4, this), scaled(8, this), scaled(4, this));
    layout->setSpacing(scaled(4, this));
    const auto addButton = [&](const QString &name, const QString &text, const auto &action) {
        auto *button = new QToolButton(row);
        button->setObjectName(name);
        button->setText(text);
        button->setToolTip(text);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, action);
        layout->addWidget(button);
        return button;
    };
    addButton(u"mapZoomOut"_s, tr("Zoom out"), [this] {
        m_canvas->zoomBy(0.8);
    })->setIcon(icon(u"minus"_s));
    addButton(u"mapZoomIn"_s, tr("Zoom in"), [this] {
        m_canvas->zoomBy(1.25);
    })->setIcon(icon(u"plus"_s));
    addButton(u"mapFit"_s, tr("Fit"), [this] {
        m_canvas->zoomToFit();
    })->setToolTip(tr("Show the whole map"));

    auto *save = new MenuButton(tr("Save as HTML"), row);
    save->setObjectName(u"mapSave"_s);
    save->setToolTip(tr("Saves the map and a description of all channels as one file"));
    save->setMenu(new QMenu(save));
    save->menu()->addActions(
        {addSaveCommand(u"dashboard.saveHtml"_s, tr("Save as HTML…"), site::RuleValues::Omitted),
         addSaveCommand(u"dashboard.saveHtmlWithValues"_s,
                        tr("Save as HTML, with the values in rules and mappings…"),
                        site::RuleValues::Included)});
    layout->addWidget(save);
    return row;
}

QAction *MapView::addSaveCommand(const QString &id, const QString &text, site::RuleValues values)
{
    auto *action = new QAction(text, this);
    action->setObjectName(id);
    parentWidget()->addAction(action);
    connect(action, &QAction::triggered, this, [this, values] {
        const QString fileName = QFileDialog::getSaveFileName(
            window(), tr("Save as HTML"), u"report.html"_s, tr("HTML files (*.html)"));
        if (!fileName.isEmpty())
            saveReport(fileName, values);
    });
    return action;
}

void MapView::saveReport(const QString &fileName, site::RuleValues values)
{
    const auto make = [services = m_services, values, stop = m_stopReports.get_token()] {
        return site::makeReport(services, {QDir(services.dataDir).dirName(), values}, stop);
    };
    m_notice->show(MessageBar::Kind::Info, tr("Writing the report…"));
    whenReady(this, QtConcurrent::run(&m_pool, make),
              [this, fileName](const Result<site::SiteReport> &report) {
                  using enum MessageBar::Kind;
                  const QString problem = report ? writeFile(fileName, report->html)
                                                 : report.error().message;
                  if (!problem.isEmpty())
                      m_notice->show(Error, tr("The report was not saved."), problem);
                  else if (!report->mapProblem.isEmpty())
                      m_notice->show(Warning, tr("The report was saved without a map."),
                                     report->mapProblem);
                  else
                      m_notice->show(Good, tr("Saved the report"), tr("to %1.").arg(fileName));
              });
}

void MapView::setAttention(const Attention &attention)
{
    m_canvas->setAttention(attention);
    m_areCountsKnown = attention.work.problem.isEmpty();
    showState();
}

void MapView::showState()
{
    if (m_isDrawing)
        m_state->setText(tr("Drawing the map…"));
    else if (!m_areCountsKnown)
        m_state->setText(tr("Waiting and failed messages cannot be counted now."));
    else
        m_state->clear();
    m_state->setVisible(!m_buttons->isHidden() || (!m_isDrawing && !m_areCountsKnown));
}

void MapView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    reload(); // No signal announces what scripts have connected to, or that dot was installed.
}

void MapView::reload()
{
    m_whole.reset();
    filterChanged();
}

void MapView::filterChanged()
{
    m_stopDrawing.request_stop();
    if (isVisible())
        m_pause->start();
}

void MapView::draw()
{
    std::set<ChannelId> shown;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (m_list.isShown(channel.id))
            shown.insert(channel.id);
    }
    m_stopDrawing = {};
    const std::stop_token stop = m_stopDrawing.get_token();
    const auto work = [services = m_services, whole = m_whole, before = m_part, shown, stop] {
        Drawing drawing{
            whole ? whole : std::make_shared<site::SiteMap>(readWholeMap(services, stop)), {}};
        drawing.part = site::partOf(*drawing.whole, shown);
        if (drawing.part != before)
            drawing.laidOut = site::layOut(drawing.part, site::MapUse::Window, stop);
        return drawing;
    };

    m_isDrawing = true;
    showState();
    whenReady(this, QtConcurrent::run(&m_pool, work), [this, stop](const Drawing &drawing) {
        if (!stop.stop_requested())
            take(drawing);
    });
}

void MapView::take(const Drawing &drawing)
{
    m_isDrawing = false;
    showState();
    m_whole = drawing.whole;
    if (!drawing.laidOut)
        return;

    const Result<site::SiteMap> &map = *drawing.laidOut;
    m_canvas->setVisible(map.ok());
    m_problem->setVisible(!map.ok());
    m_canvas->setMap(map ? *map : site::SiteMap());
    m_part = map ? std::optional(drawing.part) : std::nullopt;
    if (!map)
        showProblem(map.error());
    Q_EMIT drawn();
}

void MapView::showProblem(const Error &error)
{
    m_problem->setText(
        error.code == ErrorCode::NotFound
            ? tr("The map needs Graphviz. Install it on this computer, for example with “sudo apt "
                 "install graphviz”, and then open the map again.")
            : tr("The map cannot be drawn. If it is very large, filter the channels.") + u'\n'
                + error.message);
}

} // namespace millrace::ui

#include "moc_map_view.cpp"
