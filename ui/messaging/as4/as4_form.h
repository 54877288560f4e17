// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/messaging/as4/as4_dialogs.h"

#include <QLineEdit>
#include <QRegularExpression>

namespace millrace::ui {

/// What the editors of As4Dialogs have in common. Each lives as long as its dialog. UI thread only.
class As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4Form)

protected:
    using Problems = std::vector<FormDialog::Problem>;
    using Condition = std::function<bool()>;

    As4Form(const As4Context &context, FormDialog *dialog) : m_context(context), m_dialog(dialog) {}

    /// Adds the error of as4::validate(), if any, for the setting that it names.
    static void addProblem(Problems &problems, const Result<void> &valid)
    {
        if (valid)
            return;
        static const QRegularExpression form(uR"(^(?:\w+ ".*?", |settings\.)([\w.]+): (.*)$)"_s);
        const QRegularExpressionMatch match = form.match(valid.error().message);
        problems.push_back({match.captured(1),
                            match.hasMatch() ? match.captured(2) + u'.' : valid.error().message});
    }
    /// Names `field` after its `path` in the JSON, and shows it while `applies`. Returns it.
    QWidget *place(const QByteArray &path, QWidget *field, const Condition &applies = {}) const
    {
        field->setObjectName(QString::fromLatin1(path));
        if (applies)
            m_dialog->showIf(field, applies);
        return field;
    }
    /// Adds the field for the name of a new item.
    void addName(QString &name, As4Dialogs::Saving saving)
    {
        m_isNew = saving == As4Dialogs::Saving::AsNew;
        if (m_isNew)
            place("name", m_dialog->addText(tr("Name"), name));
    }
    /// The service saves by name, so a new item would replace the one that has its name.
    template<typename Item>
    Problems checkName(const std::vector<Item> &existing, const QString &name) const
    {
        if (name.isEmpty())
            return {{u"name"_s, tr("A value is required."), tr("a name")}};
        if (m_isNew && std::ranges::count(existing, name, &Item::name) > 0)
            return {{u"name"_s, tr("The name %1 is already in use.").arg(name)}};
        return {};
    }
    template<typename Item, typename Find>
    const Original<Item> &trackOriginal(const Item &original, Find find) const
    {
        return m_dialog->trackOriginal(
            m_isNew ? std::nullopt : std::optional(original),
            [&service = m_context.service] { return service.configuration(); }, find);
    }
    /// Opens the dialog. Once `save` has succeeded, it passes `name` to `onSaved`, unless that is
    /// null, and refreshes the page.
    void open(const std::function<Problems()> &validate,
              const std::function<QFuture<Result<void>>()> &save, const QString &name,
              const As4Dialogs::OnSaved &onSaved) const
    {
        m_dialog->setValidator(validate);
        m_dialog->openFor(tr("Save"), save,
                          [&feed = m_context.feed, &name, onSaved](const Result<void> &) {
                              if (onSaved)
                                  onSaved(name);
                              feed.pollAfterChange();
                          });
    }

    const As4Context m_context;
    FormDialog *m_dialog;
    bool m_isNew = false;
};

} // namespace millrace::ui
