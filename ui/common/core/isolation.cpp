// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/isolation.h"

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

void whenRecordingConfirmed(QWidget *context, QStringList receivers,
                            const std::function<void()> &record)
{
    const bool isIsolated = isInIsolatedWindow(*context);
    auto *box = new QMessageBox(
        QMessageBox::Warning, u"Millrace"_s,
        isIsolated
            ? RecordingQuestionTr::tr("Connect to the real systems from this isolated workspace?")
            : RecordingQuestionTr::tr("Connect to the real systems?"),
        QMessageBox::Cancel, context);
    box->setObjectName(u"recordingQuestion"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);

    QString text = isIsolated
        ? RecordingQuestionTr::tr("For this one run, the queries, requests and file reads of "
                                  "scripts go to the real systems, unless you have redirected "
                                  "them.")
        : RecordingQuestionTr::tr("For this one run, the queries, requests and file reads of "
                                  "scripts go to the real systems.");
    receivers.removeDuplicates();
    if (!receivers.isEmpty()) {
        text += u"\n\n"_s
            + RecordingQuestionTr::tr("These receivers can get the sample's data, and so can any "
                                      "that scripts call afterwards:")
            + u"\n• "_s + receivers.join(u"\n• "_s);
    }
    box->setInformativeText(text);
    QPushButton *confirm = box->addButton(RecordingQuestionTr::tr("Record"),
                                          QMessageBox::AcceptRole);
    confirm->setObjectName(u"confirmRecording"_s);
    box->setDefaultButton(QMessageBox::Cancel);
    QObject::connect(confirm, &QPushButton::clicked, context, record);
    box->setModal(true);
    box->show();
}

} // namespace millrace::ui
