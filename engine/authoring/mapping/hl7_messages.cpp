// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/hl7_messages.h"

#include "engine/base/literals.h"
#include "engine/datatype/hl7v2_strict/group_tracker.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// A group that does not repeat separates nothing, so its members count as those of its parent.
QString membersOf(const Hl7Structure &group)
{
    QStringList members;
    for (const Hl7Structure &member : group.children) {
        if (member.isGroup())
            members << (member.repeats ? u"(%1)"_s.arg(membersOf(member)) : membersOf(member));
        else
            members << QString::fromLatin1(member.name) + (member.repeats ? u"*"_s : QString());
    }
    return members.join(u' ');
}

QStringList requiredSegments(const Hl7Structure &group)
{
    QStringList names;
    for (const Hl7Structure &member : group.children) {
        if (member.isRequired && !member.isChoice)
            names << (member.isGroup() ? requiredSegments(member)
                                       : QStringList{QString::fromLatin1(member.name)});
    }
    return names;
}

// `type` is "ORU_R01" or "ORU^R01". All events of an ACK share one structure.
const Hl7Structure *findStructure(const QByteArray &version, QByteArray type)
{
    const Hl7Definitions *definitions = Hl7Definitions::of(version);
    type.replace('^', '_');
    return definitions ? definitions->structureOfEvent(type.startsWith("ACK") ? type.left(3) : type)
                       : nullptr;
}

struct MessageType
{
    explicit MessageType(const QByteArray &message)
    {
        QByteArray header = message.left(4096).trimmed().replace('\n', '\r');
        header = header.left(header.indexOf('\r') < 0 ? header.size() : header.indexOf('\r'));
        if (!header.startsWith("MSH") || header.size() < 5)
            return;
        const QByteArrayList fields = header.split(header[3]);
        name = fields.value(8).split(header[4]).mid(0, 2).join('^');
        version = fields.value(11).split(header[4]).value(0);
        structure = findStructure(version, name);
    }

    QByteArray name;
    QByteArray version;
    const Hl7Structure *structure = nullptr;
};

// The message, or a repeating group in it.
struct SegmentGroup
{
    // Reads the words of a Format::structure up to the end of the group.
    explicit SegmentGroup(QRegularExpressionMatchIterator &words)
    {
        for (QString word; words.hasNext() && (word = words.next().captured()) != u")";) {
            if (word == u"(") {
                groups.push_back(SegmentGroup(words));
                continue;
            }
            segments << word.left(3);
            if (word.endsWith(u'*'))
                repeating << word.left(3);
        }
    }

    // Returns this group if it has the segment itself, else the inner one that has, or null.
    const SegmentGroup *groupOf(const QString &segment) const
    {
        if (segments.contains(segment))
            return this;
        for (const SegmentGroup &inner : groups) {
            if (const SegmentGroup *found = inner.groupOf(segment))
                return found;
        }
        return nullptr;
    }

    QStringList segments;
    QStringList repeating;
    std::vector<SegmentGroup> groups;
};

// Follows the segments of one message through the groups. A group is named by its leading segment.
class SegmentWalk
{
public:
    SegmentWalk(const SegmentGroup &message, const QStringList &segments) : m_open{{&message, {}}}
    {
        for (const QString &name : segments)
            ++m_totals[name];
    }

    Path next(const QString &name)
    {
        static const QRegularExpression likeNote(u"^(PD1|PRT|ARV|TCD|SID|Z..)$"_s);
        if (name == u"NTE")
            return item(m_annotated, name);
        const Path path = place(name);
        if (!name.contains(likeNote))
            m_annotated = path;
        return path;
    }

private:
    struct OpenGroup
    {
        const SegmentGroup *group;
        Path path;
    };

    // An order is named by its OBR, because the ORC before that is often left out.
    QString leaderOf(const SegmentGroup &group) const
    {
        return group.segments.contains(u"OBR") && m_totals.contains(u"OBR"_s)
            ? u"OBR"_s
            : group.segments.value(0);
    }

    Path item(Path parent, const QString &name)
    {
        const int index = m_counts[pathText(parent) + u'/' + name]++;
        parent.push_back({name, index});
        return parent;
    }

    Path place(const QString &name)
    {
        if (m_totals[name] == 1 && !hl7SegmentMayRepeat(name))
            return {{name}};
        // One Z segment probably belongs to the message, and several to what they follow.
        if (!m_open.front().group->groupOf(name))
            return item(m_totals[name] == 1 ? Path() : m_open.back().path, name);
        while (m_open.size() > 1
               && (!m_open.back().group->groupOf(name) || m_open.back().path.back().name == name))
            m_open.pop_back();
        const OpenGroup outer = m_open.back();
        const SegmentGroup *group = outer.group->groupOf(name);
        Path path = item(outer.path, name);
        if (group != outer.group && leaderOf(*group) == name)
            m_open.push_back({group, path});
        else if (group == outer.group && m_open.size() > 1 && path.back().index == 0
                 && !group->repeating.contains(name))
            path.back().index = PathPart::single;
        return path;
    }

    std::vector<OpenGroup> m_open; // Outermost first.
    QHash<QString, int> m_totals; // By name.
    QHash<QString, int> m_counts; // By path.
    Path m_annotated; // The segment that a note would belong to.
};

// Returns the common structure, but with the orders inside the specimens if the message begins with
// one of those, as OUL^R22 does. Mapping.segments in functions.js makes the same choice.
QString commonStructureFor(const QStringList &segments)
{
    static const QRegularExpression order(uR"(\((ORC OBR .*) \(SPM OBX\*\)\))"_s);
    const qsizetype specimen = segments.indexOf(u"SPM");
    const qsizetype orc = segments.indexOf(u"ORC");
    QString structure = commonHl7Structure();
    if (specimen >= 0 && specimen < segments.indexOf(u"OBR") && (orc < 0 || specimen < orc))
        structure.replace(order, uR"((SPM OBX* SAC* (\1)))"_s);
    return structure;
}

} // namespace

QStringList hl7Versions()
{
    return u"2.1 2.2 2.3 2.3.1 2.4 2.5 2.5.1 2.6 2.7 2.8 2.8.1"_s.split(u' ');
}

QStringList hl7MessageTypes(const QString &version)
{
    static const QRegularExpression withEvent(u"^(ACK|[A-Z0-9]{3}_[A-Z0-9]{3})$"_s);
    QStringList types;
    if (const Hl7Definitions *definitions = Hl7Definitions::of(version.toLatin1())) {
        for (const QByteArray &name : definitions->messageNames()) {
            if (QString type = QString::fromLatin1(name);
                type.contains(withEvent) && definitions->structureOfEvent(name))
                types << type.replace(u'_', u'^');
        }
    }
    types.removeDuplicates();
    types.sort();
    return types;
}

QByteArray emptyHl7Message(const QString &version, const QString &type)
{
    const Hl7Structure *structure = findStructure(version.toLatin1(), type.toLatin1());
    MILLRACE_CHECK(structure);
    QString name = type;
    // MSH-9 names the structure from version 2.3.1 on.
    if (type.contains(u'^') && hl7Versions().indexOf(version) >= hl7Versions().indexOf(u"2.3.1"))
        name += u'^' + QString::fromLatin1(structure->name);
    QString message = u"MSH|^~\\&|||||||%1||P|%2\r"_s.arg(name, version);
    for (const QString &segment : requiredSegments(*structure).mid(1))
        message += segment + u"|\r"_s;
    return message.toUtf8();
}

QString hl7TypeOf(const QByteArray &message)
{
    const MessageType type(message);
    return type.structure ? QString::fromUtf8(type.name + ' ' + type.version) : QString();
}

QStringList hl7SegmentsOf(const QByteArray &message)
{
    QStringList names;
    for (const QByteArray &line : QByteArray(message).replace('\n', '\r').split('\r')) {
        if (line.size() >= 3)
            names << QString::fromUtf8(line.left(3));
    }
    return names;
}

QString hl7StructureOf(const QByteArray &message)
{
    const MessageType type(message);
    return type.structure ? membersOf(*type.structure) : QString();
}

QString commonHl7Structure()
{
    return u"MSH SFT* MSA ERR* EVN (PID PD1 NTE* MRG NK1* PV1 PV2 AL1* DG1* (PR1 ROL*) GT1* "
           "(IN1 IN2 IN3*) (ORC OBR NTE* (TQ1 TQ2*) RXA RXR (OBX NTE*) (SPM OBX*)))"_s;
}

std::vector<Path> hl7SegmentPaths(const QString &structure, const QStringList &segments)
{
    static const QRegularExpression word(uR"([()]|[\w*]+)"_s);
    const QString text = structure.isEmpty() ? commonStructureFor(segments) : structure;
    QRegularExpressionMatchIterator words = word.globalMatch(text);
    const SegmentGroup message(words);
    SegmentWalk walk(message, segments);
    std::vector<Path> paths;
    for (const QString &name : segments)
        paths.push_back(walk.next(name));

    // An ORC comes before the OBR that names its order.
    for (qsizetype at = 0; at < segments.size(); ++at) {
        if (segments[at] != u"ORC")
            continue;
        qsizetype order = at + 1;
        while (segments.value(order).startsWith(u"TQ"))
            ++order;
        if (segments.value(order) == u"OBR") {
            paths[size_t(at)] = paths[size_t(order)];
            paths[size_t(at)].push_back({u"ORC"_s});
        }
    }
    return paths;
}

SegmentProblems checkHl7Segments(const QByteArray &message)
{
    const Hl7Structure *structure = MessageType(message).structure;
    if (!structure)
        return {};
    SegmentProblems problems{requiredSegments(*structure), {}};
    GroupTracker tracker(*structure);
    for (const QString &name : hl7SegmentsOf(message)) {
        problems.missing.removeAll(name);
        if (!tracker.place(name.toUtf8()).hasPlace && structure->contains(name.toUtf8()))
            problems.misplaced << name;
    }
    problems.missing.removeDuplicates();
    problems.misplaced.removeDuplicates();
    return problems;
}

} // namespace millrace::authoring::mapping
