// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/reference_index.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/script_snippets.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <cmath>

namespace millrace::ui {

namespace {

struct ReferenceTexts
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ReferenceList)
};

// What a word counts in each part of an entry.
constexpr double titleWeight = 1;
constexpr double keywordWeight = 0.75;
constexpr double textWeight = 0.35;
constexpr double codeWeight = 0.25;

// What a word counts if it is not the one that was typed.
constexpr double synonymWeight = 0.9;
constexpr double guessWeight = 0.6;

// Entries with less than this share of the best score are left out.
constexpr double minScoreShare = 0.3;
constexpr qsizetype maxQueryWords = 16;

// Removes the endings of English plurals and verbs, so that "copies" and "copying" equal "copy".
QString wordStem(QString word)
{
    static const QRegularExpression plural(uR"((?<=\w\w[^su])s$|(?<=id)s$)"_s);
    static const QRegularExpression ending(uR"((?<=\w{3})(ing|ed|ion)$)"_s);
    static const QRegularExpression rest(uR"((?<=\w{3})e$|(?<=\w{2}([b-df-hj-np-tv-z]))\1$)"_s);
    if (word == u"string")
        return word;
    word.remove(plural).remove(ending).remove(rest);
    return word.size() > 3 && word.endsWith(u'y') ? word.chopped(1) + u'i' : word;
}

// Returns the stems of the words in `text`. "getCurrentDate" also has those of its three parts,
// and "PID-3" and "PID.3.1" also have "pid3".
QStringList stemsIn(const QString &text)
{
    static const QRegularExpression word(
        uR"(\$\w*|[\p{L}\d]+(?:(?<=\b\w{3})[-.](\d+)(?:\.\d+)*)?)"_s);
    static const QRegularExpression hump(
        uR"((?<=[a-z])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2}))"_s);
    static const QStringList stopWords =
        u"a an and are as at be by can do does for from how i in into is it its me mirth my need "
        u"of "
        "on one or should so than that the their them then there this to use using want what when "
        "where which with would you your javascript"_s.split(u' ');

    QStringList stems;
    for (auto matches = word.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        QStringList parts = match.captured().split(hump) << match.captured();
        if (match.hasCaptured(1))
            parts = {match.captured().first(3), match.captured().first(3) + match.captured(1)};
        for (const QString &part : std::as_const(parts)) {
            if (!stopWords.contains(part.toLower()))
                stems << wordStem(part.toLower());
        }
    }
    stems.removeDuplicates();
    return stems;
}

QStringList synonymsOf(const QString &stem)
{
    static const std::vector<QStringList> groups = [] {
        std::vector<QStringList> all;
        for (const char *words : {
                 "delete remove strip drop erase discard eliminate rid",
                 "add insert create append make",
                 "build create generate construct make",
                 "loop iterate iterator foreach each every through walk traverse",
                 "read get fetch retrieve extract access obtain pull grab load",
                 "set assign change update modify overwrite edit populate",
                 "write save store persist put",
                 "convert transform reformat turn change format",
                 "translate map crosswalk lookup",
                 "check test verify validate detect whether",
                 "clear blank wipe empty",
                 "empty blank null missing absent",
                 "exist present has contain",
                 "filter skip ignore reject block",
                 "repeating repetition repeat multiple several",
                 "join concatenate concat combine merge",
                 "split separate break tokenize",
                 "copy duplicate clone",
                 "replace substitute swap",
                 "sort reorder order",
                 "find search locate",
                 "send route forward dispatch",
                 "call invoke request",
                 "database db sql jdbc",
                 "date time timestamp datetime",
                 "current now today",
                 "birth dob birthdate birthday",
                 "ack acknowledgment acknowledgement acknowledge",
                 "response reply answer",
                 "variable var",
                 "message msg",
                 "segment seg",
                 "text string",
                 "email mail smtp",
                 "id identifier",
                 "error exception failure fail",
                 "log print logger",
                 "configuration config setting",
                 "phone telephone",
                 "character char symbol",
                 "calculate compute",
             })
            all.push_back(stemsIn(QString::fromLatin1(words)));
        return all;
    }();

    QStringList found;
    for (const QStringList &group : groups) {
        if (group.contains(stem))
            found += group;
    }
    return found;
}

// Returns whether one letter is wrong, missing or extra, or two adjacent ones are swapped.
bool differByOneSlip(QStringView a, QStringView b)
{
    const auto [inA, inB] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    a = {inA, a.end()};
    b = {inB, b.end()};
    const bool areSwapped = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
    return a.mid(1) == b.mid(1) || a.mid(1) == b || a == b.mid(1)
        || (areSwapped && a.mid(2) == b.mid(2));
}

} // namespace

ReferenceIndex::ReferenceIndex(CodeContext context,
                               const std::vector<CodeTemplateLibrary> &libraries)
{
    using enum ReferenceEntry::Kind;
    const auto isInScope = [context](const auto &contexts) {
        return context == CodeContext::None || std::ranges::count(contexts, context) > 0;
    };

    for (const CodeTemplateLibrary &library : libraries) {
        const QString group = ReferenceTexts::tr("Code templates: %1").arg(library.name);
        for (const CodeTemplate &each : library.templates) {
            if (!isInScope(each.contexts))
                continue;
            if (each.type == CodeTemplateType::DragAndDropCode) {
                const QString code = QString::fromUtf8(each.code);
                add({Name, group, each.name, code.left(200).simplified(), code});
                continue;
            }
            for (const auto &[name, signature, text] : functionsOf({each}, CodeContext::None))
                add({Name, group, name + signature, text, name + signature, each.name});
        }
    }

    for (const ScriptSnippet &each : scriptSnippets()) {
        add({Snippet, each.group, each.title, each.text, each.code + u'\n',
             each.keywords + u' ' + each.place,
             each.isWrittenFor(context) ? QString() : each.place});
    }

    for (const ScriptName &name : authoring::scriptNames()) {
        const QString code = name.name + name.signature;
        if (isInScope(name.contexts))
            add({Name, ReferenceTexts::tr("API: %1").arg(name.group), code, name.text, code});
    }

    for (const ScriptMember &member : authoring::scriptMembers()) {
        const QString code = member.name + member.signature;
        add({Name, ReferenceTexts::tr("Members of %1").arg(member.type), code, member.text,
             u'.' + code});
    }
}

void ReferenceIndex::add(ReferenceEntry entry)
{
    const bool isSnippet = entry.kind == ReferenceEntry::Kind::Snippet;
    const QString name = isSnippet ? entry.title : entry.title.section(u'(', 0, 0);
    const std::pair<QString, double> parts[] = {{name, titleWeight},
                                                {entry.keywords, keywordWeight},
                                                {entry.group + u' ' + entry.text, textWeight},
                                                {isSnippet ? entry.code : entry.title, codeWeight}};
    for (const auto &[text, weight] : parts) {
        for (const QString &stem : stemsIn(text)) {
            double &best = m_stems[stem][m_entries.size()];
            best = std::max(best, weight);
        }
    }
    m_entries.push_back(std::move(entry));
}

// Returns how well each entry has the stem `word`, from 0 to 1.
std::vector<double> ReferenceIndex::scoresOfWord(const QString &word) const
{
    std::vector<double> scores(m_entries.size());
    const auto count = [&](const QString &stem, double factor) {
        const QHash<size_t, double> weights = m_stems.value(stem);
        for (auto entry = weights.begin(); entry != weights.end(); ++entry)
            scores[entry.key()] = std::max(scores[entry.key()], entry.value() * factor);
    };

    count(word, 1);
    const QStringList synonyms = synonymsOf(word);
    for (const QString &synonym : synonyms)
        count(synonym, synonymWeight);
    if (m_stems.contains(word) || !synonyms.isEmpty())
        return scores;

    // The word may be incomplete, misspelled or have an unusual ending.
    constexpr qsizetype minGuessedLength = 4;
    for (auto stem = m_stems.keyBegin(); stem != m_stems.keyEnd(); ++stem) {
        const bool mayBeMeant = std::min(word.size(), stem->size() + 1) >= minGuessedLength
            && (differByOneSlip(word, *stem) || word.startsWith(*stem));
        if (stem->startsWith(word) || mayBeMeant)
            count(*stem, guessWeight);
    }
    return scores;
}

std::vector<size_t> ReferenceIndex::search(const QString &query) const
{
    const QStringList words = stemsIn(query).mid(0, maxQueryWords);
    std::vector<double> totals(m_entries.size());
    for (const QString &word : words) {
        // A word that few entries are about says more.
        const std::vector<double> scores = scoresOfWord(word);
        double frequency = 0;
        for (size_t at = 0; at < scores.size(); ++at)
            frequency += scores[at]
                * (m_entries[at].kind == ReferenceEntry::Kind::Snippet ? 1 : 0.1);
        const double rarity = std::log(1 + double(scriptSnippets().size()) / (2 + frequency));
        for (size_t at = 0; at < scores.size(); ++at)
            totals[at] += scores[at] * rarity;
    }

    // A task is better answered by a snippet than by a name, unless the user has typed that name.
    static const QRegularExpression spelledAsCode(
        uR"(^\S*([a-z][A-Z]|[A-Za-z]\.[A-Za-z]|\$)\S*$)"_s);
    const QString typed = query.trimmed();
    const bool isCode = typed.contains(spelledAsCode);
    for (size_t at = 0; at < totals.size(); ++at) {
        const ReferenceEntry &entry = m_entries[at];
        if (entry.kind == ReferenceEntry::Kind::Snippet) {
            // Of two titles with the same words of the query, the shorter one is more to the point.
            totals[at] *= (entry.otherPlace.isEmpty() ? 1 : 0.95)
                - double(entry.title.size()) / 400;
            if (words.size() > 1 && entry.title.contains(typed, Qt::CaseInsensitive))
                totals[at] *= 1.2; // It has the words in the same order.
        } else if (!typed.isEmpty() && entry.title.contains(typed, Qt::CaseInsensitive)) {
            totals[at] = isCode ? 2 * totals[at] + 1 : std::max(0.6 * totals[at], 0.1);
        } else {
            totals[at] *= 0.6;
        }
    }

    const double best = totals.empty() ? 0 : std::ranges::max(totals);
    std::vector<size_t> found;
    for (size_t at = 0; at < totals.size(); ++at) {
        const bool hasTypedText = m_entries[at].title.contains(typed, Qt::CaseInsensitive);
        if (totals[at] > 0 && (hasTypedText || totals[at] >= best * minScoreShare))
            found.push_back(at);
    }
    std::ranges::stable_sort(found, std::greater(), [&totals](size_t at) { return totals[at]; });
    return found;
}

} // namespace millrace::ui
