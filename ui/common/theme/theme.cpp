// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/theme.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/style.h"

#include <QApplication>
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusVariant>
#include <QSettings>

namespace millrace::ui {

namespace {

const QString scaleKey = u"scale"_s;
const QString motionKey = u"reduceMotion"_s;
const QString themeKey = u"theme"_s;
const char systemKindProperty[] = "millraceSystemIsDark";

QString nameOf(ThemeChoice choice)
{
    switch (choice) {
    case ThemeChoice::System: return u"system"_s;
    case ThemeChoice::Light: return u"light"_s;
    case ThemeChoice::Dark: return u"dark"_s;
    }
    return {};
}

ThemeChoice choiceOf(const QString &name)
{
    for (ThemeChoice choice : {ThemeChoice::Light, ThemeChoice::Dark}) {
        if (name == nameOf(choice))
            return choice;
    }
    return ThemeChoice::System;
}

// Asks the XDG settings portal, since GNOME's preference does not change the palette.
bool portalPrefersDark()
{
    constexpr int timeoutMs = 300;
    constexpr uint prefersDark = 1;
    if (qEnvironmentVariableIsEmpty("DBUS_SESSION_BUS_ADDRESS"))
        return false; // Connecting would start a bus.

    QDBusMessage request = QDBusMessage::createMethodCall(
        u"org.freedesktop.portal.Desktop"_s, u"/org/freedesktop/portal/desktop"_s,
        u"org.freedesktop.portal.Settings"_s, u"Read"_s);
    request << u"org.freedesktop.appearance"_s << u"color-scheme"_s;
    QVariant value =
        QDBusConnection::sessionBus().call(request, QDBus::Block, timeoutMs).arguments().value(0);
    while (value.metaType() == QMetaType::fromType<QDBusVariant>()) // Portals wrap it twice.
        value = value.value<QDBusVariant>().variant();
    return value.toUInt() == prefersDark;
}

// Qt 6.4 exposes the desktop's color scheme only through the initial palette. That palette is about
// to be replaced, so cache the result on the application.
Tokens::Kind systemKind(QApplication &application)
{
    QVariant isDark = application.property(systemKindProperty);
    if (!isDark.isValid()) {
        isDark = Tokens::of(application.palette()).kind() == Tokens::Kind::Dark
            || portalPrefersDark();
        application.setProperty(systemKindProperty, isDark);
    }
    return isDark.toBool() ? Tokens::Kind::Dark : Tokens::Kind::Light;
}

} // namespace

Theme::Theme(QApplication &application, QObject *parent)
    : QObject(parent), m_application(application), m_systemKind(systemKind(application)),
      m_choice(choiceOf(QSettings().value(themeKey).toString())),
      m_scale(
          std::clamp(QSettings().value(scaleKey, 100).toInt(), scales().first(), scales().last())),
      m_reducesMotion(QSettings().value(motionKey).toBool())
{
    m_application.setStyle(new Style);
    QFont font = uiFont();
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * m_scale / 100);
    else
        font.setPixelSize(font.pixelSize() * m_scale / 100);
    m_application.setFont(font);
    apply();
    applyMotion();
}

QList<int> Theme::scales()
{
    return {80, 90, 100, 110, 125, 150, 175, 200};
}

void Theme::setScale(int percent)
{
    m_scale = percent;
    QSettings().setValue(scaleKey, percent);
}

void Theme::setReducesMotion(bool reduces)
{
    m_reducesMotion = reduces;
    QSettings().setValue(motionKey, reduces);
    applyMotion();
}

void Theme::applyMotion()
{
    for (const Qt::UIEffect effect :
         {Qt::UI_AnimateMenu, Qt::UI_FadeMenu, Qt::UI_AnimateCombo, Qt::UI_AnimateTooltip,
          Qt::UI_FadeTooltip, Qt::UI_AnimateToolBox})
        QApplication::setEffectEnabled(effect, !m_reducesMotion);
    // Style reads this property to disable its own animations.
    m_application.setProperty("reduceMotion", m_reducesMotion);
}

void Theme::setChoice(ThemeChoice choice)
{
    if (choice == m_choice)
        return;
    m_choice = choice;
    QSettings().setValue(themeKey, nameOf(choice));
    apply();
    Q_EMIT changed();
}

const Tokens &Theme::tokens() const
{
    const bool dark = m_choice == ThemeChoice::System ? m_systemKind == Tokens::Kind::Dark
                                                      : m_choice == ThemeChoice::Dark;
    return dark ? Tokens::dark() : Tokens::light();
}

void Theme::apply()
{
    m_application.setPalette(tokens().palette());
}

} // namespace millrace::ui

#include "moc_theme.cpp"
