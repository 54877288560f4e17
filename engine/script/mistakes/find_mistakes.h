// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds code that cannot do what it says, whatever the message. The functions are reentrant, run
/// nothing, and find nothing in a script that has a syntax error.

#include "engine/model/config/code_template.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/errors/channel_problem.h"

#include <QSet>

namespace millrace::mistakes {

/// What a script does that can change the meaning of others.
struct Effects
{
    QSet<QByteArray> variables; ///< Those that it declares or assigns, except local ones.
    QSet<QByteArray> members; ///< The names that it assigns in any object, such as "PID.8".
    bool usesPrototypes = false; ///< If so, strings and arrays may have any method.
    bool hasComputedFields = false; ///< Whether it assigns an HL7 field of unknown name.

    void add(const Effects &other);
};

/// What `msg` or `tmp` holds when a filter or transformer starts.
enum class MessageForm { Unknown, Missing, Text, Json, Xml, Hl7, StrictHl7 };

/// What becomes of a script's result. The last two are for the fields of a step or rule.
enum class Role { Other, Step, Rule, Expression, MappedValue };

/// Where a script runs.
struct Surroundings
{
    CodeContext context = CodeContext::None; ///< None for a code template.
    Role role = Role::Other;
    MessageForm msg = MessageForm::Unknown;
    MessageForm tmp = MessageForm::Unknown;
    Effects earlier = {}; ///< Of the code templates, and of the rules and steps before it.
    bool isLastStep = false;
};

/// A mistake and its place.
struct Mistake
{
    int line = 0; ///< Starts at 1.
    Diagnostic diagnostic;
    CodeExcerpt excerpt = {};
};

/// The result of findMistakes().
struct Findings
{
    std::vector<Mistake> mistakes; ///< By line, with each code at most once in a line.
    Effects effects;
};

/// Checks a UTF-8 function body. Reports at most 100 mistakes.
Findings findMistakes(const QByteArray &source, const Surroundings &surroundings);

} // namespace millrace::mistakes
