// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Short ways to make rows and steps, and to run them.

#include "engine/authoring/mapping/drop_planner.h"
#include "engine/authoring/mapping/several_values.h"
#include "tests/engine/authoring/mapping_fixture.h"

namespace millrace::test::rows {

using namespace authoring::mapping;

inline const QString header = u"MSH|^~\\&|A\r"_s;

// Reads a path such as "OBR[0]/OBX[*]/OBX.5".
inline Path path(const char *text)
{
    Path parts;
    for (const QString &part : QString::fromUtf8(text).split(u'/', Qt::SkipEmptyParts)) {
        const QString index = part.section(u'[', 1);
        parts.push_back({part.section(u'[', 0, 0),
                         index.isEmpty()      ? PathPart::single
                             : index == u"*]" ? PathPart::current
                                              : index.chopped(1).toInt()});
    }
    return parts;
}

inline Assignment copy(const char *from, const char *to)
{
    return {path(to), {{Source::Kind::Field, path(from)}}};
}

inline Assignment picking(Source::Pick pick, Assignment assignment)
{
    assignment.sources.front().pick = pick;
    return assignment;
}

inline Assignment where(const char *key, const QString &value, Assignment assignment)
{
    Source &source = assignment.sources.front();
    source.where = qualifierFor(source.field, path(key), value);
    return assignment;
}

inline Assignment constant(const QString &text, const char *to)
{
    return {path(to), {{Source::Kind::Constant, {}, text}}};
}

inline PropertyTree oieStep(const QByteArray &type,
                            std::initializer_list<std::pair<const char *, const char *>> properties)
{
    PropertyTree step{"com.mirth.connect." + type, {{"version", "3.12.0"}}, {}, {}};
    for (const auto &[name, value] : properties)
        step.set(name, value);
    return step;
}

inline PropertyTree builder(const char *target, const char *mapping)
{
    return oieStep("plugins.messagebuilder.MessageBuilderStep",
                   {{"sequenceNumber", "7"}, {"messageSegment", target}, {"mapping", mapping}});
}

inline PropertyTree script(const char *text)
{
    return oieStep("plugins.javascriptstep.JavaScriptStep", {{"script", text}});
}

/// A transformer and the table that is being edited for it.
class TableFixture
{
protected:
    void start(const char *inbound, const char *outbound, const QString &outboundTemplate = {})
    {
        transformer = newTransformer(inbound, outbound, outboundTemplate);
        table = readTable(transformer);
    }

    PropertyTree inChannel() const
    {
        return {"channel", {}, {}, {{"sourceConnector", {}, {}, {transformer}}}};
    }

    std::vector<PropertyTree> &steps() { return transformer.child("elements")->children; }

    // Takes the first reading, and returns whether the user would have been asked.
    bool drop(const Assignment &assignment)
    {
        const auto choices = need(planDrop(table, assignment));
        table = choices.front().table;
        return mustAsk(choices);
    }

    QString run(const QString &input)
    {
        need(writeTable(transformer, table));
        if (readTable(transformer) != table)
            return u"The table is not read back"_s;
        return TransformerRunner().run(transformer, {input}).first();
    }

    // Like run(), but returns the output and then the warnings.
    QString outcome(const QString &input)
    {
        need(writeTable(transformer, table));
        MILLRACE_CHECK(readTable(transformer) == table);
        const auto [encoded, complaints,
                    isRefused] = TransformerRunner().outcomes(transformer, {input}).front();
        return (QStringList(encoded.trimmed()) + complaints).join(u" ! "_s);
    }

    // Returns what would be sent without a warning, or else the complaints after "refused: " or
    // "warned: ".
    QByteArray sent(const QString &input)
    {
        need(writeTable(transformer, table));
        const auto [encoded, complaints,
                    isRefused] = TransformerRunner().outcomes(transformer, {input}).front();
        if (complaints.isEmpty())
            return encoded.trimmed().toUtf8();
        return (isRefused || encoded.isNull() ? "refused: " : "warned: ")
            + complaints.join(u' ').toUtf8();
    }

    PropertyTree transformer;
    Table table;
};

} // namespace millrace::test::rows
