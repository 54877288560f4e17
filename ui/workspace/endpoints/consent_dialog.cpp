// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/consent_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"

#include <QCoreApplication>
#include <QLabel>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

struct ConsentDialogTr
{
    Q_DECLARE_TR_FUNCTIONS(ConsentDialog)
};

QTreeWidget *makeConsentList(const std::vector<UnisolatedCode> &code, QWidget *parent)
{
    auto *list = new QTreeWidget(parent);
    list->setObjectName(u"consentList"_s);
    list->setAccessibleName(parent->windowTitle());
    list->setHeaderLabels({ConsentDialogTr::tr("Allow"),
                           ConsentDialogTr::tr("Direct use of files, the network or programs")});
    list->setRootIsDecorated(false);
    list->setMinimumWidth(scaled(680, parent));
    list->setColumnWidth(0, scaled(240, parent));

    for (const UnisolatedCode &each : code) {
        const bool hasUses = !each.directUses.isEmpty();
        auto *item = new QTreeWidgetItem(list);
        item->setText(0,
                      each.channel.isEmpty() ? ConsentDialogTr::tr("Global scripts") : each.name);
        item->setCheckState(0, Qt::Unchecked); // No list of direct uses can be complete.
        item->setText(1,
                      hasUses ? each.directUses.join(u", "_s)
                              : ConsentDialogTr::tr("None was found, but some cannot be detected"));
        item->setToolTip(1, item->text(1));
        if (hasUses)
            item->setIcon(1, icon(u"warning"_s, Token::Warning));
    }
    return list;
}

void openConsentDialog(EndpointService &service, const std::vector<UnisolatedCode> &code,
                       QWidget *parent, const std::function<void()> &saved)
{
    auto *dialog = new FormDialog(ConsentDialogTr::tr("Code that cannot be isolated"), parent);
    dialog->setObjectName(u"consentDialog"_s);
    auto *text = new QLabel(
        ConsentDialogTr::tr(
            "Direct Java calls and other programs can reach the real systems. Unless you allow it, "
            "code that needs the JVM is not deployed, and scripts cannot start programs."),
        dialog);
    text->setWordWrap(true);
    dialog->addRow({}, text);
    QTreeWidget *list = makeConsentList(code, dialog);
    dialog->addRow({}, list);

    const auto save = [&service, code, list] {
        std::vector<UnisolatedCode> allowed;
        for (size_t at = 0; at < code.size(); ++at) {
            if (list->topLevelItem(int(at))->checkState(0) == Qt::Checked)
                allowed.emplace_back(code[at]).hasConsent = true;
        }
        return service.saveConsent(allowed);
    };
    dialog->openFor(ConsentDialogTr::tr("Allow checked and deploy"), save,
                    [saved](const Result<void> &) { saved(); });
}

} // namespace

void whenConsentAsked(EndpointService &service, const std::vector<ChannelId> &ids, QWidget *parent,
                      const std::function<void()> &saved, const std::function<void()> &deploy)
{
    const auto ask = [=, &service](const Result<std::vector<UnisolatedCode>> &all) {
        // After an error, the engine still refuses code without consent.
        std::vector<UnisolatedCode> lacking = all ? *all : std::vector<UnisolatedCode>();
        std::erase_if(lacking, [&ids](const UnisolatedCode &code) {
            const bool runs = code.channel.isEmpty() || std::ranges::count(ids, code.channel) > 0;
            return code.hasConsent || !runs;
        });
        if (lacking.empty())
            return deploy();

        openConsentDialog(service, lacking, parent, [saved, deploy] {
            saved();
            deploy();
        });
    };
    whenReady(parent, service.unisolatedCode(), ask);
}

} // namespace millrace::ui
