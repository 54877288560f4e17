// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Recognizes the narrative of CDA and FHIR, in which white space between elements separates words.
/// The functions take local names and are thread-safe.

#include <algorithm>
#include <string_view>

namespace millrace {

/// Returns whether an element of this name holds narrative, at any depth.
inline bool isNarrativeBlock(std::string_view name)
{
    return name == "text";
}

/// Returns whether an element of this name continues the line of text in a narrative.
inline bool isInlineNarrative(std::string_view name)
{
    static constexpr std::string_view names[] = {
        "content", "footnote", "footnoteRef", "linkHtml", "renderMultiMedia",
        "sub",     "sup", // CDA
        "a",       "abbr",     "acronym",     "b",        "big",
        "cite",    "code",     "dfn",         "em",       "i",
        "img",     "kbd",      "q",           "samp",     "small",
        "span",    "strong",   "tt",          "u",        "var"};
    return std::ranges::find(names, name) != std::end(names);
}

} // namespace millrace
