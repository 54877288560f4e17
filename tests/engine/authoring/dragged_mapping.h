// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Two opposite oracles of generated mappings. This drags fields of one sample, takes each default
/// answer, and remembers only what was dragged. It never looks at a row. Unless the engine
/// complains, every value that an input has under a dragged field must be somewhere in the output,
/// except for a further name. Unless it refuses the message, no single value of the output may have
/// two of them, except for the lines of one text.

#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/drop_planner.h"
#include "engine/authoring/mapping/edits.h"
#include "tests/engine/authoring/mapping_fixture.h"
#include "tests/engine/authoring/mapping_messages.h"

#include <QRandomGenerator>

namespace millrace::test::evaluation {

class DraggedMapping
{
public:
    /// How an input differs from the sample.
    enum class Variation {
        Values, ///< It has the sample's shape.
        Fewer,
        MoreParts, ///< Any field may have further repetitions, components and subcomponents.
        MoreRows, ///< As before, with more rows of CSV and with values that cannot be converted.
    };
    struct Input
    {
        Variation variation;
        QStringList messages; ///< Several if the user has chosen one for each row.
        QStringList expected; ///< The values under dragged fields, after their conversion.
        QStringList fields = {}; ///< For each of those, what was dragged.
        QStringList texts = {}; ///< For each of those, a name that the lines of one text share.
        QStringList furtherNames = {}; ///< Those in a later repetition of NK1-2.
    };

    explicit DraggedMapping(int seed) : m_random(quint32(seed))
    {
        m_inbound = anyDialect();
        const bool isInPlace = m_inbound.format.kind != Format::Kind::Csv && below(5) == 0;
        m_outbound = isInPlace ? m_inbound : anyDialect();
        m_mostInSample = 1 + below(2);
        Node outboundTemplate;
        fillTemplate(outboundTemplate, m_outbound.shape());
        transformer = newTransformer(m_inbound.dataType(), m_outbound.dataType(),
                                     isInPlace ? QString() : m_outbound.write(outboundTemplate));
        Table table = readTable(transformer);
        table.inbound = m_inbound.format;
        if (!isInPlace)
            table.outbound = m_outbound.format;
        for (int drags = 1 + below(6); drags > 0; --drags)
            drag(table);
        addHarmlessRestrictions(table, seed);
        need(writeTable(transformer, withNumbering(table, Numbering::Steps)));
        for (const Variation variation :
             {Variation::Values, Variation::Fewer, Variation::MoreParts, Variation::MoreRows})
            inputs.push_back(inputWith(variation));
    }

    /// Returns what the engine did wrong with `input`, or an empty string.
    QString problemOf(const Input &input,
                      const std::vector<TransformerRunner::Outcome> &outcomes) const
    {
        QString output;
        QStringList complaints;
        QSet<QString> combined;
        for (const TransformerRunner::Outcome &outcome : outcomes) {
            output += outcome.encoded;
            complaints += outcome.complaints;
            combined += combinedFields(input, outcome.encoded);
        }
        const auto lost = std::ranges::find_if(input.expected, [&](const QString &value) {
            return !output.contains(value) && !input.furtherNames.contains(value);
        });
        QString problem;
        if (complaints.isEmpty() && lost != input.expected.end())
            problem = u"%1 is lost without a word"_s.arg(*lost);
        const bool isRefused = std::ranges::any_of(outcomes,
                                                   &TransformerRunner::Outcome::isRefused);
        if (!combined.isEmpty() && !isRefused)
            problem = u"Values of %1 are combined and sent"_s.arg(combined.values().join(u' '));
        // In place, a value that a row has left out is still in its own field.
        const bool hadSeveral = !combined.isEmpty() || lost != input.expected.end()
            || (isInPlace() && QStringList(input.fields).removeDuplicates() > 0);
        complaints.removeIf([&](const QString &text) {
            static const QRegularExpression several(
                uR"( has (\d+ values|several (parts|items)))"_s);
            static const QRegularExpression delimiter(uR"([&^]|\\[ST]\\)"_s);
            // An empty part is a part too, as in "^v1v".
            const bool showsParts = m_outbound.singleValues(output).join(u' ').contains(delimiter);
            return (showsParts && text.contains(u"several parts"))
                || (hadSeveral && text.contains(several));
        });
        // Several values cannot be converted to one number, and further parts are no date or code.
        const bool mayComplain = input.variation == Variation::MoreRows
            || (input.variation == Variation::MoreParts && m_converts)
            || (m_convertsNumbers && m_mostInSample > 1);
        // With fewer items, a value may have none to go into, or one list may be all that is left.
        if (input.variation == Variation::Fewer) {
            complaints.removeIf([&](const QString &text) {
                return (lost != input.expected.end() && text.endsWith(u"no item for it."))
                    || text.endsWith(u"merged.") || text.endsWith(u"only blank rows.")
                    || text.contains(u"fewer columns than the header");
            });
        }
        // In place, a target may have become an array. Nothing says which of its items is meant.
        if (input.variation == Variation::MoreParts && isInPlace())
            complaints.removeIf(
                [](const QString &text) { return text.contains(u"cannot be written"); });
        if (!complaints.isEmpty() && !mayComplain)
            problem = u"A needless complaint: %1"_s.arg(complaints.front());
        if (problem.isEmpty())
            return {};
        return u"%1\nInput:  %2\nOutput: %3"_s.arg(problem, input.messages.join(u""_s), output)
            .replace(u'\r', u"\\r"_s);
    }

    PropertyTree transformer;
    std::vector<Input> inputs;
    size_t mostAnswers = 0; ///< To any drag.

private:
    enum class Values { Text, Upper, Date, Decimal, Code };

    int below(int limit) { return m_random.bounded(limit); }

    bool isInPlace() const { return transformer.value("outboundTemplate").isEmpty(); }

    // Returns the dragged fields of which `output` has several values in one.
    QSet<QString> combinedFields(const Input &input, const QString &output) const
    {
        const QStringList untouched = isInPlace() ? m_inbound.singleValues(input.messages.front())
                                                  : QStringList();
        QSet<QString> fields;
        for (const QString &value : m_outbound.singleValues(output)) {
            QSet<QString> texts;
            for (qsizetype at = 0; at < input.expected.size(); ++at) {
                // The number 71.25 is not in 771.25.
                const qsizetype start = value.indexOf(input.expected[at]);
                if (start < 0 || (start > 0 && value[start - 1].isDigit()))
                    continue;
                texts << input.texts[at];
                if (texts.size() > 1 && !untouched.contains(value))
                    fields << input.fields[at];
            }
        }
        return fields;
    }

    // Returns the name of the text that a new `value` of the field `key` belongs to.
    QString textOf(const QString &key, const QString &value) const
    {
        const bool isResult = key.contains(u"/OBX.5/");
        if (key.contains(u"/NTE.3/") || (isResult && m_resultType == u"TX"))
            return u"report"_s;
        if (isResult && (m_resultType.isEmpty() || m_resultType == u"ST"))
            return u"result %1"_s.arg(m_results);
        return value;
    }

    Dialect anyDialect()
    {
        Dialect dialect{{below(4) == 0 ? Format::Kind::Hl7 : Format::Kind(below(4))}};
        dialect.format.hasHeader = dialect.format.kind == Format::Kind::Csv && below(3) > 0;
        return dialect;
    }

    static void fillTemplate(Node &node, const Shape &shape)
    {
        for (const Shape &part : shape.children)
            fillTemplate(*node.append({part.name, part.repeats ? 0 : PathPart::single}), part);
    }

    static QString keyOf(const Path &path)
    {
        QString key;
        for (const PathPart &part : path)
            key += part.name + u'/';
        return key;
    }

    // Returns a field as a tree names it: with the index of the first item of each list.
    Path anyField(const Dialect &dialect, bool mayHaveParts)
    {
        Path path;
        for (Shape shape = dialect.shape(); !shape.children.empty();) {
            shape = Shape(shape.children[size_t(below(int(shape.children.size())))]);
            path.push_back({shape.name, shape.repeats ? 0 : PathPart::single});
            if (mayHaveParts && shape.isComposite && below(2) == 0)
                break;
        }
        return path;
    }

    void drag(Table &table)
    {
        const Path source = anyField(m_inbound, m_inbound.format.kind == Format::Kind::Hl7);
        const Path target = anyField(m_outbound, false);
        // A user who overwrites a field does not expect its value. Each field has one conversion.
        const auto isUsed = [this](const QString &key) {
            return std::ranges::any_of(m_usedFields, [&key](const QString &used) {
                return used.startsWith(key) || key.startsWith(used);
            });
        };
        const QString targetKey = (table.isInPlace ? QString() : u"tmp/"_s) + keyOf(target);
        if (isUsed(keyOf(source)) || isUsed(targetKey) || targetKey.startsWith(keyOf(source)))
            return;
        auto values = Values(std::max(0, below(9) - 4));
        if (values == Values::Decimal && m_outbound.format.kind != Format::Kind::Json)
            values = Values::Text;
        if (values > Values::Upper && !isLeaf(source))
            values = Values::Upper;
        Assignment dropped{target, {{Source::Kind::Field, source}}, {}, conversionsOf(values)};
        DropContext context{{}, m_inbound.format.kind == Format::Kind::Csv && !m_isSplit};
        for (size_t at = 0; at < source.size(); ++at) {
            if (source[at].index == 0 && m_mostInSample > 1 && !m_isSplit)
                context.repeatedLevels.push_back(at);
        }
        for (PathPart &part : dropped.sources.front().field) {
            if (m_isSplit) // The tree now has the Column names.
                part.name.replace(u' ', u'_').replace(u'\'', u'_');
        }
        const std::vector<DropChoice> answers = need(planDrop(table, dropped, context));
        mostAnswers = std::max(mostAnswers, answers.size());
        if (answers.front().overwrites)
            return;
        table = answers.front().table;
        if (answers.front().kind == DropChoice::Kind::MessageForEachRow)
            split(table);
        m_usedFields << keyOf(source) << targetKey;
        m_dragged.insert(keyOf(source), values);
        m_converts |= values > Values::Upper;
        m_convertsNumbers |= values == Values::Decimal;
    }

    // Adds conditions that every value meets, and removals that must not reach a dragged value.
    void addHarmlessRestrictions(Table &table, int seed)
    {
        const QRandomGenerator forInputs = std::exchange(m_random,
                                                         QRandomGenerator(quint32(~seed)));
        const auto inAllItems = [](Path path) { return withAllItems(std::move(path), 0); };
        const auto isNever = [&](const Path &field, Condition::Test test) {
            return Condition{{Source::Kind::Field, inAllItems(field)},
                             test,
                             {u"never"_s},
                             test == Condition::Test::OneOf ? Quantifier::Any : Quantifier::Every};
        };
        std::vector<Assignment> removals;
        for (Row &row : table.rows) {
            auto *assignment = std::get_if<Assignment>(&row.content);
            if (!assignment || below(2) == 0)
                continue;
            const Path &source = assignment->sources.front().field;
            assignment->condition = isNever(source, Condition::Test::ContainsNone);
            removals.push_back({.target = inAllItems(firstParts(assignment->target, 1)),
                                .sources = {{Source::Kind::RemovalWithNotes}},
                                .condition = isNever(source, Condition::Test::OneOf)});
        }

        const Path other = anyField(m_outbound, false);
        const QString key = (table.isInPlace ? QString() : u"tmp/"_s) + keyOf(other);
        if (!m_isSplit && std::ranges::none_of(m_usedFields, [&key](const QString &used) {
                return key.startsWith(used);
            }))
            removals.push_back({inAllItems(other), {{Source::Kind::Removal}}});
        for (const Assignment &removal : removals)
            table = need(planRow(table, removal)).front().table;
        m_random = forInputs;
    }

    void split(Table &table)
    {
        m_isSplit = true;
        need(writeTable(transformer, withNumbering(table, Numbering::Steps)));
        PropertyTree channel{"channel", {}, {}, {{"sourceConnector", {}, {}, {transformer}}}};
        const QString header = m_inbound.write({}).trimmed();
        need(splitIntoRows(channel, header.split(u',', Qt::SkipEmptyParts)));
        transformer = *channel.find("sourceConnector/transformer");
        table = withNumbering(readTable(transformer, Arrival::Split), Numbering::Template);
    }

    bool isLeaf(const Path &path) const
    {
        Shape shape = m_inbound.shape();
        for (const PathPart &part : path)
            shape = Shape(*std::ranges::find(shape.children, part.name, &Shape::name));
        return shape.children.empty();
    }

    static constexpr int listedCodes = 150;

    std::vector<Conversion> conversionsOf(Values values) const
    {
        switch (values) {
        case Values::Text: return {};
        case Values::Upper: return {{Conversion::Kind::UpperCase}};
        case Values::Date: return {{Conversion::Kind::Date, u"HL7"_s, u"ISO"_s}};
        case Values::Decimal: return {{Conversion::Kind::Number}};
        case Values::Code: break;
        }
        Conversion codes{Conversion::Kind::Codes};
        for (int code = 0; code < listedCodes; ++code)
            codes.codes.emplace_back(u"c%1c"_s.arg(code), u"k%1k"_s.arg(code));
        return {codes};
    }

    // Returns a unique value for the field `key`, and adds what must become of it to `input`.
    QString newValue(const QString &key, Input &input)
    {
        const int number = ++m_count;
        QString value = u"v%1v"_s.arg(number);
        for (const auto &[dragged, values] : m_dragged.asKeyValueRange()) {
            if (!key.startsWith(dragged))
                continue;
            QString converted = values == Values::Upper ? value.toUpper() : value;
            const QDate date = QDate(1990, 1, 1).addDays(number);
            if (values > Values::Upper && input.variation == Variation::MoreRows && below(8) == 0) {
                converted = u"a complaint about "_s + value;
            } else if (values == Values::Date) {
                value = date.toString(u"yyyyMMdd");
                converted = date.toString(u"yyyy-MM-dd");
            } else if (values == Values::Decimal) {
                value = converted = u"7%1.%2"_s.arg(number).arg(below(2) == 0 ? 50 : 25);
            } else if (values == Values::Code) {
                const int code = m_codes++ % listedCodes;
                value = u"c%1c"_s.arg(code);
                converted = u"k%1k"_s.arg(code);
            }
            // In place, a value for which a loop has no item stays as it is, in its own field.
            const bool mayStay = isInPlace() && input.variation == Variation::Fewer;
            input.expected << (mayStay ? value : converted);
            input.fields << dragged;
            input.texts << textOf(key, value);
        }
        return value;
    }

    int countOf(const Shape &part, Variation variation)
    {
        const int inSample = part.repeats ? m_mostInSample : 1;
        if (variation == Variation::Values)
            return inSample;
        if (variation == Variation::Fewer)
            return below(inSample + 1);
        if (m_inbound.format.kind == Format::Kind::Csv)
            return part.repeats && variation == Variation::MoreRows ? 2 + below(3) : inSample;
        // Senders repeat what the sample has once, but not an attribute, or a part of an HL7 field.
        const bool mayRepeat = m_inbound.format.kind == Format::Kind::Hl7
            ? part.name.count(u'.') == 1
            : !part.name.startsWith(u'@');
        return part.repeats ? 1 + below(3) : mayRepeat && below(4) == 0 ? 2 : 1;
    }

    void fill(Node &node, Shape shape, const QString &key, Input &input)
    {
        const qsizetype depth = shape.name.count(u'.');
        if (shape.children.empty() && input.variation >= Variation::MoreParts && depth > 0
            && depth < 3 && below(3) == 0)
            shape.children = {{shape.name + u".1"_s}, {shape.name + u".3"_s}};
        if (shape.name == u"OBX") {
            ++m_results;
            m_resultType = u",ST,TX,TX,NM,CE"_s.split(u',').at(below(6));
            node.append({u"OBX.2"_s})->text = m_resultType;
        }
        if (shape.children.empty())
            node.text = newValue(key, input);
        for (const Shape &part : shape.children) {
            const int count = countOf(part, input.variation);
            bool hasName = false;
            for (int item = 0; item < count; ++item) {
                const qsizetype known = input.expected.size();
                const NodePointer added = node.append(
                    {part.name, part.repeats || count > 1 ? 0 : PathPart::single});
                fill(*added, part, key + part.name + u'/', input);
                if (hasName)
                    input.furtherNames += input.expected.mid(known);
                hasName |= part.name == u"NK1.2" && !added->isBlank();
            }
        }
    }

    Input inputWith(Variation variation)
    {
        Input input{variation, {}, {}};
        Node root;
        m_codes = 0;
        if (m_inbound.format.kind == Format::Kind::Json)
            root.append({u"resourceType"_s})->text = u"Bundle"_s;
        do
            fill(root, m_inbound.shape(), {}, input);
        while (m_inbound.write(root).isEmpty());
        input.messages = {m_inbound.write(root)};
        if (m_isSplit) {
            input.messages = input.messages.front()
                                 .split(u'\n', Qt::SkipEmptyParts)
                                 .mid(m_inbound.format.hasHeader ? 1 : 0);
        }
        return input;
    }

    QRandomGenerator m_random;
    Dialect m_inbound;
    Dialect m_outbound;
    int m_mostInSample = 1; // The number of items in each list of the sample.
    QStringList m_usedFields;
    QMap<QString, Values> m_dragged;
    bool m_isSplit = false;
    bool m_converts = false;
    bool m_convertsNumbers = false;
    int m_count = 0;
    int m_codes = 0;
    int m_results = 0;
    QString m_resultType; // OBX-2 of the latest result.
};

} // namespace millrace::test::evaluation
