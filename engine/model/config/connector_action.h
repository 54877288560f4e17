// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Commands that help to configure a connector, such as Test Connection. All types are plain
/// values.
///
/// An action keeps no state. If it needs a decision, it returns a question, and the client runs it
/// again with the answer appended to the earlier ones.

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace millrace {

/// Describes an action. Forms show it as a button.
struct ConnectorActionInfo
{
    QByteArray id; ///< Its name on the command line, such as "test-connection".
    QString label; ///< Marked with SpecText::tr(), like `help`.
    QString help;
    QByteArray afterKey; ///< The button follows this setting, and is hidden with it.
    /// If set, the action also requires this setting to have one of `shownWhenValues`.
    QByteArray shownWhenKey = {};
    std::vector<QByteArray> shownWhenValues = {};
};

/// A possible answer, or a heading for the answers in `children`.
struct ActionOption
{
    QString value; ///< Unique within the question. Users type it on the command line.
    QString label = {}; ///< If empty, `value` is shown. Translated, except in a tree.
    std::vector<ActionOption> children = {};
};

/// A decision that an action needs. Declining it ends the action.
struct ActionQuestion
{
    enum class Kind {
        Confirm, ///< There is one option, whose label names the button.
        PickOne,
        PickMany, ///< At least one. Picking a heading picks all of its children.
    };
    Kind kind = Kind::PickOne;
    QString text; ///< Translated if it is marked with SpecText::tr().
    std::vector<ActionOption> options = {};
    QString detail = {}; ///< Shown below `text` as it is, such as a fingerprint.
};

/// For each question so far, the values of the chosen options. Headings are not included.
using ActionAnswers = std::vector<QStringList>;

/// Asks for one run of an action.
struct ActionCall
{
    MetaDataId connector = 0;
    QByteArray action = {}; ///< A ConnectorActionInfo::id.
    ActionAnswers answers = {};
};

/// A new value for a setting.
struct SettingChange
{
    QByteArray key;
    QByteArray text = {};
    std::vector<PropertyTree> children = {}; ///< For a list.
};

/// What an action returns unless it fails.
struct ActionOutcome
{
    QString message = {}; ///< Such as "Connected to lab.test:6660."
    std::vector<SettingChange> changes = {}; ///< For the client to apply.
    std::optional<ActionQuestion> question = {}; ///< If set, the other members are unused.
    QByteArrayList samples = {}; ///< Messages that the source would receive, for the preview.
};

} // namespace millrace
