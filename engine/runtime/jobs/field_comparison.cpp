// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/field_comparison.h"

#include "engine/authoring/patient_fields.h"
#include "engine/base/literals.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <cmath>
#include <map>
#include <set>
#include <span>

namespace millrace {

namespace {

// The probability that two samples of the same feed are reported to differ, by each of two tests.
constexpr double falseAlarmRate = 0.001;
constexpr size_t maxFieldChanges = 500;

bool isHl7Path(const QString &path)
{
    return !path.startsWith(u'/') && !path.startsWith(u'$');
}

// Returns "PID-5" for "PID-5.1", "PID" for "PID-5", "/a" for "/a/b", and nothing for "PID".
QString parentPath(const QString &path)
{
    const qsizetype end = isHl7Path(path) ? std::max(path.lastIndexOf(u'.'), path.lastIndexOf(u'-'))
                                          : path.lastIndexOf(path.startsWith(u'/') ? u'/' : u'.');
    return path.left(std::max<qsizetype>(end, 0));
}

// Returns whether a field holds names, identifiers or times, which change although the feed does
// not.
bool variesByNature(const QString &path)
{
    static const QRegularExpression hl7(
        uR"(^(?:MSH-(?:7|10|13)|EVN-5|PV1-(?:7|8|9|17|52)|ORC-(?:[2-4]|1[0-2]|19))"
        uR"(|OBR-(?:2|3|10|16|28|3[2-5])|OBX-16|NTE-3)\.|^PV1-[36]\.[23]$)"_s);
    static const QRegularExpression personal(
        u"(?i:name|family|given|birth|date|time|address|phone|telecom|identifier|reference|mrn"
        "|display|text|\\bid\\b|_id\\b)|[a-z]I[dD]\\b"_s);
    static const QRegularExpression coded(u"\\b(?:system|code|use|type|unit)(?:/@value)?$"_s);
    if (!isHl7Path(path)) {
        // The name of the root, such as /Timesheet, says nothing about its fields.
        const QString inner = path.startsWith(u'/') ? path.section(u'/', 2) : path;
        return inner.contains(personal) && !inner.contains(coded);
    }
    return path.contains(hl7)
        || authoring::isPersonalField(path.left(3), path.mid(4).section(u'.', 0, 0).toInt());
}

// A patient has many messages, so a handful of patients can shift the share of such a field.
bool describesPatient(const QString &path)
{
    static const QRegularExpression segment(u"^(?:PID|PD1|NK1|GT1|IN[12]|AL1)-"_s);
    return path.contains(segment);
}

bool canBeCode(const QString &path, const QString &value)
{
    static const QRegularExpression dateOrTime(
        uR"(^(?:(?:19|20)\d\d-?[01]\d-?[0-3]\d|\d\d?[./]\d\d?[./]\d{2,4}\b|\d\d:\d\d))"_s);
    static const QRegularExpression number(uR"(^[<>=+-]*\d+(?:[.,]\d+)?$)"_s);
    // Elsewhere, a number can be a code, such as the version 2.5 or the diagnosis 250.00.
    static const QRegularExpression quantity(
        uR"(^(?:OBX-[45]|\w{3}-1)\.|(?i:value|amount|quantity|count|total)(?:/@value)?$)"_s);
    return !value.contains(dateOrTime) && !(value.contains(number) && path.contains(quantity));
}

double logOfChoose(qint64 n, qint64 k)
{
    int sign = 0;
    const auto logOfFactorial = [&sign](qint64 x) { return ::lgamma_r(double(x + 1), &sign); };
    return logOfFactorial(n) - logOfFactorial(k) - logOfFactorial(n - k);
}

// How many messages of one type have a field or value. Index 0 is the baseline.
struct FeatureCount
{
    size_t type = 0;
    std::array<qint64, 2> with = {};
    std::array<qint64, 2> of = {};

    // Returns the probability that `side` gets exactly `count` of the messages that have it, if all
    // messages are dealt to the sides at random.
    double chanceOf(int side, qint64 count) const
    {
        const qint64 total = with[0] + with[1];
        if (count > of[side] || total - count > of[1 - side])
            return 0;
        return std::exp(logOfChoose(of[side], count) + logOfChoose(of[1 - side], total - count)
                        - logOfChoose(of[0] + of[1], total));
    }
    double share(int side) const { return double(with[side]) / double(of[side]); }
    // Fisher's exact test.
    double chanceOfDifference() const
    {
        const int rarer = share(0) < share(1) ? 0 : 1;
        double sum = 0;
        for (qint64 count = 0; count <= with[rarer]; ++count)
            sum += chanceOf(rarer, count);
        return 2 * sum;
    }
};

class FieldComparison
{
public:
    using Types = std::vector<MessageTypeStatistics>;

    FieldComparison(const Types &baseline, const Types &compared)
    {
        std::array<qint64, 2> totals = {};
        for (int side : {0, 1}) {
            for (const MessageTypeStatistics &statistics : side == 0 ? baseline : compared) {
                typeNamed(statistics).add(side, statistics);
                totals[side] += statistics.messages;
            }
        }
        if (totals[0] == 0 || totals[1] == 0)
            return;
        for (size_t at = 0; at < m_types.size(); ++at) {
            const Type &type = m_types[at];
            if (!type.name.isEmpty())
                m_features[{Part::MessageType, type.path, type.name}] = {
                    {at, type.messages, totals}};
            if (type.messages[0] > 0 && type.messages[1] > 0)
                addFields(at);
        }
    }

    std::vector<FieldChange> changes()
    {
        findAbsences();
        findFrequencies();
        return ranked();
    }

private:
    using Kind = FieldChange::Kind;
    using Part = FieldChange::Part;
    using Feature = std::tuple<Part, QString, QString>; // With its path and value.
    using Counts = std::vector<FeatureCount>;
    struct Type
    {
        QString name;
        QString path;
        std::array<qint64, 2> messages = {};
        std::map<QString, std::array<const FieldStatistic *, 2>> fields = {};
        std::array<QSet<QString>, 2> paths = {}; // Of the fields and all that contains them.
        QSet<QString> composites = {}; // The HL7 fields that have a second or later component.

        void add(int side, const MessageTypeStatistics &statistics)
        {
            messages[side] = statistics.messages;
            for (const FieldStatistic &field : statistics.fields) {
                fields[field.path][side] = &field;
                for (QString each = field.path; !each.isEmpty(); each = parentPath(each))
                    paths[side].insert(each);
                if (isHl7Path(field.path) && field.path.contains(u'.')
                    && !field.path.endsWith(u".1"))
                    composites.insert(parentPath(field.path));
            }
        }
    };

    Type &typeNamed(const MessageTypeStatistics &statistics)
    {
        const auto [entry, isNew] = m_typeNumbers.try_emplace({statistics.name, statistics.path},
                                                              m_types.size());
        if (isNew)
            m_types.push_back({statistics.name, statistics.path});
        return m_types[entry->second];
    }

    void addFields(size_t at)
    {
        const Type &type = m_types[at];
        for (const auto &[path, sides] : type.fields) {
            const std::array filled{sides[0] ? sides[0]->filled : 0,
                                    sides[1] ? sides[1]->filled : 0};
            const bool isWholeField = isHl7Path(path) && !path.contains(u'.');
            const bool isOnlyComponent = isHl7Path(path) && !isWholeField
                && !type.composites.contains(parentPath(path));
            if (!isOnlyComponent)
                m_features[{Part::Field, path, {}}].push_back({at, filled, type.messages});
            // The values of a whole HL7 field are those of its components.
            if (sides[0] && sides[1] && !isWholeField && !variesByNature(path))
                addValues(at, path, sides);
        }
    }

    void addValues(size_t at, const QString &path,
                   const std::array<const FieldStatistic *, 2> &sides)
    {
        constexpr qint64 fewValues = 4;
        if (sides[0]->hasUncountedValues || sides[1]->hasUncountedValues)
            return;
        QHash<QString, std::array<qint64, 2>> values;
        for (int side : {0, 1}) {
            for (const ValueCount &each : sides[side]->frequentValues)
                values[each.value][side] = each.messages;
        }
        // Codes recur. If most of many values are replaced, they are identifiers of some kind.
        const qint64 fewer = std::min(sides[0]->distinctValues, sides[1]->distinctValues);
        const qint64 shared = sides[0]->distinctValues + sides[1]->distinctValues - values.size();
        if (fewer > fewValues && 2 * shared < fewer)
            return;
        for (auto each = values.begin(); each != values.end(); ++each) {
            if (canBeCode(path, each.key())) {
                m_features[{Part::Value, path, each.key()}].push_back(
                    {at, each.value(), {sides[0]->filled, sides[1]->filled}});
            }
        }
    }

    // Reports what one side lacks altogether. That also happens by chance: a code that three
    // messages have is all on one side once in four times. So this adds up the chances of all
    // features, the least first, and stops where the sum reaches the rate of false alarms.
    void findAbsences()
    {
        struct Absence
        {
            double chance;
            const Feature *feature;
            std::span<const FeatureCount> counts;
            int side;
            bool hasHappened;
        };

        std::vector<Absence> absences;
        for (const auto &[feature, counts] : m_features) {
            for (int side : {0, 1}) {
                const auto lacks = [side](const FeatureCount &each) {
                    return each.with[side] == 0;
                };
                const bool allLack = std::ranges::all_of(counts, lacks);
                double product = 1;
                for (const FeatureCount &each : counts) {
                    const double chance = each.chanceOf(side, 0);
                    product *= chance;
                    if (counts.size() > 1 && chance < falseAlarmRate)
                        absences.push_back(
                            {chance, &feature, {&each, 1}, side, lacks(each) && !allLack});
                }
                if (product < falseAlarmRate)
                    absences.push_back({product, &feature, counts, side, allLack});
            }
        }

        std::ranges::stable_sort(absences, {}, &Absence::chance);
        double sum = 0;
        for (const Absence &each : absences) {
            if ((sum += each.chance) > falseAlarmRate)
                break;
            if (each.hasHappened)
                report(each.side == 0 ? Kind::New : Kind::Missing, *each.feature, each.counts);
        }
    }

    // The mix of a feed drifts during the day, so a difference must be large as well as
    // significant.
    void findFrequencies()
    {
        constexpr double leastForFields = 0.2;
        constexpr double leastForValues = 0.4;
        double tests = 0;
        for (const auto &[feature, counts] : m_features)
            tests += double(counts.size());
        for (const auto &[feature, counts] : m_features) {
            const bool isField = std::get<Part>(feature) == Part::Field;
            for (const FeatureCount &each : counts) {
                const double rise = each.share(1) - each.share(0);
                const bool isAlwaysOnOneSide = rise != 0
                    && std::max(each.share(0), each.share(1)) == 1;
                bool isLarge = std::abs(rise) >= (isField ? leastForFields : leastForValues);
                if (describesPatient(std::get<1>(feature)))
                    isLarge = isLarge && isAlwaysOnOneSide;
                else if (isField)
                    isLarge = isLarge || isAlwaysOnOneSide;
                if (each.with[0] > 0 && each.with[1] > 0 && isLarge
                    && each.chanceOfDifference() * tests < falseAlarmRate)
                    report(rise > 0 ? Kind::MoreFrequent : Kind::LessFrequent, feature, {&each, 1});
            }
        }
    }

    void report(Kind kind, const Feature &feature, std::span<const FeatureCount> counts)
    {
        const auto &[part, path, value] = feature;
        FieldChange change{kind, part, path, value, path};
        for (const FeatureCount &each : counts) {
            const auto &messages = part == Part::MessageType ? each.of
                                                             : m_types[each.type].messages;
            change.inBaseline += each.with[0];
            change.inCompared += each.with[1];
            change.baselineMessages += messages[0];
            change.comparedMessages += messages[1];
        }

        const auto allTypes = [&](const auto &meets) {
            return std::ranges::all_of(counts,
                                       [&](const auto &each) { return meets(m_types[each.type]); });
        };

        if (part != Part::MessageType && counts.size() == 1 && m_types.size() > 1) {
            change.type = m_types[counts.front().type].name;
            change.typePath = m_types[counts.front().type].path;
        }

        if (part == Part::Value && isHl7Path(path) && allTypes([&](const Type &type) {
                return !type.composites.contains(parentPath(change.path));
            }))
            change.path = change.field = parentPath(path);

        // The fields of a new segment make one row.
        const int lacking = kind == Kind::New ? 0 : 1;
        for (QString parent = parentPath(path);
             part == Part::Field && kind <= Kind::Missing && !parent.isEmpty()
             && allTypes([&](const Type &type) { return !type.paths[lacking].contains(parent); });
             parent = parentPath(parent)) {
            change.path = parent;
            change.part = isHl7Path(parent) && parent.contains(u'-') ? Part::Field : Part::Segment;
        }
        m_changes.push_back(change);
    }

    // One change of a feed can show in many rows: a new code brings its text and its unit, and a
    // replaced code is both new and missing. So each change gets one row before any gets a second.
    std::vector<FieldChange> ranked()
    {
        std::ranges::stable_sort(m_changes, {}, [](const FieldChange &each) {
            const double difference = double(each.inCompared) / double(each.comparedMessages)
                - double(each.inBaseline) / double(each.baselineMessages);
            return std::tuple(each.kind > Kind::Missing, each.part, each.kind,
                              -std::abs(difference), -each.inBaseline - each.inCompared,
                              each.field);
        });

        std::map<QString, QString> components;
        std::set<QString> seen;
        const auto isFirst = [&seen](const QStringList &key) {
            return seen.insert(key.join(u'\n')).second;
        };

        std::vector<std::pair<int, FieldChange>> rows;
        for (const FieldChange &each : m_changes) {
            const QString kind = QString::number(int(each.kind));
            const QString counts = u"%1 %2"_s.arg(each.inBaseline).arg(each.inCompared);
            const QString field = isHl7Path(each.path) ? each.path.section(u'.', 0, 0) : each.path;
            const QString part = QString::number(int(each.part));
            const bool isFrequency = each.kind > Kind::Missing;
            if (each.part == Part::Segment && !isFirst({u"segment"_s, kind, each.path, each.type}))
                continue;
            // A component that changes in the same messages as its field or neighbor adds nothing.
            const QString messages = QStringList{kind, part, field, each.type, counts}.join(u' ');
            const QString &reported = components.try_emplace(messages, each.field).first->second;
            if (reported != each.field)
                continue;
            const bool isFirstOfField = isFirst({u"field"_s, field});
            const bool isFirstOfGroup = isFirst({u"group"_s, kind, part, parentPath(field), counts})
                || each.part < Part::Field;
            if (isFrequency && !isFirstOfField && each.part == Part::Value)
                continue; // If one value gains, the others lose.
            rows.emplace_back(2 * isFrequency + !(isFirstOfField && isFirstOfGroup), each);
        }

        std::ranges::stable_sort(rows, {}, &std::pair<int, FieldChange>::first);
        std::vector<FieldChange> result;
        for (size_t at = 0; at < std::min(rows.size(), maxFieldChanges); ++at)
            result.push_back(rows[at].second);
        return result;
    }

    std::vector<Type> m_types;
    std::map<std::pair<QString, QString>, size_t> m_typeNumbers;
    std::map<Feature, Counts> m_features;
    std::vector<FieldChange> m_changes;
};

} // namespace

std::vector<FieldChange> compareFields(const std::vector<MessageTypeStatistics> &baseline,
                                       const std::vector<MessageTypeStatistics> &compared)
{
    return FieldComparison(baseline, compared).changes();
}

} // namespace millrace
