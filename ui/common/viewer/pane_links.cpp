// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_links.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/base/literals.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/script_target.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/changes/value_origins.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/viewer/pane_find_bar.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/text/level_lines.h"
#include "ui/common/viewer/text/named_places.h"

#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTextBlock>

namespace millrace::ui {

namespace {

// Returns the JavaScript of a rule. Generated code has no plain path to its field, so this makes
// one.
QString codeThatNamesFields(const PropertyTree &rule)
{
    const std::optional<authoring::mapping::FieldRule> generated = authoring::mapping::fieldRuleOf(
        rule);
    if (!generated)
        return rule.string("field") + rule.string("script") + rule.string("properties/target");
    if (generated->expectsSeveral) // No single value has decided.
        return {};

    QString code = u"msg"_s;
    for (const authoring::mapping::PathPart &part : generated->test.field) {
        code += part.name.isEmpty() ? QString() : u"['%1']"_s.arg(part.name);
        code += part.index < 0 ? QString() : u"[%1]"_s.arg(part.index);
    }
    return code;
}

enum PaneIndex : size_t {
    RawPane,
    TransformedPane,
    EncodedPane,
    SentPane,
    ResponsePane,
    PaneCount
};

constexpr size_t maxComparedFields = 300'000; // Comparing more takes too much memory.
constexpr size_t maxMarkedValues = 200;

struct ComparedPanes
{
    std::shared_ptr<const PaneComparison> comparison;
    std::optional<std::array<PreparedText, 2>> level; // Raw and Sent, with fillers.
};

ComparedPanes comparePanes(std::vector<ComparedText> texts, PaneGrid::View view)
{
    ComparedPanes result;
    ComparedText &raw = texts[RawPane];
    ComparedText &sent = texts[SentPane];
    if (const auto level = view == PaneGrid::View::RawAndSent ? levelLines(raw, sent)
                                                              : std::nullopt) {
        raw.text = level->front();
        sent.text = level->back();
        result.level = {PreparedText::of(raw.text, raw.format),
                        PreparedText::of(sent.text, sent.format)};
    }
    result.comparison = shareWithAsyncDelete(PaneComparison(texts));
    return result;
}

} // namespace

PaneLinks::PaneLinks(MessagePanes &panes) : QObject(&panes), m_panes(panes)
{
    for (size_t index = 0; index < PaneCount; ++index) {
        connect(text(index), &ContentText::scrolled, this, [this, index] { scrollAlong(index); });
        connect(pane(index), &ContentPane::hitsChanged, this, &PaneLinks::open);
    }
    for (const size_t index : {RawPane, SentPane}) {
        for (QScrollBar *bar :
             {text(index)->verticalScrollBar(), text(index)->horizontalScrollBar()})
            connect(bar, &QScrollBar::valueChanged, this, [this, index] { keepLevel(index); });
        connect(
            text(index)->horizontalScrollBar(), &QScrollBar::rangeChanged, this,
            [this] { setLevel(m_isLevel); }, Qt::QueuedConnection);
    }

    const ChangesPage *changes = panes.details()->changes();
    connect(changes, &ChangesPage::fieldChosen, this, &PaneLinks::selectChange);
    connect(changes, &ChangesPage::compared, this, &PaneLinks::updateMarks);
}

ContentPane *PaneLinks::pane(size_t index) const
{
    return m_panes.pane(int(index) + 1);
}

void PaneLinks::reopen()
{
    m_isOpening = true;
    m_compared.reset();
    if (m_selection && m_selection->cause == Selection::Cause::Opening)
        m_selection.reset();
}

void PaneLinks::compare()
{
    m_compared.reset();
    m_equalValues.clear();
    const auto ticket = m_latest.start();

    std::vector<ComparedText> texts(PaneCount);
    qsizetype size = 0;
    for (size_t index = 0; index < PaneCount; ++index) {
        if (pane(index)->isReading())
            return updateMarks(); // Its arrival leads here again.

        const PreparedText &own = pane(index)->ownText();
        if (own.fields->ranges().size() <= maxComparedFields)
            texts[index] = {own.text, own.format, index == ResponsePane};
        size += texts[index].text.text.size();
    }

    runInlineOrAsync(
        this, size, [texts, view = m_panes.view()] { return comparePanes(texts, view); },
        [this, ticket](const ComparedPanes &found) {
            if (ticket.isStale())
                return;
            pane(RawPane)->showLevelText(found.level ? found.level->front()
                                                     : pane(RawPane)->ownText());
            pane(SentPane)->showLevelText(found.level ? found.level->back()
                                                      : pane(SentPane)->ownText());
            if (m_isLevel || found.level)
                Q_EMIT leveled();
            setLevel(found.level.has_value());
            m_compared = found.comparison;
            showComparison();
        });
}

void PaneLinks::showComparison()
{
    for (size_t index = 0; index < PaneCount; ++index) {
        PaneMarks marks = m_compared->marks(index);
        text(index)->setDifferences(std::move(marks.ranges));
        text(index)->setLineChanges(std::move(marks.lines));
        text(index)->setNote({}, {});
    }

    m_noted = noteRefusal();
    if (m_noted.part < 0)
        m_noted = noteFilter();
    if (m_isOpening && m_noted.part >= 0)
        m_selection = {m_noted.pane, m_compared->fields(m_noted.pane).addressOf(m_noted.part),
                       Selection::Cause::Opening};
    updateMarks();
    open();
}

// A scroll bar on only one side would shift the lines against each other.
void PaneLinks::setLevel(bool isLevel)
{
    m_isLevel = isLevel;
    const bool isWide = text(RawPane)->horizontalScrollBar()->maximum() > 0
        || text(SentPane)->horizontalScrollBar()->maximum() > 0;
    for (const size_t index : {RawPane, SentPane}) {
        ContentText *other = text(index == RawPane ? SentPane : RawPane);
        text(index)->setLevelWith(isLevel ? other : nullptr);
        text(index)->setHorizontalScrollBarPolicy(isLevel && isWide ? Qt::ScrollBarAlwaysOn
                                                                    : Qt::ScrollBarAsNeeded);
    }
}

void PaneLinks::keepLevel(size_t leader)
{
    if (!m_isLevel || m_isFollowing)
        return;

    const QScopedValueRollback following(m_isFollowing, true);
    ContentText *other = text(leader == RawPane ? SentPane : RawPane);
    // A lower view has to scroll further than the other can, to reach its last lines.
    const bool endsAlike = other->isVisible() && other->isComplete()
        && other->viewport()->height() <= text(leader)->viewport()->height();
    if (!other->scrollLevelWith(*text(leader)) && endsAlike)
        text(leader)->scrollLevelWith(*other);
    other->horizontalScrollBar()->setValue(text(leader)->horizontalScrollBar()->value());
}

PanePart PaneLinks::noteRefusal()
{
    const StageKey stage = pane(ResponsePane)->stage();
    const ConnectorMessage *connector = m_panes.message()
        ? findConnector(*m_panes.message(), stage.connector)
        : nullptr;
    if (!connector || stage.connector != m_panes.destination())
        return {};

    // A destination that does not validate responses counts a NACK as delivered.
    const NamedFields &response = m_compared->fields(ResponsePane);
    const bool isRefused = connector->status != MessageStatus::Sent;
    const bool isAcknowledgment = response.find({u"ERR"_s, 1, 1}) || response.find({u"AK2"_s, 1, 1})
        || response.find({u"issue[0]/severity"_s});
    const auto place = isRefused || isAcknowledgment
        ? refusedPlace(response, m_compared->fields(SentPane))
        : std::nullopt;
    if (!place)
        return {};

    // The reason may quote any value.
    QString note = isRefused ? tr("Refused") : tr("Named in the response");
    if (!place->reason.isEmpty() && !m_panes.patientMask())
        note += u": "_s + place->reason.left(300).simplified();
    text(SentPane)->setNote(rangeOf({SentPane, place->part}), note);
    text(ResponsePane)->setDifferences({{place->start, place->end}});
    return {SentPane, place->part};
}

PanePart PaneLinks::noteFilter()
{
    for (const MetaDataId id : {sourceMetaDataId, m_panes.destination()}) {
        const ConnectorMessage *connector = m_panes.message()
            ? findConnector(*m_panes.message(), id)
            : nullptr;
        if (!connector)
            continue;

        // The filter of a destination sees what the source has made of the message.
        const bool seesRaw = id == sourceMetaDataId
            || m_compared->fields(TransformedPane).all().empty();
        const size_t index = seesRaw ? RawPane : TransformedPane;
        const bool isSameRevision = connector->revision == m_panes.channel().revision;
        for (const SourceLocation &location : connector->filteredBy) {
            const std::vector<ScriptElement> *rules = elementsAt(m_panes.channel(), id, location);
            if (!rules || size_t(location.index) >= rules->size())
                continue;
            const ScriptElement &rule = (*rules)[size_t(location.index)];
            const int part = testedPlace(codeThatNamesFields(rule.properties),
                                         m_compared->fields(index));
            if (part < 0 || !rule.name.startsWith(location.name))
                continue;

            const int inRaw = m_compared->counterpart({index, part}, RawPane);
            const PanePart place = inRaw < 0 ? PanePart{index, part} : PanePart{RawPane, inRaw};
            // A script may read the field for another reason, or in each item of a list.
            const bool isBuilt = rule.properties.child("field")
                && m_compared->fields(index).structure().part(part).isValue();
            const QString note = isSameRevision && isBuilt ? tr("Tested by rule %1")
                                                           : tr("Named in rule %1");
            text(place.pane)->setNote(rangeOf(place), note.arg(location.index + 1));
            return place;
        }
    }
    return {};
}

// Shows the first of these: the noted place, a search hit, the selected field and the first change.
void PaneLinks::open()
{
    if (!m_isOpening || !m_compared)
        return;

    if (m_noted.part >= 0 && m_panes.findBar()->text().isEmpty()) {
        reveal(m_noted);
        for (const TextRange &naming : text(ResponsePane)->differences())
            text(ResponsePane)->bringIntoView(naming.start);
        return;
    }
    for (size_t index = 0; index < ResponsePane; ++index) {
        if (!text(index)->hits().empty()) {
            const int position = text(index)->hits().front().start;
            reveal(partFrom(index, position));
            return text(index)->bringIntoView(position);
        }
    }
    reveal(selected().part >= 0 ? selected() : m_compared->firstChange());
}

PanePart PaneLinks::selected() const
{
    if (!m_selection || !m_compared)
        return {};
    return {m_selection->pane, m_compared->fields(m_selection->pane).partAt(m_selection->address)};
}

PanePart PaneLinks::partFrom(size_t index, int position) const
{
    const NamedFields::Field *field = m_compared ? m_compared->fields(index).from(position)
                                                 : nullptr;
    return {index, field ? m_compared->fields(index).structure().partOf(*field) : -1};
}

TextRange PaneLinks::rangeOf(PanePart part) const
{
    const authoring::ContentPart &found = m_compared->fields(part.pane).structure().part(part.part);
    return {found.start, found.end};
}

// Returns the pane that shows what Changes compares Raw with, if one does.
std::optional<size_t> PaneLinks::resultPane() const
{
    const MessageChanges &changes = m_panes.details()->changes()->changes();
    const auto index = size_t(paneOf(changes.lastStage) - 1);
    const bool isShown = pane(index)->stage() == StageKey{changes.lastConnector, changes.lastStage};
    return isShown ? std::optional(index) : std::nullopt;
}

void PaneLinks::selectAtCaret(size_t index)
{
    const int position = text(index)->textCursor().position();
    const FieldRange *field = text(index)->fieldAtCaret();
    if (m_compared && m_compared->fields(index).kind() != TextKind::Hl7) {
        const NamedFields::Field *found = m_compared->fields(index).at(position,
                                                                       text(index)->content());
        field = found ? &found->range : nullptr;
    }

    m_isOpening = false;
    m_selection = field ? std::optional(Selection{index, {field->path}}) : std::nullopt;

    // Nothing may scroll under the pointer.
    const int top = text(index)->verticalScrollBar()->value();
    const int left = text(index)->horizontalScrollBar()->value();
    updateMarks();
    reveal(field ? selected() : partFrom(index, position));
    text(index)->verticalScrollBar()->setValue(top);
    text(index)->horizontalScrollBar()->setValue(left);
    m_panes.details()->changes()->startReplay();
}

bool PaneLinks::hasChosenField() const
{
    return m_selection && m_selection->cause != Selection::Cause::Opening;
}

void PaneLinks::forgetChosenField()
{
    if (!hasChosenField())
        return;
    m_selection.reset();
    m_panes.details()->changes()->markRow(-1);
    updateMarks();
}

void PaneLinks::setKindOfMessage(const ChannelId &channel, const QString &type)
{
    const std::pair kind(channel, type);
    if (std::exchange(m_kindOfMessage, kind) != kind)
        m_selection.reset();
}

void PaneLinks::selectChange(const ChangedField &change)
{
    m_isOpening = false;
    m_selection.reset();
    if (const std::optional<size_t> result = resultPane(); result && change.inResult)
        m_selection = {*result, *change.inResult, Selection::Cause::Change};
    if (selected().part < 0 && change.inRaw && pane(RawPane)->stage() == StageKey())
        m_selection = {RawPane, *change.inRaw, Selection::Cause::Change};
    updateMarks();
    reveal(selected());
}

// Selects the row of Changes for the selected part, or for the nearest part that contains it.
void PaneLinks::markChange()
{
    ChangesPage *page = m_panes.details()->changes();
    const auto rowIn = [&](size_t index, std::optional<PartAddress> ChangedField::*address) {
        const std::vector<ChangedField> &rows = page->changes().fields;
        const NamedFields &fields = m_compared->fields(index);
        for (int part = m_compared->counterpart(selected(), index); part > 0;
             part = fields.structure().part(part).parent) {
            const PartAddress wanted = fields.addressOf(part);
            const auto row = std::ranges::find_if(rows, [&](const ChangedField &each) {
                return each.*address == wanted
                    || (index != RawPane && std::ranges::count(each.repeats, wanted) > 0);
            });
            if (row != rows.end())
                return int(row - rows.begin());
        }
        return -1;
    };

    int row = resultPane() ? rowIn(*resultPane(), &ChangedField::inResult) : -1;
    if (row < 0 && pane(RawPane)->stage() == StageKey())
        row = rowIn(RawPane, &ChangedField::inRaw);
    page->markRow(m_selection->pane == ResponsePane ? -1 : row);
}

std::optional<std::vector<int>> PaneLinks::mappedIn(PanePart from, size_t index) const
{
    const std::optional<size_t> result = resultPane();
    if (!result || pane(RawPane)->stage() != StageKey())
        return std::nullopt;

    const bool isBackward = index < from.pane;
    const size_t start = isBackward ? *result : RawPane;
    const size_t end = isBackward ? RawPane : *result;
    const int part = m_compared->counterpart(from, start);
    if (m_compared->fields(start).structure().valueOf(part).isEmpty()
        || !m_compared->areComparable(end, index))
        return std::nullopt;

    const auto &mapped = m_panes.details()->changes()->changes().mapped;
    const FieldPath &path = m_compared->fields(start).structure().fieldOf(part).range.path;
    std::vector<FieldPath> paths = isBackward ? mapped.value(path) : std::vector<FieldPath>();
    for (auto entry = mapped.begin(); !isBackward && entry != mapped.end(); ++entry) {
        if (std::ranges::count(*entry, path) > 0)
            paths.push_back(entry.key());
    }

    std::vector<int> parts;
    for (const FieldPath &each : paths)
        parts.push_back(
            m_compared->counterpart({end, m_compared->fields(end).partAt({each})}, index));
    std::erase(parts, -1);
    std::ranges::sort(parts);
    const bool isConstant = isBackward && mapped.contains(path) && paths.empty();
    return parts.empty() && !isConstant ? std::nullopt : std::optional(parts);
}

PaneLinks::Related PaneLinks::relatedIn(PanePart from, size_t index) const
{
    if (from.part < 0)
        return {};
    if (const int same = m_compared->counterpart(from, index); same >= 0)
        return {Related::By::Alignment, {same}};

    // Within one format, what has no counterpart was removed, or is new and may be a copy.
    const bool isMissing = m_compared->areComparable(from.pane, index) && index != RawPane;
    if (isMissing || index == ResponsePane || from.pane == ResponsePane)
        return {};
    if (const std::optional<std::vector<int>> mapped = mappedIn(from, index))
        return {Related::By::Mapping, *mapped};

    std::shared_ptr<const EqualValues> &values = m_equalValues[index];
    if (!values)
        values = std::make_shared<const EqualValues>(m_compared->fields(index));
    std::vector<int> equal = values->find(m_compared->fields(from.pane), from.part);
    equal.resize(std::min(equal.size(), maxMarkedValues));

    // A visible value would give away a masked one that equals it.
    const auto isMasked = [this](PanePart part) {
        return text(part.pane)->content().isMasked(rangeOf(part).start, rangeOf(part).end);
    };
    std::erase_if(equal, [&](int part) { return isMasked({index, part}) != isMasked(from); });
    return {Related::By::EqualValue, equal};
}

void PaneLinks::updateMarks()
{
    using enum ContentText::FieldMark;
    const PanePart from = selected();
    for (size_t index = 0; index < PaneCount; ++index) {
        const bool isAtCaret = m_selection && m_selection->cause == Selection::Cause::Caret;
        const bool isShown = isAtCaret || index != ResponsePane;
        const Related related = isShown ? relatedIn(from, index) : Related();
        std::vector<TextRange> ranges;
        for (const int part : related.parts)
            ranges.push_back(rangeOf({index, part}));

        const ContentText::FieldMark ofOthers = related.by == Related::By::EqualValue ? Equal
                                                                                      : Linked;
        pane(index)->setMarks(std::move(ranges), isAtCaret && index == from.pane ? Own : ofOthers);
    }

    if (from.part >= 0 && m_selection->cause != Selection::Cause::Change)
        markChange();
    Q_EMIT m_panes.statusTextChanged();
}

void PaneLinks::reveal(PanePart part)
{
    if (part.part < 0)
        return;

    for (size_t index = 0; index < ResponsePane && part.pane != ResponsePane; ++index) {
        const std::vector<int> related = relatedIn(part, index).parts;
        const bool usesPlace = related.empty()
            || (m_isOpening && m_compared->areComparable(part.pane, index));
        if (const int shown = usesPlace ? m_compared->nearest(part, index) : related[0]; shown >= 0)
            text(index)->bringIntoView(rangeOf({index, shown}).start);
    }
    text(part.pane)->bringIntoView(rangeOf(part).start);
    if (part.pane == RawPane || part.pane == SentPane)
        keepLevel(part.pane);
}

void PaneLinks::scrollAlong(size_t leader)
{
    m_isOpening = false;
    const int position = text(leader)->topPosition();
    const PanePart top = partFrom(leader, position);
    for (size_t index = 0; top.part >= 0 && index < PaneCount; ++index) {
        // A response is another message, which has only some parts in common with this one.
        const bool isOtherMessage = index == ResponsePane || leader == ResponsePane;
        const int same = isOtherMessage ? m_compared->counterpart(top, index)
                                        : m_compared->nearest(top, index);
        if (same < 0 || index == leader || (m_isLevel && index != ResponsePane))
            continue;
        text(index)->scrollToTop(
            position == 0 ? 0
                          : m_compared->fields(index).structure().fieldOf(same).range.outerStart);
    }
}

QString PaneLinks::fieldText() const
{
    if (!m_selection || text(m_selection->pane)->content().text.isEmpty())
        return {};

    const FieldPath &path = m_selection->address.firstField;
    const FieldRange *field = text(m_selection->pane)->fields().find(path);
    if (field && m_selection->address.levelsUp == 0)
        return field->name();
    if (const PanePart part = selected(); part.part >= 0)
        return shownPartName(m_compared->fields(part.pane), part.part, m_panes.patientMask());
    if (path.field == 0 || m_panes.patientMask())
        return {};
    return FieldRange{path, 0, 0, 0, 0, true, path.subcomponent > 1}.name();
}

QString PaneLinks::originText() const
{
    const PanePart from = selected();
    if (from.part < 0 || from.pane == ResponsePane)
        return {};

    const size_t other = from.pane == RawPane ? resultPane().value_or(SentPane) : RawPane;
    const std::optional<std::vector<int>> mapped = mappedIn(from, other);
    const Related related = mapped ? Related{Related::By::Mapping, *mapped}
                                   : relatedIn(from, other);
    const QString names = shownPartNames(m_compared->fields(other), related.parts,
                                         m_panes.patientMask());
    if (related.by == Related::By::Mapping && names.isEmpty())
        return tr("A constant of the mapping");
    if (related.by == Related::By::Mapping)
        return (other == RawPane ? tr("Mapped from %1") : tr("Mapped to %1")).arg(names);
    if (names.isEmpty() || names == fieldText())
        return {};

    const QString pattern = related.by == Related::By::EqualValue ? tr("Same value in %1: %2")
                                                                  : tr("In %1: %2");
    return pattern.arg(contentLabel(pane(other)->stage().type), names);
}

QString PaneLinks::statusText() const
{
    const ContentText *shown = text(m_selection ? m_selection->pane
                                                : size_t(m_panes.activePane() - 1));
    if (shown->content().text.isEmpty())
        return {};

    const bool isValue = m_selection && m_selection->address.levelsUp == 0;
    const FieldRange *hl7 = isValue ? shown->fields().find(m_selection->address.firstField)
                                    : nullptr;
    const PanePart part = selected();
    const FieldRange *place = !hl7 && part.part >= 0
        ? &m_compared->fields(part.pane).structure().fieldOf(part.part).range
        : hl7;

    int position = shown->textCursor().position();
    // The selection outlasts the message, and the next one may lack that field.
    QStringList parts{place ? fieldText() : QString(), shown->oddCharacterAt(position),
                      originText()};
    if (hl7) {
        const qsizetype size = originalText(shown->content(), hl7->start, hl7->end).size();
        QString value = shown->content().text.mid(hl7->start, std::min(hl7->end - hl7->start, 60));
        parts += shown->elementAt(*hl7).description();
        parts += size == 1
            ? tr("“%1”, 1 character").arg(value)
            : tr("“%1”, %2 characters").arg(value.remove(u'\n'), QString::number(size));
    }
    if (!place && m_selection && m_selection->cause == Selection::Cause::Change
        && shown->content().isCut)
        return tr("That change is beyond the part that is shown. Choose Show all.");
    if (shown->fields().ranges().size() > maxComparedFields)
        parts += tr("too large to compare with the other panes");

    // The field stays selected from one message to the next, but the caret does not.
    if (place && (position < place->outerStart || position > place->outerEnd))
        position = place->start;
    if (place || position > 0)
        parts += tr("Line %1, column %2")
                     .arg(shown->lineNumberAt(position))
                     .arg(position - shown->document()->findBlock(position).position() + 1);
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace millrace::ui

#include "moc_pane_links.cpp"
