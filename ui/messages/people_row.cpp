// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/people_row.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/patient_search.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/job_scope.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QResizeEvent>
#include <QTimer>

namespace millrace::ui {

namespace {

QString shownPatientData(const QString &text)
{
    return isMaskOn() ? masked(text) : text;
}

QString withLiteralAmpersands(QString text)
{
    return text.replace(u'&', u"&&"_s);
}

QString peopleSummary(const PeopleFound &people)
{
    using enum PeopleFound::Conflict;
    switch (people.conflict) {
    case None: break;
    case NoSharedIdentifier:
        return people.count > 1 ? PeopleRow::tr("%1 identifiers").arg(grouped(people.count))
                                : PeopleRow::tr("No shared identifier");
    case GivenNames: return PeopleRow::tr("The given names differ");
    case BirthDates: return PeopleRow::tr("The birth dates differ");
    }

    // One number can belong to two people, so this does not count patients.
    if (people.count > 1)
        return PeopleRow::tr("%1 identifiers").arg(grouped(people.count));
    return people.count == 0 ? PeopleRow::tr("No match") : PeopleRow::tr("1 identifier");
}

QString severalPeopleWarning(PeopleFound::Conflict conflict)
{
    using enum PeopleFound::Conflict;
    switch (conflict) {
    case None: break;
    case NoSharedIdentifier:
        return SeveralPeopleLabel::tr(
            "These messages may concern several patients: they share no identifier.");
    case GivenNames:
        return SeveralPeopleLabel::tr(
            "These messages may concern several patients: their given names differ.");
    case BirthDates:
        return SeveralPeopleLabel::tr(
            "These messages may concern several patients: their birth dates differ.");
    }
    return {};
}

} // namespace

void PeopleRequest::start(const std::vector<MessageSelection> &messages,
                          const std::function<void(const Result<PeopleFound> &)> &done)
{
    cancel();
    m_receiver = std::make_unique<QObject>();
    const QFuture<Result<PeopleFound>> future = m_service.people(messages);
    m_future = QFuture<void>(future);
    whenReady(m_receiver.get(), future, done);
}

void PeopleRequest::cancel()
{
    m_receiver.reset();
    m_future.cancel();
}

PeopleRow::PeopleRow(MessageService &service, QWidget *parent)
    : QWidget(parent), m_request(service), m_count(new QLabel), m_buttons(new QWidget),
      m_pause(new QTimer(this))
{
    setObjectName(u"peopleRow"_s);
    m_count->setObjectName(u"peopleCount"_s);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_count->setTextFormat(Qt::PlainText);

    // Long names must not widen the window.
    m_buttons->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_buttons->setMinimumHeight(QPushButton(u"M"_s).sizeHint().height());
    (new QHBoxLayout(m_buttons))->setContentsMargins(0, 0, 0, 0);
    m_buttons->layout()->setSpacing(scaled(8, this));

    auto *asText = new LinkButton(tr("Search as text"));
    asText->setObjectName(u"searchAsText"_s);
    asText->setToolTip(
        tr("Find these words anywhere, also in messages without a recognized patient"));
    connect(asText, &QAbstractButton::clicked, this, &PeopleRow::textSearchRequested);

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(8, this), 0, scaled(8, this), scaled(4, this));
    layout->setSpacing(scaled(12, this));
    layout->addWidget(m_count);
    layout->addWidget(m_buttons, 1);
    layout->addWidget(asText);

    m_pause->setSingleShot(true);
    m_pause->setInterval(std::chrono::seconds(1));
    connect(m_pause, &QTimer::timeout, this,
            [this] { m_request.isRunning() ? refresh() : load(); });
    onMaskChanged(this, [this] { showPeople(); });
    hide();
}

void PeopleRow::setQueries(const std::vector<MessageQuery> &queries)
{
    m_request.cancel();
    m_pause->stop();
    m_searches.clear();
    for (const MessageQuery &query : queries) {
        if (searchesPatient(query))
            m_searches.push_back({query});
    }

    m_people = {};
    m_count->setText(tr("Looking for patients…"));
    showPeople();
    setVisible(!m_searches.empty());
    if (!m_searches.empty())
        load();
}

void PeopleRow::refresh()
{
    if (!m_searches.empty() && !m_pause->isActive())
        m_pause->start();
}

void PeopleRow::load()
{
    m_request.start(m_searches, [this](const Result<PeopleFound> &people) {
        m_people = people ? *people : PeopleFound();
        m_count->setToolTip(people ? QString() : people.error().message);
        m_count->setText(people ? peopleSummary(*people) : tr("The patients could not be read"));
        layout()->activate();
        showPeople();
    });
}

void PeopleRow::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        showPeople();
}

// Those for whom there is no room are in a menu.
void PeopleRow::showPeople()
{
    auto *row = static_cast<QHBoxLayout *>(m_buttons->layout());
    while (const std::unique_ptr<QLayoutItem> item{row->takeAt(0)}) {
        if (QWidget *button = item->widget()) { // Its own click may have led here.
            button->hide();
            button->deleteLater();
        }
    }

    auto more = std::make_unique<QPushButton>(tr("More"));
    more->setObjectName(u"morePeople"_s);
    more->setMenu(new QMenu(more.get()));
    int room = m_buttons->width() - more->sizeHint().width();
    const auto add = [&](QAbstractButton *created, const QString &text, const QString &term) {
        std::unique_ptr<QAbstractButton> button(created);
        const auto choose = [this, term] { Q_EMIT personChosen(term); };
        const int maxTextWidth = m_buttons->width() * 3 / 5;
        button->setText(
            withLiteralAmpersands(fontMetrics().elidedText(text, Qt::ElideRight, maxTextWidth)));
        button->setToolTip(u"<p>%1</p>"_s.arg(text.toHtmlEscaped().replace(u"); "_s, u")<br>"_s)));
        room -= button->sizeHint().width() + row->spacing();
        if (room < 0) {
            more->menu()->addAction(button->text(), this, choose);
            return;
        }
        connect(button.get(), &QAbstractButton::clicked, this, choose);
        row->addWidget(button.release());
    };

    const QStringList merges = unlistedMerges(m_people);
    for (const Person &person : m_people.listed) {
        auto *button = new QPushButton;
        button->setObjectName(u"person"_s);
        add(button, personLabel(person, shownPatientData), personTerm(person));
        for (const QString &identifier : person.mergedIdentifiers) {
            if (!merges.contains(identifier))
                continue;
            auto *link = new LinkButton({});
            link->setObjectName(u"mergedIdentifier"_s);
            add(link, tr("Merged with %1").arg(shownPatientData(identifier)),
                patientTerm(identifier));
        }
    }

    if (m_people.count > std::ssize(m_people.listed))
        more->menu()
            ->addAction(tr("Narrow the search to see the other patients"))
            ->setEnabled(false);
    if (!more->menu()->isEmpty())
        row->addWidget(more.release());
    row->addStretch();
}

SeveralPeopleLabel::SeveralPeopleLabel(MessageService &service, QWidget *parent)
    : ColorLabel(Token::Warning, parent), m_request(service)
{
    setObjectName(u"severalPeople"_s);
    setWordWrap(true);
    setTextFormat(Qt::PlainText);
    hide();
}

void SeveralPeopleLabel::check(const JobScope &scope, std::vector<MessageSelection> messages)
{
    m_request.cancel();
    hide();

    // Selected rows have no conditions, so the list's search says who is meant.
    for (MessageSelection &each : messages) {
        const auto listed = std::ranges::find(scope.matching, each.query.channelId,
                                              &MessageQuery::channelId);
        if (each.ids && listed != scope.matching.end())
            each.query.contents = listed->contents;
    }
    const size_t unlimited = std::erase_if(
        messages, [](const MessageSelection &each) { return !searchesPatient(each.query); });
    if (unlimited > 0 && std::ranges::any_of(scope.matching, searchesPatient)) {
        setText(tr("These messages are not limited to the patient that you searched for."));
        return show();
    }
    if (messages.empty())
        return;

    setText(tr("Checking whether these messages concern several patients…"));
    show();
    m_request.start(messages, [this](const Result<PeopleFound> &people) { showResult(people); });
}

void SeveralPeopleLabel::showResult(const Result<PeopleFound> &people)
{
    if (!people)
        return setText(tr("The patients could not be read: %1").arg(people.error().message));

    QStringList lines;
    if (people->conflict != PeopleFound::Conflict::None)
        lines += severalPeopleWarning(people->conflict);
    if (people->messagesWithOthers == 1)
        lines += tr("1 message also names another patient.");
    else if (people->messagesWithOthers > 1)
        lines +=
            tr("%1 messages also name another patient.").arg(grouped(people->messagesWithOthers));
    setText(lines.join(u' '));
    setVisible(!lines.isEmpty());
}

} // namespace millrace::ui

#include "moc_people_row.cpp"
