// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/core/isolation.h"

#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>

namespace millrace::ui {

namespace {

constexpr char isolatedProperty[] = "isolated";

struct RecordingQuestionTr
{
    Q_DECLARE_TR_FUNCTIONS(RecordingQuestion)
};

} // namespace

void markAsIsolated(QWidget &window)
{
    window.setProperty(isolatedProperty, true);
}

bool isInIsolatedWindow(const QWidget &widget)
{
    return widget.property(isolatedProperty).toBool()
        || (widget.parentWidget() && isInIsolatedWindow(*widget.parentWidget()));
}

void whenRecordingConfirmed(QWidget *context, const std::function<void()> &record)
{
    if (!isInIsolatedWindow(*context))
        return record();

    auto *box = new QMessageBox(
        QMessageBox::Warning, u"Millrace"_s,
        RecordingQuestionTr::tr("Reach the site from this isolated workspace?"),
        QMessageBox::Cancel, context);
    box->setObjectName(u"recordingQuestion"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(
        RecordingQuestionTr::tr("For this one run, the queries, requests and file reads of scripts "
                                "go to the real systems, unless you have redirected them."));
    QPushButton *confirm = box->addButton(RecordingQuestionTr::tr("Record"),
                                          QMessageBox::AcceptRole);
    confirm->setObjectName(u"confirmRecording"_s);
    box->setDefaultButton(QMessageBox::Cancel);
    QObject::connect(confirm, &QPushButton::clicked, context, record);
    box->setModal(true);
    box->show();
}

} // namespace millrace::ui
