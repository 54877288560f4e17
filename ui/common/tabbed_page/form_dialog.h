// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/when_ready.h"
#include "engine/model/workspace/original.h"
#include "ui/common/tabbed_page/quantity.h"
#include "ui/common/widgets/tab_order.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>

class QBoxLayout;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QScrollArea;
class QTabWidget;

namespace millrace::ui {

class ErrorLine;
class LinkButton;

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
        QString missing = {}; ///< If the field is empty, what it needs, such as "a name".
    };
    /// An item of a list, and the value that it stands for.
    struct Choice
    {
        QString value;
        QString label;

        bool operator==(const Choice &) const = default;
    };
    /// The values that a field for a number accepts.
    struct Range
    {
        qint64 minimum = 0;
        qint64 maximum = qint64(1) << 50;
        std::optional<qint64> noLimit = {}; ///< The value of an empty field, if it can be empty.
    };
    /// A Page or Settings form is for AdminTab::showForm(), and lists what it still needs. The
    /// buttons of Settings are enabled by the first edit.
    enum class Placement { Window, Page, Settings };

    FormDialog(const QString &title, QWidget *parent, Placement placement = Placement::Window);

    /// Returns whether the user has changed a field.
    bool isEdited() const { return m_isEdited; }
    /// Does what the main button does.
    void submit();
    /// Shows an error that belongs to no field.
    void showError(const QString &text);
    /// Reads the choices, notes and problems again, after a change outside the form.
    void refresh();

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
    /// Puts the following fields into the left half of a new block, under `heading` unless that is
    /// empty. A form with blocks must begin with one. In a narrow form, the halves are stacked.
    void addLeftHalf(const QString &heading = {});
    void addRightHalf(const QString &heading = {});
    /// Puts the following blocks behind a line that unfolds them. It returns that line's button.
    QAbstractButton *addMore(const QString &text);

    QLineEdit *addText(const QString &label, QString &value, const QString &hint = {});
    /// Adds a field for a whole number of `unit`, which can be typed in other units too.
    QLineEdit *addNumber(const QString &label, qint64 &value, Unit unit, const Range &range);
    QLineEdit *addNumber(const QString &label, int &value, int minimum, int maximum);
    QWidget *addCheck(const QString &label, bool &value);
    /// Adds a choice among `names`, to which `value` is added if it is missing.
    QWidget *addChoice(const QString &label, QString &value, const QStringList &names);
    QWidget *addChoice(const QString &label, QString &value, std::vector<Choice> choices);
    /// Adds a choice whose items refresh() reads again. It then also shows a changed `value`.
    QComboBox *addChangingChoice(const QString &label, QString &value,
                                 const std::function<std::vector<Choice>()> &choices);
    /// Adds a choice among `items`, which passes the chosen index to `set`.
    QWidget *addCombo(const QString &label, const QStringList &items, int current,
                      const std::function<void(int)> &set);
    /// Adds a choice whose `labels` are in the order of the enumerators.
    template<typename Enum>
    QWidget *addEnum(const QString &label, Enum &value, const QStringList &labels)
    {
        return addCombo(label, labels, int(value), [&value](int index) { value = Enum(index); });
    }
    /// Adds an editor. `value` changes only if the user edits it.
    QPlainTextEdit *addEditor(const QString &label, QByteArray &value);
    void addRow(const QString &label, QWidget *field);

    /// Adds a link after `field`. With `isOffered`, it is shown only while that returns true.
    LinkButton *addLink(QWidget *field, const QString &text, const std::function<void()> &run,
                        const std::function<bool()> &isOffered = {});
    /// Shows what `text` returns under `field`, after each edit.
    void addNote(QWidget *field, const std::function<QString()> &text);
    /// Keeps the form from being submitted while `field` is empty.
    void require(QLineEdit *field);
    /// Notes an edit that was made to the value instead of a field, and calls refresh().
    void markEdited();
    /// Returns whether submitting would overwrite someone else's change, as the form then says.
    bool wouldOverwrite() const { return m_wouldOverwrite; }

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

Q_SIGNALS:
    /// Emitted when isEdited() becomes true.
    void edited();

protected:
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    enum class Conflict { Changed, NameInUse };
    struct Row
    {
        QGridLayout *form = nullptr;
        int index = 0; ///< In `form`. The next two are for `problem` and a note.
        QBoxLayout *line = nullptr; ///< The field and its links.
        QLabel *label = nullptr;
        ErrorLine *problem = nullptr;
        std::function<bool()> applies = {};
        std::function<QString()> check = {}; ///< Returns the field's own problem, if any.
    };
    struct FieldProblem : Problem
    {
        QWidget *widget = nullptr; ///< Null if no field shows it.
    };

    void makePage();
    QLineEdit *addNumberField(const QString &label, qint64 value, Unit unit, const Range &range,
                              const std::function<void(qint64)> &set);
    static QString numberProblem(const QString &text, Unit unit, const Range &range);
    void watchTyping(QLineEdit *field);
    void noteEdit(const QWidget *beingTyped = nullptr);
    void openWithButtons(const QString &action, const std::function<void()> &request);
    void showConflict(Conflict conflict);
    void review();
    std::vector<FieldProblem> problems() const;
    void showMissing(const std::vector<FieldProblem> &found);
    void goTo(QWidget *field);
    bool applies(QWidget *field) const;
    void showProblem(QWidget *field, const QString &text);
    bool checkBeforeSubmit();

    const Placement m_placement;
    std::vector<std::shared_ptr<void>> m_values;
    QBoxLayout *m_blocks = nullptr; ///< Receives new blocks.
    QList<QBoxLayout *> m_halves; ///< Of each block.
    QAbstractButton *m_moreButton = nullptr;
    QWidget *m_more = nullptr;
    QScrollArea *m_scroll = nullptr;
    QLabel *m_missing = nullptr;
    QPushButton *m_cancel = nullptr;
    QList<QWidget *> m_fields; ///< In the order in which they were added.
    std::vector<std::function<void()>> m_updates; ///< Of links and notes, after each edit.
    std::vector<std::function<void()>> m_rereads; ///< Of changing choices.
    const QWidget *m_beingTyped = nullptr;
    bool m_isEdited = false;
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
    bool m_wouldOverwrite = false;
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
