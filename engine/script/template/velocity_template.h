// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/script/template/template_value.h"

#include <QByteArrayList>

#include <memory>
#include <optional>

namespace millrace {

struct TemplateTree;

/// Supplies the variables that a template does not set itself. Called on the rendering thread.
class TemplateContext
{
public:
    virtual ~TemplateContext() = default;
    /// Returns the value of `name`, or nullopt if it is undefined. Values are cached for the
    /// rendering.
    virtual std::optional<TemplateValue> find(const QByteArray &name) = 0;
    /// Reports that the `text` at byte `offset` of the output came from a reference to `name`, or
    /// from #evaluate if `name` is empty. All other output is the template's own text.
    virtual void substituted(const QByteArray & /*name*/, qsizetype /*offset*/,
                             QByteArrayView /*text*/)
    {}
    /// Reports that a reference has no value and is used as text, as it was `written`.
    virtual void leftAsText(const QByteArray & /*written*/) {}
    /// Returns whether the reference `written` is empty. It is asked if a variable or an entry of a
    /// map exists and is null. Otherwise that stays as text too, as in Velocity.
    virtual bool emptiesNull(const QByteArray & /*written*/) { return false; }
};

/// The budget of one rendering, which protects against endless loops and unbounded output.
struct TemplateLimits
{
    qint64 steps = 10'000'000; ///< Nodes visited plus work in methods; about one second.
    qint64 bytes = 512 << 20; ///< Text produced, including intermediate results.
};

/// A parsed Velocity 2.3 template; docs/reference/templates.md describes the supported language.
/// Text is UTF-8. Immutable, so several threads may render it at once.
class VelocityTemplate
{
public:
    /// Parses `text`. Fails with ErrorCode::Invalid, giving the line of the syntax error.
    static Result<VelocityTemplate> parse(const QByteArray &text);

    /// Returns the output. Undefined references appear literally. Fails with ErrorCode::Script if
    /// a method fails as it would in Java. Fails with Invalid if a method is not supported, macros
    /// nest too deeply, the template includes a file, or a limit is exceeded.
    Result<QByteArray> render(TemplateContext &context, const TemplateLimits &limits = {}) const;

    /// Returns the distinct variables that the template outputs without setting them, in order of
    /// appearance. Optional uses (`$!{name}`, `${name|'else'}` and conditions) are not counted.
    QByteArrayList references() const;

private:
    explicit VelocityTemplate(std::shared_ptr<const TemplateTree> tree) : m_tree(std::move(tree)) {}

    std::shared_ptr<const TemplateTree> m_tree;
};

} // namespace millrace
