// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/hl7_names.h"

#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QFile>
#include <QHash>
#include <QStringList>
#include <QVersionNumber>

#include <algorithm>
#include <vector>

// A static library must initialize its resources explicitly, outside any namespace.
static void initHl7NamesFile()
{
    Q_INIT_RESOURCE(channels);
}

namespace millrace {

namespace {

struct Hl7NamesTr
{
    Q_DECLARE_TR_FUNCTIONS(Hl7Names)
};

// The file has tab-separated lines. "V 2.5" starts a version, "S PID ..." a segment and "T XPN ..."
// a data type. The following lines are its parts: number, type, optionality, table, name and, if it
// repeats, "*". A version lists only its differences from the previous one, so each has its own
// index.
struct NamesVersion
{
    QVersionNumber number;
    QHash<QByteArray, qsizetype> parts; // From "SPID" or "TXPN" to its definition.
    QHash<QByteArray, QString> titles;
};

struct NamesTable
{
    std::vector<QList<Hl7Element>> definitions; // The parts of each, by their number.
    std::vector<NamesVersion> versions; // ascending
};

void addDefinedPart(QList<Hl7Element> &parts, const QList<QByteArray> &cells)
{
    const qsizetype number = cells[0].toInt();
    parts.resize(std::max(parts.size(), number + 1));
    parts[number] = {QString::fromLatin1(cells[4]),
                     QString::fromLatin1(cells[1]),
                     {},
                     cells[3].toInt(),
                     cells[2].isEmpty() ? Hl7Element::Use::Optional : Hl7Element::Use(cells[2][0]),
                     cells.size() > 5};
}

NamesTable readNamesTable()
{
    initHl7NamesFile();
    NamesTable table;
    QFile file(u":/hl7/names.txt"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("the names of HL7 are not in the program");
    const QByteArray text = file.readAll();
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype end = text.indexOf('\n', at);
        const char kind = text[at];
        if (kind == 'V' || kind == 'S' || kind == 'T') {
            const QList<QByteArray> cells = text.mid(at, end - at).split('\t');
            if (kind == 'V') {
                table.versions.push_back(table.versions.empty() ? NamesVersion()
                                                                : table.versions.back());
                table.versions.back().number = QVersionNumber::fromString(QLatin1String(cells[1]));
            } else {
                const QByteArray key = kind + cells[1];
                table.versions.back().parts.insert(key, std::ssize(table.definitions));
                table.definitions.emplace_back();
                table.versions.back().titles.insert(key, QString::fromLatin1(cells[2]));
            }
        } else if (kind >= '0' && kind <= '9') {
            addDefinedPart(table.definitions.back(), text.mid(at, end - at).split('\t'));
        }
        at = end + 1;
    }
    return table;
}

const NamesTable &namesTable()
{
    static const NamesTable table = readNamesTable();
    return table;
}

const NamesVersion &versionAt(qsizetype index)
{
    return namesTable().versions[size_t(index)];
}

Hl7Element definedPart(const NamesVersion &version, const QByteArray &key, int number)
{
    const auto index = version.parts.constFind(key);
    if (index == version.parts.constEnd())
        return {};
    return namesTable().definitions[size_t(*index)].value(number);
}

// Returns component `number` of `whole`, or `whole` itself if its type is primitive.
Hl7Element definedComponent(const NamesVersion &version, const Hl7Element &whole, int number)
{
    const QByteArray key = 'T' + whole.dataType.toLatin1();
    Hl7Element part = definedPart(version, key, number);
    if (!part.isEmpty())
        part.inType = whole.dataType;
    else if (number == 1 && definedPart(version, key, 1).isEmpty())
        return whole;
    return part;
}

QString useText(Hl7Element::Use use)
{
    switch (use) {
    case Hl7Element::Use::Required: return Hl7NamesTr::tr("required");
    case Hl7Element::Use::Conditional: return Hl7NamesTr::tr("conditional");
    case Hl7Element::Use::Withdrawn: return Hl7NamesTr::tr("for older versions only");
    case Hl7Element::Use::Optional: break;
    }
    return Hl7NamesTr::tr("optional");
}

} // namespace

QString Hl7Element::text() const
{
    return isEmpty() ? QString() : name + u" · "_s + dataType;
}

QString Hl7Element::description() const
{
    if (isEmpty())
        return {};
    QStringList facts{inType.isEmpty() ? dataType
                                       : Hl7NamesTr::tr("%1 in %2").arg(dataType, inType),
                      useText(use)};
    if (table > 0)
        facts += Hl7NamesTr::tr("table %1").arg(table, 4, 10, QLatin1Char('0'));
    return name + u" · "_s + facts.join(u", "_s);
}

Hl7Names::Hl7Names(const QString &version)
{
    const QVersionNumber wanted = QVersionNumber::fromString(version.trimmed());
    const QVersionNumber number = wanted.isNull() ? QVersionNumber(2, 5, 1) : wanted;
    const std::vector<NamesVersion> &versions = namesTable().versions;
    const auto newer = std::find_if(
        versions.begin(), versions.end(),
        [&number](const NamesVersion &candidate) { return candidate.number > number; });
    m_version = std::max<qsizetype>(0, newer - versions.begin() - 1);
}

Hl7Names Hl7Names::ofMessage(QStringView text)
{
    const QByteArray start = text.left(4096).toUtf8();
    for (const FieldRange &field :
         authoring::hl7Fields(start, authoring::textKindOf(start, u"HL7V2"_s))) {
        if (field.path.field == 12 && field.path.segment == u"MSH")
            return Hl7Names(QString::fromUtf8(start.mid(field.start, field.end - field.start)));
    }
    return Hl7Names();
}

std::vector<Hl7Names> Hl7Names::allVersions()
{
    std::vector<Hl7Names> all;
    for (const NamesVersion &version : namesTable().versions)
        all.emplace_back(version.number.toString());
    return all;
}

bool Hl7Names::isStandardSegment(const QString &segment)
{
    return std::ranges::any_of(allVersions(), [&segment](const Hl7Names &names) {
        return !names.segment(segment).isEmpty();
    });
}

QString Hl7Names::version() const
{
    return versionAt(m_version).number.toString();
}

QString Hl7Names::segment(const QString &segment) const
{
    return versionAt(m_version).titles.value('S' + segment.toLatin1());
}

Hl7Element Hl7Names::element(const QString &segment, int field, int component, int subcomponent,
                             const QString &valueType) const
{
    const NamesVersion &version = versionAt(m_version);
    Hl7Element element = definedPart(version, 'S' + segment.toLatin1(), field);
    if (element.dataType == QLatin1String("VARIES") && !valueType.isEmpty())
        element.dataType = valueType;
    if (component > 0 && !element.isEmpty())
        element = definedComponent(version, element, component);
    if (subcomponent > 0 && !element.isEmpty())
        element = definedComponent(version, element, subcomponent);
    return element;
}

QString Hl7Names::label(const QString &segment, int field, int component, int subcomponent) const
{
    // The first component of these types is the value itself.
    static const QStringList valueTypes = u"CE CNE CWE EI HD TS"_s.split(u' ');
    // A segment often has several fields of these, such as the doctors of a visit.
    static const QStringList roleTypes = u"CX PL XAD XCN XON XPN XTN"_s.split(u' ');

    const Hl7Element part = element(segment, field, component, subcomponent);
    // Without a qualifier, an identifier, a name or an address is taken for the patient's.
    const bool isOfPatient = segment == u"PID" && subcomponent == 0
        && (field == 3 || field == 5 || field == 11);
    if (component == 0 || part.isEmpty() || isOfPatient)
        return part.name;

    const Hl7Element whole = element(segment, field, subcomponent > 0 ? component : 0);
    const bool isValue = valueTypes.contains(whole.dataType);
    if (isValue && (subcomponent > 0 ? subcomponent : component) == 1)
        return whole.name;
    return isValue || roleTypes.contains(whole.dataType) ? u"%1 › %2"_s.arg(whole.name, part.name)
                                                         : part.name;
}

} // namespace millrace
