// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/when_ready.h"
#include "engine/model/workspace/original.h"
#include "ui/common/widgets/tab_order.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>

class QGridLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QTabWidget;

namespace millrace::ui {

class ErrorLine;

/// A dialog whose fields edit a value in place, and which closes once a service has accepted it. It
/// shows the service's error otherwise, and deletes itself when closed. UI thread only.
class FormDialog : public Dialog
{
    Q_OBJECT

public:
    /// What is wrong with the field that has the object name `field`. If there is no such field or
    /// it is hidden, the text appears above the buttons when the user submits.
    struct Problem
    {
        QString field;
        QString text;
    };
    /// An item of a list, and the value that it stands for.
    struct Choice
    {
        QString value;
        QString label;
    };

    FormDialog(const QString &title, QWidget *parent);

    /// Returns a copy of `value` that lives as long as the dialog, for fields to refer to.
    template<typename T>
    T &keep(T value)
    {
        const auto kept = std::make_shared<T>(std::move(value));
        m_values.push_back(kept);
        return *kept;
    }

    /// Puts the following fields on a new tab. If there are tabs, call this before adding fields.
    void addSection(const QString &title);
    QLineEdit *addText(const QString &label, QString &value, const QString &hint = {});
    /// Adds a field for a whole number. A `minimum` of -1 is shown as "Unlimited".
    QWidget *addNumber(const QString &label, qint64 &value, qint64 minimum);
    QWidget *addNumber(const QString &label, int &value, int minimum, int maximum);
    /// Adds a field for a number of bytes, with a choice of units.
    QWidget *addSize(const QString &label, qint64 &value);
    QWidget *addCheck(const QString &label, bool &value);
    /// Adds a choice among `names`, to which `value` is added if it is missing.
    QWidget *addChoice(const QString &label, QString &value, const QStringList &names);
    QWidget *addChoice(const QString &label, QString &value, std::vector<Choice> choices);
    /// Adds a choice whose `labels` are in the order of the enumerators.
    template<typename Enum>
    QWidget *addEnum(const QString &label, Enum &value, const QStringList &labels)
    {
        return addCombo(label, labels, int(value), [&value](int index) { value = Enum(index); });
    }
    /// Adds an editor. `value` changes only if the user edits it.
    QPlainTextEdit *addEditor(const QString &label, QByteArray &value);
    void addRow(const QString &label, QWidget *field);

    /// Shows the row of `field` only while `applies` returns true.
    void showIf(QWidget *field, const std::function<bool()> &applies);
    /// Sets a function that is called after each edit. Its problems appear under their fields and
    /// prevent submitting. Those of empty fields appear only once the user has tried to submit.
    void setValidator(const std::function<std::vector<Problem>()> &validate);

    /// Keeps the dialog from overwriting what someone else has saved since it opened.
    ///
    /// Returns the version that the request must pass to its save, which lives as long as the
    /// dialog. After a Conflict, the dialog calls `read`, which returns a future Result, and passes
    /// the value to `find`, which returns the stored item if there is one. Submitting again
    /// overwrites that. Without an `original` the item is new, and never replaces another.
    template<typename Item, typename Read, typename Find>
    const Original<Item> &trackOriginal(const std::optional<Item> &original, Read read, Find find)
    {
        Original<Item> *seen = &keep(Original<Item>(original));
        m_onConflict = [this, read, find, seen, isNew = !original] {
            if (isNew)
                return showConflict(Conflict::NameInUse);
            whenReady(this, read(), [this, find, seen](const auto &all) {
                if (!all)
                    return showError(all.error().message);
                *seen = Original<Item>(std::invoke(find, *all));
                showConflict(Conflict::Changed);
            });
        };
        return *seen;
    }

    /// Like trackOriginal(), for a request that takes no Original. Before each request, the dialog
    /// calls `read`, and compares what `versionIn` makes of the value with `seen`.
    template<typename Version, typename Read, typename VersionIn>
    void trackVersion(const Version &seen, Read read, VersionIn versionIn)
    {
        m_checkVersion = [this, read, versionIn, known = &keep(seen)] {
            whenReady(this, read(), [this, versionIn, known](const auto &all) {
                if (!all)
                    return showError(all.error().message);
                if (const Version stored = versionIn(*all); std::exchange(*known, stored) != stored)
                    return showConflict(Conflict::Changed);
                m_request();
            });
        };
    }

    /// Opens the dialog. Its button `action` calls `request`, which returns a future Result. If
    /// that succeeds, the dialog closes and passes it to `onDone`.
    template<typename Request, typename OnDone>
    void openFor(const QString &action, Request request, OnDone onDone)
    {
        openWithButtons(action, [this, request, onDone] {
            whenReady(this, request(), [this, onDone](const auto &result) {
                if (!result && result.error().code == ErrorCode::Conflict && m_onConflict)
                    return m_onConflict();
                if (!result)
                    return showError(result.error().message);
                accept();
                onDone(result);
            });
        });
    }

private:
    enum class Conflict { Changed, NameInUse };
    struct Row
    {
        QGridLayout *form = nullptr;
        int index = 0; ///< In `form`. The next one is for `problem`.
        QLabel *label = nullptr;
        ErrorLine *problem = nullptr;
        std::function<bool()> applies = {};
    };

    QWidget *addSpinBox(const QString &label, qint64 value, qint64 minimum, qint64 maximum,
                        const std::function<void(qint64)> &set);
    QWidget *addCombo(const QString &label, const QStringList &items, int current,
                      const std::function<void(int)> &set);
    void openWithButtons(const QString &action, const std::function<void()> &submit);
    void showConflict(Conflict conflict);
    void showError(const QString &text);
    void review() { reviewExcept(nullptr); }
    void reviewExcept(const QWidget *beingTyped);
    void showProblem(QWidget *field, const QString &text);
    QWidget *shownField(const QString &name) const;
    bool checkBeforeSubmit();

    std::vector<std::shared_ptr<void>> m_values;
    /// Receives new fields. It is not a QFormLayout, which misplaces rows beside hidden ones in Qt
    /// 6.4.
    QGridLayout *m_form;
    QTabWidget *m_sections = nullptr;
    std::map<QWidget *, Row> m_rows; ///< By field.
    std::function<std::vector<Problem>()> m_validate;
    std::function<void()> m_onConflict;
    std::function<void()> m_checkVersion; ///< Calls m_request.
    std::function<void()> m_request;
    bool m_wasSubmitted = false;
    ErrorLine *m_error;
    QPushButton *m_submit = nullptr;
};

/// Returns the item whose member `name` equals `name`, for FormDialog::trackOriginal().
template<typename Item, typename Name>
std::optional<Item> findNamed(const std::vector<Item> &items, const Name &name)
{
    const auto found = std::ranges::find(items, name, &Item::name);
    return found == items.end() ? std::nullopt : std::optional(*found);
}

} // namespace millrace::ui
