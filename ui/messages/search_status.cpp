// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/search_status.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/matching/value_lists.h"
#include "ui/common/message_filter/search_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/message_list_model.h"

#include <QRegularExpression>

#include <map>

namespace millrace::ui {

namespace {

constexpr int slowSearchMillis = 300;
constexpr int maxCountedMatches = 1000;

QString gapLabel(SearchGap::Kind kind)
{
    switch (kind) {
    case SearchGap::Kind::Damaged: return SearchStatus::tr("damaged content");
    case SearchGap::Kind::NotStored: return SearchStatus::tr("content that is not stored");
    case SearchGap::Kind::Attachment: return SearchStatus::tr("attachments");
    case SearchGap::Kind::Base64: return SearchStatus::tr("Base64 content");
    case SearchGap::Kind::NoColumn: return SearchStatus::tr("a metadata column that is missing");
    case SearchGap::Kind::NoPatient:
        return SearchStatus::tr("messages without a recognized patient");
    }
    Q_UNREACHABLE();
}

// Returns one line for each kind, such as "Not searched: attachments in Lab, as in message 7."
QStringList gapLines(const std::vector<SearchGap> &gaps, const QHash<ChannelId, QString> &names)
{
    constexpr qsizetype maxNames = 12;
    std::map<SearchGap::Kind, QStringList> places;
    for (const SearchGap &gap : gaps) {
        const QString name = names.value(gap.channelId);
        places[gap.kind] += gap.example > 0
            ? SearchStatus::tr("%1 (such as message %2)").arg(name, grouped(gap.example))
            : name;
    }
    QStringList lines;
    for (auto &[kind, where] : places) {
        if (where.size() > maxNames)
            where = where.first(maxNames) << u"…"_s;
        lines +=
            SearchStatus::tr("Not searched: %1 in %2.").arg(gapLabel(kind), where.join(u", "_s));
    }
    return lines;
}

// Counts the copies whose original is listed too. The field statistics leave these out.
int resentCopiesIn(const MessageListModel &model)
{
    int copies = 0;
    for (int row = 0; row < model.rowCount() && model.rowCount() <= maxCountedMatches; ++row) {
        const MessageSummary *message = model.summary(model.index(row, 0));
        if (message && message->originalId && *message->originalId < message->messageId
            && model.indexOf(*message->originalId, model.channelAt(row)).isValid())
            ++copies;
    }
    return copies;
}

} // namespace

SearchStatus::SearchStatus(MessageService &service, MessageListModel &model, SearchBar &bar,
                           QObject *parent)
    : QObject(parent), m_service(service), m_model(model), m_bar(bar), m_patience(this)
{

    m_patience.setSingleShot(true);
    m_patience.setInterval(slowSearchMillis);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        m_isSlow = true;
        update();
    });
    connect(&model, &MessageListModel::pageLoaded, this, &SearchStatus::countOn);
    connect(&model, &MessageListModel::pageLoaded, this, &SearchStatus::findGaps);
    connect(&model, &MessageListModel::pageLoaded, this, &SearchStatus::findUnmatched);
    connect(&model, &MessageListModel::loadFailed, this, [this] { m_hasFailed = true; });
    const auto noteChange = [this] {
        if (!std::exchange(m_haveRowsChanged, true))
            QTimer::singleShot(0, this, &SearchStatus::findUnmatched);
    };
    connect(&model, &QAbstractItemModel::rowsInserted, this, noteChange);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, noteChange);
    connect(&model, &QAbstractItemModel::modelReset, this, noteChange);
    connect(&model, &MessageListModel::waitingCountChanged, this, [this, noteChange] {
        m_knowsUnmatched = false; // New matches have been counted, but are no rows yet.
        noteChange();
    });
    connect(&model, &MessageListModel::loadingChanged, this, &SearchStatus::update);
    connect(&model, &MessageListModel::searchProgressed, this, &SearchStatus::update);
    connect(&model, &QAbstractItemModel::rowsInserted, this, &SearchStatus::update);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, &SearchStatus::update);
}

SearchStatus::~SearchStatus()
{
    m_findingGaps.cancel();
    m_findingUnmatched.cancel();
}

void SearchStatus::start(const std::vector<MessageQuery> &queries)
{
    m_queries = queries;
    m_findingGaps.cancel();
    m_awaitingGaps.reset();
    m_gaps.clear();

    m_findingUnmatched.cancel();
    m_awaitingUnmatched.reset();
    m_hasFailed = m_knowsUnmatched = false;
    setUnmatched({});
}

void SearchStatus::setMode(Mode mode)
{
    m_mode = mode;
    update();
}

void SearchStatus::update()
{
    if (m_mode == Mode::Reporting)
        return m_bar.showProgress(tr("Reading…"), -1);

    const QString found = grouped(m_model.rowCount());
    if (m_model.isLoading()) {
        if (!m_isSlow) {
            if (!m_patience.isActive())
                m_patience.start();
            return;
        }
        const bool isSearch = std::ranges::any_of(m_queries, &MessageQuery::isSearch);
        const int percent = m_model.searchedPercent();
        m_bar.showProgress(isSearch ? tr("%1 found, %2 % read").arg(found).arg(percent)
                                    : tr("Reading…"),
                           isSearch ? percent : -1);
        return;
    }

    m_patience.stop();
    m_isSlow = false;
    QString result = m_model.hasOlder() ? tr("More than %1 found").arg(found)
                                        : tr("%1 found").arg(found);
    if (const int copies = m_model.hasOlder() ? 0 : resentCopiesIn(m_model); copies > 0) {
        result = (copies == 1 ? tr("%1, and %2 resent copy") : tr("%1, and %2 resent copies"))
                     .arg(grouped(m_model.rowCount() - copies), grouped(copies));
    }
    if (m_awaitingUnmatched && !m_knowsUnmatched)
        result += u"…"_s;
    if (m_model.searchedPercent() < 100 && !m_model.hasOlder())
        result = tr("%1 found, stopped at %2 %").arg(found).arg(m_model.searchedPercent());
    const bool isSilent = m_mode == Mode::Silent || (m_mode == Mode::GapsOnly && m_gaps.isEmpty());

    QStringList warnings = m_gaps;
    if (!m_unmatched.isEmpty())
        warnings.prepend(tr("Values without a match: %1").arg(grouped(m_unmatched.size())));
    m_bar.showResult(isSilent ? QString() : result, warnings);
}

// The count must not depend on how many pages the view happens to ask for.
void SearchStatus::countOn()
{
    if (m_mode == Mode::Count && m_model.rowCount() < maxCountedMatches)
        m_model.fetchMore({});
}

// Only a search that has reached the oldest message can be taken for complete, or has met all
// damage.
void SearchStatus::findGaps()
{
    if (m_awaitingGaps || m_model.isLoading() || m_queries.empty())
        return;
    const MessageQuery &query = m_queries.front();
    const bool readsContent = !query.allContents().empty();
    if (readsContent ? m_model.hasOlder() && !listsValues(query) && !searchesPatient(query)
                     : !query.readsColumns())
        return;

    m_awaitingGaps = std::make_unique<QObject>();
    const auto finding = m_service.searchGaps(m_queries);
    m_findingGaps = QFuture<void>(finding);
    whenReady(m_awaitingGaps.get(), finding, [this](const Result<std::vector<SearchGap>> &gaps) {
        m_gaps = gaps ? gapLines(*gaps, m_model.channelNames()) : QStringList(gaps.error().message);
        if (m_gaps.isEmpty())
            return;
        update();
        Q_EMIT gapsFound();
    });
}

void SearchStatus::setUnmatched(const QStringList &values)
{
    if (std::exchange(m_unmatched, values) != values)
        Q_EMIT unmatchedChanged();
}

// This runs again when the rows change, since the missing order may just have come.
void SearchStatus::findUnmatched()
{
    const bool wasStopped = m_hasFailed || (m_model.searchedPercent() < 100 && !m_model.hasOlder());
    if (!m_haveRowsChanged || m_awaitingUnmatched || m_model.isLoading() || wasStopped
        || m_queries.empty() || !listsValues(m_queries.front()))
        return;

    std::map<ChannelId, std::vector<MessageId>> listed;
    for (int row = 0; row < m_model.rowCount(); ++row)
        listed[m_model.channelAt(row)].push_back(m_model.idAt(row));
    // The engine searches beyond the loaded rows only once. Later rows can just add values.
    const bool isPartial = m_model.hasOlder() || m_model.waitingCount() > 0;
    const bool searchesAll = isPartial && !m_knowsUnmatched;
    std::vector<MessageSelection> searches;
    for (const MessageQuery &query : m_queries)
        searches.push_back(
            {query, searchesAll ? std::nullopt : std::optional(listed[query.channelId])});

    const auto take = [this, onlyRemoves = isPartial && !searchesAll](Result<QStringList> values) {
        m_awaitingUnmatched.release()->deleteLater();
        m_knowsUnmatched = values.ok();
        m_hasFailed = m_hasFailed || !values;
        if (!values)
            m_gaps += values.error().message;
        else if (onlyRemoves)
            values->removeIf([this](const QString &value) { return !m_unmatched.contains(value); });
        setUnmatched(values ? *values : QStringList());
        update();
        findUnmatched();
    };
    m_haveRowsChanged = false;
    m_awaitingUnmatched = std::make_unique<QObject>();
    const auto finding = m_service.unmatchedValues(searches);
    m_findingUnmatched = QFuture<void>(finding);
    whenReady(m_awaitingUnmatched.get(), finding, take);
    update();
}

} // namespace millrace::ui

#include "moc_search_status.cpp"
