// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/search_text.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/search_subject.h"
#include "engine/model/matching/value_patterns.h"
#include "engine/model/message/message_status.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct SearchTextTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

constexpr int maxSearchDepth = 32;
// No subject is longer. Looking no further keeps the time for a pasted list linear.
constexpr int longestHead = 1000;

// Mail programs and word processors replace the quotes around a phrase with these.
bool isCurlyQuote(QChar c)
{
    return c == u'“' || c == u'”' || c == u'„';
}

// Gives the values of a keyword their usual spelling, if they are valid.
void normalizeKeywordValues(WrittenComparison &comparison, FilterKey key)
{
    using enum FilterKey;
    for (ComparedValue &value : comparison.values) {
        const QString upper = value.text.toUpper();
        const auto status = upper.size() == 1 ? statusFromLetter(upper[0]) : statusFromName(upper);
        if (key == Status && status)
            value.text = QString(statusName(*status)).toLower();
        else if (key == Outcome || key == Has || key == Processed)
            value.text = value.text.toLower();
    }
}

// Negates `term`, in its test if that has the same meaning.
void negateTerm(SearchTerm &term)
{
    WrittenComparison &comparison = term.condition.comparison;
    if (term.isCondition() && !comparison.quantifier)
        comparison.test = negationOf(comparison.test);
    else
        term.isNegated = !term.isNegated;
}

void setProblem(SearchTerm &term, const SearchProblem &problem)
{
    if (term.problem.message.isEmpty())
        term.problem = problem;
}

// Nothing is at two connectors at once, so `connector:a connector:b` can only be a list.
bool namesConnectors(const SearchTerm &term)
{
    return term.hasKey(FilterKey::Connector) && !term.excludes() && term.problem.message.isEmpty();
}

void appendValues(SearchTerm &list, const SearchTerm &next)
{
    list.condition.comparison.values.append_range(next.condition.comparison.values);
    list.isQuoted &= next.isQuoted;
    list.length = next.start + next.length - list.start;
}

SearchTerm joinedTerm(SearchTerm::Kind kind, std::vector<SearchTerm> members)
{
    if (members.size() == 1)
        return std::move(members.front());
    SearchTerm group{kind};
    group.start = members.front().start;
    group.length = members.back().start + members.back().length - group.start;
    for (const SearchTerm &member : members)
        setProblem(group, member.problem);
    group.members = std::move(members);
    return group;
}

// A reader by recursive descent. It goes on after a problem, so that each part has a term.
class SearchReader
{
public:
    SearchReader(const QString &line, const ChannelConfig &channel)
        : m_line(line), m_channel(channel)
    {}

    // Reads up to the end of the line or of the group. Terms that `or` joins become one.
    std::vector<SearchTerm> readTerms()
    {
        const bool listsWords = m_depth > 0 && isListOfWordsAt(m_at);
        std::vector<SearchTerm> terms;
        std::optional<int> firstOr;
        bool hasAnd = false;
        while (!endsAt(m_at = afterSpaces(m_at))) {
            if (isLoneCommaAt(m_at)) {
                ++m_at;
                continue;
            }

            const int start = m_at;
            const Joint joint = readJoint(terms, listsWords);
            if (joint != Joint::Space && (terms.empty() || endsAt(m_at) || isJointWordAt(m_at))) {
                terms.push_back(danglingJoint(start));
                continue;
            }
            if (joint == Joint::Or && !firstOr)
                firstOr = start;
            hasAnd |= joint != Joint::Or && !terms.empty();

            SearchTerm term = readTerm(joint);
            term.followsAnd = joint == Joint::And;
            if (!terms.empty())
                checkNeighbors(terms.back(), term, joint);
            if (joint == Joint::Space && !terms.empty() && namesConnectors(terms.back())
                && namesConnectors(term))
                appendValues(terms.back(), term);
            else
                terms.push_back(std::move(term));
        }
        if (!firstOr)
            return terms;

        SearchTerm any = joinedTerm(SearchTerm::Kind::Any, std::move(terms));
        if (hasAnd) {
            setProblem(any,
                       {SearchTextTr::tr("Say with parentheses what “or” joins, as in "
                                         "status is error and (id is 5 or has:warning)"),
                        *firstOr, 2});
        }
        return {std::move(any)};
    }

private:
    enum class Joint { Space, And, Or };
    enum class Commas { Separate, Belong };

    struct Quotation
    {
        QString text;
        int end = 0;
    };

    // How the values of one comparison are read.
    struct ValueRules
    {
        bool runsOn = false; // An unquoted value can have several words.
        bool isChecked = false; // It is refused if it may be meant as something else.
        bool takesApostrophes = false;
        Commas commas = Commas::Separate;
    };

    QChar charAt(int at) const { return at < m_line.size() ? m_line[at] : QChar(); }
    bool endsAt(int at) const { return at >= m_line.size() || (m_depth > 0 && charAt(at) == u')'); }
    bool isBreakAt(int at) const { return endsAt(at) || charAt(at).isSpace(); }
    bool isQuoteAt(int at) const { return charAt(at) == u'"' || isCurlyQuote(charAt(at)); }
    bool isMinusAt(int at) const { return charAt(at) == u'-' && !isBreakAt(at + 1); }
    bool isLoneCommaAt(int at) const { return charAt(at) == u',' && isBreakAt(at + 1); }
    bool isJointWordAt(int at) const { return isWordAt(at, u"and") || isWordAt(at, u"or"); }

    int afterSpaces(int at) const
    {
        while (charAt(at).isSpace())
            ++at;
        return at;
    }

    bool isWordAt(int at, QStringView word) const
    {
        const int end = at + int(word.size());
        return QStringView(m_line).mid(at).startsWith(word, Qt::CaseInsensitive)
            && (isBreakAt(end) || charAt(end) == u'(');
    }

    QString textFrom(int at) const
    {
        const QString text = m_line.mid(at, longestHead);
        return !text.isEmpty() && text.back().isHighSurrogate() ? text.chopped(1) : text;
    }

    std::optional<ConditionHead> headAt(int at) const
    {
        return conditionHeadOf(textFrom(at), m_channel);
    }

    // Parentheses within a word, as in a regular expression, do not close a group.
    int endOfWord(int at, Commas commas) const
    {
        for (int open = 0; at < m_line.size() && !charAt(at).isSpace(); ++at) {
            const QChar c = charAt(at);
            const bool isEscape = c == u'\\' && (charAt(at + 1) == u'(' || charAt(at + 1) == u')');
            if ((open == 0 && endsAt(at)) || (c == u',' && commas == Commas::Separate))
                break;
            open = std::max(0, open + int(c == u'(') - int(c == u')'));
            at += isEscape ? 1 : 0;
        }
        return at;
    }

    // A doubled quotation mark stands for one. Without its end, a quotation takes the whole rest.
    Quotation quotationAt(int at) const
    {
        const bool isCurly = isCurlyQuote(charAt(at));
        Quotation quotation;
        for (++at; at < m_line.size(); ++at) {
            const bool isMark = isCurly ? isCurlyQuote(charAt(at)) : charAt(at) == u'"';
            if (isMark && charAt(at + 1) != charAt(at))
                break;
            quotation.text += charAt(at += isMark ? 1 : 0);
        }
        quotation.end = std::min(at + 1, int(m_line.size()));
        return quotation;
    }

    std::optional<Quotation> quotedValueAt(int at, const ValueRules &rules) const
    {
        if (isQuoteAt(at))
            return quotationAt(at);
        const int close = rules.takesApostrophes && charAt(at) == u'\''
            ? int(m_line.indexOf(u'\'', at + 1))
            : -1;
        if (close < 0 || !(isBreakAt(close + 1) || charAt(close + 1) == u','))
            return std::nullopt;
        return Quotation{m_line.sliced(at + 1, close - at - 1), close + 1};
    }

    // A phone number such as (555)123 is a word.
    bool isGroupAt(int at) const
    {
        static const QRegularExpression word(uR"re(\A\((?:\)|[^\s()"]*\)[^\s),]))re"_s);
        return charAt(at) == u'(' && !textFrom(at).contains(word);
    }

    // Unlike (No such file or directory), the group (A01 or A04) has only single words.
    bool isListOfWordsAt(int at) const
    {
        static const QRegularExpression list(
            uR"(\A\s*[^\s()]+(?:\s+(?i:and|or)\s+[^\s()]+)+\s*\))"_s);
        return textFrom(at).contains(list);
    }

    // Returns whether a condition, a quotation or a group begins here, which a word does not.
    bool beginsOperandAt(int at) const
    {
        for (int count = 0; count < maxSearchDepth && (isMinusAt(at) || isWordAt(at, u"not"));
             ++count)
            at = isMinusAt(at) ? at + 1 : afterSpaces(at + 3);
        return !endsAt(at) && (isQuoteAt(at) || isGroupAt(at) || headAt(at));
    }

    Joint readJoint(const std::vector<SearchTerm> &before, bool listsWords)
    {
        if (!isJointWordAt(m_at))
            return Joint::Space;
        const bool isOr = isWordAt(m_at, u"or");
        const int next = afterSpaces(m_at + (isOr ? 2 : 3));
        const bool followsOperand = !before.empty()
            && (before.back().kind != SearchTerm::Kind::Text || before.back().isQuoted
                || charAt(before.back().start + before.back().length - 1) == u')');
        if (!followsOperand && !beginsOperandAt(next) && !(listsWords && !before.empty()))
            return Joint::Space;
        m_at = next;
        return isOr ? Joint::Or : Joint::And;
    }

    SearchTerm danglingJoint(int start) const
    {
        SearchTerm term{.text = m_line.sliced(start, m_at - start).trimmed(), .start = start};
        term.length = int(term.text.size());
        term.problem = {
            SearchTextTr::tr("“%1” needs a condition on each side; quote the word to search for it")
                .arg(term.text),
            start, term.length};
        return term;
    }

    // Refuses what would quietly mean something else than it seems to.
    void checkNeighbors(const SearchTerm &before, SearchTerm &term, Joint joint) const
    {
        using enum SearchTerm::Kind;
        const auto refuse = [&term](const QString &message) {
            setProblem(term, {message, term.start, term.length});
        };
        const auto isPlainWord = [](const SearchTerm &each) {
            return each.kind == Text && !each.isQuoted && !each.isNegated;
        };
        const bool isClosed = charAt(before.start + before.length - 1) == u')';

        if (joint != Joint::Space && !isClosed && charAt(term.start) != u'('
            && !before.condition.where.empty() && isInSameItem(before, term)) {
            refuse(SearchTextTr::tr(
                "Put parentheses around several conditions after “where”, as in where (OBX-3 is K "
                "and OBX-11 is F), or around a condition that stands by itself"));
        }
        if (joint != Joint::Space)
            return;

        if (isPlainWord(before) && before.text == u"where" && term.kind == Field) {
            refuse(SearchTextTr::tr(
                "Write a whole condition before “where”, as in OBX-5 > 6 where OBX-3 is K"));
        }
        // The second word would be text, and match any Ann whose doctor is a Lee.
        if (before.hasKey(FilterKey::Patient) && !before.isQuoted && isPlainWord(term)) {
            refuse(SearchTextTr::tr("Put all words about the patient in quotes, as in "
                                    "patient:\"Ann Lee\". Words after the quotes are searched as "
                                    "text"));
        }
        const auto isRemark = [&] {
            return term.kind == All && !term.isNegated
                && std::ranges::all_of(term.members, isPlainWord)
                && std::ranges::none_of(term.members, &SearchTerm::followsAnd);
        };
        if (before.kind == Field && before.isQuoted && isRemark()) {
            refuse(SearchTextTr::tr(
                "The part of this rule's condition in parentheses cannot be searched for. If you "
                "leave it out, the search may find messages that the rule does not accept"));
        }
    }

    static bool isInSameItem(const SearchTerm &tested, const SearchTerm &other)
    {
        const auto pathOf = [](const SearchTerm &term) {
            return StagedField::parse(term.condition.comparison.field).path;
        };
        return other.kind == SearchTerm::Kind::Field
            && pathOf(tested).left(1) == pathOf(other).left(1)
            && segmentOfPath(pathOf(tested) + u'-') == segmentOfPath(pathOf(other) + u'-');
    }

    SearchTerm readTerm(Joint joint)
    {
        const int start = m_at;
        bool isNegated = false;
        const bool mayNegate = isWordAt(m_at, u"not")
            && (joint != Joint::Space || beginsOperandAt(m_at));
        while (mayNegate && isWordAt(m_at, u"not") && !endsAt(afterSpaces(m_at + 3))) {
            m_at = afterSpaces(m_at + 3);
            isNegated = !isNegated;
        }
        if (isMinusAt(m_at)) {
            ++m_at;
            isNegated = !isNegated;
        }

        // A row's label begins like this.
        constexpr QStringView onlyIf = u"Only if ";
        if (QStringView(m_line).sliced(m_at).startsWith(onlyIf) && headAt(m_at + onlyIf.size()))
            m_at += onlyIf.size();

        SearchTerm term;
        if (isGroupAt(m_at))
            term = readGroup();
        else if (const std::optional<ConditionHead> head = headAt(m_at))
            term = readCondition(*head);
        else
            term = readText();
        if (isNegated)
            negateTerm(term);
        term.start = start;
        term.length = m_at - start;

        if (m_depth == 0 && charAt(afterSpaces(m_at)) == u')'
            && (term.kind != SearchTerm::Kind::Text || term.isQuoted))
            setProblem(term, unopenedGroupAt(afterSpaces(m_at)));
        return term;
    }

    static SearchProblem unopenedGroupAt(int at)
    {
        return {SearchTextTr::tr("This parenthesis closes nothing"), at, 1};
    }

    // Returns the terms between the parentheses at the position.
    std::vector<SearchTerm> readMembers(SearchProblem &problem)
    {
        const int start = m_at++;
        if (m_depth == maxSearchDepth) {
            problem = {SearchTextTr::tr("At most %1 parentheses can be open").arg(maxSearchDepth),
                       start, 1};
            m_at = int(m_line.size());
            return {};
        }

        ++m_depth;
        std::vector<SearchTerm> members = readTerms();
        --m_depth;
        const auto isWord = [](const SearchTerm &each) {
            return each.kind == SearchTerm::Kind::Text && !each.isQuoted;
        };
        if (members.empty())
            problem = {SearchTextTr::tr("A condition is missing after this parenthesis"), start, 1};
        else if (charAt(m_at) != u')' && !std::ranges::all_of(members, isWord))
            problem = {SearchTextTr::tr("This parenthesis is not closed"), start, 1};
        m_at += charAt(m_at) == u')' ? 1 : 0;
        return members;
    }

    SearchTerm readGroup()
    {
        SearchProblem problem;
        std::vector<SearchTerm> members = readMembers(problem);
        SearchTerm group = members.empty() ? SearchTerm()
                                           : joinedTerm(SearchTerm::Kind::All, std::move(members));
        setProblem(group, problem);
        return group;
    }

    SearchTerm readText()
    {
        const int start = m_at;
        SearchTerm term;
        if (isQuoteAt(start)) {
            const Quotation quotation = quotationAt(start);
            m_at = quotation.end;
            // Otherwise the marks are part of the text, as in "status":"final".
            term.isQuoted = isBreakAt(m_at) || isLoneCommaAt(m_at) || charAt(m_at) == u')';
            term.text = quotation.text;
        }
        if (term.isQuoted) {
            if (term.text.isEmpty())
                term.problem = {SearchTextTr::tr("The quotes are empty"), start, m_at - start};
            return term;
        }

        m_at = std::max(endOfWord(m_at, Commas::Belong), start + 1);
        term.text = m_line.sliced(start, m_at - start);
        if (term.text.size() > 1 && term.text.endsWith(u',')) // As in "Doe, Jane".
            term.text.chop(1);
        term.problem = {unknownSubjectProblem(textFrom(start), m_channel), start, m_at - start};
        return term;
    }

    SearchTerm readCondition(const ConditionHead &head)
    {
        SearchTerm term = readComparison(head);
        const int next = afterSpaces(m_at);
        if (term.kind == SearchTerm::Kind::Field && isWordAt(next, u"where")) {
            m_at = next + 5;
            readSelections(term, next);
        }

        const WrittenComparison &comparison = term.condition.comparison;
        const bool isText = head.keyword && head.keyword->word() == u"text"
            && positiveOf(comparison.test) == ConditionTest::Contains
            && comparison.values.size() == 1 && !comparison.values.front().text.isEmpty();
        if (!isText)
            return term;
        return {.text = comparison.values.front().text,
                .isNegated = isNegative(comparison.test),
                .isQuoted = term.isQuoted,
                .problem = term.problem};
    }

    void readSelections(SearchTerm &term, int where)
    {
        const int start = afterSpaces(m_at);
        std::vector<SearchTerm> selections;
        if (charAt(start) == u'(') {
            SearchProblem problem;
            m_at = start;
            selections = readMembers(problem);
            setProblem(term, problem);
        } else if (const std::optional<ConditionHead> head = headAt(start)) {
            m_at = start;
            selections.push_back(readComparison(*head));
        }

        const SearchProblem noField{
            SearchTextTr::tr("After “where”, write conditions on fields of the same segment or "
                             "item, as in where OBX-3 is K or where (OBX-3 is K and OBX-11 is F)"),
            where, m_at - where};
        if (selections.empty())
            setProblem(term, noField);
        const StagedField tested = StagedField::parse(term.condition.comparison.field);
        for (const SearchTerm &selection : selections) {
            WrittenComparison comparison = selection.condition.comparison;
            const StagedField field = StagedField::parse(comparison.field);
            const bool hasOtherStage = !field.types.empty()
                && (field.types != tested.types || field.connector != tested.connector);
            setProblem(term, selection.problem);
            if (selection.kind != SearchTerm::Kind::Field || selection.isNegated || hasOtherStage
                || !selection.condition.where.empty())
                setProblem(term, noField);
            comparison.field = field.path;
            term.condition.where.push_back(std::move(comparison));
            term.isQuoted &= selection.isQuoted;
        }
    }

    static ValueRules valueRulesOf(const ConditionHead &head)
    {
        const ConditionTest test = positiveOf(head.op.test);
        const bool isInWords = head.op.form != WrittenOperator::Form::Symbol;
        const bool isPattern = test == ConditionTest::Matches;
        const auto hasKey = [&head](FilterKey key) {
            return head.keyword && head.keyword->key == key;
        };
        const bool keepsCommas = isPattern || isOrdering(test) || hasKey(FilterKey::Patient)
            || hasKey(FilterKey::Channel) || (hasKey(FilterKey::Content) && !isInWords);
        return {.runsOn = isInWords && !isPattern,
                .isChecked = isInWords && !isPattern && !isOrdering(test) && !head.keyword,
                .takesApostrophes = isInWords || (!head.keyword && head.op.isSpaced),
                .commas = keepsCommas ? Commas::Belong : Commas::Separate};
    }

    SearchTerm readComparison(const ConditionHead &head)
    {
        SearchTerm term{head.kind, head.condition};
        term.hasTwinColumn = head.hasTwinColumn;
        term.isQuoted = true;
        term.start = m_at;
        m_at += int(head.op.end);
        term.valueStart = m_at;

        WrittenComparison &comparison = term.condition.comparison;
        const ValueRules rules = valueRulesOf(head);
        const bool takesList = rules.runsOn && positiveOf(head.op.test) == ConditionTest::OneOf;
        if (head.op.form == WrittenOperator::Form::WithoutValue)
            comparison.values = {{}};
        else if (takesList && charAt(afterSpaces(m_at)) == u'(')
            readValuesInParentheses(term, rules);
        else
            readValues(term, rules);
        readLetterCase(term);

        static const QStringList withWildcards{u"="_s, u":"_s, u"!="_s, u"<>"_s};
        if (head.keyword)
            normalizeKeywordValues(comparison, head.keyword->key);
        else if (withWildcards.contains(head.op.spelling))
            replaceWildcards(comparison);
        if (!head.keyword && positiveOf(comparison.test) == ConditionTest::Exactly
            && comparison.texts() == QStringList(QString())) {
            comparison.test = isNegative(comparison.test) ? ConditionTest::NoneOf
                                                          : ConditionTest::OneOf;
        }
        term.length = m_at - term.start;
        return term;
    }

    // The label of a rule can end like this.
    void readLetterCase(SearchTerm &term)
    {
        const int start = afterSpaces(m_at);
        if (!isWordAt(start, anyCaseWords))
            return;
        m_at = start + int(anyCaseWords.size());
        WrittenComparison &comparison = term.condition.comparison;
        if (positiveOf(comparison.test) == ConditionTest::Exactly) {
            setProblem(term,
                       {SearchTextTr::tr("“is exactly” respects case; write “is” to ignore it"),
                        start, m_at - start});
        }
        if (term.kind == SearchTerm::Kind::Field && dependsOnLetterCase(comparison.test)
            && !comparison.testsEmptiness())
            comparison.letterCase = LetterCase::Ignored;
    }

    void readValuesInParentheses(SearchTerm &term, const ValueRules &rules)
    {
        const int open = afterSpaces(m_at);
        m_at = open + 1;
        ++m_depth;
        readValues(term, rules);
        --m_depth;
        if (charAt(afterSpaces(m_at)) == u')')
            m_at = afterSpaces(m_at) + 1;
        else
            setProblem(term, {SearchTextTr::tr("This parenthesis is not closed"), open, 1});
    }

    void readValues(SearchTerm &term, const ValueRules &rules)
    {
        term.valueStart = afterSpaces(m_at);
        while (readValue(term, rules)) {
            const int next = afterSpaces(m_at);
            const bool hasComma = charAt(next) == u',';
            const int word = hasComma ? afterSpaces(next + 1) : next;
            if (hasComma && isWordAt(word, u"where")) {
                m_at = next + 1;
                return;
            }
            if (isWordAt(word, u"or") && isBareValueAt(afterSpaces(word + 2)))
                m_at = word + 2;
            else if (hasComma)
                m_at = next + 1;
            else
                return;
        }
    }

    bool isBareValueAt(int at) const
    {
        return !endsAt(at) && !isGroupAt(at) && !isMinusAt(at) && !isWordAt(at, u"not")
            && !isJointWordAt(at) && !headAt(at);
    }

    // Returns whether the value that should begin here is missing, or is a condition itself.
    bool lacksValueAt(int at, const SearchTerm &term) const
    {
        if (endsAt(at) || charAt(at) == u',')
            return true;
        if (!charAt(at - 1).isSpace())
            return false;
        const bool isInList = !term.condition.comparison.values.empty();
        if (isMinusAt(at) && !charAt(at + 1).isDigit() && (isInList || headAt(at + 1)))
            return true;

        // OR is also the code of a state, and of an operating room.
        const int next = afterSpaces(endOfWord(at, Commas::Separate));
        const bool joinsNext = (isJointWordAt(at) || isWordAt(at, u"where")) && !endsAt(next)
            && charAt(next) != u',' && !isJointWordAt(next) && !isWordAt(next, u"where");
        return joinsNext || headAt(at) || (isWordAt(at, u"not") && beginsOperandAt(at));
    }

    int endOfBareValue(int at, const ValueRules &rules) const
    {
        int end = endOfWord(at, rules.commas);
        while (rules.runsOn && !(isWordAt(at, u"empty") && end == at + 5)) {
            const int next = afterSpaces(end);
            if (next == end || endsAt(next) || QStringView(u"(),").contains(charAt(next))
                || isMinusAt(next) || isJointWordAt(next) || isWordAt(next, u"where")
                || isWordAt(next, anyCaseWords) || beginsOperandAt(next))
                break;
            end = endOfWord(next, rules.commas);
        }
        return end;
    }

    // Returns false if there is no value.
    bool readValue(SearchTerm &term, const ValueRules &rules)
    {
        std::vector<ComparedValue> &values = term.condition.comparison.values;
        const int start = afterSpaces(m_at);
        if (const std::optional<Quotation> quotation = quotedValueAt(start, rules)) {
            values.push_back({quotation->text});
            m_at = quotation->end;
            if (!isBreakAt(m_at) && charAt(m_at) != u',' && charAt(m_at) != u')') {
                m_at = endOfWord(m_at, Commas::Belong);
                setProblem(term,
                           {SearchTextTr::tr("Put the whole value in quotes, and double the "
                                             "quotation marks in it"),
                            start, m_at - start});
            }
            return true;
        }
        if (lacksValueAt(start, term)) {
            setProblem(term, {missingValueMessage(term), term.start, m_at - term.start});
            return false;
        }

        m_at = endOfBareValue(start, rules);
        const QString text = m_line.sliced(start, m_at - start);
        const bool isEmptiness = rules.runsOn && text.compare(u"empty", Qt::CaseInsensitive) == 0;
        term.isQuoted &= isEmptiness;
        values.push_back({isEmptiness ? QString() : text});
        if (rules.runsOn && text.count(u')') > text.count(u'('))
            setProblem(term, unopenedGroupAt(start + int(text.lastIndexOf(u')'))));
        // This is the rest of an operator of another language, such as !== or =>.
        static const QRegularExpression operatorRest(uR"(\A(?:[=~]|[<>!][=<>!~]*\z))"_s);
        if (!rules.isChecked && !term.hasKey(FilterKey::Content) && text.contains(operatorRest)) {
            setProblem(term,
                       {SearchTextTr::tr("The operators are =, ==, !=, <, <=, >, >=, ~ and !~. Put "
                                         "a value that begins like one in quotes"),
                        start, m_at - start});
        }
        if (!rules.isChecked)
            return true;
        if (const auto read = parseComparedValues(text, searchConditionSyntax()); !read)
            setProblem(term, {read.error().message, start, m_at - start});
        return true;
    }

    static QString missingValueMessage(const SearchTerm &term)
    {
        const WrittenComparison &comparison = term.condition.comparison;
        if (!comparison.values.empty())
            return SearchTextTr::tr("Commas list values, and one is missing; quote a value that "
                                    "contains a comma or reads like a condition");
        if (term.kind == SearchTerm::Kind::Keyword) {
            return SearchTextTr::tr("%1 needs a value: %2")
                .arg(comparison.field, term.keyword()->helpText());
        }
        return SearchTextTr::tr("%1 needs a value to compare with. For none, write %1 is empty; "
                                "quote a value that reads like a condition")
            .arg(comparison.field);
    }

    const QString &m_line;
    const ChannelConfig &m_channel;
    int m_at = 0;
    int m_depth = 0;
};

} // namespace

const FilterKeyword *SearchTerm::keyword() const
{
    return kind == Kind::Keyword ? filterKeyword(condition.comparison.field) : nullptr;
}

bool SearchTerm::hasKey(FilterKey key) const
{
    const FilterKeyword *word = keyword();
    return word && word->key == key;
}

bool SearchTerm::excludes() const
{
    return isNegated != (isCondition() && isNegative(condition.comparison.test));
}

std::vector<SearchTerm> splitSearch(const QString &line, const ChannelConfig &channel)
{
    return SearchReader(line, channel).readTerms();
}

} // namespace millrace
