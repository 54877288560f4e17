// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/fhir_tree.h"

#include "engine/base/literals.h"
#include "engine/datatype/fhir/definitions.h"

#include <algorithm>

namespace millrace::ui {

namespace {

// Few mappings need these, and every type has them. They appear once the template has them.
const QStringList rareElements{u"id"_s,        u"meta"_s,     u"implicitRules"_s,    u"contained"_s,
                               u"extension"_s, u"assigner"_s, u"modifierExtension"_s};
constexpr int maxAddedDepth = 4;

int childNamed(const SampleTree &tree, int parent, const QString &name)
{
    const std::vector<int> &children = tree.nodes[size_t(parent)].children;
    const auto found = std::ranges::find_if(
        children, [&](int child) { return tree.nodes[size_t(child)].name == name; });
    return found == children.end() ? 0 : *found;
}

const fhir::Type *resourceAt(const SampleTree &tree, int node)
{
    const int member = childNamed(tree, node, u"resourceType"_s);
    return member ? fhir::findResource(QString(tree.nodes[size_t(member)].value).remove(u'"'))
                  : nullptr;
}

// The number of items that rows fill, by the accessor of their array.
using UsedItems = QHash<QString, int>;

void addMembers(SampleTree &tree, int node, const fhir::Type &type, const UsedItems &used,
                int depth);

// `depth` is the number of levels since the last one that the template has.
void describeValue(SampleTree &tree, int node, const fhir::Element &element, const UsedItems &used,
                   int depth)
{
    const fhir::Type *type = element.type == u"Resource" ? resourceAt(tree, node)
                                                         : fhir::findType(element.type);
    tree.facts[size_t(node)].type = element.type;
    if (type && type->kind != fhir::Type::Kind::Primitive)
        return addMembers(tree, node, *type, used, depth);
    for (const fhir::Coding &coding : element.codes)
        tree.facts[size_t(node)].codes << coding.code;
}

void addItems(SampleTree &tree, int array, const fhir::Element &element, const UsedItems &used,
              int depth)
{
    const QString path = tree.paths[size_t(array)];
    const int size = int(tree.nodes[size_t(array)].children.size());
    // A second given name is common enough to get a place from the start.
    const bool isPrimitive = fhir::findType(element.type)->kind == fhir::Type::Kind::Primitive;
    const int count = element.type == u"Resource"
        ? size
        : std::max({size + 1, used.value(path) + 1, isPrimitive ? 2 : 1});
    for (int index = 0; index < count; ++index) {
        const QString name = u"[%1]"_s.arg(index);
        const int item = index < size ? tree.nodes[size_t(array)].children[size_t(index)]
                                      : tree.add(array, name, {}, path + name);
        tree.facts[size_t(item)].item = {path, index, size};
        tree.facts[size_t(item)].isAbsent = index >= size;
        describeValue(tree, item, element, used, index < size ? 0 : std::max(depth, 1));
    }
}

void addMembers(SampleTree &tree, int node, const fhir::Type &type, const UsedItems &used,
                int depth)
{
    for (const fhir::Element &element : type.elements) {
        int member = childNamed(tree, node, element.name);
        const int memberDepth = member ? 0 : depth + 1;
        if (!member) {
            const bool isPrimitive = fhir::findType(element.type)->kind
                == fhir::Type::Kind::Primitive;
            const bool isResourceId = element.name == u"id"
                && type.kind == fhir::Type::Kind::Resource;
            if ((rareElements.contains(element.name) && !isResourceId)
                || element.type == u"Resource" || (!isPrimitive && memberDepth >= maxAddedDepth)
                || tree.nodes.size() >= maxSampleNodes)
                continue;
            member = tree.add(node, element.name, {},
                              tree.paths[size_t(node)] + u"['%1']"_s.arg(element.name));
            tree.facts[size_t(member)].isAbsent = true;
        }
        tree.facts[size_t(member)].isRequired = element.isRequired && element.choice.isEmpty();
        tree.nodes[size_t(member)].description = u"%1 · %2..%3"_s.arg(
            element.type, element.isRequired ? u"1"_s : u"0"_s, element.repeats ? u"*"_s : u"1"_s);
        if (element.repeats)
            addItems(tree, member, element, used, memberDepth);
        else
            describeValue(tree, member, element, used, memberDepth);
    }
}

} // namespace

void addFhirElements(SampleTree &tree, FhirElements wanted,
                     const std::vector<mapping::Path> &targets)
{
    const fhir::Type *resource = tree.isXml ? nullptr : resourceAt(tree, 0);
    if (!resource)
        return;

    UsedItems used;
    for (const mapping::Path &target : targets) {
        QString path;
        for (const mapping::PathPart &part : target) {
            path += u"['%1']"_s.arg(part.name);
            if (part.index >= 0) {
                used[path] = std::max(used.value(path), part.index + 1);
                path += u"[%1]"_s.arg(part.index);
            }
        }
    }

    const size_t present = tree.nodes.size();
    addMembers(tree, 0, *resource, used, 0);
    if (wanted == FhirElements::All)
        return;

    tree.nodes.resize(present);
    tree.paths.resize(present);
    tree.facts.resize(present);
    for (ContentNode &node : tree.nodes)
        std::erase_if(node.children, [present](int child) { return size_t(child) >= present; });
}

} // namespace millrace::ui
