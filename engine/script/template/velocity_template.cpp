// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/velocity_template.h"

#include "engine/script/template/template_parser.h"
#include "engine/script/template/template_renderer.h"

#include <QSet>

namespace millrace {

namespace {

class ReferenceFinder
{
public:
    QByteArrayList find(const TemplateTree &tree)
    {
        for (const TemplateMacro &macro : tree.macros) {
            for (const TemplateParameter &parameter : macro.parameters)
                m_own << parameter.name;
            walk(*macro.body);
        }
        walk(tree.statements);
        QByteArrayList names;
        for (const QByteArray &name : std::as_const(m_found)) {
            if (!m_own.contains(name))
                names << name;
            m_own << name;
        }
        return names;
    }

private:
    using Kind = TemplateStatement::Kind;

    void walk(const TemplateBlock &block)
    {
        for (const TemplateStatement &statement : block) {
            const TemplateReference &target = statement.target;
            const bool isWritten = target.written.startsWith("${") && !target.isQuiet
                && !target.alternate && statement.backslashes % 2 == 0;
            if (statement.kind == Kind::Reference && isWritten)
                m_found << target.root;
            else if (statement.kind == Kind::Foreach || statement.kind == Kind::Set
                     || statement.kind == Kind::Define)
                m_own << target.root;
            for (const TemplateBranch &branch : statement.branches)
                walk(branch.block);
            if (statement.block)
                walk(*statement.block);
        }
    }

    QSet<QByteArray> m_own{"foreach", "velocityCount", "bodyContent"};
    QByteArrayList m_found;
};

} // namespace

Result<VelocityTemplate> VelocityTemplate::parse(const QByteArray &text)
{
    ASSIGN_OR_RETURN(TemplateTree tree, TemplateParser(text).parse());
    return VelocityTemplate(std::make_shared<const TemplateTree>(std::move(tree)));
}

Result<QByteArray> VelocityTemplate::render(TemplateContext &context,
                                            const TemplateLimits &limits) const
{
    return TemplateRenderer(context, limits).render(*m_tree);
}

QByteArrayList VelocityTemplate::references() const
{
    return ReferenceFinder().find(*m_tree);
}

} // namespace millrace
