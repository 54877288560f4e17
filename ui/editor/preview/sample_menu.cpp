// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_menu.h"

#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/previews.h"

#include <QFileDialog>

namespace millrace::ui {

QString syntheticSampleLabel(const QString &fileName)
{
    const QHash<QString, QString> labels{
        {u"01-a01-admit"_s, SampleMenu::tr("A01, admission")},
        {u"02-a08-update"_s, SampleMenu::tr("A08, update")},
        {u"03-a03-discharge"_s, SampleMenu::tr("A03, discharge")},
        {u"04-a04-register"_s, SampleMenu::tr("A04, registration")},
        {u"05-a02-transfer"_s, SampleMenu::tr("A02, transfer")},
        {u"a01-two-identifiers"_s, SampleMenu::tr("A01, two identifiers")},
        {u"dft-p03-charge"_s, SampleMenu::tr("DFT, charge")},
        {u"mdm-t02-document"_s, SampleMenu::tr("MDM, document")},
        {u"orm-o01-order"_s, SampleMenu::tr("ORM, order")},
        {u"oru-r01-results"_s, SampleMenu::tr("ORU, lab results")},
        {u"siu-s12-appointment"_s, SampleMenu::tr("SIU, appointment")},
        {u"vxu-v04-vaccination"_s, SampleMenu::tr("VXU, vaccination")},
        {u"270-eligibility"_s, SampleMenu::tr("270, eligibility inquiry")},
        {u"b1-billing"_s, SampleMenu::tr("B1, billing")},
        {u"fhir-patient"_s, SampleMenu::tr("FHIR Patient")},
        {u"patient"_s, SampleMenu::tr("One patient")},
        {u"patients"_s, SampleMenu::tr("List of patients")},
        {u"patients_with_header"_s, SampleMenu::tr("List of patients, with a header row")},
        {u"text"_s, SampleMenu::tr("Plain text")},
    };
    return labels.value(fileName.section(u'.', 0, 0), fileName);
}

SampleMenu::SampleMenu(Previews &previews, QWidget *parent)
    : QMenu(parent), m_previews(previews),
      m_stored(addMenu(tr("A stored message of this channel"))),
      m_tests(addMenu(tr("The input of a saved test"))),
      m_synthetic(addMenu(tr("A synthetic message")))
{
    connect(m_stored, &QMenu::aboutToShow, this, &SampleMenu::fillStoredMenu);
    connect(m_tests, &QMenu::aboutToShow, this, &SampleMenu::fillTestMenu);
    addAction(tr("A file…"), this, &SampleMenu::openFile);
}

void SampleMenu::setChannel(const ChannelId &channel, const QString &dataType)
{
    m_channel = channel;
    if (std::exchange(m_dataType, dataType) == dataType)
        return;
    m_synthetic->clear();
    for (const SampleMessage &sample : syntheticSamples(dataType)) {
        const QString label = syntheticSampleLabel(sample.name);
        m_synthetic->addAction(label, this, [=, this] {
            Q_EMIT contentChosen(
                {.kind = PreviewSample::Kind::Content, .name = label, .content = sample.content});
        });
    }
    m_synthetic->setEnabled(!m_synthetic->isEmpty());
}

void SampleMenu::fillTestMenu()
{
    m_tests->clear();
    m_tests->addAction(tr("Loading…"))->setEnabled(false);
    whenReady(this, m_previews.services().tests.tests(m_channel),
              [this](const Result<std::vector<ChannelTest>> &tests) {
                  m_tests->clear();
                  if (!tests || tests->empty()) {
                      const QString why = tests ? tr("The channel has no tests")
                                                : tests.error().message;
                      m_tests->addAction(why)->setEnabled(false);
                      return;
                  }
                  for (const ChannelTest &test : *tests) {
                      QString name = isMaskOn() ? masked(test.name) : test.name;
                      m_tests->addAction(name.replace(u'&', u"&&"_s), this, [this, test] {
                          Q_EMIT contentChosen({.kind = PreviewSample::Kind::Content,
                                                .name = test.name,
                                                .content = test.input,
                                                .test = test});
                      });
                  }
              });
}

void SampleMenu::fillStoredMenu()
{
    m_stored->clear();
    m_stored->addAction(tr("Loading…"))->setEnabled(false);
    MessageQuery query;
    query.channelId = m_channel;
    query.limit = 12;
    whenReady(this, m_previews.services().messages.findMessages(query),
              [this](const Result<MessagePage> &page) {
                  m_stored->clear();
                  if (!page || page->messages.empty()) {
                      const QString why = page ? tr("The channel has no messages")
                                               : page.error().message;
                      m_stored->addAction(why)->setEnabled(false);
                      return;
                  }
                  for (const MessageSummary &message : page->messages) {
                      QString text = tr("Message %1   %2")
                                         .arg(QString::number(message.messageId),
                                              shortTime(message.receivedDate));
                      if (const Value type = message.metaData.value(u"TYPE"_s); !type.isNull())
                          text += u"   "_s + type.toText();
                      m_stored->addAction(
                          text, this, [this, id = message.messageId] { Q_EMIT messageChosen(id); });
                  }
              });
}

void SampleMenu::openFile()
{
    auto *dialog = new QFileDialog(parentWidget(), tr("Load a file as the sample"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &fileName) {
        if (const Result<PreviewSample> sample = readSampleFile(fileName))
            Q_EMIT contentChosen(*sample);
        else
            Q_EMIT readFailed(fileName, sample.error().message);
    });
    dialog->open();
}

} // namespace millrace::ui

#include "moc_sample_menu.cpp"
