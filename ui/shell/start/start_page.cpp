// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/start/start_page.h"

#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/key_location_line.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/key_cap.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"
#include "ui/shell/start/start_choice.h"

#include <QDesktopServices>
#include <QDir>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QUrl>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr double columnWidth = 784;

QWidget *makeLine(QWidget *parent)
{
    auto *line = new QWidget(parent);
    line->setFixedHeight(1);
    line->setBackgroundRole(QPalette::Mid);
    line->setAutoFillBackground(true);
    return line;
}

QLabel *secondary(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setForegroundRole(QPalette::PlaceholderText);
    return label;
}

bool opensEditor(const ChannelTemplate &chosen)
{
    return chosen.isBlank || chosen.unfinishedConnector;
}

QString withHome(const QString &path)
{
    const QString home = QDir::homePath();
    return path.startsWith(home + QLatin1Char('/')) ? u"~"_s + path.mid(home.size()) : path;
}

} // namespace

StartPage::StartPage(const ChannelList &channels, StorageService &storage,
                     const QString &workspaceFolder, QWidget *parent)
    : Page(parent), m_channels(channels), m_folder(workspaceFolder)
{
    setObjectName(u"startPage"_s);
    auto *scroll = new QScrollArea(this);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(scroll);
    auto *page = new QWidget(scroll);
    auto *column = new QWidget(page);
    column->setMaximumWidth(scaled(columnWidth, this));
    column->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    auto *outer = new QHBoxLayout(page);
    outer->setContentsMargins(scaled(24, this), scaled(20, this), scaled(24, this),
                              scaled(24, this));
    outer->addStretch(1);
    outer->addWidget(column, 1000, Qt::AlignTop);
    outer->addStretch(1);

    m_title = new QLabel(column);
    m_title->setFont(startTitleFont(font()));
    auto *layout = new QVBoxLayout(column);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_lead = secondary({}, column);
    m_lead->setWordWrap(true);
    showAttention({});
    auto *logo = new QLabel(column);
    logo->setPixmap(programIcon().pixmap(QSize(1, 1) * scaled(56, this), devicePixelRatio()));
    auto *learn = new LinkButton(tr("Tutorial"), column);
    connect(learn, &LinkButton::clicked, this, [this] { Q_EMIT navigationRequested(tutorial()); });
    auto *heading = new QGridLayout;
    heading->setHorizontalSpacing(scaled(12, this));
    heading->addWidget(logo, 0, 0, 2, 1);
    heading->addWidget(m_title, 0, 1);
    heading->addWidget(learn, 0, 2);
    heading->addWidget(m_lead, 1, 1, 1, 2);
    heading->setColumnStretch(1, 1);
    layout->addLayout(heading);
    layout->addSpacing(scaled(24, this));
    layout->addWidget(makeChoices());
    layout->addSpacing(scaled(16, this));
    layout->addLayout(makeFacts(storage));
    layout->addSpacing(scaled(16, this));
    layout->addWidget(makeLine(column));
    layout->addSpacing(scaled(12, this));
    auto *hint = new QHBoxLayout;
    hint->setSpacing(scaled(8, this));
    auto *hintIcon = new QLabel(column);
    hintIcon->setPixmap(icon(u"info"_s, Token::Text2).pixmap(scaled(16, this)));
    hint->addWidget(hintIcon);
    hint->addWidget(secondary(
        tr("You can also drop channel and message files anywhere on this window."), column));
    hint->addStretch();
    layout->addLayout(hint);
    scroll->setWidget(page);

    connect(&channels, &ChannelList::listChanged, this, &StartPage::refresh);
    connect(&channels, &ChannelList::channelsChanged, this, [this] {
        if (isVisible())
            refresh();
    });
    refresh();
}

void StartPage::showAttention(const Attention &attention)
{
    m_lead->setText(attention.isHeld ? tr("Nothing runs in this workspace until you release it.")
                                     : tr("The engine is running, so a channel can receive "
                                          "messages as soon as it is deployed."));
}

void StartPage::setBrokerUrl(const QString &url)
{
    m_brokerUrl = url;
    refresh();
}

NavigationTarget StartPage::tutorial()
{
    return {PageId::Help, {}, HelpPlace{u"guide/tutorial.md"_s}};
}

QWidget *StartPage::makeChoices()
{
    auto *box = new QFrame(this);
    box->setFrameShape(QFrame::Box);
    auto *layout = new QVBoxLayout(box);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    auto add = [&](const char *name, const QString &iconName, const QString &title,
                   const QString &text, const QString &keys) {
        if (layout->count() > 0)
            layout->addWidget(makeLine(box));
        auto *choice = new StartChoice(iconName, title, text, keys, box);
        choice->setObjectName(QLatin1String(name));
        layout->addWidget(choice);
        return choice;
    };
    m_example = add("startExample", u"star"_s, tr("Open an example"),
                    tr("Starts local channels and sends them sample data."), {});
    m_example->extra()->addLayout(makeExampleButtons());
    m_template = add("startTemplate", u"plus"_s, tr("New channel from a template"),
                     tr("Deploy a ready-made channel from a template, or start with a blank one."),
                     tr("Ctrl+N"));
    StartChoice *import = add("startImport", u"import"_s,
                              tr("Import channels from OIE or Mirth Connect"),
                              tr("Channel, channel group or backup, as XML."), tr("Ctrl+I"));
    StartChoice *server = add(
        "startServer", u"plug"_s, tr("Connect to an OIE or Mirth Connect server"),
        tr("Pull its channels and messages, test a fix, and push it back."), {});
    StartChoice *open = add(
        "startOpen", u"folder"_s, tr("Open another workspace"),
        tr("A workspace, a clone of Millrace or mirthSync files, or an empty folder."),
        tr("Ctrl+O"));

    constexpr int columns = 3;
    auto *buttons = new QGridLayout;
    buttons->setSpacing(scaled(8, this));
    for (size_t at = 0; at < offeredTemplates().size(); ++at) {
        auto *button = new QPushButton(offeredTemplates()[at].title, m_template);
        button->setObjectName(u"template%1"_s.arg(at));
        button->setAccessibleName(tr("New channel %1").arg(offeredTemplates()[at].title));
        button->setAutoDefault(true);
        button->setCursor(Qt::ArrowCursor);
        connect(button, &QPushButton::clicked, this, [this, at] { askForName(int(at)); });
        buttons->addWidget(button, int(at) / columns, int(at) % columns);
        m_templateButtons << button;
    }
    buttons->setColumnStretch(columns, 1);
    m_template->extra()->addLayout(buttons);
    m_template->extra()->addWidget(makeNameForm());

    connect(m_example, &StartChoice::clicked, this,
            [this] { Q_EMIT exampleRequested(Example::Admissions, outputFolder()); });
    connect(m_template, &StartChoice::clicked, this,
            [this] { m_templateButtons.first()->setFocus(Qt::TabFocusReason); });
    connect(import, &StartChoice::clicked, this, &StartPage::importRequested);
    connect(server, &StartChoice::clicked, this,
            [this] { Q_EMIT navigationRequested({PageId::Servers}); });
    connect(open, &StartChoice::clicked, this, &StartPage::workspaceRequested);
    return box;
}

QBoxLayout *StartPage::makeExampleButtons()
{
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(scaled(8, this));
    const auto addButton = [&](const QString &name, const QString &title) {
        auto *button = new QPushButton(title, m_example);
        button->setObjectName(name);
        button->setAccessibleName(tr("Example %1").arg(title));
        button->setAutoDefault(true);
        button->setCursor(Qt::ArrowCursor);
        buttons->addWidget(button);
        return button;
    };

    const auto add = [&](Example example, const QString &title, const QString &folder) {
        connect(addButton(u"example%1"_s.arg(int(example)), title), &QPushButton::clicked, this,
                [this, example, folder] { Q_EMIT exampleRequested(example, folder); });
    };

    add(Example::Admissions, tr("ADT example"), outputFolder());
    add(Example::Fhir, tr("HL7 to FHIR"), outputFolder());
    add(Example::Database, tr("HL7 to Database"), outputFolder());
    add(Example::Broker, tr("Broker"), outputFolder());
    connect(addButton(u"exampleAs4"_s, tr("AS4")), &QPushButton::clicked, this,
            &StartPage::as4ExampleRequested);
    buttons->addStretch();
    return buttons;
}

QString StartPage::outputFolder() const
{
    return QDir(m_folder).filePath(u"out"_s);
}

QWidget *StartPage::makeNameForm()
{
    m_form = new QWidget(m_template);
    m_form->setCursor(Qt::ArrowCursor);
    m_name = new QLineEdit(m_form);
    m_name->setObjectName(u"templateName"_s);
    m_name->setAccessibleName(tr("Name of the new channel"));
    m_name->setFixedWidth(scaled(220, this));
    m_name->installEventFilter(this);
    auto *label = new QLabel(tr("Name"), m_form);
    label->setBuddy(m_name);
    m_create = new QPushButton(tr("Create"), m_form);
    m_create->setObjectName(u"templateCreate"_s);
    m_create->setAccessibleName(m_create->text());
    m_create->setProperty("primary", true);
    m_create->setAutoDefault(true);
    m_nameProblem = new ErrorLine(m_form);
    m_nameProblem->setObjectName(u"templateNameProblem"_s);
    m_nameProblem->hide();
    m_formText = secondary({}, m_form);
    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(8, this));
    row->addWidget(label);
    row->addWidget(m_name);
    row->addWidget(m_create);
    row->addStretch();
    auto *layout = new QVBoxLayout(m_form);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addLayout(row);
    layout->addWidget(m_nameProblem);
    layout->addWidget(m_formText);
    m_form->hide();
    connect(m_create, &QPushButton::clicked, this, &StartPage::create);
    connect(m_name, &QLineEdit::returnPressed, this, &StartPage::create);
    connect(m_name, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_create->setEnabled(!text.trimmed().isEmpty());
        setNameProblem({});
    });
    return m_form;
}

QBoxLayout *StartPage::makeFacts(StorageService &storage)
{
    QWidget *parent = m_title->parentWidget();
    auto heading = [&](const QString &text) {
        auto *label = new QLabel(text, parent);
        label->setFont(semibold(font()));
        return label;
    };
    auto *facts = new QGridLayout;
    facts->setHorizontalSpacing(scaled(16, this));
    facts->setVerticalSpacing(scaled(5, this));
    facts->setColumnMinimumWidth(0, scaled(96, this));
    facts->addWidget(heading(tr("This workspace")), 0, 0, 1, 2);
    facts->addWidget(secondary(tr("Folder"), parent), 1, 0);
    auto *folderRow = new QHBoxLayout;
    folderRow->setSpacing(scaled(8, this));
    auto *folder = new QLabel(
        fontMetrics().elidedText(withHome(m_folder), Qt::ElideMiddle, scaled(180, this)), parent);
    folder->setToolTip(m_folder);
    auto *show = new LinkButton(tr("Show"), parent);
    show->setObjectName(u"startShowFolder"_s);
    connect(show, &LinkButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_folder)); });
    folderRow->addWidget(folder);
    folderRow->addWidget(show);
    if (!engineHost(*this).isEmpty())
        show->hide();
    folderRow->addStretch();
    facts->addLayout(folderRow, 1, 1);
    facts->addWidget(secondary(tr("Encryption key"), parent), 2, 0);
    facts->addWidget(new KeyLocationLine(storage, parent), 2, 1);
    facts->addWidget(secondary(tr("Messages"), parent), 3, 0);
    facts->addWidget(m_messages = new QLabel(parent), 3, 1);
    facts->addWidget(secondary(tr("Listens on"), parent), 4, 0);
    facts->addWidget(m_ports = new QLabel(parent), 4, 1);
    m_ports->setWordWrap(true);
    facts->setColumnStretch(1, 1);
    facts->setRowStretch(5, 1);

    auto *keys = new QGridLayout;
    keys->setHorizontalSpacing(scaled(16, this));
    keys->setVerticalSpacing(scaled(5, this));
    keys->setColumnMinimumWidth(0, scaled(80, this));
    keys->addWidget(heading(tr("Shortcuts")), 0, 0, 1, 2);
    const std::pair<QString, QString> rows[] = {
        {tr("Ctrl+Alt+P"), tr("Deploy the selected channel")},
        {tr("Ctrl+M"), tr("View its messages, stages side by side")},
        {tr("Ctrl+K"), tr("Go to anything by name")},
        {tr("F6"), tr("Move to the next pane")}};
    for (int at = 0; at < int(std::size(rows)); ++at) {
        keys->addWidget(new KeyCap(rows[at].first, parent), at + 1, 0, Qt::AlignLeft);
        auto *what = new QLabel(rows[at].second, parent);
        what->setWordWrap(true);
        keys->addWidget(what, at + 1, 1);
    }
    keys->setColumnStretch(1, 1);
    keys->setRowStretch(int(std::size(rows)) + 1, 1);
    auto *both = new QHBoxLayout;
    both->setSpacing(scaled(16, this));
    both->addLayout(facts, 1);
    both->addLayout(keys, 1);
    return both;
}

void StartPage::refresh()
{
    static const QRegularExpression address(uR"(:\d+(/|$))"_s);
    qint64 received = 0;
    QStringList ports;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        received += channel.statistics.lifetime.received;
        if (channel.state == ChannelState::Started && !channel.connectors.empty()
            && channel.connectors.front().transportName.endsWith(u" Listener")
            && channel.connectors.front().endpoint.contains(address))
            ports << channel.connectors.front().endpoint;
    }
    if (!m_brokerUrl.isEmpty())
        ports << m_brokerUrl;
    m_title->setText(m_channels.all().empty() ? tr("This workspace is empty") : tr("Start"));
    m_messages->setText(received == 0 ? tr("None yet") : tr("%1 received").arg(grouped(received)));
    m_ports->setText(ports.isEmpty() ? tr("Nothing yet") : ports.join(u", "_s));
}

void StartPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    refresh();
    Q_EMIT shown();

    // Inside Channels, it also appears while the user is typing elsewhere.
    const auto *outer = qobject_cast<Page *>(parentWidget());
    const QWidget *focus = window()->focusWidget();
    if (!outer || !focus || !focus->isVisible() || outer->isAncestorOf(focus))
        m_example->setFocus(Qt::OtherFocusReason);
}

NavigationTarget StartPage::location() const
{
    return {PageId::Start};
}

void StartPage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<TemplatePlace>();
    if (!place)
        return;
    if (place->index)
        askForName(std::clamp(*place->index, 0, int(offeredTemplates().size()) - 1));
    else
        m_templateButtons.first()->setFocus(Qt::TabFocusReason);
}

QString StartPage::title() const
{
    return tr("Start");
}

QString StartPage::iconName() const
{
    return u"star"_s;
}

void StartPage::askForName(int templateIndex)
{
    const ChannelTemplate chosen = offeredTemplates()[size_t(templateIndex)];
    m_templateIndex = templateIndex;
    auto taken = [this](const QString &name) {
        return std::any_of(m_channels.all().begin(), m_channels.all().end(),
                           [&](const ChannelSnapshot &channel) {
                               return channel.name.compare(name, Qt::CaseInsensitive) == 0;
                           });
    };

    QString name = chosen.defaultName;
    for (int number = 2; taken(name); ++number)
        name = u"%1 %2"_s.arg(chosen.defaultName).arg(number);
    m_port = chosen.listens ? m_channels.findFreePort(examplePort) : readyFuture(0);
    m_values.folder = chosen.writesFiles ? outputFolder() : QString();
    if (chosen.writesFiles && chosen.unfinishedConnector)
        m_values.folder = folderFor(name, m_values.folder, m_channels);
    m_formText->clear();
    whenReady(this, m_port, [this, chosen, templateIndex](int port) {
        if (templateIndex != m_templateIndex)
            return;
        QStringList facts;
        if (chosen.listens)
            facts << tr("listens on 127.0.0.1:%1").arg(port);
        if (chosen.writesFiles)
            facts << tr("writes to %1").arg(withHome(m_values.folder));
        m_formText->setText(opensEditor(chosen)
                                ? tr("The channel opens in the editor.")
                                : tr("The channel %1.").arg(facts.join(tr(" and "))));
        m_template->updateGeometry();
    });

    m_create->setText(opensEditor(chosen) ? tr("Create") : tr("Create and deploy"));
    m_create->setAccessibleName(m_create->text());
    setNameProblem({});
    m_form->show();
    m_template->updateGeometry();
    m_name->setText(name);
    m_name->selectAll();
    m_name->setFocus(Qt::TabFocusReason);
}

bool StartPage::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_name && event->type() == QEvent::KeyPress
        && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape) {
        closeForm();
        m_templateButtons[m_templateIndex]->setFocus(Qt::TabFocusReason);
        return true;
    }
    return Page::eventFilter(watched, event);
}

void StartPage::create()
{
    m_values.name = m_name->text().trimmed();
    if (m_values.name.isEmpty())
        return;
    if (!m_channels.idOf(m_values.name).isEmpty()) {
        setNameProblem(tr("A channel with this name already exists."));
        m_name->setFocus(Qt::OtherFocusReason);
        return;
    }
    if (offeredTemplates()[size_t(m_templateIndex)].readsFiles)
        m_values.folder = folderFor(m_values.name, QDir(m_folder).filePath(u"in"_s), m_channels);
    whenReady(this, m_port, [this, index = m_templateIndex, values = m_values](int port) mutable {
        values.port = port;
        Q_EMIT channelRequested(index, values);
    });
}

void StartPage::closeForm()
{
    m_form->hide();
    m_template->updateGeometry();
}

void StartPage::setNameProblem(const QString &sentence)
{
    m_name->setProperty("invalid", !sentence.isEmpty());
    m_name->setAccessibleDescription(sentence);
    m_name->update();
    m_nameProblem->setText(sentence);
    m_nameProblem->setVisible(!sentence.isEmpty());
    m_template->updateGeometry();
}

} // namespace millrace::ui

#include "moc_start_page.cpp"
