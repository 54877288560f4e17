// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"

#include <QFile>
#include <QRegularExpression>

#include <map>
#include <set>

namespace millrace::test {

/// A message with a different word in each field of each segment of HL7 2.8, except for the
/// headers. Dates are different dates, and set IDs are numbers, or the segments would be damaged.
struct MarkedMessage
{
    using Markers = std::map<QString, QString>; ///< By the name of the field.

    /// `version` is what the message claims to be.
    explicit MarkedMessage(const QByteArray &version)
        : content("MSH|^~\\&|LAB||||||ADT^A01|1|P|" + version + '\r')
    {
        const Hl7Names names(u"2.8"_s);
        for (const QString &segment : segmentNames()) {
            content += segment.toLatin1();
            for (int field = 1; !names.element(segment, field).isEmpty(); ++field)
                addField(u"%1-%2"_s.arg(segment).arg(field), names.element(segment, field));
            content += '\r';
        }
    }

    /// Returns the fields whose marker occurs in `text`.
    static QString survivors(const Markers &markers, const QString &text)
    {
        QStringList found;
        for (const auto &[field, marker] : markers) {
            if (text.contains(marker))
                found += field;
        }
        return found.join(u' ');
    }

    QByteArray content;
    Markers personal;
    Markers freeText;

private:
    static std::set<QString> segmentNames()
    {
        std::set<QString> names;
        QFile file(u":/hl7/names.txt"_s);
        for (const QByteArray &line :
             (file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).split('\n')) {
            if (line.startsWith("S\t") && line.indexOf('\t', 2) == 5
                && !QByteArray("MSH BHS FHS").contains(line.mid(2, 3)))
                names.insert(QString::fromLatin1(line.mid(2, 3)));
        }
        return names;
    }

    void addField(const QString &field, const Hl7Element &element)
    {
        static const QRegularExpression personalType(u"^(XPN|XCN|XAD|XTN|CX|PPN|NDL|DLN|PLN)$"_s);
        static const QRegularExpression personalName(
            u"SSN|Social Security|Case Manager|Birth Place|Time of Birth|E-Mail|Patient ID|Military ID|Driver's License Number|(Subject|Operator) Name"_s);
        // What version 1.3 hid.
        static const QRegularExpression listed(
            u"^(PID-([2-79]|1[1-489]|2[0139])|PD1-4|NK1-([2456]|1[26]|26|3[0-37])|MRG-[1-7]"
            "|PV1-(5|19|50)|GT1-([2-8]|1[26-9])|IN1-(2|1[689]|36|49)|IN2-([1-36-9]|22|6[13])"
            "|ACC-(5|11))$"_s);
        static const QRegularExpression textType(u"^(ST|TX|FT|ED|VARIES)$"_s);
        static const QRegularExpression numberAsText(
            u"^(ERR-1|FT1-4?2|MSA-[26]|OBX-[47]|RXD-7|RXE-15)$"_s);

        QString marker = u"Xq"_s;
        for (const QChar digit : QString::number(content.size() + 100'000))
            marker += QChar(u'a' + digit.digitValue());
        const QString segment = field.left(3);
        const int number = field.mid(4).toInt();
        bool isDate = false;
        for (const Hl7Names &names : Hl7Names::allVersions()) {
            const QString type = names.element(segment, number).dataType;
            isDate = isDate || type == u"DT" || type == u"DTM" || type == u"TS";
            if (type == u"SI") {
                content += "|1";
                return;
            }
        }
        if (isDate)
            marker = u"19500101%1"_s.arg(1000 + m_dates);
        m_dates += isDate ? 1 : 0;

        content += '|' + marker.toLatin1();
        if (element.dataType.contains(personalType) || element.name.contains(personalName)
            || field.contains(listed))
            personal[field] = marker;
        else if (field == u"OBR-13"
                 || (element.dataType.contains(textType) && !field.contains(numberAsText)))
            freeText[field] = marker;
    }

    int m_dates = 0;
};

} // namespace millrace::test
