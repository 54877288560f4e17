// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/drop_planner.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/row_text.h"
#include "tests/engine/authoring/mapping_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>

namespace millrace::test::reshaped {

using namespace authoring::mapping;

/// A random table that is made by drags on one sample of HL7 v2 or X12, and messages of other
/// shapes and types. The oracle never looks for groups: it remembers in which it generated each
/// segment. Rows read field 2, test field 3 and write later ones, or change field 2 itself.
class ReshapedMapping
{
public:
    explicit ReshapedMapping(int seed) : m_random(quint32(seed)), m_isX12(seed % 3 == 2)
    {
        const QByteArray type = m_isX12 ? "EDI/X12" : "HL7V2";
        m_fillsList = m_isX12 && below(2) == 0;
        transformer = m_fillsList ? newTransformer(type, "JSON", uR"({"items":[{}]})"_s)
                                  : newTransformer(type, type);
        table = readTable(transformer);
        const QStringList shapes = m_isX12 ? x12Shapes() : hl7Shapes();
        const QString shape = any(shapes);
        const Message sample = messageOf(shape, Optional::Present);
        for (int count = 0; count < 6; ++count) {
            m_messages << messageOf(count < 3 ? shape : any(shapes), Optional::Random);
            inputs << textOf(m_messages.last());
        }
        if (m_fillsList)
            addLoop(sample);
        for (int count = m_fillsList ? 0 : 1 + below(4); count > 0; --count)
            addRow(sample, 4 + count);
        need(writeTable(transformer, table));
    }

    /// Returns what is wrong with the outcome for an input, or an empty string.
    QString problemOf(qsizetype input, const TransformerRunner::Outcome &outcome) const
    {
        const Message &message = m_messages[input];
        const QString expected = m_fillsList ? listOf(message) : textOf(message);
        const QString actual = m_fillsList
            ? QString::fromUtf8(QJsonDocument::fromJson(outcome.encoded.toUtf8()).toJson())
            : QString(outcome.encoded).remove(m_isX12 ? u"\n"_s : QString());
        const QString complaints = outcome.complaints.join(u'\n');
        const bool warnsOfLack = complaints.contains(u"segment has no");
        if (actual == expected && warnsOfLack == message.lacksSegment
            && (warnsOfLack || complaints.isEmpty()))
            return m_problem;
        return u"%1\nInput:    %2\nOutput:   %3\nExpected: %4\nA warning is %5expected: %6"_s
            .arg(m_labels.join(u"; "_s), inputs[input], actual, expected,
                 message.lacksSegment ? QString() : u"not "_s, complaints)
            .replace(u'\r', u' ');
    }

    PropertyTree transformer;
    Table table;
    QStringList inputs;

private:
    struct Segment
    {
        QString name;
        QStringList fields; // By their numbers.
        QList<int> groups; // Those that it was generated in, outermost first.
    };

    struct Message
    {
        QList<Segment> segments;
        QStringList groups; // The name of each.
        bool lacksSegment = false;
    };

    enum class Optional { Present, Random };

    // A group is "name( … )". A member with ? may be missing, with + repeats, and with * does both.
    static QStringList hl7Shapes()
    {
        const QString result = u"result*( OBX NTE* )"_s;
        return {
            u"MSH NTE? patient+( PID NTE* PV1? order?( %1 ) order+( ORC? OBR NTE* %1 ) )"_s.arg(
                result),
            u"MSH patient+( PID order+( ORC OBR %1 SPM? ) )"_s.arg(result),
            u"MSH EVN patient( PID NK1* PV1 order?( %1 ) AL1* cover*( IN1 IN2? ) )"_s.arg(result),
            u"MSH EVN patient( PID PV1 order?( %1 ) ) patient( PID PV1? order?( %1 ) )"_s.arg(
                result),
            u"MSH EVN patient+( PID MRG? PV1? )"_s,
            u"MSH patient( PID NK1* order+( ORC dose( RXA RXR? %1 ) ) )"_s.arg(result),
            u"MSH patient( PID order( dose+( RXA RXR? %1 ) ) )"_s.arg(result)};
    }

    static QStringList x12Shapes()
    {
        return {
            u"ISA GS set+( ST BPR CUR? batch+( LX claim+( CLP NM1? MOA? line*( SVC CAS? LQ? ) ) ) SE ) GE IEA"_s,
            u"ISA GS set+( ST BHT level+( HL SBR? DMG? claim*( CLM HI? NM1? line*( LX SV1 DTP? ) ) ) SE ) GE IEA"_s};
    }

    // Returns the segments that one of `name` can have only one of, with the group that holds it.
    QMap<QString, QString> relativesOf(const QString &name) const
    {
        const auto isOneOf = [&name](const char *names) {
            return QLatin1String(names).contains(name);
        };
        QMap<QString, QString> groups;
        const auto add = [&groups](const QString &names, const QString &group) {
            for (const QString &one : names.split(u' '))
                groups[one] = group;
        };
        if (m_isX12) {
            add(u"GS"_s, {});
            add(u"ST BPR BHT CUR"_s, u"set"_s);
            if (isOneOf("CLP CLM SVC CAS LQ SV1 DTP"))
                add(u"CLP CLM NM1 MOA HI"_s, u"claim"_s);
            if (isOneOf("CLM SV1 DTP"))
                add(u"SBR DMG"_s, u"level"_s);
            if (isOneOf("SVC CAS LQ SV1 DTP"))
                add(u"SVC CAS LQ SV1 DTP"_s, u"line"_s);
        } else {
            if (name != u"NTE")
                add(u"PID PV1 MRG"_s, u"patient"_s);
            if (isOneOf("OBX OBR ORC SPM RXA RXR"))
                add(u"ORC OBR SPM"_s, u"order"_s);
            if (isOneOf("RXA RXR"))
                add(u"RXA RXR"_s, u"dose"_s);
            if (isOneOf("IN1 IN2"))
                add(u"IN1 IN2"_s, u"cover"_s);
        }
        groups.remove(name);
        return groups;
    }

    int below(int limit) { return m_random.bounded(limit); }
    QString any(const QStringList &texts) { return texts[below(int(texts.size()))]; }

    Segment newSegment(const QString &name, const QList<int> &groups)
    {
        QString value = u"v%1"_s.arg(++m_count);
        if (below(5) == 0)
            value = m_isX12 || below(2) == 0 ? QString() : u"\"\""_s;
        QStringList fields{name, u"n"_s, value, any({u"A"_s, u"B"_s})};
        while (fields.size() < 10)
            fields << u"x"_s;
        return {name, fields, groups};
    }

    void addMembers(Message &message, const QStringList &words, qsizetype at,
                    const QList<int> &groups, Optional optional)
    {
        for (; at < words.size() && words[at] != u")"; ++at) {
            const QString &word = words[at];
            const QString name = QString(word).remove(QRegularExpression(u"[?*+(]"_s));
            const bool mayBeMissing = optional == Optional::Random
                && (word.contains(u'?') || word.contains(u'*'));
            const int most = word.contains(u'+') || word.contains(u'*') ? 2 : 1;
            for (int count = mayBeMissing ? below(most + 1) : 1 + below(most); count > 0; --count) {
                if (word.endsWith(u'(')) {
                    message.groups << name;
                    addMembers(message, words, at + 1,
                               groups + QList{int(message.groups.size() - 1)}, optional);
                } else {
                    message.segments << newSegment(name, groups);
                }
            }
            for (int depth = word.endsWith(u'(') ? 1 : 0; depth > 0;) {
                ++at;
                depth += int(words[at].count(u'(') - words[at].count(u')'));
            }
        }
    }

    Message messageOf(const QString &shape, Optional optional)
    {
        Message message{{}, {QString()}};
        addMembers(message, shape.split(u' '), 0, {0}, optional);
        return message;
    }

    QString textOf(const Message &message) const
    {
        QString text;
        QStringList names;
        QHash<QString, QStringList> latest;
        for (Segment segment : message.segments) {
            names << segment.name;
            latest[segment.name] = segment.fields;
            const auto finish = [&segment](qsizetype count, const QString &control) {
                segment.fields[1] = QString::number(count);
                segment.fields[2] = control;
            };
            if (segment.name == u"SE")
                finish(names.size() - names.lastIndexOf(u"ST"), latest[u"ST"_s][2]);
            else if (segment.name == u"GE")
                finish(names.count(u"ST"_s), latest[u"GS"_s][6]);
            else if (segment.name == u"IEA")
                finish(1, u"000000001"_s);

            if (segment.name == u"MSH")
                text += u"MSH|^~\\&|A\r"_s;
            else if (segment.name == u"ISA")
                text +=
                    u"ISA*00*          *00*          *ZZ*A              *ZZ*B              *260101*1200*^*00501*000000001*0*P*:~"_s;
            else
                text += segment.fields.join(m_isX12 ? u'*' : u'|') + (m_isX12 ? u'~' : u'\r');
        }
        return text;
    }

    // Returns the path that the tree of the sample has for a field of its first segment of `name`.
    Path dragged(const Message &sample, const QString &name, int number) const
    {
        QStringList names;
        for (const Segment &segment : sample.segments)
            names << segment.name;
        if (!m_isX12) {
            Path path = hl7SegmentPaths({}, names)[size_t(names.indexOf(name))];
            path.push_back({u"%1.%2"_s.arg(name).arg(number)});
            return path;
        }
        const QString element = u"%1.0%2"_s.arg(name).arg(number);
        return {
            {name, names.count(name) > 1 ? 0 : PathPart::single}, {element}, {element + u".1"_s}};
    }

    static QStringList namesIn(const Message &message, const QStringList &wanted)
    {
        QStringList names;
        for (const Segment &segment : message.segments) {
            if (wanted.contains(segment.name) && !names.contains(segment.name))
                names << segment.name;
        }
        return names;
    }

    // Returns field `number` of the segment `name` that belongs to `own`, if there is one.
    std::optional<QString> valueFor(const Message &message, const Segment &own, const QString &name,
                                    int number) const
    {
        if (name == own.name)
            return own.fields[number];
        const QString kind = relativesOf(own.name).value(name);
        const auto group = std::ranges::find_if(
            own.groups, [&](int one) { return message.groups[one] == kind; });
        for (const Segment &other : message.segments) {
            if (other.name == name && group != own.groups.end() && other.groups.contains(*group))
                return other.fields[number];
        }
        if (name == u"PV1" && namesIn(message, {name}).isEmpty())
            return QString(); // It does not repeat, so it is no matter of groups.
        return std::nullopt;
    }

    static int setIdOf(const Message &message, qsizetype at)
    {
        const QString &name = message.segments[at].name;
        int id = 0;
        for (; at >= 0; --at) {
            const QString &earlier = message.segments[at].name;
            if (earlier != name
                && (name == u"NTE" || earlier == u"PID" || (name == u"OBX" && earlier == u"OBR")))
                break;
            id += earlier == name ? 1 : 0;
        }
        return id;
    }

    enum class Value { Constant, Copy, Join, Counter };

    void addRow(const Message &sample, int freeNumber)
    {
        const QString names = m_isX12 ? u"CLP CLM NM1 SVC CAS LQ SV1 DTP"_s
                                      : u"PID PV1 MRG NK1 NTE ORC OBR OBX SPM RXA RXR IN1 IN2"_s;
        const QString name = any(namesIn(sample, names.split(u' ')));
        const QStringList readable = namesIn(sample, relativesOf(name).keys()) << name;
        const auto value = Value(below(m_isX12 ? 3 : 4));
        const QString read = any(readable);
        const QString tested = below(3) == 0 ? any(readable) : QString();
        const int number = value == Value::Join && read == name ? 2 : freeNumber;

        Assignment row{dragged(sample, name, number), {{Source::Kind::Constant, {}, u"GH"_s}}};
        const Source field{Source::Kind::Field, dragged(sample, read, 2)};
        if (value == Value::Copy)
            row.sources = {field};
        else if (value == Value::Join)
            row.sources.push_back(field);
        else if (value == Value::Counter)
            row.sources = {{Source::Kind::Counter}};

        // As the user would, take the answer that says "every", or else type that word.
        const QString label = u"every %1"_s.arg(name);
        const auto saysEvery = [&](const DropChoice &choice) {
            return rowText(rowAt(choice.table, choice.row)->content, table).startsWith(label);
        };
        const auto answers = planDrop(table, row);
        auto choices = answers ? *answers : std::vector<DropChoice>();
        if (std::ranges::none_of(choices, saysEvery)) {
            if (name != u"PID" && name != u"PV1")
                m_problem = u"No answer says %1"_s.arg(label);
            for (Source &source : row.sources)
                source.field = withAllItems(source.field, 0);
            row.isForEverySegment = true;
            choices = need(planRow(table, row));
        }
        const DropChoice &choice = *std::ranges::find_if(choices, saysEvery);
        if (choice.overwrites)
            return;
        table = choice.table;
        auto &added = std::get<Assignment>(rowAt(table, choice.row)->content);
        if (!tested.isEmpty()) {
            const Source subject{Source::Kind::Field, withAllItems(dragged(sample, tested, 3), 0)};
            added = need(withCondition(
                added, Condition{subject, Condition::Test::OneOf, {u"A"_s}, Quantifier::Any},
                table));
        }
        m_labels << rowText(added, table);

        for (Message &message : m_messages) {
            const Message before = message;
            for (qsizetype at = 0; at < before.segments.size(); ++at) {
                const Segment &own = before.segments[at];
                if (own.name != name)
                    continue;
                const std::optional<QString> code = tested.isEmpty()
                    ? u"A"_s
                    : valueFor(before, own, tested, 3);
                std::optional<QString> text = u"GH"_s;
                if (value == Value::Counter)
                    text = QString::number(setIdOf(before, at));
                else if (value != Value::Constant)
                    text = valueFor(before, own, read, 2);
                message.lacksSegment |= !code || (code == u"A" && !text);
                if (code != u"A" || !text)
                    continue;
                const bool getsPrefix = value == Value::Join && text->contains(u'v');
                message.segments[at].fields[number] = getsPrefix ? QString(u"GH"_s + *text) : *text;
            }
        }
    }

    // Makes an item for each claim or service line, with the values of some other segments.
    void addLoop(const Message &sample)
    {
        m_item = any(namesIn(sample, {u"CLP"_s, u"CLM"_s, u"SVC"_s, u"SV1"_s}));
        table = need(planLoop(table, firstParts(dragged(sample, m_item, 2), 1), {{u"items"_s, 0}}))
                    .front()
                    .table;
        m_keys = namesIn(sample, relativesOf(m_item).keys());
        std::shuffle(m_keys.begin(), m_keys.end(), m_random);
        m_keys = m_keys.mid(0, 3) << m_item;
        for (const QString &name : std::as_const(m_keys)) {
            Path source = dragged(sample, name, 2);
            if (source.front().index == 0)
                source.front().index = below(2);
            const DropChoice choice =
                need(planDrop(table, {{{u"items"_s, 0}, {name}}, {{Source::Kind::Field, source}}}))
                    .front();
            table = choice.table;
            auto &added = std::get<Assignment>(rowAt(table, choice.row)->content);
            added.sources.front().pick = below(2) == 0 ? Source::Pick::First : Source::Pick::Usual;
            m_labels << rowText(added, table);
            for (Message &message : m_messages) {
                for (const Segment &own : std::as_const(message.segments))
                    message.lacksSegment |= own.name == m_item && !valueFor(message, own, name, 2);
            }
        }
    }

    QString listOf(const Message &message) const
    {
        QJsonArray items;
        for (const Segment &own : message.segments) {
            if (own.name != m_item)
                continue;
            QJsonObject item;
            for (const QString &name : m_keys) {
                if (const QString text = valueFor(message, own, name, 2).value_or(QString());
                    !text.isEmpty())
                    item[name] = text;
            }
            items << item;
        }
        return QString::fromUtf8(QJsonDocument(QJsonObject{{u"items"_s, items}}).toJson());
    }

    QRandomGenerator m_random;
    const bool m_isX12;
    bool m_fillsList = false;
    int m_count = 0;
    QList<Message> m_messages; // As the rows should leave them.
    QStringList m_labels;
    QString m_problem;
    QString m_item;
    QStringList m_keys;
};

} // namespace millrace::test::reshaped
