// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/settings/setting_variables.h"

#include "engine/base/literals.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace {

namespace {

bool containsVariable(const PropertyTree &element)
{
    return hasVariable(element.text) || std::ranges::any_of(element.children, containsVariable);
}

void resolveElement(PropertyTree &element, const PropertySpec &spec, const TemplateScope &scope,
                    QStringList &problems)
{
    for (PropertyTree &child : element.children)
        resolveElement(child, spec, scope, problems);
    if (!hasVariable(element.text))
        return;

    const TemplateText text(element.text);
    QByteArrayList unset = text.variables();
    const qsizetype setCount = unset.removeIf([&scope](const QByteArray &name) {
        return !scope.maps.shared(QString::fromUtf8(name)).isNull();
    });

    // A password such as "pa$word##1" is not a template, and rendering would shorten it.
    if (setCount == 0 && !unset.isEmpty() && !element.text.contains('{'))
        return;

    const Result<RenderedText> rendered = isSecuritySetting(spec) ? text.traceCredential(scope)
                                                                  : text.trace(scope);
    if (rendered)
        element.text = rendered->text;
    for (const QByteArray &name : std::as_const(unset)) {
        if (element.text.contains(QByteArray("${" + name)))
            problems +=
                u"the variable \"%1\" is not set in the configuration map or a global map"_s.arg(
                    QString::fromUtf8(name));
    }

    if (!rendered)
        problems += rendered.error().message;
    else if (const QByteArrayList missing = rendered->missingValues(); !missing.isEmpty())
        problems += u"%1 has no value"_s.arg(QString::fromUtf8(missing.first()));
}

} // namespace

QByteArrayList startVariableKeys(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    QByteArrayList keys;
    for (const PropertySpec &spec : type.properties) {
        const PropertyTree *element = properties.find(spec.key);
        if (element && resolvesAtStart(spec) && containsVariable(*element)
            && (!isListKind(spec.kind) || isShown(spec, type.properties, properties)))
            keys.append(spec.key);
    }
    return keys;
}

ConnectorType typeForValidation(ConnectorType type, const PropertyTree &properties)
{
    const QByteArrayList keys = startVariableKeys(type, properties);
    type.properties = effectiveSpecs(std::move(type.properties), properties);
    for (PropertySpec &spec : type.properties) {
        if (keys.contains(spec.key))
            spec.use = PropertyUse::Template;
    }
    return type;
}

bool isSecuritySetting(const PropertySpec &spec)
{
    const TemplateTarget target = targetOf(spec);
    return target == TemplateTarget::UserName || target == TemplateTarget::Password
        || spec.group == PropertyGroup::Authentication || spec.group == PropertyGroup::Tls;
}

Result<void> resolveSetting(const PropertySpec &spec, PropertyTree &properties,
                            const ConnectorContext &context, const ScriptMaps &maps)
{
    ConnectorMessage blank;
    blank.channelId = context.channelId();
    blank.channelName = context.channelName();
    QStringList problems;
    if (PropertyTree *element = properties.find(spec.key))
        resolveElement(*element, spec, {&blank, maps}, problems);
    if (problems.isEmpty())
        return {};
    return Error{ErrorCode::Invalid, u"%1: %2."_s.arg(spec.label, problems.first())};
}

} // namespace millrace
