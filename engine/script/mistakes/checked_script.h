// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The parts of findMistakes().

#include "engine/script/mistakes/find_mistakes.h"
#include "engine/script/mistakes/variables.h"

namespace millrace::mistakes {

/// The types that the checks tell apart.
enum class Type {
    Unknown,
    Text, ///< A primitive string.
    JavaText,
    RawMessage, ///< A String object.
    MapValue, ///< If it is text, it is a Java string.
    Number,
    Array,
    Json, ///< A part of a JSON message.
    Xml,
    XmlName,
    AnyMessage, ///< The `msg` or `tmp` of a code template.
};

/// The depths of the elements of an HL7 message.
enum Level { NoLevel = -1, MessageLevel, SegmentLevel, FieldLevel, ComponentLevel };

/// What is known about the value of an expression. The text of XML keeps its level and name.
struct Value
{
    Type type = Type::Unknown;
    MessageForm form = MessageForm::Unknown; ///< Of the message that it is a part of.
    int level = NoLevel;
    QByteArrayView name = {}; ///< Such as "PID.3". May be empty.
    bool mayBeUndefined = false;

    bool isText() const
    {
        return type == Type::Text || type == Type::JavaText || type == Type::RawMessage;
    }
    bool isHl7() const { return type == Type::Xml && level != NoLevel; }
};

/// A script, what is known about its values, and the mistakes found so far. Not thread-safe.
class CheckedScript
{
public:
    /// `surroundings` must outlive this object.
    CheckedScript(const QByteArray &source, const Surroundings &surroundings);

    Value valueOf(const Node &node) const
    {
        return node.is(Kind::None) ? Value() : m_values[node.index];
    }
    Type typeOf(const Node &node) const { return valueOf(node).type; }
    /// Returns the expression that was assigned if `node` is such a variable, or else `node`.
    const Node &resolved(const Node &node) const;
    /// Returns whether `node` is one of these space-separated names, as the engine defines it.
    bool isGlobal(const Node &node, QByteArrayView names) const;
    /// Returns whether `node` is a map such as channelMap.
    bool isMap(const Node &node) const;
    /// Returns whether `node` is a function such as $c, but not $.
    bool isMapFunction(const Node &node) const;
    /// Returns whether `node` is put into a map or into XML, or is the value of a mapping.
    bool isStored(const Node &node) const;
    /// Returns whether this script or an earlier one may assign a member of that name.
    bool assignsMember(QByteArrayView name) const;
    /// Returns whether the script uses a member with one of the space-separated `names`.
    bool usesMember(QByteArrayView names) const;
    /// Returns whether the script applies `typeof` or `instanceof` to the variable.
    bool testsFor(QByteArrayView name) const { return m_testedNames.contains(name); }

    /// Adds a mistake at the line where `node` begins.
    void report(const Node &node, DiagnosticCode code, const QList<QByteArrayView> &arguments = {});
    const Findings &findings() const { return m_findings; }

    const e4x::SyntaxTree tree;
    const Variables variables{tree};
    const Surroundings &around;

private:
    Value infer(const Node &node) const;
    Value inferName(const Node &name) const;
    Value inferMember(const Node &member) const;
    Value inferCall(const Node &call) const;

    std::vector<Value> m_values;
    QSet<QByteArrayView> m_usedMembers;
    QSet<QByteArrayView> m_testedNames;
    Findings m_findings;
    int m_reports = 0;
};

/// Returns whether `name` is that of a common HL7 segment.
bool isSegmentName(QByteArrayView name);
/// Returns whether `node` is the function of a call.
bool isCalled(const Node &node);
/// Returns whether `node` is a comparison with ==, !=, === or !==.
bool isEquality(const Node &node);
/// Returns whether two variables, literals or paths are the same, apart from their spelling.
bool isSameExpression(const Node &a, const Node &b);

/// Returns the place of a mistake at `node` and its correction, or nothing if `node` has several
/// lines. `arguments` are those of CheckedScript::report().
CodeExcerpt excerptOf(QByteArrayView source, const Node &node, const Diagnostic &mistake,
                      const QList<QByteArrayView> &arguments);

/// Each of these is called for every node.
void checkMessageUse(CheckedScript &script, const Node &node);
void checkConditions(CheckedScript &script, const Node &node);
void checkCalls(CheckedScript &script, const Node &node);
void checkLiterals(CheckedScript &script, const Node &node);
void checkStatements(CheckedScript &script, const Node &node);

} // namespace millrace::mistakes
