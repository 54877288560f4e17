// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The messages of generated mappings: which fields they have, and how their trees are written.

#include "tests/engine/authoring/mapping_evaluator.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace millrace::test::evaluation {

/// What a message may contain.
struct Shape
{
    QString name;
    bool repeats = false;
    std::vector<Shape> children = {};
    bool isComposite = false; ///< All composites of a format have the same parts.
};

/// One way to write messages.
struct Dialect
{
    Format format;
    bool isUnusual = false; ///< Other delimiters in HL7, or a namespace in XML.

    QByteArray dataType() const
    {
        return QByteArrayList{"HL7V2", "DELIMITED", "XML", "JSON"}.at(int(format.kind));
    }

    Shape shape() const
    {
        switch (format.kind) {
        case Format::Kind::Hl7: return hl7Shape();
        case Format::Kind::Csv: {
            Shape row{u"row"_s, true};
            for (const QString &title : titles())
                row.children.push_back({title});
            return {{}, false, {row}};
        }
        default: return documentShape();
        }
    }

    QString write(const Node &root) const
    {
        switch (format.kind) {
        case Format::Kind::Hl7:
            return u"MSH%1%2A\r"_s.arg(marks(), marks().left(1))
                + segments(root, {u"PID"_s, u"NK1"_s, u"PV1"_s, u"OBR"_s});
        case Format::Kind::Csv: return csv(root);
        case Format::Kind::Xml:
            return u"<doc%1>%2</doc>"_s.arg(isUnusual ? u" xmlns=\"urn:test\""_s : QString(),
                                            elements(root));
        default: return QString::fromUtf8(QJsonDocument(json(root).toObject()).toJson());
        }
    }

    /// Removes what carries no meaning, such as trailing delimiters and the order of attributes.
    QString normalized(const QString &text) const
    {
        switch (format.kind) {
        case Format::Kind::Hl7:
            return text.left(9)
                + withoutTrailing(text.mid(9),
                                  QString(u'\r') + marks()[0] + marks()[2] + marks()[1]
                                      + marks()[4],
                                  marks()[2]);
        case Format::Kind::Csv: return withoutTrailing(text, u"\n,"_s, u'\n');
        case Format::Kind::Xml: return xmlTokens(text);
        default: {
            const QJsonDocument document = QJsonDocument::fromJson(text.toUtf8());
            if (document.isNull())
                return text;
            return QString::fromUtf8(
                QJsonDocument(plain(document.object()).toObject()).toJson(QJsonDocument::Compact));
        }
        }
    }

    /// Returns what a receiver takes as one value each. Expects the usual delimiters, and values
    /// without commas and quotation marks.
    QStringList singleValues(const QString &message) const
    {
        static const QRegularExpression cell(uR"("[^"]*"|[^,\n]+)"_s);
        static const QRegularExpression markup(uR"([<>"])"_s);
        static const QRegularExpression delimiter(u"[~^&]"_s);
        if (format.kind == Format::Kind::Xml)
            return message.split(markup);

        QStringList values;
        if (format.kind != Format::Kind::Hl7) {
            for (const QRegularExpressionMatch &match : cell.globalMatch(message))
                values << match.captured();
            return values;
        }
        for (const QString &segment : message.split(u'\r')) {
            const QStringList fields = segment.split(u'|');
            for (qsizetype at = 1; at < fields.size(); ++at) {
                const bool isOne = fields[at].contains(u'~')
                    && !mayRepeat(u"%1.%2"_s.arg(fields[0]).arg(at));
                values << (isOne ? QStringList(fields[at]) : fields[at].split(delimiter));
            }
        }
        return values;
    }

private:
    QString marks() const { return isUnusual ? u"#$%!@"_s : u"|^~\\&"_s; }

    QStringList titles() const
    {
        return format.hasHeader
            ? QStringList{u"mrn"_s, u"test code"_s, u"row"_s, u"it's"_s}
            : QStringList{u"column1"_s, u"column2"_s, u"column3"_s, u"column4"_s};
    }

    static Shape hl7Shape()
    {
        const auto composite = [](const QString &name, bool repeats) {
            return Shape{name,
                         repeats,
                         {{name + u".1"_s},
                          {name + u".2"_s},
                          {name + u".4"_s, false, {{name + u".4.1"_s}, {name + u".4.3"_s}}}},
                         true};
        };
        const Shape note{u"NTE"_s, true, {{u"NTE.1"_s}, {u"NTE.3"_s}}};
        const Shape result{
            u"OBX"_s, true, {{u"OBX.1"_s}, composite(u"OBX.3"_s, false), {u"OBX.5"_s, true}, note}};
        return {{},
                false,
                {{u"PID"_s, false, {composite(u"PID.3"_s, true), {u"PID.7"_s}, {u"PID.12"_s}}},
                 {u"NK1"_s, true, {{u"NK1.1"_s}, composite(u"NK1.2"_s, true)}},
                 {u"PV1"_s, false, {{u"PV1.2"_s}}},
                 {u"OBR"_s,
                  true,
                  {{u"OBR.2"_s}, {u"OBR.7"_s}, {u"ORC"_s, false, {{u"ORC.2"_s}}}, note, result}}}};
    }

    Shape documentShape() const
    {
        const QString id = format.kind == Format::Kind::Xml ? u"@id"_s : u"the 'id'"_s;
        const auto composite = [&id](const QString &name, bool repeats) {
            return Shape{name, repeats, {{id}, {u"system"_s}, {u"display"_s}}, true};
        };
        const Shape resource{u"resource"_s,
                             false,
                             {{u"status"_s},
                              composite(u"code"_s, false),
                              {u"component"_s, true, {{id}, {u"name"_s}, {u"text"_s, true}}}}};
        return {{},
                false,
                {{u"date"_s},
                 composite(u"identifier"_s, true),
                 {u"entry"_s, true, {{u"fullUrl"_s}, resource}}}};
    }

    QString parts(const Node &node, const QString &delimiters) const
    {
        QString text;
        const QString special = marks() + u'\n';
        for (const QChar c : node.text) {
            const QStringList codes{u"F"_s, u"S"_s, u"R"_s, u"E"_s, u"T"_s, u".br"_s};
            text += special.contains(c) ? special[3] + codes[special.indexOf(c)] + special[3]
                                        : QString(c);
        }
        QStringList numbered;
        for (int number = 1; number <= 12 && !delimiters.isEmpty(); ++number) {
            QStringList repetitions;
            for (const NodePointer &part : node.named(QString::number(number)))
                repetitions << parts(*part, delimiters.mid(1));
            numbered << repetitions.join(marks()[2]);
        }
        while (!numbered.isEmpty() && numbered.last().isEmpty())
            numbered.removeLast();
        return text + numbered.join(delimiters.left(1));
    }

    QString segments(const Node &group, const QStringList &names) const
    {
        QString text;
        for (const QString &name : names) {
            for (const NodePointer &segment : group.named(name)) {
                text += segments(*segment, {u"ORC"_s}) + name + marks()[0]
                    + parts(*segment, marks().left(2) + marks()[4]) + u'\r'
                    + segments(*segment, {u"NTE"_s, u"OBX"_s});
            }
        }
        return text;
    }

    QString csv(const Node &root) const
    {
        QString text = format.hasHeader ? titles().join(u',') + u'\n' : QString();
        for (const NodePointer &row : root.children) {
            QStringList cells;
            for (const QString &title : titles()) {
                const Nodes found = row->named(title);
                QString cell = found.empty() ? QString() : found[0]->text;
                if (cell.contains(u',') || cell.contains(u'\n') || cell.startsWith(u'"'))
                    cell = u'"' + cell.replace(u'"', u"\"\""_s) + u'"';
                cells << cell;
            }
            if (cells.last().isEmpty())
                cells.removeLast();
            text += cells.join(u',') + u'\n';
        }
        return text;
    }

    static QString elements(const Node &node)
    {
        QString text = node.text.toHtmlEscaped().replace(u'\n', u"&#10;"_s);
        for (const NodePointer &child : node.children) {
            QString attributes;
            for (const NodePointer &id : child->named(u"@id"_s))
                attributes += u" id=\"%1\""_s.arg(elements(*id));
            if (child->name != u"@id")
                text += u"<%1%2>%3</%1>"_s.arg(child->name, attributes, elements(*child));
        }
        return text;
    }

    static QJsonValue json(const Node &node)
    {
        if (node.children.empty())
            return node.text;
        QJsonObject object;
        for (const NodePointer &child : node.children) {
            QJsonArray items = object.value(child->name).toArray();
            items << json(*child);
            object[child->name] = child->repeats ? QJsonValue(items) : items.last();
        }
        return object;
    }

    // Makes null and an empty object an empty string, and drops empty arrays.
    static QJsonValue plain(const QJsonValue &value)
    {
        QJsonArray items;
        for (const QJsonValue &item : value.toArray())
            items << plain(item);
        QJsonObject members;
        for (const QString &key : value.toObject().keys()) {
            if (value[key] != QJsonValue(QJsonArray()))
                members[key] = plain(value[key]);
        }
        if (!items.isEmpty())
            return items;
        return members.isEmpty() ? QJsonValue(value.toString()) : QJsonValue(members);
    }

    static QString withoutTrailing(const QString &text, const QString &delimiters, QChar kept)
    {
        if (delimiters.isEmpty())
            return text;
        QStringList pieces;
        for (const QString &piece : text.split(delimiters[0]))
            pieces << withoutTrailing(piece, delimiters.mid(1), kept);
        while (delimiters[0] != kept && !pieces.isEmpty() && pieces.last().isEmpty())
            pieces.removeLast();
        return pieces.join(delimiters[0]);
    }

    static QString xmlTokens(const QString &text)
    {
        QString tokens;
        QXmlStreamReader reader(text);
        while (!reader.atEnd()) {
            reader.readNext();
            if (reader.isStartElement()) {
                tokens += u"<%1 %2"_s.arg(reader.name(), reader.namespaceUri());
                for (const QXmlStreamAttribute &attribute : reader.attributes())
                    tokens += u" %1=%2"_s.arg(attribute.qualifiedName(), attribute.value());
                tokens += u'>';
            } else {
                tokens += reader.isEndElement() ? u"</>"_s : reader.text().toString();
            }
        }
        return reader.hasError() ? text : tokens;
    }
};

} // namespace millrace::test::evaluation
