// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/step_edits.h"

#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/iterator_indexes.h"
#include "ui/common/document/type_memory.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>

namespace millrace::ui {

namespace {

constexpr char movedMark[] = "*moved"; // Not a valid XML name, so it cannot clash.

QByteArray partName(StepPart part)
{
    switch (part) {
    case StepPart::Filter: return "filter";
    case StepPart::Transformer: return "transformer";
    case StepPart::ResponseTransformer: return "responseTransformer";
    }
    return {};
}

// Returns <elements>, creating it if needed, or null if the connector cannot have this list.
PropertyTree *listElement(PropertyTree &document, const StepList &list)
{
    PropertyTree *connector = connectorElement(document, list.connector);
    if (!connector
        || (list.connector == sourceMetaDataId && list.part == StepPart::ResponseTransformer))
        return nullptr;
    const QByteArray name = partName(list.part);
    if (!connector->child(name))
        connector->set(name, {});
    PropertyTree *holder = connector->child(name);
    if (!holder->child("elements"))
        holder->children.insert(holder->children.begin(), {"elements", {}, {}, {}});
    return holder->child("elements");
}

PropertyTree *childList(PropertyTree &step)
{
    return const_cast<PropertyTree *>(stepChildren(step));
}

// Sorts the steps into execution order.
void sort(PropertyTree &list)
{
    std::vector<PropertyTree> sorted;
    for (const size_t at : scriptElementOrder(list))
        sorted.push_back(std::move(list.children[at]));
    list.children = std::move(sorted);
    for (PropertyTree &step : list.children) {
        if (PropertyTree *children = childList(step))
            sort(*children);
    }
}

void setOperator(PropertyTree &rule, const QByteArray &name)
{
    if (PropertyTree *known = rule.child("operator")) {
        known->text = name;
        return;
    }
    const auto enabled = std::find_if(
        rule.children.begin(), rule.children.end(),
        [](const PropertyTree &child) { return child.name == "enabled"; });
    rule.children.insert(enabled == rule.children.end() ? enabled : enabled + 1,
                         {"operator", {}, name, {}});
}

// Every rule except the first must have an operator.
void normalizeOperator(PropertyTree &rule, bool isFirst)
{
    const QByteArray name = rule.value("operator").trimmed();
    if (isFirst)
        std::erase_if(rule.children,
                      [](const PropertyTree &child) { return child.name == "operator"; });
    else if (name != "AND" && name != "OR")
        setOperator(rule, "AND");
}

// Assigns sequence numbers in the current order.
void number(PropertyTree &list, const QByteArray &prefix = {})
{
    for (size_t at = 0; at < list.children.size(); ++at) {
        PropertyTree &step = list.children[at];
        const QByteArray sequence = prefix + QByteArray::number(qulonglong(at));
        step.set("sequenceNumber", sequence);
        if (isRule(step.name))
            normalizeOperator(step, at == 0);
        if (PropertyTree *children = childList(step))
            number(*children, sequence + "-");
    }
}

PropertyTree *at(PropertyTree &list, const StepPath &path)
{
    PropertyTree *in = &list;
    PropertyTree *step = nullptr;
    for (const int row : path) {
        if (!in || row < 0 || row >= int(in->children.size()))
            return nullptr;
        step = &in->children[scriptElementOrder(*in)[size_t(row)]];
        in = childList(*step);
    }
    return step;
}

// Returns the list that directly contains `path`.
PropertyTree *listAround(PropertyTree &list, StepPath path)
{
    if (path.empty())
        return nullptr;
    path.pop_back();
    if (path.empty())
        return &list;
    PropertyTree *step = at(list, path);
    return step ? childList(*step) : nullptr;
}

bool contains(const StepPath &outer, const StepPath &inner)
{
    return outer.size() <= inner.size() && std::equal(outer.begin(), outer.end(), inner.begin());
}

// Sorts the paths and drops those inside an Iterator that is itself listed.
std::vector<StepPath> outermost(std::vector<StepPath> paths)
{
    std::sort(paths.begin(), paths.end());
    std::vector<StepPath> result;
    for (StepPath &path : paths) {
        if (result.empty() || !contains(result.back(), path))
            result.push_back(std::move(path));
    }
    return result;
}

// Inserts before row `to` of a sorted list. Returns false if there is no such row.
bool insert(PropertyTree &list, const StepPath &to, std::vector<PropertyTree> steps)
{
    PropertyTree *around = listAround(list, to);
    if (!around)
        return false;
    const auto row = std::clamp<qsizetype>(to.back(), 0, qsizetype(around->children.size()));
    around->children.insert(around->children.begin() + row, std::make_move_iterator(steps.begin()),
                            std::make_move_iterator(steps.end()));
    return true;
}

void dropEmpty(PropertyTree &list)
{
    std::erase_if(list.children, [](const PropertyTree &step) { return step.name.isEmpty(); });
    for (PropertyTree &step : list.children) {
        if (PropertyTree *children = childList(step))
            dropEmpty(*children);
    }
}

// Removes the mark and returns the path of the step that had it.
StepPath takeMark(PropertyTree &list)
{
    for (size_t row = 0; row < list.children.size(); ++row) {
        PropertyTree &step = list.children[row];
        StepPath path{int(row)};
        if (std::erase_if(step.attributes,
                          [](const auto &attribute) { return attribute.first == movedMark; })
            > 0)
            return path;
        if (PropertyTree *children = childList(step)) {
            const StepPath rest = takeMark(*children);
            path.insert(path.end(), rest.begin(), rest.end());
            if (!rest.empty())
                return path;
        }
    }
    return {};
}

// The elements that all types of rules and steps have.
const QByteArrayList commonProperties{"name", "sequenceNumber", "enabled", "operator"};

bool hasSameSettings(PropertyTree first, PropertyTree second)
{
    for (PropertyTree *step : {&first, &second}) {
        std::erase_if(step->children, [](const PropertyTree &child) {
            return commonProperties.contains(child.name);
        });
    }
    return first == second;
}

struct StepEditsTr
{
    Q_DECLARE_TR_FUNCTIONS(StepEdits)
};

} // namespace

QString stepPathText(const StepPath &path)
{
    QString text;
    for (const int row : path)
        text += (text.isEmpty() ? QString() : u"-"_s) + QString::number(row);
    return text;
}

StepPath stepPath(const QString &text)
{
    StepPath path;
    for (const QString &row : text.split(QLatin1Char('-'))) {
        bool isNumber = false;
        path.push_back(row.toInt(&isNumber));
        if (!isNumber)
            return {};
    }
    return path;
}

const PropertyTree *stepHolder(const PropertyTree &document, const StepList &list)
{
    const PropertyTree *connector = connectorElement(const_cast<PropertyTree &>(document),
                                                     list.connector);
    return connector ? connector->child(partName(list.part)) : nullptr;
}

const PropertyTree *stepElement(const PropertyTree &document, const StepList &list,
                                const StepPath &path)
{
    return stepElement(const_cast<PropertyTree &>(document), list, path);
}

PropertyTree *stepElement(PropertyTree &document, const StepList &list, const StepPath &path)
{
    const PropertyTree *holder = stepHolder(document, list);
    PropertyTree *elements = holder ? const_cast<PropertyTree *>(holder->child("elements"))
                                    : nullptr;
    return elements ? at(*elements, path) : nullptr;
}

std::vector<const PropertyTree *> enclosingIterators(const PropertyTree &document,
                                                     const StepList &list, StepPath path)
{
    std::vector<const PropertyTree *> iterators;
    while (path.size() > 1) {
        path.pop_back();
        if (const PropertyTree *iterator = stepElement(document, list, path))
            iterators.insert(iterators.begin(), iterator);
    }
    return iterators;
}

StepPath stepPathOf(const PropertyTree &document, const StepList &list,
                    const QString &sequenceNumber)
{
    const std::function<StepPath(StepPath)> find = [&](StepPath around) {
        StepPath path = around;
        path.push_back(0);
        for (const PropertyTree *step; (step = stepElement(document, list, path)); ++path.back()) {
            if (step->trimmed("sequenceNumber") == sequenceNumber)
                return path;
            if (const StepPath inner = stepChildren(*step) ? find(path) : StepPath();
                !inner.empty())
                return inner;
        }
        return StepPath();
    };
    const StepPath found = find({});
    return found.empty() ? stepPath(sequenceNumber) : found;
}

const PropertyTree *stepChildren(const PropertyTree &step)
{
    return stepKind(step.name) == StepKind::Iterator ? step.find("properties/children") : nullptr;
}

void insertSteps(PropertyTree &document, const StepList &list, const StepPath &at,
                 std::vector<PropertyTree> steps)
{
    PropertyTree *elements = listElement(document, list);
    if (!elements)
        return;
    sort(*elements);
    if (insert(*elements, at, std::move(steps)))
        number(*elements);
}

void removeSteps(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths)
{
    PropertyTree *elements = listElement(document, list);
    if (!elements)
        return;
    sort(*elements);
    for (const StepPath &path : paths) {
        if (PropertyTree *step = at(*elements, path))
            step->name.clear();
    }
    dropEmpty(*elements);
    number(*elements);
}

StepPath moveSteps(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths,
                   const StepPath &to)
{
    PropertyTree *elements = listElement(document, list);
    if (!elements || to.empty())
        return {};

    const std::vector<StepPath> moved = outermost(paths);
    const StepPath around(to.begin(), to.end() - 1);
    if (std::any_of(moved.begin(), moved.end(),
                    [&](const StepPath &path) { return contains(path, around); }))
        return {};

    PropertyTree sorted = *elements;
    sort(sorted);
    // Placeholders keep the paths valid until the steps are reinserted.
    std::vector<PropertyTree> taken;
    const auto iteratorsAround = [&](const StepPath &path) {
        std::vector<PropertyTree> copies;
        for (const PropertyTree *iterator : enclosingIterators(document, list, path))
            copies.push_back(*iterator);
        return copies;
    };

    for (const StepPath &path : moved) {
        if (PropertyTree *step = at(sorted, path)) {
            adaptToIterators(*step, iteratorsAround(path), iteratorsAround(to));
            taken.push_back(std::exchange(
                *step,
                PropertyTree{
                    {},
                    {},
                    {},
                    {PropertyTree{"sequenceNumber", {}, step->value("sequenceNumber"), {}}}}));
        }
    }

    if (taken.empty())
        return {};
    taken.front().attributes.emplace_back(movedMark, QByteArray());
    if (!insert(sorted, to, std::move(taken)))
        return {};

    dropEmpty(sorted);
    const StepPath first = takeMark(sorted);
    number(sorted);
    *elements = std::move(sorted);
    return first;
}

StepPath adjacentStepPath(const PropertyTree &document, const StepList &list, const StepPath &path,
                          int direction)
{
    if (path.empty() || !stepElement(document, list, path))
        return {};
    StepPath around(path.begin(), path.end() - 1);
    StepPath neighbor = path;
    neighbor.back() += direction;
    if (const PropertyTree *step = stepElement(document, list, neighbor)) {
        if (const PropertyTree *children = stepChildren(*step)) {
            neighbor.push_back(direction < 0 ? int(children->children.size()) : 0);
            return neighbor;
        }
        if (direction > 0)
            ++neighbor.back();
        return neighbor;
    }
    if (around.empty())
        return {};
    if (direction > 0)
        ++around.back();
    return around; // out of the Iterator
}

StepPath duplicateSteps(PropertyTree &document, const StepList &list,
                        const std::vector<StepPath> &paths)
{
    PropertyTree *elements = listElement(document, list);
    const std::vector<StepPath> originals = outermost(paths);
    if (!elements || originals.empty())
        return {};
    sort(*elements);
    std::vector<PropertyTree> copies;
    for (const StepPath &path : originals) {
        if (const PropertyTree *step = at(*elements, path))
            copies.push_back(*step);
    }
    StepPath behind = originals.back();
    ++behind.back();
    if (!insert(*elements, behind, std::move(copies)))
        return {};
    number(*elements);
    return behind;
}

void setStepEnabled(PropertyTree &document, const StepList &list, const StepPath &path,
                    bool enabled)
{
    PropertyTree *step = stepElement(document, list, path);
    if (!step)
        return;
    // OIE adds this element to steps from before version 3.7, and then rejects the duplicate.
    if (!step->child("enabled"))
        step->attributes = {{"version", authoring::fileVersion}};
    step->set("enabled", enabled ? "true" : "false");
}

void renameStep(PropertyTree &document, const StepList &list, const StepPath &path,
                const QString &name)
{
    if (PropertyTree *step = stepElement(document, list, path))
        step->set("name", name.toUtf8());
}

void setRuleJoin(PropertyTree &document, const StepList &list, const StepPath &path, RuleJoin join)
{
    PropertyTree *step = stepElement(document, list, path);
    if (step && path.back() > 0)
        setOperator(*step, join == RuleJoin::Or ? "OR" : "AND");
}

void setStepKind(PropertyTree &document, const StepList &list, const StepPath &path, StepKind kind,
                 const std::optional<QByteArray> &script)
{
    PropertyTree *step = stepElement(document, list, path);
    if (!step || kind == StepKind::Unknown || stepKind(step->name) == kind)
        return;
    PropertyTree old = *step;
    takeMemory(old);
    const std::optional<PropertyTree> unedited = recall(*step, "unedited");
    PropertyTree changed = newStep(kind, list.part);
    if (const std::optional<PropertyTree> earlier = recall(*step, changed.name)) {
        changed = *earlier;
        copyChangedChildren(unedited.value_or(old), old, changed);
        for (const QByteArray &name : commonProperties) {
            if (old.child(name))
                changed.set(name, old.value(name));
        }
        const QByteArray sequence = changed.value("sequenceNumber");
        if (PropertyTree *children = childList(changed);
            children && sequence != earlier->value("sequenceNumber")) {
            sort(*children);
            number(*children, sequence + "-");
        }
    } else {
        for (PropertyTree &property : changed.children) {
            if (const PropertyTree *same = old.child(property.name);
                same && property.children.empty())
                property = *same;
        }
        if (kind == StepKind::JavaScript && script)
            changed.set("script", *script);
    }
    if (const PropertyTree *join = old.child("operator"))
        setOperator(changed, join->text);
    else
        normalizeOperator(changed, true);

    // A type that was only looked at is not remembered, so that a script that was generated from a
    // Mapper is generated again after the Mapper has changed.
    if (!unedited || recall(*step, old.name) || !hasSameSettings(*unedited, old))
        remember(document, *step, old.name, old);
    remember(document, *step, "unedited", changed);
    for (PropertyTree &memory : takeMemory(*step))
        changed.children.push_back(std::move(memory));
    *step = std::move(changed);
}

QByteArray copySteps(const PropertyTree &document, const StepList &list,
                     const std::vector<StepPath> &paths)
{
    PropertyTree copies{"list", {}, {}, {}};
    for (const StepPath &path : outermost(paths)) {
        if (const PropertyTree *step = stepElement(document, list, path))
            copies.children.push_back(*step);
    }
    number(copies);
    return writeProperties(copies);
}

Result<std::vector<PropertyTree>> stepsIn(const PropertyTree &element, StepPart part)
{
    PropertyTree list = element;
    if (const PropertyTree *elements = element.child("elements"))
        list = *elements;
    else if (element.name.endsWith("Step") || element.name.endsWith("Rule"))
        list = PropertyTree{"list", {}, {}, {element}};
    sort(list);
    const auto all = list.children.size();
    std::erase_if(list.children, [](const PropertyTree &step) {
        return !step.name.endsWith("Step") && !step.name.endsWith("Rule");
    });
    if (list.children.empty())
        return Error{ErrorCode::Invalid,
                     all == 0 ? StepEditsTr::tr("The content is empty.")
                              : StepEditsTr::tr("No steps or rules were found.")};

    std::erase_if(list.children, [&](const PropertyTree &step) {
        return isRule(step.name) != (part == StepPart::Filter);
    });
    if (list.children.empty())
        return Error{ErrorCode::Invalid,
                     part == StepPart::Filter
                         ? StepEditsTr::tr("Transformer steps cannot be added to a filter.")
                         : StepEditsTr::tr("Filter rules cannot be added to a transformer.")};
    return std::move(list.children);
}

void setMessageTemplate(PropertyTree &document, const StepList &list, TemplateSide side,
                        const QByteArray &content)
{
    PropertyTree *transformer = transformerElement(document, list);
    if (!transformer)
        return;
    const QByteArray name = side == TemplateSide::Inbound ? "inboundTemplate" : "outboundTemplate";
    PropertyTree *element = transformer->child(name);
    if (!element) {
        const auto elements = std::find_if(
            transformer->children.begin(), transformer->children.end(),
            [](const PropertyTree &child) { return child.name == "elements"; });
        element = &*transformer->children.insert(elements + 1, {name, {}, {}, {}});
    }
    element->attributes = {{"encoding", "base64"}};
    element->text = content.toBase64();
}

PropertyTree *transformerElement(PropertyTree &document, const StepList &list)
{
    const StepPart part = list.part == StepPart::Filter ? StepPart::Transformer : list.part;
    return listElement(document, {list.connector, part})
        ? connectorElement(document, list.connector)->child(partName(part))
        : nullptr;
}

} // namespace millrace::ui
