// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/several_values.h"
#include "tests/engine/authoring/mapping_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace millrace::test::in_place {

using namespace authoring::mapping;

/// The values of a message that are not empty, by positions such as "PID[0]/PID.3[1]/PID.3.1[0]/".
using Values = QMap<QString, QString>;

/// A random table without a template, and messages whose segments and repetitions are in any order.
/// Its oracle knows only which positions each row is meant to change. All others must stay.
class InPlaceMapping
{
public:
    explicit InPlaceMapping(int seed) : m_random(quint32(seed))
    {
        m_type = any({u"HL7V2"_s, u"HL7V2"_s, u"XML"_s, u"JSON"_s}).toLatin1();
        transformer = newTransformer(m_type, m_type);
        table = readTable(transformer);
        for (int count = 0; count < 4; ++count) {
            inputs << anyMessage();
            m_expected << valuesOf(inputs.last());
        }
        for (int count = 1 + below(5); count > 0; --count)
            addRow();
        for (int count = 1 + below(3); count > 0; --count) {
            if (below(2) == 0)
                addRemoval(anyList());
            else
                addConditionalConstant(anyList());
        }
        need(writeTable(transformer, table));
    }

    /// Returns what is wrong with the `output` for an input, or an empty string.
    QString problemOf(qsizetype input, const QString &output) const
    {
        const Values before = valuesOf(inputs[input]);
        const Values after = valuesOf(output);
        const Values &expected = m_expected[input];
        QString problem;
        for (const QString &at : expected.keys() + after.keys()) {
            if (after[at] == expected[at])
                continue;
            problem = u"%1 is \"%2\" instead of \"%3\""_s.arg(at, after[at], expected[at]);
            if (expected[at] == before[at])
                return u"Outside the targets, "_s + problem;
        }
        return problem;
    }

    PropertyTree transformer;
    Table table;
    QStringList inputs;

private:
    // A list, and the paths from its items to their code and to other values.
    struct List
    {
        QString path;
        QString code;
        QStringList values;
    };

    int below(int limit) { return m_random.bounded(limit); }
    QString any(const QStringList &texts) { return texts[below(int(texts.size()))]; }
    QString anyCode() { return any({u"A"_s, u"B"_s, u"AB"_s}); }

    // Repeats `pattern`, with a code for each ? and a new value or none for each #.
    QStringList items(const QString &pattern)
    {
        QStringList all(below(5));
        for (QString &item : all) {
            for (const QChar letter : pattern) {
                if (letter != u'#')
                    item += letter == u'?' ? anyCode() : QString(letter);
                else if (below(6) > 0)
                    item += u"v%1"_s.arg(++m_count);
            }
        }
        return all;
    }

    QString shuffled(QStringList texts, const QString &separator)
    {
        std::shuffle(texts.begin(), texts.end(), m_random);
        return texts.join(separator);
    }

    QString anyMessage()
    {
        if (m_type == "JSON") {
            const auto ids = [this] {
                return items(uR"({"k":"?","a":"#","b":{"c":"#"}})"_s).join(u',');
            };
            return uR"({"id":[%1],"kin":[{"id":[%2]},{"id":[%3]}]})"_s.arg(ids()).arg(ids()).arg(
                ids());
        }
        if (m_type == "XML") {
            const QString id = uR"(<id e="#"><k>?</k><a>#</a><b><c>#</c></b></id>)"_s;
            QStringList elements = items(id);
            elements += items(u"<kin>%1%1</kin>"_s.arg(id));
            elements += items(uR"(<tel k="?">#</tel>)"_s);
            return u"<p>%1</p>"_s.arg(shuffled(elements, {}));
        }

        QStringList segments{u"PID|1||%1||Doe"_s.arg(
            shuffled(items(u"#^#^^#&#^?"_s) + QStringList(below(2)), u"~"_s))};
        for (const QString &pattern :
             {u"OBX|#|NM|?^#||#|#^#|#"_s, u"NK1|#||||#^?^#~#^?^#"_s, u"ZID|?|#|#"_s, u"OBR|#|#"_s})
            segments += items(pattern);
        return u"MSH|^~\\&|A\r%1\r"_s.arg(shuffled(segments, u"\r"_s));
    }

    List anyList()
    {
        std::vector<List> lists{{u"id"_s, u"k"_s, {u"a"_s, u"b/c"_s, u"absent"_s}},
                                {u"kin/id"_s, u"k"_s, {u"a"_s, u"b/c"_s}}};
        if (m_type == "XML") {
            lists.front().values << u"@e"_s;
            lists.push_back({u"tel"_s, u"@k"_s, {QString()}});
        } else if (m_type == "HL7V2") {
            lists = {{u"PID/PID.3"_s,
                      u"PID.3.5"_s,
                      {u"PID.3.1"_s, u"PID.3.2"_s, u"PID.3.4/PID.3.4.2"_s, u"PID.3.8"_s}},
                     {u"OBX"_s,
                      u"OBX.3/OBX.3.1"_s,
                      {u"OBX.3/OBX.3.2"_s, u"OBX.5"_s, u"OBX.6/OBX.6.2"_s, u"OBX.13"_s}},
                     {u"NK1/NK1.5"_s, u"NK1.5.2"_s, {u"NK1.5.1"_s, u"NK1.5.3"_s}},
                     {u"ZID"_s, u"ZID.1"_s, {u"ZID.2"_s, u"ZID.3"_s}}};
        }
        return lists[size_t(below(int(lists.size())))];
    }

    static Path pathOf(const QString &list, const QString &rest = {})
    {
        Path path;
        for (const QString &name : QString(list + u'/' + rest).split(u'/', Qt::SkipEmptyParts))
            path.push_back({name});
        return path;
    }

    static QString place(const QString &name, qsizetype index)
    {
        return u"%1[%2]/"_s.arg(name).arg(index);
    }

    // Returns the position of the first value at `path`.
    QString positionOf(Path path) const
    {
        while (m_type == "HL7V2" && path.back().name.count(u'.') < 3)
            path.push_back({path.back().name + u".1"_s});
        QString position;
        for (const PathPart &part : path)
            position += place(part.name, std::max(part.index, 0));
        return position;
    }

    void addConstant(const List &list)
    {
        Path target = pathOf(list.path, any(list.values));
        for (size_t at = 0; at < pathOf(list.path).size(); ++at)
            target[at].index = target[at].name == u"PID" ? PathPart::single : below(2);
        const QString text = u"c%1"_s.arg(++m_count);
        table.rows.push_back({Assignment{target, {{Source::Kind::Constant, {}, text}}}});
        for (Values &values : m_expected)
            values[positionOf(target)] = text;
    }

    // The condition names no item, as the user would type it.
    void addWithCondition(const Assignment &row, const List &list, const QString &code)
    {
        const Condition condition{{Source::Kind::Field, pathOf(list.path, list.code)},
                                  Condition::Test::OneOf,
                                  {code},
                                  Quantifier::Any};
        table.rows.push_back({need(withCondition(row, condition, table))});
    }

    void addConditionalConstant(const List &list)
    {
        Path target = pathOf(list.path, any(list.values));
        Path key = pathOf(list.path, list.code);
        for (size_t at = 0; at < pathOf(list.path).size(); ++at)
            key[at].index = target[at].index = target[at].name == u"PID" ? PathPart::single
                                                                         : below(2);
        const QString code = anyCode();
        const QString text = u"c%1"_s.arg(++m_count);
        addWithCondition({target, {{Source::Kind::Constant, {}, text}}}, list, code);
        for (Values &values : m_expected) {
            if (values.value(positionOf(key)) == code)
                values[positionOf(target)] = text;
        }
    }

    // Removes the values whose positions start with `item`. The later items of its list move up.
    static void removeItem(Values &values, const QString &item)
    {
        const QString list = item.left(item.lastIndexOf(u'[') + 1);
        const auto indexIn = [&list](const QString &at) {
            return at.mid(list.size()).section(u']', 0, 0).toInt();
        };
        for (const auto &[at, value] : Values(std::exchange(values, {})).toStdMap()) {
            if (!at.startsWith(list) || indexIn(at) < indexIn(item))
                values[at] = value;
            else if (indexIn(at) > indexIn(item))
                values[list + QString::number(indexIn(at) - 1)
                       + at.mid(at.indexOf(u']', list.size()))] = value;
        }
    }

    void addRemoval(const List &list)
    {
        const QString code = anyCode();
        const QString part = below(2) == 0 ? QString() : any(list.values);
        addWithCondition({pathOf(list.path, part), {{Source::Kind::Removal}}}, list, code);
        for (Values &values : m_expected) {
            const QStringList items = itemsWithCode(values, list, code);
            for (auto item = items.rbegin(); item != items.rend(); ++item) {
                if (part.isEmpty())
                    removeItem(values, *item);
                else
                    values.remove(*item + positionOf(pathOf(part)));
            }
        }
    }

    QStringList itemsWithCode(const Values &values, const List &list, const QString &code) const
    {
        const QRegularExpression codes(
            u"^(%1/)%2$"_s.arg(QString(list.path).replace(u'/', uR"(\[\d+\]/)"_s) + uR"(\[\d+\])"_s,
                               QRegularExpression::escape(positionOf(pathOf(list.code)))));
        return values.keys(code).filter(codes).replaceInStrings(codes, uR"(\1)"_s);
    }

    void addRow()
    {
        const List list = anyList();
        if (below(4) == 0)
            return addConstant(list);

        const QString code = anyCode();
        const QString target = any(list.values);
        QStringList sources{below(2) ? target : any(list.values)};
        const Path read = pathOf(list.path, sources.first());
        Assignment row{pathOf(list.path, target),
                       {{Source::Kind::Field,
                         read,
                         {},
                         Source::Pick::Usual,
                         qualifierFor(read, pathOf(list.path, list.code), code),
                         true}}};
        if (below(3) == 0) {
            sources << any(list.values);
            row.sources.push_back({Source::Kind::Field, pathOf(list.path, sources.last())});
        }
        row.conversions = {{.kind = Conversion::Kind::Expression, .expression = u"value + 'x'"_s}};
        table.rows.push_back({row});
        if (below(3) == 0)
            moveThroughLoop(list);

        for (Values &values : m_expected) {
            for (const QString &item : itemsWithCode(values, list, code)) {
                QString text;
                for (const QString &source : std::as_const(sources))
                    text += values.value(item + positionOf(pathOf(source)));
                values[item + positionOf(pathOf(target))] = text + u'x';
            }
        }
    }

    // The last row means the same inside a loop over its list, and after leaving that again.
    void moveThroughLoop(const List &list)
    {
        Path items = pathOf(list.path);
        items.resize(items.front().name == u"PID" ? 2 : 1);
        items.back().index = PathPart::current;
        const int last = int(table.rows.size()) - 1;
        table.rows.push_back({Loop{items}});
        const RowPath inside = need(moveRow(table, {last}, {last + 1, 0}));
        if (below(2) == 0)
            need(moveRow(table, inside, {last}));
    }

    static void addHl7(Values &values, const QString &at, const QString &name, const QString &text)
    {
        const qsizetype depth = name.count(u'.');
        if (depth == 3) {
            values[at] = text;
            return;
        }
        const QStringList parts = text.split(u"|^&"_s.at(depth));
        for (qsizetype number = 0; number < parts.size(); ++number) {
            const QString inner = u"%1.%2"_s.arg(name).arg(number + 1);
            int index = 0;
            for (const QString &repetition : parts[number].split(u'~'))
                addHl7(values, at + place(inner, index++), inner, repetition);
        }
    }

    static void addJson(Values &values, const QString &at, const QJsonValue &value)
    {
        values[at] = value.toString();
        for (const QString &key : value.toObject().keys()) {
            const QJsonArray list = value[key].isArray() ? value[key].toArray()
                                                         : QJsonArray{value[key]};
            for (qsizetype index = 0; index < list.size(); ++index)
                addJson(values, at + place(key, index), list[index]);
        }
    }

    static void addXml(Values &values, const QString &at, QXmlStreamReader &xml)
    {
        for (const QXmlStreamAttribute &attribute : xml.attributes())
            values[at + place(u'@' + attribute.name().toString(), 0)] =
                attribute.value().toString();
        QHash<QString, int> counts;
        while (!xml.atEnd() && xml.readNext() != QXmlStreamReader::EndElement) {
            const QString name = xml.name().toString();
            if (xml.isStartElement())
                addXml(values, at + place(name, counts[name]++), xml);
            else
                values[at] += xml.text().trimmed();
        }
    }

    Values valuesOf(const QString &message) const
    {
        Values values;
        if (m_type == "JSON") {
            addJson(values, {}, QJsonDocument::fromJson(message.toUtf8()).object());
        } else if (m_type == "XML") {
            QXmlStreamReader xml(message);
            xml.readNextStartElement();
            addXml(values, {}, xml);
        } else {
            QHash<QString, int> counts;
            for (const QString &segment : message.split(u'\r', Qt::SkipEmptyParts)) {
                const QString name = segment.left(3);
                addHl7(values, place(name, counts[name]++), name, segment.mid(4));
            }
        }
        values.removeIf([](Values::iterator value) { return value->isEmpty(); });
        return values;
    }

    QRandomGenerator m_random;
    QByteArray m_type;
    int m_count = 0;
    QList<Values> m_expected;
};

} // namespace millrace::test::in_place
