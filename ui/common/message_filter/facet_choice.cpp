// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/facet_choice.h"

#include "engine/base/literals.h"

namespace millrace::ui {

namespace {

// A destination may be named by its ID.
QString facetValueOf(const SearchTerm &term, const QString &value, const ChannelConfig &channel)
{
    for (const ConnectorConfig &destination : channel.destinations) {
        if (term.hasKey(FilterKey::Connector) && value == QString::number(destination.metaDataId))
            return destination.name;
    }
    return value;
}

} // namespace

FacetChoice::FacetChoice(const SearchChips &chips, QString subject)
    : m_chips(chips), m_subject(std::move(subject))
{
    for (const SearchTerm &term : chips.terms()) {
        if (!m_list && listsValues(term) && !term.excludes())
            m_list = &term;
        if (!owns(term))
            continue;
        const QStringList texts = term.condition.comparison.texts();
        for (const QString &text : texts.isEmpty() ? QStringList{QString()} : texts)
            (term.excludes() ? m_excluded : m_included) += facetValueOf(term, text,
                                                                        chips.channel());
    }
}

// Two lists must both hold, as for a repeating field, which one list could not say.
bool FacetChoice::owns(const SearchTerm &term) const
{
    return &term == m_list || (listsValues(term) && term.excludes());
}

bool FacetChoice::listsValues(const SearchTerm &term) const
{
    const WrittenComparison &comparison = term.condition.comparison;
    const bool isList = positiveOf(comparison.test) == ConditionTest::OneOf;
    const bool hasUsualQuantifier = comparison.quantifier.value_or(comparison.usualQuantifier())
        == comparison.usualQuantifier();
    return term.isCondition() && term.kind != SearchTerm::Kind::Column && isList
        && hasUsualQuantifier && term.condition.where.empty()
        && comparison.field.compare(m_subject, Qt::CaseInsensitive) == 0;
}

FacetChoice::State FacetChoice::stateOf(const QString &value) const
{
    if (m_excluded.contains(value, Qt::CaseInsensitive))
        return State::Excluded;
    return m_included.contains(value, Qt::CaseInsensitive) ? State::Included : State::Open;
}

QString FacetChoice::written(const QString &subject, const QStringList &included,
                             const QStringList &excluded) const
{
    std::vector<SearchTerm> terms;
    for (const auto &[test, values] :
         {std::pair(ConditionTest::OneOf, included), std::pair(ConditionTest::NoneOf, excluded)}) {
        if (values.isEmpty())
            continue;
        SearchTerm &term = terms.emplace_back();
        term.kind = filterKeyword(subject) ? SearchTerm::Kind::Keyword : SearchTerm::Kind::Field;
        term.hasTwinColumn = std::ranges::any_of(
            m_chips.channel().metaDataColumns, [&subject](const MetaDataColumn &column) {
                return column.name.compare(subject, Qt::CaseInsensitive) == 0;
            });
        term.condition.comparison = {subject, test};
        term.condition.comparison.setTexts(values);
    }
    return m_chips.replaced([this](const SearchTerm &term) { return owns(term); },
                            searchLabel(terms));
}

QString FacetChoice::with(const QString &value, State state) const
{
    const auto changed = [&value, state](QStringList values, State ofList) {
        values.removeIf([&value](const QString &each) {
            return each.compare(value, Qt::CaseInsensitive) == 0;
        });
        return state == ofList ? values << value : values;
    };
    return written(m_subject, changed(m_included, State::Included),
                   changed(m_excluded, State::Excluded));
}

QString FacetChoice::others() const
{
    return values().isEmpty() ? m_chips.line() : written(m_subject, {}, {});
}

QString FacetChoice::movedTo(const QString &subject) const
{
    return written(subject, m_included, m_excluded);
}

} // namespace millrace::ui
