// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/json_schema.h"

#include "engine/base/literals.h"
#include "engine/text/json_tree.h"

#include <QDate>
#include <QRegularExpression>

#include <nlohmann/json.hpp>

// Identifies the adapters by their namespace. They cannot be declared here, because valijson 1.0
// has classes where 1.0.3 has templates.
namespace valijson::adapters {
void isValijsonAdapter(const void *);
} // namespace valijson::adapters

// Otherwise nlohmann/json takes them for containers, and asks for their iterators before valijson
// has defined them.
template<typename T>
    requires requires(const T *adapter) { isValijsonAdapter(adapter); }
struct nlohmann::adl_serializer<T>
{};

#define VALIJSON_USE_EXCEPTIONS 1 // Otherwise a bad schema aborts the process.
#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include <regex>
#include <set>

namespace millrace::publisher {

namespace {

using Json = nlohmann::json;
using JsonAdapter = valijson::adapters::NlohmannJsonAdapter;

// valijson matches with std::regex, which overflows the stack on long text, and applies formats to
// values that are not strings. So these two keywords are renamed and implemented here.
constexpr const char *patternKeyword = "millrace:pattern";
constexpr const char *formatKeyword = "millrace:format";
// Names are still matched by std::regex, for patternProperties.
constexpr qsizetype maxNameBytes = 1000;

// valijson 1.1 changed the type of a value's location, and has no macro for its version. So the
// type is taken from the function that StringRule overrides.
template<typename Rule, typename Target, typename Location, typename Results>
Location locationParameter(bool (Rule::*)(Target, const Location &, Results) const);
using ValueLocation = decltype(locationParameter(&valijson::constraints::PolyConstraint::validate));

class StringRule final : public valijson::constraints::PolyConstraint
{
public:
    using Test = std::function<bool(const QString &)>;

    StringRule(Test test, std::string problem)
        : m_test(std::move(test)), m_problem(std::move(problem))
    {}

    bool validate(const valijson::adapters::Adapter &target, const ValueLocation &location,
                  valijson::ValidationResults *results) const override
    {
        if (!target.isString() || m_test(QString::fromStdString(target.asString())))
            return true;
        if (results)
            results->pushError(location, m_problem);
        return false;
    }

private:
    Constraint *cloneInto(void *memory) const override { return new (memory) StringRule(*this); }
    size_t sizeOf() const override { return sizeof(StringRule); }

    Test m_test;
    std::string m_problem;
};

struct PatternBuilder final : valijson::ConstraintBuilder
{
    valijson::constraints::Constraint *make(const valijson::adapters::Adapter &node) const override
    {
        const QRegularExpression pattern(QString::fromStdString(node.getString()));
        return new StringRule([=](const QString &text) { return pattern.match(text).hasMatch(); },
                              "The text does not match the pattern " + node.getString());
    }
};

// Checks dates and times (RFC 3339). Other formats are annotations, as the standard allows.
struct FormatBuilder final : valijson::ConstraintBuilder
{
    valijson::constraints::Constraint *make(const valijson::adapters::Adapter &node) const override
    {
        const QString date = uR"((?<date>\d{4}-\d\d-\d\d))"_s;
        const QString time = uR"(([01]\d|2[0-3]):[0-5]\d:([0-5]\d|60)(\.\d+)?)"
                             R"(([Zz]|[+-]([01]\d|2[0-3]):[0-5]\d))"_s;
        const QMap<QString, QString> patterns{
            {u"date"_s, date}, {u"time"_s, time}, {u"date-time"_s, date + u"[Tt]"_s + time}};
        const QRegularExpression pattern(QRegularExpression::anchoredPattern(
            patterns.value(QString::fromStdString(node.getString()), u"(?s).*"_s)));
        const auto test = [pattern](const QString &text) {
            const QRegularExpressionMatch match = pattern.match(text);
            const QString day = match.captured(u"date");
            return match.hasMatch()
                && (day.isEmpty() || QDate::fromString(day, Qt::ISODate).isValid());
        };
        return new StringRule(test, "The text is not a valid " + node.getString());
    }
};

// Prepares a schema for valijson, and throws for what that would ignore or recurse on forever.
class SchemaPreparation
{
public:
    explicit SchemaPreparation(Json &root) : m_root(root), m_pending{{&root, "#"}} {}

    void run()
    {
        while (!m_pending.empty()) {
            const auto [schema, path] = m_pending.back();
            m_pending.pop_back();
            visit(*schema, path);
        }
    }

private:
    [[noreturn]] static void refuse(const std::string &path, const std::string &problem)
    {
        throw std::runtime_error(path + ": " + problem);
    }

    // Recurses only into the subschemas that apply to the same value.
    void visit(Json &schema, const std::string &path)
    {
        if (m_open.contains(&schema) || std::ssize(m_open) > JsonNode::maxDepth)
            refuse(path, "the references form a loop");
        if (!schema.is_object() || !m_visited.insert(&schema).second)
            return;
        m_open.insert(&schema);
        replaceStringRules(schema, path);
        for (auto member = schema.begin(); member != schema.end(); ++member)
            visitKeyword(QString::fromStdString(member.key()), *member, path + '/' + member.key());
        m_open.erase(&schema);
    }

    void visitKeyword(const QString &keyword, Json &value, const std::string &path)
    {
        const auto isOneOf = [&](const QString &names) {
            return names.split(u' ').contains(keyword);
        };

        if (isOneOf(u"prefixItems unevaluatedItems unevaluatedProperties dependentRequired "
                    "dependentSchemas minContains maxContains $dynamicRef $recursiveRef"_s))
            refuse(path, "only the keywords of draft 7 are supported");
        if (keyword == u"$ref") {
            const std::string target = value.is_string() ? value.get<std::string>() : "";
            if (target != "#" && !target.starts_with("#/"))
                refuse(path, "a reference must point into this schema, like #/definitions/name");
            const Json::json_pointer pointer(
                QByteArray::fromPercentEncoding(target.c_str() + 1).toStdString());
            if (!m_root.contains(pointer))
                refuse(path, target + " does not exist");
            visit(m_root.at(pointer), target);
        } else if (isOneOf(u"not if then else"_s)) {
            visit(value, path);
        } else if (isOneOf(u"allOf anyOf oneOf dependencies"_s)) {
            for (const auto &each : value.items())
                visit(each.value(), path + '/' + each.key());
        } else if (isOneOf(u"properties patternProperties"_s)
                   || (keyword == u"items" && value.is_array())) {
            for (const auto &each : value.items()) {
                if (keyword == u"patternProperties")
                    (void)std::regex(each.key());
                m_pending.emplace_back(&each.value(), path + '/' + each.key());
            }
        } else if (isOneOf(
                       u"items additionalItems additionalProperties contains propertyNames"_s)) {
            m_pending.emplace_back(&value, path);
        }
    }

    static void replaceStringRules(Json &schema, const std::string &path)
    {
        for (const auto &[from, to] :
             {std::pair("pattern", patternKeyword), std::pair("format", formatKeyword)}) {
            if (!schema.contains(from))
                continue;
            if (!schema[from].is_string())
                refuse(path + '/' + from, "it must be a string");
            schema[to] = schema[from];
            schema.erase(from);
        }
        const QRegularExpression pattern(QString::fromStdString(schema.value(patternKeyword, "")));
        if (!pattern.isValid())
            refuse(path + "/pattern", pattern.errorString().toStdString());
    }

    Json &m_root;
    std::vector<std::pair<Json *, std::string>> m_pending;
    std::set<const Json *> m_visited;
    std::set<const Json *> m_open;
};

bool hasLongName(const JsonNode &node)
{
    return node.name.size() > maxNameBytes + 2 || std::ranges::any_of(node.children, hasLongName);
}

QString pointerSegment(QString name)
{
    return u'/' + name.replace(u'~', u"~0"_s).replace(u'/', u"~1"_s);
}

// Returns the pointer to a member whose name occurs twice in its object. The schema would see only
// the last value, and a recipient may use the first (RFC 8259, section 4).
std::optional<QString> repeatedMember(const JsonNode &node)
{
    const bool isObject = node.kind == JsonNode::Kind::Object;
    std::set<QString> names;
    for (size_t i = 0; i < node.children.size(); ++i) {
        const JsonNode &child = node.children[i];
        const QString name = isObject ? unquoteJson(child.name).value_or(QString()) : QString();
        if (isObject && !names.insert(name).second)
            return pointerSegment(name);
        if (const std::optional<QString> below = repeatedMember(child))
            return QString(pointerSegment(isObject ? name : QString::number(i)) + *below);
    }
    return std::nullopt;
}

Result<void> checkMemberNames(const JsonNode &root)
{
    if (hasLongName(root))
        return Error{ErrorCode::Invalid, u"a name is longer than %1 bytes"_s.arg(maxNameBytes)};
    if (const std::optional<QString> pointer = repeatedMember(root))
        return Error{ErrorCode::Invalid, u"%1: The name occurs more than once."_s.arg(*pointer)};
    return {};
}

template<typename ValidationError>
QString jsonPointerOf(const ValidationError &error)
{
    QString pointer;
    if constexpr (requires { error.jsonPointer; }) { // Since valijson 1.1.
        pointer = QString::fromStdString(error.jsonPointer);
    } else {
        for (size_t i = 1; i < error.context.size(); ++i) // Each is "[name]", after "<root>".
            pointer += pointerSegment(QString::fromStdString(error.context[i]).mid(1).chopped(1));
    }
    return pointer.isEmpty() ? u"/"_s : pointer;
}

} // namespace

struct JsonSchema::Data
{
    valijson::Schema schema;
};

Result<JsonSchema> JsonSchema::compile(const QByteArray &json)
{
    if (const Result<JsonNode> tree = parseJson(json); !tree) // It also limits the depth.
        return tree.error();
    auto data = std::make_shared<Data>();
    try {
        Json source = Json::parse(json.begin(), json.end());
        SchemaPreparation(source).run();
        valijson::SchemaParser parser(valijson::SchemaParser::kDraft7);
        parser.addConstraintBuilder(patternKeyword, new PatternBuilder);
        parser.addConstraintBuilder(formatKeyword, new FormatBuilder);
        parser.populateSchema(JsonAdapter(source), data->schema);
    } catch (const std::runtime_error &error) {
        return Error{ErrorCode::Invalid, QString::fromUtf8(error.what())};
    } catch (const Json::exception &error) {
        return Error{ErrorCode::Invalid, QString::fromUtf8(error.what())};
    }
    JsonSchema compiled;
    compiled.d = std::move(data);
    return compiled;
}

Result<void> JsonSchema::validate(const QByteArray &document) const
{
    if (const Result<JsonNode> tree = parseJson(document); !tree)
        return tree.error();
    else
        RETURN_IF_ERROR(d ? checkMemberNames(*tree) : Result<void>());
    if (!d)
        return {};

    valijson::ValidationResults results;
    try {
        const Json value = Json::parse(document.begin(), document.end());
        if (valijson::Validator().validate(d->schema, JsonAdapter(value), &results))
            return {};
    } catch (const std::runtime_error &error) {
        return Error{ErrorCode::Invalid, QString::fromUtf8(error.what())};
    } catch (const Json::exception &error) {
        return Error{ErrorCode::Invalid, QString::fromUtf8(error.what())};
    }

    valijson::ValidationResults::Error first;
    first.description = "The schema does not allow this value.";
    results.popError(first);
    return Error{ErrorCode::Invalid,
                 u"%1: %2"_s.arg(jsonPointerOf(first), QString::fromStdString(first.description))};
}

} // namespace millrace::publisher
