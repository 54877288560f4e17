// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace::e4x {

/// Selects how white space is parsed and written. Channels use OIE's rules. Those of ECMA-357,
/// which trim text and indent children, are for conformance suites.
enum class XmlLayoutRules { Oie, Standard };

/// The settings that scripts access as XML.ignoreWhitespace and so on, with their values at the
/// start of a run. A plain value.
struct XmlSettings
{
    XmlLayoutRules rules = XmlLayoutRules::Oie;
    bool ignoreComments = true; ///< Has no effect under OIE's rules, which keep comments.
    bool ignoreInstructions = true;
    bool ignoreWhitespace = true;
    bool prettyPrinting = false; ///< Under OIE's rules, only puts line feeds between list items.
    int prettyIndent = 2;
};

} // namespace millrace::e4x
