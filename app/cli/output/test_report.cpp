// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/test_report.h"

#include <QXmlStreamWriter>

namespace millrace::commands {

namespace {

void writeTestCase(QXmlStreamWriter &xml, const QString &channel, const QString &name,
                   const TestOutcome &outcome)
{
    xml.writeStartElement(u"testcase"_s);
    xml.writeAttribute(u"classname"_s, printable(channel));
    xml.writeAttribute(u"name"_s, printable(name));
    xml.writeAttribute(u"time"_s, QString::number(double(outcome.milliseconds) / 1000, 'f', 3));
    if (!outcome.passed()) {
        const QStringList lines = failureLines(outcome);
        xml.writeStartElement(outcome.obstacle.text.isEmpty() ? u"failure"_s : u"error"_s);
        xml.writeAttribute(u"message"_s, lines.first());
        xml.writeCharacters(lines.join(u'\n'));
        xml.writeEndElement();
    }
    xml.writeEndElement();
}

} // namespace

QString printable(const QString &text)
{
    QString result;
    for (const QChar c : text) {
        if (c == u'\r' || c == u'\n')
            result += c == u'\r' ? u"\\r"_s : u"\\n"_s;
        else if (c.category() == QChar::Other_Control || c.unicode() >= 0xfffe)
            result += u"\\u%1"_s.arg(int(c.unicode()), 4, 16, QChar(u'0'));
        else
            result += c;
    }
    return result;
}

QString quotedValue(const std::optional<QString> &value)
{
    constexpr qsizetype longestValue = 200;
    if (!value)
        return u"nothing"_s;
    QString start = value->left(longestValue);
    if (!start.isEmpty() && start.back().isHighSurrogate())
        start.chop(1);
    return u"'%1%2'"_s.arg(printable(start), start.size() < value->size() ? u"..."_s : QString());
}

QStringList failureLines(const TestOutcome &outcome)
{
    QStringList lines;
    if (!outcome.obstacle.text.isEmpty())
        lines += printable(outcome.obstacle.text);
    for (const TestDifference &difference : outcome.differences) {
        if (!difference.isIgnored)
            lines += u"%1: expected %2, got %3"_s.arg(printable(difference.path()),
                                                      quotedValue(difference.expected),
                                                      quotedValue(difference.actual));
    }
    const SideEffects blocked = outcome.obstacle.blocked & ~outcome.obstacle.unrecorded;
    if (!lines.isEmpty() && blocked)
        lines += u"Blocked: %1; see --allow"_s.arg(sideEffectNames(blocked).join(u", "_s));
    if (!lines.isEmpty() && outcome.obstacle.unrecorded)
        lines += u"To record the calls, add --record-calls; or write them into calls.json"_s;
    return lines;
}

QByteArray junitReport(const std::vector<ChannelOutcomes> &channels)
{
    QByteArray report;
    QXmlStreamWriter xml(&report);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(u"testsuites"_s);
    for (const ChannelOutcomes &channel : channels) {
        int failures = 0;
        int errors = 0;
        for (const auto &[name, outcome] : channel.tests) {
            if (!outcome.passed())
                ++(outcome.obstacle.text.isEmpty() ? failures : errors);
        }
        xml.writeStartElement(u"testsuite"_s);
        xml.writeAttribute(u"name"_s, printable(channel.channel));
        xml.writeAttribute(u"tests"_s, QString::number(channel.tests.size()));
        xml.writeAttribute(u"failures"_s, QString::number(failures));
        xml.writeAttribute(u"errors"_s, QString::number(errors));
        for (const auto &[name, outcome] : channel.tests)
            writeTestCase(xml, channel.channel, name, outcome);
        xml.writeEndElement();
    }

    xml.writeEndDocument();
    return report;
}

} // namespace millrace::commands
