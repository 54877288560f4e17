// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/commands/look_commands.h"

#include "engine/base/literals.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/language.h"
#include "ui/common/theme/theme.h"

#include <QActionGroup>
#include <QLocale>

namespace millrace::ui {

LookCommands::LookCommands(CommandRegistry &registry, Theme &theme, Language &language)
    : QObject(&registry), m_registry(registry), m_theme(theme), m_language(language)
{
    addThemes();
    addScales();
    addLanguages();
    QAction *motion = registry.add(
        u"view.reduceMotion"_s, {tr("Reduce &motion"), {}, {}, tr("Turn off animations")}, [] {});
    motion->setCheckable(true);
    motion->setChecked(theme.reducesMotion());
    connect(motion, &QAction::toggled, &theme, &Theme::setReducesMotion);
}

void LookCommands::addThemes()
{
    auto *group = new QActionGroup(this);
    const std::tuple<ThemeChoice, QString, QString> choices[] = {
        {ThemeChoice::System, u"system"_s, tr("System &default")},
        {ThemeChoice::Light, u"light"_s, tr("&Light")},
        {ThemeChoice::Dark, u"dark"_s, tr("Dar&k")}};
    for (const auto &[choice, name, text] : choices) {
        QAction *action = m_registry.add(u"view.theme."_s + name, {text, {}, {}, tr("Color theme")},
                                         [this, choice = choice] { m_theme.setChoice(choice); });
        action->setCheckable(true);
        action->setChecked(m_theme.choice() == choice);
        group->addAction(action);
    }
}

void LookCommands::addScales()
{
    auto *group = new QActionGroup(this);
    for (const int percent : Theme::scales()) {
        QAction *action = m_registry.add(
            u"view.scale.%1"_s.arg(percent),
            {tr("%1 %").arg(percent), {}, {}, tr("Scale of text and controls")}, [this, percent] {
                if (percent == m_theme.scale())
                    return;
                m_theme.setScale(percent);
                Q_EMIT rebuildRequested();
            });
        action->setCheckable(true);
        action->setChecked(m_theme.scale() == percent);
        group->addAction(action);
    }
}

void LookCommands::addLanguages()
{
    if (Language::available().size() < 2)
        return; // nothing to choose

    auto *group = new QActionGroup(this);
    for (const QString &code : QStringList{QString()} + Language::available()) {
        // Each language is listed under its native name.
        const QString name = code.isEmpty() ? tr("System &default")
            : code == QLatin1String("en")   ? u"English"_s
                                            : QLocale(code).nativeLanguageName();
        QAction *action = m_registry.add(
            u"view.language."_s + (code.isEmpty() ? u"system"_s : code),
            {name, {}, {}, tr("User interface language")}, [this, code] {
                if (code == m_language.choice())
                    return;
                m_language.setChoice(code);
                Q_EMIT rebuildRequested();
            });
        action->setCheckable(true);
        action->setChecked(m_language.choice() == code);
        group->addAction(action);
    }
}

} // namespace millrace::ui

#include "moc_look_commands.cpp"
