// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_list.h"

#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_chooser.h"
#include "ui/editor/preview/sample_menu.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

std::pair<QString, Token> symbolOfSample(const SampleEntry &entry)
{
    if (!entry.result)
        return {u"info"_s, Token::Text2};
    const SampleResult &result = *entry.result;
    if (result.fails() && !result.expectsOther())
        return {u"error"_s, Token::Error};
    if (result.warns() || result.isHarmful())
        return {u"warning"_s, Token::Warning};
    if (result.isUnchecked())
        return {u"info"_s, Token::Text2};
    if (result.effect.different() > 0 && !result.test)
        return {u"info"_s, Token::Accent};
    if (!result.verdict.empty())
        return {u"minus"_s, Token::Text2};
    return {u"check"_s, Token::Good};
}

std::pair<QString, Token> symbolOfStoredMessages(const EditEffect &effect, int count)
{
    if (effect.countOf(MessageEffect::Kind::Failing) > 0)
        return {u"error"_s, Token::Error};
    if (effect.isHarmful())
        return {u"warning"_s, Token::Warning};
    if (effect.different() > 0)
        return {u"info"_s, Token::Accent};
    if (effect.compared() < count)
        return {u"info"_s, Token::Text2};
    return {u"check"_s, Token::Good};
}

bool hasInboundTemplate(const ChannelConfig &channel, MetaDataId id)
{
    const ConnectorConfig *connector = channel.connector(id);
    return connector && !connector->transformer.inboundTemplate.trimmed().isEmpty();
}

} // namespace

SampleList::SampleList(PreviewSession &session, QWidget *anchor)
    : QFrame(anchor, Qt::Popup), m_session(session), m_table(new QTreeWidget(this)),
      m_notice(new QLabel(this))
{
    setObjectName(u"sampleList"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    m_table->setObjectName(u"sampleTable"_s);
    m_table->setAccessibleName(tr("Samples"));
    m_table->setHeaderLabels({tr("Sample"), tr("From"), tr("Result of the edited channel"), {}});
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setItemDelegate(new SmallRowDelegate(m_table));
    m_table->setAllColumnsShowFocus(true);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->header()->setStretchLastSection(false);
    m_table->header()->setSectionsMovable(false);
    m_table->header()->setSectionResizeMode(Outcome, QHeaderView::Stretch);
    m_table->setColumnWidth(Name, scaled(300, this));
    m_table->setColumnWidth(Origin, scaled(130, this));
    m_table->setColumnWidth(Remove, scaled(32, this));
    m_notice->setObjectName(u"sampleListNotice"_s);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setWordWrap(true);
    m_notice->setForegroundRole(QPalette::PlaceholderText);
    m_notice->setContentsMargins(scaled(12, this), scaled(8, this), scaled(12, this), 0);

    auto *layout = new QVBoxLayout(this);
    layout->setSizeConstraint(QLayout::SetNoConstraint);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(1);
    layout->addWidget(m_table);
    layout->addWidget(m_notice);
    layout->addLayout(makeCommands());

    connect(m_table, &QTreeView::clicked, this,
            [this](const QModelIndex &index) { activate(index.row(), Column(index.column())); });
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this, &SampleList::showWarningMenu);
    connect(&session.samples(), &SampleSet::changed, this, &SampleList::refresh);
    session.samples().setListed(true);
    show();
    m_table->setFocus();
}

void SampleList::showWarningMenu(const QPoint &position)
{
    const size_t row = size_t(m_table->indexAt(position).row());
    if (row >= m_rows.size() || !m_rows[row].result || !m_rows[row].result->warns())
        return;

    QMenu *menu = newContextMenu(this);
    Previews &previews = m_session.previews();
    addDiagnosticActions(menu, diagnosticNamed(m_rows[row].result->verdict.front().code),
                         m_session.channelId(), previews.services().configuration,
                         previews.documents(), [this, &previews](const NavigationTarget &target) {
                             close();
                             Q_EMIT previews.navigationRequested(target);
                         });
    menu->popup(m_table->viewport()->mapToGlobal(position));
}

QLayout *SampleList::makeCommands()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(8, this), scaled(10, this), scaled(8, this), scaled(10, this));
    row->setSpacing(scaled(16, this));
    const auto add = [&](const QString &name, const QString &text,
                         const std::function<void()> &run) {
        auto *link = new LinkButton(text, this);
        link->setObjectName(name);
        connect(link, &LinkButton::clicked, this, run);
        row->addWidget(link);
        return link;
    };

    add(u"sampleFiles"_s, tr("Add files…"), [this] { chooseFiles(); });
    add(u"samplePaste"_s, tr("Paste"), [this] { paste(); });
    add(u"sampleBuiltIn"_s, tr("Built-in") + u" ▾"_s, [this, menu = makeBuiltInMenu()] {
        menu->popup(mapToGlobal(findChild<QWidget *>(u"sampleBuiltIn"_s)->geometry().bottomLeft()));
    });
    add(u"sampleStored"_s, tr("Add from stored messages"),
        [this] { m_session.samples().addStoredMessages(); })
        ->setToolTip(tr(
            "Choose about 20 of the last 1,000 messages that differ in structure or destination"));
    row->addStretch();
    return row;
}

QMenu *SampleList::makeBuiltInMenu()
{
    const ChannelConfig edited = channel();
    auto *menu = new QMenu(this);
    for (const SampleMessage &sample : syntheticSamples(edited.source.transformer.inbound.name)) {
        const QString label = syntheticSampleLabel(sample.name);
        menu->addAction(label, this,
                        [=, this] { m_session.samples().addBuiltIn(label, sample.content); });
    }

    menu->addSeparator();
    const auto addTemplate = [&](const QString &text, MetaDataId id) {
        menu->addAction(text, this, [this, id] { m_session.setSample({.connector = id}); })
            ->setEnabled(hasInboundTemplate(edited, id));
    };
    addTemplate(tr("The inbound template of the source"), sourceMetaDataId);
    if (m_session.connector() != sourceMetaDataId)
        addTemplate(tr("The inbound template of the destination, skipping the source"),
                    m_session.connector());
    menu->addAction(tr("Typed text…"), this, &SampleList::typeText);
    connect(menu, &QMenu::triggered, this, &QWidget::close);
    return menu;
}

ChannelConfig SampleList::channel() const
{
    return m_session.previews().editedChannel(m_session.channelId());
}

// Rows are reused, so that a result that arrives disturbs neither a click nor the scroll position.
QTreeWidgetItem *SampleList::nextRow(const SampleEntry &entry)
{
    const int at = int(m_rows.size());
    m_rows.push_back(entry);
    return at < m_table->topLevelItemCount() ? m_table->topLevelItem(at)
                                             : new QTreeWidgetItem(m_table);
}

void SampleList::fillRow(QTreeWidgetItem *row, const QStringList &texts, const QString &symbol,
                         Token color)
{
    for (const Column column : {Name, Origin, Outcome})
        row->setText(column, texts[column].simplified());
    for (const Column column : {Name, Outcome})
        row->setToolTip(column, row->text(column));

    const bool isPlain = color == Token::Good || color == Token::Accent;
    row->setIcon(Name, icon(symbol, color));
    row->setForeground(Outcome, Tokens::of(palette())[isPlain ? Token::Text : color]);
}

void SampleList::addStoredRow()
{
    const int count = m_session.samples().storedCount();
    const StoredMessageCheck &check = m_session.samples().storedMessages();
    const auto [symbol, color] = symbolOfStoredMessages(check.report().effect, count);
    m_storedRow = int(m_rows.size());
    fillRow(nextRow(SampleEntry()),
            {tr("The %n newest messages", nullptr, count), tr("Stored"), check.resultText(count)},
            symbol, color);
}

void SampleList::addRow(const SampleEntry &entry, const ChannelConfig &channel)
{
    QTreeWidgetItem *row = nextRow(entry);
    const auto [symbol, color] = symbolOfSample(entry);
    fillRow(row, {entry.name(channel), entry.origin(), entry.resultText(channel)}, symbol,
            entry.isCurrent ? color : Token::Text2);
    row->setIcon(Remove, entry.isRemovable() ? icon(u"close"_s, Token::Text2) : QIcon());
    row->setToolTip(Remove, entry.isRemovable() ? tr("Remove from the samples (Del)") : QString());
    if (m_table->selectedItems().isEmpty() && entry.sample.isSameAs(m_session.sample()))
        m_table->setCurrentItem(row);
}

void SampleList::refresh()
{
    const SampleSet &set = m_session.samples();
    const ChannelConfig edited = channel();
    const bool hasStoredRow = set.storedCount() > 0;
    if (m_rows.size() != set.entries().size() + (hasStoredRow ? 1 : 0)
        || hasStoredRow != (m_storedRow >= 0))
        m_table->clear(); // The selection would move to another sample.

    m_rows.clear();
    for (const SampleEntry &entry : set.entries())
        addRow(entry, edited);
    m_storedRow = -1;
    if (hasStoredRow)
        addStoredRow();
    while (m_table->topLevelItemCount() > std::ssize(m_rows))
        delete m_table->takeTopLevelItem(int(m_rows.size()));

    m_notice->setText(set.notice());
    m_notice->setVisible(!m_notice->text().isEmpty());
    place();
}

// Stays within the window, on the side of the anchor that has more room.
void SampleList::place()
{
    const QWidget *anchor = parentWidget();
    const int margin = scaled(8, this);
    const QRect room = QRect(anchor->window()->mapToGlobal(QPoint()), anchor->window()->size())
                           .adjusted(margin, margin, -margin, -margin);
    const QRect button(anchor->mapToGlobal(QPoint()), anchor->size());
    const int above = button.top() - room.top();
    const int below = room.bottom() - button.bottom();

    const int width = std::min(scaled(1000, this), room.width());
    const int footer = layout()->itemAt(2)->sizeHint().height()
        + (m_notice->isHidden() ? 0 : m_notice->heightForWidth(width)) + 4;
    const int rows = m_table->header()->sizeHint().height()
        + int(m_rows.size()) * m_table->sizeHintForRow(0) + margin;
    m_table->setFixedHeight(std::max(0, std::min(rows, std::max(above, below) - footer)));
    const int height = m_table->height() + footer;
    setGeometry(std::max(room.left(), std::min(button.left(), room.right() - width)),
                below >= above ? button.bottom() + margin / 2 : button.top() - height, width,
                height);
    update();
}

void SampleList::activate(int row, Column column)
{
    if (row < 0)
        return;
    const SampleEntry entry = m_rows[size_t(row)]; // A copy, because the rows change.
    if (column == Remove) {
        if (entry.isRemovable())
            m_session.samples().remove(entry);
        return;
    }
    close();
    if (row == m_storedRow)
        m_session.samples().showStoredMessages();
    else
        m_session.samples().show(entry);
}

void SampleList::chooseFiles()
{
    close();
    auto *dialog = new QFileDialog(parentWidget(), tr("Add files to the samples"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, &m_session.samples(), &SampleSet::addFiles);
    dialog->open();
}

void SampleList::paste()
{
    const QString text = QGuiApplication::clipboard()->text();
    if (text.trimmed().isEmpty())
        return typeText();
    close();
    m_session.samples().addText(pastedContent(text));
}

void SampleList::typeText()
{
    close();
    const ChannelConfig edited = channel();
    const auto input = previewInput(edited, m_session.sample(), sourceMetaDataId);
    const bool isText = input && input->message.form == ContentForm::Text;
    askForContent(parentWidget(), tr("Sample"), isText ? input->message.content : QByteArray(),
                  edited.source.transformer.inbound.name,
                  [&set = m_session.samples()](const QByteArray &content) {
                      if (!content.isEmpty())
                          set.addText(content);
                  });
}

void SampleList::hideEvent(QHideEvent *event)
{
    QFrame::hideEvent(event);
    m_session.samples().disconnect(this);
    m_session.samples().setListed(false);
}

void SampleList::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste))
        paste();
    else if (event->key() == Qt::Key_Delete)
        activate(m_table->currentIndex().row(), Remove);
    else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        activate(m_table->currentIndex().row(), Name);
    else
        QFrame::keyPressEvent(event);
}

// A click on the button that has opened the list must not open it again.
void SampleList::mousePressEvent(QMouseEvent *event)
{
    const QPoint onAnchor = parentWidget()->mapFromGlobal(event->globalPosition().toPoint());
    setAttribute(Qt::WA_NoMouseReplay, parentWidget()->rect().contains(onAnchor));
    QFrame::mousePressEvent(event);
}

void SampleList::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    painter.fillRect(0, m_table->geometry().bottom() + 1, width(), 1, tokens[Token::Line]);
    painter.setPen(tokens[Token::Control]);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

} // namespace millrace::ui

#include "moc_sample_list.cpp"
