// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/fhir/definitions.h"

#include "engine/base/literals.h"
#include "engine/datatype/fhir/definitions_text.h"

#include <algorithm>
#include <map>

namespace millrace::fhir {

namespace {

using Types = std::map<QString, Type>;
using ValueSets = std::map<QString, std::vector<Coding>>;

void addElements(Type &type, const QStringList &cells, ValueSets &valueSets)
{
    const QString &name = cells[1];
    for (const QString &typeName : cells[3].split(u' ')) {
        Element element{name, typeName, {}, cells[2].startsWith(u'1'), cells[2].endsWith(u'*'), {}};
        if (name.endsWith(u"[x]")) {
            element.name = name.chopped(3) + typeName.front().toUpper() + typeName.mid(1);
            element.choice = name;
        }
        if (cells.size() > 4)
            element.codes = valueSets[cells[4]];
        type.elements.push_back(std::move(element));
    }
}

// definitions.txt has lines of tab-separated cells, of which the first is the kind:
//   P  primitive type, regular expression
//   R  resource, base type
//   T  other type, base type
//   E  element of the preceding R or T, cardinality, types, required value set if any
//   V  value set, code system, codes
Types readTypes()
{
    std::vector<QStringList> lines;
    ValueSets valueSets;
    for (const QString &line : QString::fromUtf8(fhirDefinitionsText).split(u'\n')) {
        const QStringList &cells = lines.emplace_back(line.split(u'\t'));
        for (qsizetype at = 3; cells[0] == u"V" && at < cells.size(); ++at)
            valueSets[cells[1]].push_back({cells[2], cells[at]});
    }

    Types own;
    std::map<QString, QString> bases;
    Type *current = nullptr;
    for (const QStringList &cells : lines) {
        if (cells[0] == u"P") {
            const QRegularExpression format(QRegularExpression::anchoredPattern(cells[2]));
            own[cells[1]] = {cells[1], Type::Kind::Primitive, format, {}};
        } else if (cells[0] == u"R" || cells[0] == u"T") {
            const Type::Kind kind = cells[0] == u"R" ? Type::Kind::Resource : Type::Kind::Complex;
            current = &(own[cells[1]] = {cells[1], kind, {}, {}});
            bases[cells[1]] = cells.value(2);
        } else if (cells[0] == u"E") {
            addElements(*current, cells, valueSets);
        }
    }

    Types types = own;
    for (auto &[name, type] : types) {
        for (QString base = bases[name]; !base.isEmpty(); base = bases[base]) {
            const std::vector<Element> &inherited = own.at(base).elements;
            type.elements.insert(type.elements.begin(), inherited.begin(), inherited.end());
        }
    }
    return types;
}

const Types &allTypes()
{
    static const Types types = readTypes();
    return types;
}

} // namespace

const Element *Type::element(QStringView jsonName) const
{
    const auto found = std::ranges::find_if(
        elements, [jsonName](const Element &candidate) { return candidate.name == jsonName; });
    return found == elements.end() ? nullptr : &*found;
}

const Type *findType(const QString &name)
{
    const auto found = allTypes().find(name);
    return found == allTypes().end() ? nullptr : &found->second;
}

const Type *findResource(const QString &name)
{
    const Type *type = findType(name);
    return type && type->kind == Type::Kind::Resource ? type : nullptr;
}

QStringList resourceNames()
{
    QStringList names;
    for (const auto &[name, type] : allTypes()) {
        if (type.kind == Type::Kind::Resource)
            names << name;
    }
    return names;
}

} // namespace millrace::fhir
