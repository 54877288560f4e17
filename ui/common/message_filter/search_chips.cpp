// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/search_chips.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "ui/common/core/message_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

bool hasChipProblem(const SearchTerm &term)
{
    return !term.problem.message.isEmpty();
}

bool mayQuoteMessages(const SearchTerm &term)
{
    return term.kind != SearchTerm::Kind::Keyword || term.hasKey(FilterKey::Content)
        || term.hasKey(FilterKey::Patient) || term.hasKey(FilterKey::AnyOf);
}

// Without its quotation marks, any other value could be read as a part of the label.
bool isPlainChipValue(const QString &value)
{
    static const QRegularExpression unclear(
        uR"(\A\s|\s\z|[",()]|\A(?:empty|not|exactly)\b|\b(?:and|or|where)\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return !value.isEmpty() && !value.contains(unclear);
}

void unquoteValues(QString &label, const SearchTerm &term)
{
    constexpr size_t maxValues = 50; // No chip is wide enough for more.
    for (const SearchTerm &member : term.members)
        unquoteValues(label, member);
    if (!term.isCondition())
        return;

    std::vector<ComparedValue> values = term.condition.comparison.values;
    for (const WrittenComparison &selection : term.condition.where)
        values.append_range(selection.values);
    values.resize(std::min(values.size(), maxValues));
    for (const ComparedValue &value : values) {
        const auto outcome = term.hasKey(FilterKey::Outcome) ? outcomeFromName(value.text)
                                                             : std::nullopt;
        if (isPlainChipValue(value.text))
            label.replace(quotedConstant(value.text),
                          outcome ? outcomeLabel(*outcome) : value.text);
    }
}

} // namespace

SearchChips::SearchChips(const QString &line, const ChannelConfig &channel)
    : m_line(line.trimmed()), m_channel(channel), m_terms(splitSearch(m_line, channel))
{}

QStringList SearchChips::spellings() const
{
    QStringList pieces;
    for (const SearchTerm &term : m_terms)
        pieces += m_line.mid(term.start, term.length);
    return pieces;
}

// A space does not always separate: `PID-5 is van` and `Dyke` would become one condition.
QString SearchChips::joined(QStringList pieces) const
{
    pieces.removeAll(QString());
    std::vector<SearchTerm> terms;
    QStringList unreadable;
    for (const QString &piece : std::as_const(pieces)) {
        const std::vector<SearchTerm> own = splitSearch(piece, m_channel);
        if (std::ranges::any_of(own, hasChipProblem))
            unreadable += piece;
        else
            terms.append_range(own);
    }

    const QString label = searchLabel(terms);
    if (!unreadable.isEmpty())
        return (terms.empty() ? unreadable : QStringList(label) + unreadable).join(u" and "_s);
    const QString spaced = pieces.join(u' ');
    const std::vector<SearchTerm> read = splitSearch(spaced, m_channel);
    const bool isReadAlike = std::ranges::none_of(read, hasChipProblem)
        && searchLabel(read) == label;
    return isReadAlike ? spaced : label;
}

QString SearchChips::only(const Test &test) const
{
    return replaced(std::not_fn(test), {});
}

QString SearchChips::replaced(const Test &test, const QString &terms) const
{
    QStringList pieces = spellings();
    QString unplaced = terms;
    for (int index = 0; index < count(); ++index) {
        if (test(m_terms[size_t(index)]))
            pieces[index] = std::exchange(unplaced, {});
    }
    return joined(pieces << unplaced);
}

QString SearchChips::replaced(int index, const QString &terms) const
{
    QStringList pieces = spellings();
    pieces[index] = terms;
    return joined(pieces);
}

QString SearchChips::separated(int index) const
{
    return replaced(index, searchLabel(separatedTerms(m_terms[size_t(index)])));
}

bool SearchChips::continuesLastChip(const QString &typed) const
{
    static const QRegularExpression connective(uR"(\A\s*(?i:or|where)\s)"_s);
    return !m_terms.empty() && typed.contains(connective);
}

QString SearchChips::inContext(const QString &typed) const
{
    static const QRegularExpression leadingAnd(uR"(\A\s*(?i:and)\s)"_s);
    if (continuesLastChip(typed)) {
        const QString last = searchLabel(m_terms.back());
        const bool isList = m_terms.back().kind == SearchTerm::Kind::Any && last.startsWith(u'(');
        return (isList ? last.sliced(1).chopped(1) : last) + u' ' + typed;
    }
    const qsizetype skipped = m_terms.empty() ? 0 : leadingAnd.match(typed).capturedLength();
    return QString(skipped, u' ') + typed.sliced(skipped);
}

QString SearchChips::withTyped(const QString &typed) const
{
    const QString added = inContext(typed).trimmed();
    if (added.isEmpty() || m_terms.empty())
        return added.isEmpty() ? m_line : added;
    if (continuesLastChip(typed))
        return replaced(count() - 1, added);

    const std::vector<SearchTerm> terms = splitSearch(added, m_channel);
    const bool hasConnector = std::ranges::any_of(terms, choosesConnector);
    const auto isSuperseded = [&](const SearchTerm &chip) {
        const auto isSame = [label = searchLabel(chip)](const SearchTerm &term) {
            return !hasChipProblem(term) && searchLabel(term) == label;
        };
        return (hasConnector && choosesConnector(chip)) || std::ranges::any_of(terms, isSame);
    };
    return joined({replaced(isSuperseded, {}), added});
}

QString SearchChips::withMerged(const QString &typed) const
{
    const std::vector<SearchTerm> terms = splitSearch(inContext(typed), m_channel);
    if (terms.size() != 1 || hasChipProblem(terms.front()) || continuesLastChip(typed))
        return withTyped(typed);

    for (int index = count() - 1; index >= 0; --index) {
        if (const auto merged = mergedTerm(m_terms[size_t(index)], terms.front()))
            return replaced(index, searchLabel(*merged));
    }
    return withTyped(typed);
}

bool choosesConnector(const SearchTerm &term)
{
    return term.hasKey(FilterKey::Connector) && !term.excludes();
}

QString chipText(const SearchTerm &term)
{
    QString text = searchLabel(term);
    unquoteValues(text, term);
    const FilterKeyword *keyword = term.keyword();
    if (keyword && text.startsWith(keyword->word() + u' '))
        text.replace(0, 2,
                     term.hasKey(FilterKey::Id) ? u"ID"_s : QString(text[0].toUpper()) + text[1]);
    return text;
}

QString maskedPath(const QString &field, const ValueMask &mask)
{
    StagedField staged = StagedField::parse(field);
    if (!staged.path.startsWith(u'/') && !staged.path.startsWith(u'$'))
        return field;
    staged.path = mask({}, staged.path);
    return staged.toString();
}

SearchTerm maskedTerm(SearchTerm term, const ValueMask &mask)
{
    if (!mayQuoteMessages(term))
        return term;

    const auto hide =
        [&mask, isField = term.kind == SearchTerm::Kind::Field](WrittenComparison &comparison) {
            for (ComparedValue &value : comparison.values)
                value.text = mask(isField ? comparison.field : QString(), value.text);
            comparison.field = maskedPath(comparison.field, mask);
        };
    term.text = mask({}, term.text);
    hide(term.condition.comparison);
    std::ranges::for_each(term.condition.where, hide);
    for (SearchTerm &member : term.members)
        member = maskedTerm(std::move(member), mask);
    return term;
}

bool isHiddenBy(const SearchTerm &term, const ValueMask &mask)
{
    return hasChipProblem(term) || searchLabel(maskedTerm(term, mask)) != searchLabel(term);
}

} // namespace millrace::ui
