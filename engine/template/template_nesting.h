// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/template/template_parser.h"

namespace millrace {

// Tracks the nesting depth of blocks, expressions and strings for the duration of a scope.
class TemplateParser::Nesting
{
public:
    explicit Nesting(TemplateParser &parser) : m_parser(parser)
    {
        m_isAllowed = ++parser.m_depth <= maxDepth || parser.fail(u"it is nested too deep"_s);
    }
    ~Nesting() { --m_parser.m_depth; }
    Nesting(const Nesting &) = delete;
    Nesting &operator=(const Nesting &) = delete;
    explicit operator bool() const { return m_isAllowed; }

private:
    static constexpr int maxDepth = 200; ///< Keeps recursion within a thread's stack.

    TemplateParser &m_parser;
    bool m_isAllowed;
};

} // namespace millrace
