// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/searched_fields.h"

#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "ui/editor/steps/mapping_table/row_text.h"
#include "ui/editor/steps/rule_fields.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace millrace::ui {

namespace {

using authoring::DocumentField;

constexpr QLatin1String notationSuffix("/notation");

struct SearchedFields
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SearchedFields)
};

// Passes each text of the generated rows of a table to a function, which returns its new text.
class CellWalk
{
public:
    using Visit = std::function<QString(const DocumentField &)>;

    CellWalk(mapping::Table &table, DocumentField owner, Visit visit)
        : m_table(table), m_owner(std::move(owner)), m_visit(std::move(visit))
    {}

    // Returns false if a new text is no field.
    bool run()
    {
        visitRows(m_table.rows);
        return m_isValid;
    }

private:
    enum class Use { Source, Target };

    void visitRows(std::vector<mapping::Row> &rows)
    {
        for (mapping::Row &row : rows) {
            auto *loop = std::get_if<mapping::Loop>(&row.content);
            if (const auto cells = row.isGenerated ? rowCells(row, m_table, CellUse::Display)
                                                   : std::nullopt) {
                m_row = m_owner;
                m_row.title += u" › "_s + cells->target;
                m_row.location.item = row.step.trimmed("sequenceNumber");
                visitText(row.name);
                if (loop)
                    visitLoop(*loop);
                else
                    visitAssignment(std::get<mapping::Assignment>(row.content));
            }
            if (loop) {
                m_loops.push_back(*loop);
                visitRows(row.rows);
                m_loops.pop_back();
            }
        }
    }

    void visitLoop(mapping::Loop &loop)
    {
        for (const auto &[list, use] :
             {std::pair(&loop.target, Use::Target), std::pair(&loop.source, Use::Source)}) {
            visitPath(*list, use);
            if (!list->empty())
                list->back().index = mapping::PathPart::current;
        }
        if (!loop.condition)
            return;

        m_loops.push_back(loop);
        visitCondition(*loop.condition);
        m_loops.pop_back();
    }

    void visitCondition(mapping::Condition &condition)
    {
        const mapping::Path before = condition.subject.field;
        visitSource(condition.subject);
        for (QString &value : condition.values)
            visitText(value);

        const mapping::Path &field = condition.subject.field;
        for (mapping::Qualifier &qualifier : condition.where) {
            const mapping::Path known = qualifierField(before, qualifier);
            mapping::Path key = known;
            visitPath(key, Use::Source);
            for (QString &value : qualifier.values)
                visitText(value);
            if (key != known || field != before)
                qualifier = qualifierFor(field, key, qualifier);
        }
        for (mapping::Condition &other : condition.also)
            visitCondition(other);
    }

    void visitAssignment(mapping::Assignment &assignment)
    {
        visitPath(assignment.target, Use::Target);
        visitText(assignment.variable);
        for (mapping::Source &source : assignment.sources)
            visitSource(source);
        visitText(assignment.separator);
        if (assignment.condition)
            visitCondition(*assignment.condition);

        for (mapping::Conversion &conversion : assignment.conversions) {
            visitText(conversion.from);
            visitText(conversion.to);
            visitText(conversion.expression, DocumentField::Kind::Expression);
            for (auto &[from, to] : conversion.codes) {
                visitText(from);
                visitText(to);
            }
            if (conversion.fallback)
                visitText(*conversion.fallback);
        }
    }

    void visitSource(mapping::Source &source)
    {
        const bool isCode = source.kind == mapping::Source::Kind::Expression;
        visitText(source.text,
                  isCode ? DocumentField::Kind::Expression : DocumentField::Kind::Text);
        mapping::Path key = qualifierField(source);
        visitPath(source.field, Use::Source);
        if (!source.where)
            return;

        visitPath(key, Use::Source);
        for (QString &value : source.where->values)
            visitText(value);
        source.where = qualifierFor(source.field, key, *source.where);
    }

    void visitPath(mapping::Path &path, Use use)
    {
        const bool isTarget = use == Use::Target;
        FieldLookup lookup{
            isTarget ? m_table.targetFormat() : m_table.inbound, {}, {}, mapping::PathPart::single};
        const auto first = isTarget && !m_table.isInPlace ? mapping::FirstItem::Implied
                                                          : mapping::FirstItem::Named;
        const QString before = shownField(path, lookup.format, first);
        QString text = before;
        visitText(text);
        if (text == before)
            return;

        // There is no sample here, so the new field is looked for around the old one.
        for (size_t count = 1; count <= path.size(); ++count)
            lookup.fields.push_back(firstParts(path, count));
        for (const mapping::Loop &loop : m_loops) {
            const mapping::Path &list = isTarget && !(m_table.isInPlace && loop.target.empty())
                ? loop.target
                : loop.source;
            if (!list.empty()
                && (lookup.format.kind == mapping::Format::Kind::Hl7 || startsWith(path, list)))
                lookup.lists.push_back(list);
        }
        Result<mapping::Path> read = readField(text, lookup);
        if (!read) {
            m_isValid = false;
            return;
        }

        // The indexes that the cell leaves out must not change.
        for (size_t at = 0;
             first == mapping::FirstItem::Implied && at < std::min(path.size(), read->size());
             ++at) {
            if (path[at].index == 0 && read->at(at).index == mapping::PathPart::single
                && read->size() == path.size() && lookup.format.kind != mapping::Format::Kind::Json)
                read->at(at).index = 0;
        }
        path = *read;
    }

    void visitText(QString &text, DocumentField::Kind kind = DocumentField::Kind::Text)
    {
        DocumentField field = m_row;
        field.kind = kind;
        field.key += QString::number(m_count++);
        field.text = text;
        text = m_visit(field);
    }

    mapping::Table &m_table;
    const DocumentField m_owner;
    const Visit m_visit;
    DocumentField m_row;
    std::vector<mapping::Loop> m_loops;
    int m_count = 0;
    bool m_isValid = true;
};

// Calls `visit` with each transformer of a channel, its table, and what the cells have in common.
template<typename Tree, typename Visit>
void visitTablesOf(Tree &document, const Visit &visit)
{
    const auto visitConnector = [&](Tree &connector, const QString &name) {
        const auto id = MetaDataId(connector.number("metaDataId", 0));
        for (Tree &transformer : connector.children) {
            const bool isResponse = transformer.name == "responseTransformer";
            if ((!isResponse && transformer.name != "transformer")
                || !transformer.child("elements"))
                continue;
            DocumentField owner;
            owner.key = u"%1/%2/"_s.arg(id).arg(QLatin1String(transformer.name));
            owner.title = name + u" › "_s
                + (isResponse ? SearchedFields::tr("Response") : SearchedFields::tr("Transformer"));
            owner.location = {
                id, isResponse ? ProblemPart::ResponseTransformer : ProblemPart::Transformer};
            visit(transformer, mapping::readTable(transformer, mapping::arrivalAt(connector)),
                  owner);
        }
    };

    if (Tree *source = document.child("sourceConnector"))
        visitConnector(*source, SearchedFields::tr("Source"));
    if (Tree *destinations = document.child("destinationConnectors")) {
        for (Tree &destination : destinations->children)
            visitConnector(destination, destination.trimmed("name"));
    }
}

// Collects the steps in `list` that are generated, including the helpers, which have no row.
void collectGeneratedSteps(const PropertyTree &list, const std::vector<mapping::Row> &rows,
                           std::set<const PropertyTree *> &steps)
{
    for (const PropertyTree &step : list.children)
        steps.insert(&step);
    const std::vector<size_t> order = scriptElementOrder(list);
    for (const mapping::Row &row : rows) {
        const PropertyTree &step = list.children[order[size_t(row.position.back())]];
        if (!row.isGenerated)
            steps.erase(&step);
        if (std::holds_alternative<mapping::Loop>(row.content))
            collectGeneratedSteps(*step.find("properties/children"), row.rows, steps);
    }
}

// Returns the innermost rule or step that has `field`, or null.
const PropertyTree *stepAround(const DocumentField &field, const PropertyTree &document)
{
    const PropertyTree *step = nullptr;
    const PropertyTree *element = &document;
    for (const size_t index : field.path) {
        const bool isList = element->name == "elements" || element->name == "children";
        element = &element->children[index];
        step = isList ? element : step;
    }
    return step;
}

// Returns `expression` with the field `notation` in place of its own, or an empty string.
QString withOtherField(QString expression, const QString &notation)
{
    static const QRegularExpression indexVariable(uR"(\[[A-Za-z_]\w*\])"_s);
    static const QRegularExpression name(uR"((?<=\[['"])[\w.]+(?=['"]\]))"_s);
    if (const std::optional<mapping::FieldRule> rule = mapping::readFieldRule(expression))
        return withRuleLabel(*rule, notation);
    const std::optional<FieldDrag> field = hl7RuleField(QString(notation).remove(indexVariable));
    if (!field)
        return {};
    // Unlike the old field, the new one may repeat.
    if (expression.endsWith(u".toString()") && !expression.contains(u"tmp")
        && !expression.contains(indexVariable))
        return field->expression();

    // A target, or the item of an Iterator, keeps its form.
    qsizetype from = 0;
    for (const QRegularExpressionMatch &wanted : name.globalMatch(field->path)) {
        if (const QRegularExpressionMatch old = name.match(expression, from); old.hasMatch()) {
            from = old.capturedStart() + wanted.capturedLength();
            expression.replace(old.capturedStart(), old.capturedLength(), wanted.captured());
        }
    }
    return hl7RuleNotation(expression) == notation ? expression : QString();
}

bool applyToSetting(PropertyTree &document, const std::vector<DocumentField> &fields,
                    const FieldEdit &edit)
{
    // A table may have gained a helper step, which moves the others.
    const bool isNotation = edit.field.key.endsWith(notationSuffix);
    auto field = std::ranges::find(fields, edit.field.path, &DocumentField::path);
    const auto isMeant = [&] {
        return field != fields.end()
            && (isNotation ? hl7RuleNotation(field->text) : field->text) == edit.field.text;
    };
    if (!isMeant() || field->location != edit.field.location)
        field = std::ranges::find(fields,
                                  edit.field.key.chopped(isNotation ? notationSuffix.size() : 0),
                                  &DocumentField::key);
    if (!isMeant())
        return false;

    const QString text = isNotation ? withOtherField(field->text, edit.text) : edit.text;
    return !(isNotation && text.isEmpty()) && authoring::setFieldText(document, *field, text).ok();
}

} // namespace

std::vector<DocumentField> searchedFields(const PropertyTree &document)
{
    std::vector<DocumentField> fields;
    std::set<const PropertyTree *> generated;
    visitTablesOf(
        document,
        [&](const PropertyTree &transformer, mapping::Table table, const DocumentField &owner) {
            collectGeneratedSteps(*transformer.child("elements"), table.rows, generated);
            CellWalk(table, owner, [&fields](const DocumentField &cell) {
                if (!cell.text.isEmpty())
                    fields.push_back(cell);
                return cell.text;
            }).run();
        });

    for (DocumentField &field : authoring::documentFields(document)) {
        if (field.kind == DocumentField::Kind::Fixed || field.text.isEmpty()
            || generated.contains(stepAround(field, document)))
            continue;
        field.secret.clear();
        if (!mapping::readFieldRule(field.text)) // Such a rule is found by its label.
            fields.push_back(field);

        field.text = field.kind == DocumentField::Kind::Expression ? hl7RuleNotation(field.text)
                                                                   : QString();
        field.kind = DocumentField::Kind::Text;
        field.key += notationSuffix;
        if (!field.text.isEmpty())
            fields.push_back(std::move(field));
    }
    return fields;
}

QStringList applyFieldEdits(PropertyTree &document, const std::vector<FieldEdit> &edits)
{
    QStringList skipped;
    QMap<QString, const FieldEdit *> ofCells;
    const std::vector<DocumentField> fields = authoring::documentFields(document);
    for (const FieldEdit &edit : edits) {
        if (edit.field.path.empty())
            ofCells.insert(edit.field.key, &edit);
        else if (!applyToSetting(document, fields, edit))
            skipped << edit.field.title;
    }
    if (ofCells.isEmpty())
        return skipped;

    // The rows of a table depend on each other, so it takes all of its edits or none.
    visitTablesOf(document,
                  [&](PropertyTree &transformer, mapping::Table table, const DocumentField &owner) {
                      QStringList titles;
                      const bool isValid = CellWalk(table, owner, [&](const DocumentField &cell) {
                                               const FieldEdit *edit = ofCells.value(cell.key);
                                               if (!edit || edit->field.text != cell.text)
                                                   return cell.text;
                                               titles << ofCells.take(cell.key)->field.title;
                                               return edit->text;
                                           }).run();
                      if (!titles.isEmpty() && (!isValid || !writeTable(transformer, table)))
                          skipped << titles;
                  });
    for (const FieldEdit *edit : std::as_const(ofCells))
        skipped << edit->field.title;
    return skipped;
}

} // namespace millrace::ui
