// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/java_mode_field.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"

#include <QComboBox>
#include <QVBoxLayout>

namespace millrace::ui {

JavaModeField::JavaModeField(ChannelDocument &document, ConfigurationService &configurationService,
                             QWidget *parent)
    : QWidget(parent), m_document(document), m_mode(new QComboBox(this)),
      m_choice(new ColorLabel(Token::Text2, this))
{
    m_mode->setObjectName(u"javaMode"_s);
    m_mode->setAccessibleName(tr("Java"));
    m_mode->setToolTip(tr("Automatic uses the JVM only if the built-in Java classes and database "
                          "drivers are not enough."));
    m_mode->addItems({tr("Automatic"), tr("Built-in"), tr("JVM")}); // In the order of JavaMode.
    m_choice->setObjectName(u"javaChoice"_s);
    m_choice->setTextFormat(Qt::PlainText);
    m_choice->setWordWrap(true);

    // A long class name must not widen the column.
    QSizePolicy policy = m_choice->sizePolicy();
    policy.setHorizontalPolicy(QSizePolicy::Ignored);
    m_choice->setSizePolicy(policy);
    m_choice->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(m_mode, 0, Qt::AlignLeft);
    layout->addWidget(m_choice);
    connect(m_mode, &QComboBox::activated, this, &JavaModeField::chooseMode);
    connect(&document, &ChannelDocument::changed, this, &JavaModeField::refresh);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &JavaModeField::refresh);
    refresh();
}

void JavaModeField::showEvent(QShowEvent *)
{
    refresh();
}

void JavaModeField::chooseMode(int row)
{
    const auto done = m_document.edit(tr("Change Java setting"), [row](PropertyTree &document) {
        setJavaMode(document, JavaMode(row));
    });
    MILLRACE_CHECK(done.ok());
}

void JavaModeField::refresh()
{
    m_mode->setCurrentIndex(int(m_document.channel().javaMode));
    if (!isVisible() || !m_asking.tryStart())
        return;
    whenReady(this, m_document.chooseJava(), [this](const JavaChoice &choice) {
        if (m_asking.finish())
            refresh();
        else
            showChoice(choice);
    });
}

void JavaModeField::showChoice(const JavaChoice &choice)
{
    using Reason = JavaChoice::Reason;
    // Lets a qualified name wrap after its dots.
    const QString subject = QString(choice.subject).replace(u'.', u".\u200B"_s);
    QString text;
    switch (choice.reason) {
    case Reason::None: text = tr("Uses the built-in classes."); break;
    case Reason::Setting:
        if (!choice.usesJvm && m_document.channel().javaMode == JavaMode::Jvm)
            text = tr("The JVM cannot be used. See Problems.");
        break;
    case Reason::Libraries: text = tr("Uses the JVM for the libraries of %1.").arg(subject); break;
    case Reason::Class: text = tr("Uses the JVM for the class %1.").arg(subject); break;
    }

    const bool isUnmet = !choice.usesJvm && choice.reason != Reason::None;
    if (isUnmet && choice.reason != Reason::Setting)
        text = tr("%1 is not available. See Problems.").arg(subject);
    m_choice->setColorToken(isUnmet ? Token::Warning : Token::Text2);
    m_choice->setText(text);
    m_choice->setVisible(!text.isEmpty());
}

} // namespace millrace::ui

#include "moc_java_mode_field.cpp"
