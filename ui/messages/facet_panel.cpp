// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/facet_panel.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/message_filter/search_completer.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QElapsedTimer>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QSettings>
#include <QShortcut>
#include <QToolButton>
#include <QToolTip>

namespace millrace::ui {

namespace {

constexpr QLatin1StringView outcomeSubject("outcome");
constexpr QLatin1StringView destinationSubject("connector");
constexpr int leastCountPauseMillis = 1000;

QToolButton *createFoldButton(const QString &name, const QString &iconName, const QString &text)
{
    auto *button = new QToolButton;
    button->setObjectName(name);
    button->setIcon(icon(iconName, Token::Text2));
    button->setAccessibleName(text);
    button->setToolTip(text);
    button->setFixedSize(scaled(22, button), scaled(22, button));
    return button;
}

// Returns a text such as "MSH-4 Sending Facility".
QString fieldFacetTitle(const QString &path)
{
    const Result<FieldSelector> selector = FieldSelector::parse(path);
    if (!selector || selector->syntax() != FieldSelector::Syntax::Hl7)
        return isMaskOn() ? maskedPath(path, maskedField) : path;
    const FieldPath &field = selector->field();
    return (path + u' ' + Hl7Names().label(field.segment, field.field, field.component)).trimmed();
}

QString facetValueText(const QString &subject, const QString &value)
{
    if (const auto outcome = subject == outcomeSubject ? outcomeFromName(value) : std::nullopt)
        return outcomeLabel(*outcome);
    if (value.isEmpty())
        return FacetPanel::tr("(no value)");
    const bool isShown = !isMaskOn() || subject == destinationSubject;
    return (isShown ? value : maskedField(subject, value)).simplified();
}

} // namespace

FacetPanel::FacetPanel(MessageService &service, FilterLine &line, QueriesOfSearch queriesOf,
                       QString settingsKey, QWidget *parent)
    : QWidget(parent), m_service(service), m_line(line), m_queriesOf(std::move(queriesOf)),
      m_settingsKey(std::move(settingsKey)), m_pause(this), m_view(new FacetView),
      m_unfold(createFoldButton(u"showFacets"_s, u"chevron-right"_s, tr("Show the facets")))
{
    const QSettings settings;
    if (settings.contains(m_settingsKey + "/fields"_L1))
        m_chosenFields = settings.value(m_settingsKey + "/fields"_L1).toStringList();
    m_closed = settings.value(m_settingsKey + "/closed"_L1).toStringList();
    m_isFolded = settings.value(m_settingsKey + "/folded"_L1).toBool();

    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, 1, 0);
    layout->setSpacing(0);
    layout->addWidget(m_body = buildBody());
    layout->addWidget(m_unfold, 0, Qt::AlignBottom);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    connect(m_unfold, &QAbstractButton::clicked, this, &FacetPanel::toggleFold);

    connect(m_view, &FacetView::stateRequested, this,
            [this](const QString &subject, const QString &value, FacetChoice::State state) {
                choose(FacetChoice(m_chips, subject).with(value, state));
            });
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, &FacetPanel::noteUse,
            Qt::QueuedConnection);
    connect(m_view, &FacetView::fieldMenuRequested, this, &FacetPanel::showFieldMenu);
    connect(m_view, &FacetView::foldToggled, this, [this](const QString &subject) {
        if (!m_closed.removeOne(subject))
            m_closed += subject;
        QSettings().setValue(m_settingsKey + "/closed"_L1, m_closed);
        m_needsCount |= !m_closed.contains(subject);
        showGroups();
        count();
    });

    m_pause.setSingleShot(true);
    m_pause.setInterval(leastCountPauseMillis);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (m_counting.isFinished())
            count();
        else
            m_pause.start(); // In a busy channel, no count would ever end.
    });
    onMaskChanged(this, [this] { showGroups(); });
    showFold();
}

FacetPanel::~FacetPanel()
{
    m_counting.cancel();
}

QWidget *FacetPanel::buildBody()
{
    auto *add = new LinkButton(tr("+ Add a field"));
    add->setObjectName(u"addFacet"_s);
    auto *all = new LinkButton(tr("All fields…"));
    all->setObjectName(u"allFields"_s);
    all->setToolTip(tr("Show statistics of all fields, and compare them"));
    QToolButton *fold = createFoldButton(u"hideFacets"_s, u"chevron-left"_s, tr("Hide the facets"));
    m_footer = new QWidget;
    auto *links = new QHBoxLayout(m_footer);
    links->setContentsMargins(scaled(4, this), 0, 0, 0);
    links->setSpacing(scaled(4, this));
    links->addWidget(add);
    links->addWidget(all);
    links->addStretch();
    links->addWidget(fold);
    buildFieldInput();
    connect(all, &QAbstractButton::clicked, this, &FacetPanel::allFieldsRequested);
    connect(fold, &QAbstractButton::clicked, this, &FacetPanel::toggleFold);

    auto *body = new QWidget;
    body->setFixedWidth(std::max(scaled(220, this), m_footer->sizeHint().width()));
    auto *layout = new QVBoxLayout(body);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_fieldInput);
    layout->addWidget(m_footer);
    m_fieldInput->hide();
    connect(add, &QAbstractButton::clicked, this, [this] {
        m_fieldInput->clear();
        m_fieldInput->show();
        m_fieldInput->setFocus(Qt::OtherFocusReason);
        m_body->layout()->activate();
        m_fieldInput->findChild<SearchCompleter *>()->open();
    });
    return body;
}

void FacetPanel::buildFieldInput()
{
    m_fieldInput = new QLineEdit;
    m_fieldInput->setObjectName(u"facetField"_s);
    m_fieldInput->setAccessibleName(tr("Field to add"));
    m_fieldInput->setPlaceholderText(tr("Field or its name"));
    const auto *completer = new SearchCompleter(m_fieldInput, m_line.completionSource(), [this] {
        return CompletionPoint{CompletionPoint::Wanted::Fields, m_fieldInput->text().trimmed()};
    });
    connect(completer, &SearchCompleter::chosen, this,
            [this](const CompletionPoint &, const FilterChoice &choice) { addField(choice.word); });
    connect(m_fieldInput, &QLineEdit::returnPressed, this,
            [this] { addField(m_fieldInput->text().trimmed()); });
    auto *escape = new QShortcut(Qt::Key_Escape, m_fieldInput);
    escape->setContext(Qt::WidgetShortcut);
    connect(escape, &QShortcut::activated, this, [this] { addField({}); });
}

void FacetPanel::addField(const QString &field)
{
    const std::vector<SearchTerm> terms = splitSearch(field + " is empty"_L1, m_chips.channel());
    const bool isField = terms.size() == 1 && terms.front().kind == SearchTerm::Kind::Field
        && terms.front().problem.message.isEmpty();
    if (!field.isEmpty() && !isField) {
        QToolTip::showText(m_fieldInput->mapToGlobal(m_fieldInput->rect().bottomLeft()),
                           tr("This is not the path of a field. Press Down to choose one."),
                           m_fieldInput);
        return;
    }

    m_view->setFocus(Qt::OtherFocusReason);
    m_fieldInput->hide();
    if (field.isEmpty())
        return;
    const QString &subject = terms.front().condition.comparison.field;
    m_closed.removeAll(subject);
    noteUse();
    setFields(fields() << subject);
    m_view->scrollToGroup(subject);
}

QStringList FacetPanel::fields() const
{
    return m_chosenFields.value_or(m_usualFields);
}

void FacetPanel::setFields(const QStringList &fields)
{
    m_chosenFields = fields;
    m_chosenFields->removeDuplicates();
    QSettings().setValue(m_settingsKey + "/fields"_L1, *m_chosenFields);
    m_needsCount = true;
    showGroups();
    count();
}

void FacetPanel::showFieldMenu(const QString &field, const QPoint &position)
{
    QMenu *menu = newContextMenu(this);
    const QString path = StagedField::parse(field).path;
    const auto addStage = [&](QString text, const StagedField &staged) {
        const QString moved = staged.toString();
        QAction *action = menu->addAction(text.replace(u'&', "&&"_L1), this, [this, field, moved] {
            const FacetChoice choice(m_chips, field);
            if (!choice.values().isEmpty())
                choose(choice.movedTo(moved));
            QStringList all = fields();
            std::ranges::replace(all, field, moved);
            setFields(all);
        });
        showAsExclusiveChoice(action);
        action->setChecked(moved == field);
    };
    addStage(contentLabel(ContentType::Raw), {path});
    addStage(contentLabel(ContentType::Sent), {path, {ContentType::Sent}});
    const ChannelConfig &channel = m_chips.channel();
    for (const ConnectorConfig &destination : channel.destinations) {
        addStage(tr("Sent to %1").arg(destination.name),
                 {path, {ContentType::Sent}, nameInStage(channel, destination.metaDataId)});
    }

    menu->addSeparator();
    menu->addAction(tr("Remove this field"), this, [this, field] {
        QStringList others = fields();
        others.removeAll(field);
        setFields(others);
    });
    menu->popup(position);
}

void FacetPanel::choose(const QString &search)
{
    m_chosenSearch = search;
    m_line.runWithChips(search);
}

void FacetPanel::noteUse()
{
    if (std::exchange(m_chosenSearch, m_chips.line()) != m_chips.line())
        Q_EMIT useChanged();
}

bool FacetPanel::isInUse() const
{
    return !isFolded() && m_chosenSearch == m_chips.line();
}

bool FacetPanel::isFolded() const
{
    return m_isFolded || (m_isNarrow && !m_staysOpen);
}

void FacetPanel::toggleFold()
{
    m_isFolded = !isFolded();
    m_staysOpen = !m_isFolded;
    QSettings().setValue(m_settingsKey + "/folded"_L1, m_isFolded);
    showFold();
    (m_isFolded ? static_cast<QWidget *>(m_unfold) : m_view)->setFocus(Qt::OtherFocusReason);
    Q_EMIT useChanged();
}

void FacetPanel::setAvailableWidth(int width)
{
    const bool isNarrow = width < scaled(1000, this);
    if (std::exchange(m_isNarrow, isNarrow) != isNarrow)
        showFold();
}

void FacetPanel::showFold()
{
    m_body->setHidden(isFolded());
    m_unfold->setVisible(isFolded());
    if (isFolded())
        stopCounting();
    else
        count();
}

void FacetPanel::setChannels(const std::vector<ChannelConfig> &channels)
{
    const auto receives = [&channels](QStringView type) {
        return std::ranges::any_of(channels, [type](const ChannelConfig &channel) {
            return channel.source.transformer.inbound.name == type;
        });
    };
    m_usualFields = receives(u"HL7V2") ? QStringList{u"MSH-9.2"_s}
        : receives(u"EDI/X12")         ? QStringList{u"ST-1"_s}
                                       : QStringList();
    m_chips = {m_chips.line(), m_line.chips().channel()};
    showGroups();
    noteChange();
}

void FacetPanel::searchStarted()
{
    m_needsCount = true;
    stopCounting();
    m_chips = m_line.chips();
    if (m_chosenSearch != m_chips.line())
        m_chosenSearch.reset();
    m_isCounted = m_hasResults = false;
    m_effort = CountingEffort::Quick;
    m_isRefined = false;
    m_failure.clear();
    showGroups();
}

void FacetPanel::resultsArrived()
{
    if (!std::exchange(m_hasResults, true))
        count();
}

void FacetPanel::noteChange()
{
    m_needsCount = true;
    if (!m_pause.isActive() && m_body->isVisible())
        m_pause.start();
}

FacetGroup FacetPanel::groupOf(const QString &subject) const
{
    FacetGroup group{.subject = subject, .title = {}, .isOpen = !m_closed.contains(subject)};
    const auto facet = m_facets.constFind(subject);
    const bool isKnown = facet != m_facets.constEnd();
    QStringList values;
    if (subject == outcomeSubject) {
        group.title = tr("Outcome");
        for (const MessageOutcome outcome : allMessageOutcomes) {
            if (outcome != MessageOutcome::Simulated || isInIsolatedWindow(*this))
                values += outcomeName(outcome);
        }
    } else if (subject == destinationSubject) {
        group.title = tr("Destination");
        group.canExclude = false;
        for (const ConnectorConfig &destination : m_chips.channel().destinations)
            values += destination.name;
    } else {
        const StagedField field = StagedField::parse(subject);
        group.title = fieldFacetTitle(field.path);
        group.stage = field.types.size() > 1
            ? tr("Any")
            : contentLabel(field.types.empty() ? ContentType::Raw : field.types.front());
        if (!field.connector.isEmpty())
            group.title = tr("%1 to %2")
                              .arg(isMaskOn() ? maskedPath(field.path, maskedField) : field.path,
                                   field.connector);
    }

    // A checked value stays although no message has it, so that it can be unchecked.
    const FacetChoice choice(m_chips, subject);
    const std::vector<FacetCount> counts = isKnown ? facet->counts : std::vector<FacetCount>();
    for (const FacetCount &each : counts) {
        if (each.messages > 0)
            values += each.value;
    }
    constexpr qsizetype maxChosen = 20;
    QSet<QString> listed;
    for (const QString &value : values + choice.values().mid(0, maxChosen)) {
        if (listed.contains(value.toCaseFolded()))
            continue;
        listed.insert(value.toCaseFolded());
        const auto counted = std::ranges::find(counts, value, &FacetCount::value);
        FacetRow row{value, facetValueText(subject, value), choice.stateOf(value)};
        if (m_isCounted && counted != counts.end()) {
            row.messages = counted->messages;
            row.isLowerBound = counted->isPartial;
        }
        group.rows.push_back(row);
    }

    if (!m_failure.isEmpty())
        group.note = tr("Not counted: %1").arg(m_failure);
    else if (isKnown && facet->isPartial)
        group.note = tr("+ counts only the newest matches");
    else if (isKnown && facet->hasOtherValues)
        group.note = tr("Rarer values are not listed");
    return group;
}

void FacetPanel::showGroups()
{
    std::vector<FacetGroup> groups;
    for (const QString &subject : QStringList{outcomeSubject, destinationSubject} + fields())
        groups.push_back(groupOf(subject));
    m_view->setGroups(std::move(groups));
}

void FacetPanel::count()
{
    const bool wasRefused = m_line.enteredSearch() != m_chips.line();
    if (!m_needsCount || !m_hasResults || wasRefused || !m_body->isVisible())
        return;

    stopCounting();
    m_needsCount = false;
    const auto queriesFor = [this](const QString &subject) {
        return m_closed.contains(subject) ? std::vector<MessageQuery>()
                                          : m_queriesOf(FacetChoice(m_chips, subject).others());
    };
    FacetRequest request{queriesFor(outcomeSubject), queriesFor(destinationSubject)};
    request.effort = std::exchange(m_effort, CountingEffort::Quick);
    for (const QString &field : fields()) {
        if (!m_closed.contains(field))
            request.fields.push_back({field, queriesFor(field)});
    }

    QElapsedTimer clock;
    clock.start();
    const auto take = [this, request, clock](const Result<SearchFacets> &facets) {
        // In a busy channel, counting takes at most a tenth of the time.
        if (request.effort == CountingEffort::Quick)
            m_pause.setInterval(std::max(leastCountPauseMillis, 10 * int(clock.elapsed())));
        m_failure = facets ? QString() : facets.error().message;
        m_isCounted = facets.ok();
        m_facets.clear();
        if (facets && !request.outcomeQueries.empty())
            m_facets.insert(outcomeSubject, facets->outcomes);
        if (facets && !request.destinationQueries.empty())
            m_facets.insert(destinationSubject, facets->destinations);
        for (size_t at = 0; facets && at < facets->fields.size(); ++at)
            m_facets.insert(request.fields.at(at).path, facets->fields[at]);
        showGroups();

        // Once for each search, or a busy channel would be counted without end.
        if (std::ranges::any_of(m_facets, &Facet::isPartial) && !std::exchange(m_isRefined, true)) {
            m_effort = CountingEffort::Thorough;
            m_needsCount = true;
            count();
        }
    };
    const auto counting = m_service.searchFacets(request);
    m_counting = QFuture<void>(counting);
    whenReady(this, counting, m_latest.start().guard(take));
}

void FacetPanel::stopCounting()
{
    m_needsCount |= !m_counting.isFinished();
    m_counting.cancel();
    m_counting = {};
    m_pause.stop();
    if (m_needsCount)
        m_latest.discard();
}

void FacetPanel::showEvent(QShowEvent *)
{
    showGroups(); // Only now is it known whether the window is isolated.
    count();
}

void FacetPanel::hideEvent(QHideEvent *)
{
    stopCounting();
}

void FacetPanel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setPen(Tokens::of(palette())[Token::Line]);
    painter.drawLine(rect().topLeft(), rect().topRight());
    painter.drawLine(rect().topRight(), rect().bottomRight());
}

} // namespace millrace::ui

#include "moc_facet_panel.cpp"
