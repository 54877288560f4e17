// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/rendered_text.h"
#include "engine/model/message/message.h"
#include "engine/script/script_context.h"
#include "engine/script/template/velocity_template.h"

#include <QByteArray>

#include <optional>

namespace millrace {

/// The data that template references resolve against.
struct TemplateScope
{
    const ConnectorMessage *message = nullptr; ///< Its maps and contents.
    ScriptMaps maps; ///< The global channel, global and configuration maps.
    const ValueMap *variables = nullptr; ///< Searched before all maps.
    std::optional<Timestamp> time = {}; ///< Replaces the clock in `${SYSTIME}` and `${DATE}`.
};

/// Returns whether a reference to null, given as it is written, is empty. If not, or if there is no
/// rule, it is unresolved like one that is not set.
using NullRule = std::function<bool(const QByteArray &)>;

/// A compiled connector property with `${references}` and Velocity directives. See
/// docs/reference/templates.md.
///
/// Names resolve in the response, connector, channel, source, global channel, global and
/// configuration maps, in that order, and to built-ins such as `message`, `date` and `UUID`. A text
/// that cannot be parsed fails with Script if it has references, and is used unchanged otherwise.
///
/// Immutable, so it can be used from any thread.
class TemplateText
{
public:
    TemplateText() = default;
    explicit TemplateText(const QByteArray &text);
    /// Returns a template that renders as `text` itself if that cannot be parsed.
    static TemplateText literalIfInvalid(const QByteArray &text);

    /// Returns whether the text is a template: it contains '$' and could be parsed.
    bool hasReferences() const { return m_template.has_value(); }
    /// Returns the text as it was written.
    const QByteArray &source() const { return m_text; }
    /// Returns the parse error, or an empty string.
    const QString &problem() const { return m_problem; }
    /// Returns the rendered UTF-8 text. Fails like VelocityTemplate::render().
    Result<QByteArray> render(const TemplateScope &scope) const;
    /// Like render(), but also tells which parts are message data and which had no value.
    Result<RenderedText> trace(const TemplateScope &scope, const NullRule &emptiesNull = {}) const;
    /// Like trace(), for a credential or security setting. Also fails, with Invalid, if a `${…}`
    /// stays unresolved. That error does not quote the text.
    Result<RenderedText> traceCredential(const TemplateScope &scope) const;
    /// Applies the rules of traceCredential() to a result of trace().
    Result<RenderedText> asCredential(Result<RenderedText> rendered) const;
    /// Returns the referenced names that are not built in and so must come from a map.
    QByteArrayList variables() const;

private:
    QByteArray m_text;
    std::optional<VelocityTemplate> m_template;
    QString m_problem;
};

/// Returns whether the variable `name` comes from a global map, or would if a script set it there.
bool needsGlobalMap(const QString &name, const TemplateScope &scope);

/// Finds ${date.get('HHmmssSSS')}, ${date.get('HH-mm-ss.S')} and ${date.systemTime}.
bool hasMillisecondPattern(const QByteArray &text);

/// Parses and renders `text` for a script. A failure that Java would not have had also ends the
/// current Budget, so that the script cannot catch it.
Result<RenderedText> traceForScript(const QByteArray &text, const TemplateScope &scope);
/// Like traceForScript(). This is the ScriptReplacer of scripts that have no channel.
Result<QByteArray> replaceValues(const QByteArray &text, const ConnectorMessage *message,
                                 const ScriptMaps &maps, const ValueMap &variables);

} // namespace millrace
