// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/when_ready.h"

#include <QDialog>

#include <functional>
#include <memory>

class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace millrace::ui {

class ErrorLine;

/// A dialog whose fields edit a value in place, and which closes once a service has accepted it. It
/// shows the service's error otherwise, and deletes itself when closed. UI thread only.
class FormDialog : public QDialog
{
    Q_OBJECT

public:
    FormDialog(const QString &title, QWidget *parent);

    /// Returns a copy of `value` that lives as long as the dialog, for fields to refer to.
    template<typename T>
    T &keep(T value)
    {
        const auto kept = std::make_shared<T>(std::move(value));
        m_values.push_back(kept);
        return *kept;
    }

    QLineEdit *addText(const QString &label, QString &value, const QString &hint = {});
    /// Adds a field for a whole number. A `minimum` of -1 is shown as "Unlimited".
    void addNumber(const QString &label, qint64 &value, qint64 minimum);
    void addNumber(const QString &label, int &value, int minimum, int maximum);
    void addCheck(const QString &label, bool &value);
    /// Adds a choice among `names`, to which `value` is added if it is missing.
    void addChoice(const QString &label, QString &value, QStringList names);
    /// Adds a choice whose `labels` are in the order of the enumerators.
    template<typename Enum>
    void addEnum(const QString &label, Enum &value, const QStringList &labels)
    {
        addCombo(label, labels, int(value), [&value](int index) { value = Enum(index); });
    }
    /// Adds an editor. `value` changes only if the user edits it.
    QPlainTextEdit *addEditor(const QString &label, QByteArray &value);
    void addRow(const QString &label, QWidget *field);

    /// Opens the dialog. Its button `action` calls `request`, which returns a future Result. If
    /// that succeeds, the dialog closes and passes it to `onDone`.
    template<typename Request, typename OnDone>
    void openFor(const QString &action, Request request, OnDone onDone)
    {
        openWithButtons(action, [this, request, onDone] {
            whenReady(this, request(), [this, onDone](const auto &result) {
                if (!result)
                    return showError(result.error().message);
                accept();
                onDone(result);
            });
        });
    }

private:
    void addSpinBox(const QString &label, qint64 value, qint64 minimum, qint64 maximum,
                    const std::function<void(qint64)> &set);
    void addCombo(const QString &label, const QStringList &items, int current,
                  const std::function<void(int)> &set);
    void openWithButtons(const QString &action, const std::function<void()> &submit);
    void showError(const QString &text);

    std::vector<std::shared_ptr<void>> m_values;
    QFormLayout *m_form;
    ErrorLine *m_error;
    QPushButton *m_submit = nullptr;
};

} // namespace millrace::ui
