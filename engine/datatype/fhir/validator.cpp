// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/fhir/validator.h"

#include "engine/base/literals.h"
#include "engine/datatype/fhir/definitions.h"
#include "engine/datatype/fhir/invariants.h"
#include "engine/datatype/fhir/json_members.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/json_tree.h"

#include <QDate>
#include <QHash>
#include <QSet>

#include <algorithm>

namespace millrace::fhir {

namespace {

using Kind = JsonNode::Kind;

bool isJsonNull(const JsonNode &node)
{
    return node.scalar == "null";
}

QString quotedStart(const QString &text)
{
    constexpr qsizetype maxLength = 60;
    return u"\"%1%2\""_s.arg(text.left(maxLength), text.size() > maxLength ? u"…"_s : QString());
}

QString listOfCodes(const std::vector<Coding> &codings)
{
    constexpr size_t maxListed = 12;
    if (codings.size() > maxListed)
        return u"one of the %1 allowed codes"_s.arg(codings.size());
    QStringList codes;
    for (const Coding &coding : codings)
        codes << coding.code;
    const QString last = codes.takeLast();
    return codes.isEmpty() ? last : codes.join(u", "_s) + u" or "_s + last;
}

bool isIntegerType(const QString &type)
{
    return type == u"integer" || type == u"positiveInt" || type == u"unsignedInt";
}

// These can be megabytes long, which is too much for their regular expression.
bool isBase64(QString text)
{
    text.removeIf([](QChar c) { return c.isSpace(); });
    return text.size() % 4 == 0
        && QByteArray::fromBase64Encoding(text.toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
}

bool hasFormat(const QString &text, const Type &type)
{
    if (type.name == u"string" || type.name == u"markdown" || type.name == u"xhtml")
        return true;
    if (type.name == u"base64Binary")
        return isBase64(text);
    if (!type.format.match(text).hasMatch())
        return false;
    // The standard's own examples have a version after an OID, and a UUID in upper case.
    for (const QString &scheme : {u"oid"_s, u"uuid"_s}) {
        if (type.name == u"uri" && text.startsWith(u"urn:%1:"_s.arg(scheme)))
            return findType(scheme)->format.match(text.section(u'|', 0, 0).toLower()).hasMatch();
    }
    if (isIntegerType(type.name)) {
        bool fits = false;
        text.toInt(&fits);
        return fits;
    }
    const bool hasDay = text.size() >= 10
        && (type.name.startsWith(u"date") || type.name == u"instant");
    return !hasDay || QDate::fromString(text.left(10), Qt::ISODate).isValid();
}

QString formatHint(const QString &type)
{
    static const QHash<QString, QString> hints{
        {u"date"_s, u", such as 1980-02-29"_s},
        {u"dateTime"_s, u", such as 1980-02-29 or, with a time zone, 1980-02-29T08:30:00+01:00"_s},
        {u"instant"_s, u", such as 1980-02-29T08:30:00+01:00"_s},
        {u"time"_s, u", such as 08:30:00"_s},
        {u"id"_s, u": up to 64 letters, digits, hyphens and periods"_s}};
    return hints.value(type);
}

class Validator
{
public:
    std::vector<Problem> takeProblems() { return std::move(m_problems); }

    void checkResource(const JsonNode &node, const QString &path)
    {
        if (node.kind != Kind::Object)
            return report(path, u"a resource must be a JSON object"_s);
        const QString name = stringMember(node, u"resourceType"_s);
        if (name.isEmpty())
            return report(path, u"resourceType is missing"_s);
        const Type *type = findResource(name);
        if (!type)
            return report(path, u"%1 is not a resource of FHIR R4"_s.arg(quotedStart(name)));

        const qsizetype outer = m_localReferences.size();
        if (const JsonNode *contained = memberOf(node, u"contained"_s)) {
            for (const JsonNode &resource : contained->children)
                m_localReferences << u'#' + stringMember(resource, u"id"_s);
        }
        checkMembers(node, *type, path.isEmpty() ? name : path);
        m_localReferences.resize(outer);
    }

private:
    void report(const QString &path, const QString &text)
    {
        if (m_problems.size() < maxProblems)
            m_problems.push_back({path, text});
    }

    void checkMembers(const JsonNode &object, const Type &type, const QString &path)
    {
        QSet<QString> names;
        QHash<QString, QString> present; // From an element or its choice to the name that is used.
        for (const JsonNode &member : object.children) {
            const QString name = unquoteJson(member.name).value_or(QString());
            const QString where = path + u'.' + name;
            if (names.contains(name))
                report(where, u"occurs twice"_s);
            names.insert(name);
            if (name == u"resourceType" && type.kind == Type::Kind::Resource)
                continue;
            // "_birthDate" holds the ID and the extensions of the primitive "birthDate".
            const bool isExtra = name.startsWith(u'_');
            const Element *element = type.element(QStringView(name).mid(isExtra ? 1 : 0));
            if (!element || (isExtra && findType(element->type)->kind != Type::Kind::Primitive)) {
                report(where, whyUnknown(name, type));
                continue;
            }
            QString &used = present[element->choice.isEmpty() ? element->name : element->choice];
            if (!used.isEmpty() && used != element->name)
                report(where, u"cannot be used together with %1"_s.arg(used));
            used = element->name;
            if (isExtra)
                checkElement(member, {name, u"Element"_s, {}, false, element->repeats, {}},
                             memberOf(object, element->name), where);
            else
                checkElement(member, *element, memberOf(object, u'_' + name), where);
        }

        for (const Element &element : type.elements) {
            const QString &name = element.choice.isEmpty() ? element.name : element.choice;
            if (element.isRequired && !present.contains(name)) {
                report(path + u'.' + name, u"is required"_s);
                present.insert(name, {});
            }
        }
        for (const Problem &problem : brokenInvariants(object, type.name))
            report(path + problem.path, problem.text);

        const QString target = type.name == u"Reference" ? stringMember(object, u"reference"_s)
                                                         : QString();
        if (target.startsWith(u'#') && !m_localReferences.contains(target))
            report(path + u".reference"_s, u"names no contained resource"_s);
    }

    static QString whyUnknown(const QString &name, const Type &type)
    {
        QStringList choices;
        for (const Element &element : type.elements) {
            if (element.name.compare(name, Qt::CaseInsensitive) == 0)
                return u"must be spelled %1"_s.arg(element.name);
            if (!element.choice.isEmpty() && name.startsWith(element.choice.chopped(3)))
                choices << element.name;
        }
        constexpr qsizetype maxListed = 12;
        if (choices.isEmpty() || choices.size() > maxListed)
            return u"is not an element of %1"_s.arg(type.name);
        return u"must be one of %1"_s.arg(choices.join(u", "_s));
    }

    // `partner` is "_given" for "given", and the reverse. Their items belong together by position,
    // and null stands for an item that only the other one has.
    void checkElement(const JsonNode &node, const Element &element, const JsonNode *partner,
                      const QString &path)
    {
        if (element.repeats != (node.kind == Kind::Array))
            return report(path,
                          element.repeats ? u"must be an array"_s : u"must not be an array"_s);
        if (!element.repeats)
            return checkValue(node, element, path);
        if (node.children.empty())
            return report(path, u"is empty; leave it out"_s);
        for (size_t at = 0; at < node.children.size(); ++at) {
            const bool partnerHasIt = partner && at < partner->children.size()
                && !isJsonNull(partner->children[at]);
            if (!isJsonNull(node.children[at]) || !partnerHasIt)
                checkValue(node.children[at], element, u"%1[%2]"_s.arg(path, QString::number(at)));
        }
    }

    void checkValue(const JsonNode &node, const Element &element, const QString &path)
    {
        const Type &type = *findType(element.type);
        if (isJsonNull(node))
            return report(path, u"is null; leave it out"_s);
        if (type.kind == Type::Kind::Primitive)
            return checkPrimitive(node, element, type, path);
        if (type.name == u"Resource")
            return checkResource(node, path);
        if (node.kind != Kind::Object)
            return report(path, u"must be an object (%1)"_s.arg(type.name));
        if (node.children.empty())
            return report(path, u"is empty; leave it out"_s);
        checkMembers(node, type, path);
        if (!element.codes.empty())
            checkConcept(node, element.codes, path);
    }

    void checkPrimitive(const JsonNode &node, const Element &element, const Type &type,
                        const QString &path)
    {
        const std::optional<QString> string = unquoteJson(node.scalar);
        const bool isBoolean = node.scalar == "true" || node.scalar == "false";
        if (type.name == u"boolean") {
            if (!isBoolean)
                report(path, u"must be true or false, without quotes"_s);
            return;
        }

        if (type.name == u"decimal" || isIntegerType(type.name)) {
            if (node.kind != Kind::Scalar || string || isBoolean)
                return report(path, u"must be a number, without quotes"_s);
        } else if (!string) {
            return report(path, u"must be a string"_s);
        }

        const QString text = string.value_or(QString::fromLatin1(node.scalar));
        if (text.isEmpty())
            report(path, u"is empty; leave it out"_s);
        else if (!element.codes.empty() && !std::ranges::count(element.codes, text, &Coding::code))
            report(path, u"%1 is not %2"_s.arg(quotedStart(text), listOfCodes(element.codes)));
        else if (!hasFormat(text, type))
            report(path,
                   u"%1 is not a valid %2%3"_s.arg(quotedStart(text), type.name,
                                                   formatHint(type.name)));
    }

    // A CodeableConcept may have other codes besides the required one.
    void checkConcept(const JsonNode &node, const std::vector<Coding> &allowed, const QString &path)
    {
        const JsonNode *codings = memberOf(node, u"coding"_s);
        const auto isAllowed = [&allowed](const JsonNode &coding) {
            const Coding given{stringMember(coding, u"system"_s), stringMember(coding, u"code"_s)};
            return std::ranges::count(allowed, given) > 0;
        };
        if (!codings || std::ranges::none_of(codings->children, isAllowed))
            report(path,
                   u"needs a coding with the system %1 and %2"_s.arg(allowed.front().system,
                                                                     listOfCodes(allowed)));
    }

    std::vector<Problem> m_problems;
    QStringList m_localReferences{u"#"_s}; // That one is the container itself.
};

} // namespace

QString Problem::sentence() const
{
    return path.isEmpty() ? text : path + u": "_s + text;
}

std::vector<Problem> validate(QByteArrayView json)
{
    json = json.sliced(byteOrderMarkSize(json));
    if (json.trimmed().startsWith('<'))
        return {{{}, u"the content is XML, and only FHIR in JSON can be checked"_s}};
    const Result<JsonNode> root = parseJson(json);
    if (!root)
        return {{{}, root.error().message}};
    Validator validator;
    validator.checkResource(*root, {});
    return validator.takeProblems();
}

QString resourceTypeOf(QByteArrayView json)
{
    const Result<JsonNode> root = parseJson(json.sliced(byteOrderMarkSize(json)));
    const QString name = root ? stringMember(*root, u"resourceType"_s) : QString();
    return !name.isEmpty() && findResource(name) ? name : QString();
}

} // namespace millrace::fhir
