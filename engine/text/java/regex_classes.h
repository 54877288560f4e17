// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The named character classes of java.util.regex, and its rules for ignoring case. Thread-safe.

#include <QString>

#include <unicode/uniset.h>

#include <optional>

namespace millrace::regex {

/// Which letters match in either case: none, those of ASCII with `(?i)`, or all with `(?iu)`.
enum class CaseFolding { None, Ascii, Unicode };
/// What classes such as \w and \p{Alpha} contain. `(?U)` selects Unicode.
enum class Repertoire { Ascii, Unicode };

/// A set of code points.
struct CharacterClass
{
    icu::UnicodeSet members;
    /// Whether Java expects characters outside the Basic Multilingual Plane in it. A search for a
    /// pattern with such a class does not start between the halves of a surrogate pair.
    bool isWide = false;

    void add(const CharacterClass &other);
    void retain(const CharacterClass &other);
    void complement();
};

/// Returns the class for the letter of \d, \h, \s, \v or \w, or of their capital forms.
std::optional<CharacterClass> escapedClass(char32_t letter, Repertoire repertoire);
/// Returns the class for the name in \p{name}.
std::optional<CharacterClass> propertyClass(const QString &name, Repertoire repertoire,
                                            CaseFolding folding);
/// Returns the class of everything that matches one character.
CharacterClass singleClass(char32_t character, CaseFolding folding);
/// Returns the class of everything that matches the range from `first` to `last`.
CharacterClass rangeClass(char32_t first, char32_t last, CaseFolding folding);
/// Returns the same value for characters that are equal under `folding`.
char32_t folded(char32_t character, CaseFolding folding);

} // namespace millrace::regex
