// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/fonts.h"

#include "engine/base/literals.h"

#include <QFontDatabase>
#include <QFontInfo>
#include <QGuiApplication>
#include <QWidget>

namespace millrace::ui {

namespace {

constexpr double basePixels = 13;
constexpr double basePointSize = 9.75; // 13 px at 96 dpi
// Qt reports up to this size where the desktop sets none. A larger one is the user's choice.
constexpr double largestDefaultPointSize = 12;

QFont resized(const QFont &base, double designPixels, QFont::Weight weight)
{
    QFont font = base;
    if (base.pointSizeF() > 0)
        font.setPointSizeF(base.pointSizeF() * designPixels / basePixels);
    else
        font.setPixelSize(qRound(base.pixelSize() * designPixels / basePixels));
    font.setWeight(weight);
    return font;
}

QString firstInstalled(std::initializer_list<QString> families)
{
    for (const QString &family : families) {
        if (QFontDatabase::hasFamily(family))
            return family;
    }
    return {};
}

// Without desktop settings, Qt reports a generic family rather than a chosen font.
bool isGeneric(const QString &family)
{
    static const QStringList generic{u"Sans Serif"_s, u"Sans"_s, u"sans-serif"_s, u"Monospace"_s,
                                     u"DejaVu Sans"_s};
    return family.isEmpty() || generic.contains(family, Qt::CaseInsensitive);
}

} // namespace

QFont uiFont()
{
    QFont font = QFontDatabase::systemFont(QFontDatabase::GeneralFont);
    if (isGeneric(font.family())) {
        const QString family = firstInstalled({u"Inter"_s, u"DejaVu Sans"_s});
        if (!family.isEmpty())
            font.setFamily(family);
        if (font.pointSizeF() <= largestDefaultPointSize)
            font.setPointSizeF(basePointSize);
    }
    return font;
}

QFont editorFont()
{
    // Cached because querying the font database takes milliseconds and this runs on each key press.
    static const QFont installed = [] {
        QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
        const QString family = firstInstalled({u"JetBrains Mono NL"_s, u"JetBrains Mono"_s});
        if (!family.isEmpty())
            font.setFamily(family);
        return font;
    }();
    QFont font = installed;
    font.setPointSizeF(secondaryFont(QGuiApplication::font()).pointSizeF());
    font.setStyleHint(QFont::Monospace);
    // Disabling shaping disables ligatures.
    font.setStyleStrategy(QFont::StyleStrategy(QFont::PreferNoShaping | QFont::PreferAntialias));
    return font;
}

QFont secondaryFont(const QFont &base)
{
    return resized(base, 12, QFont::Weight(base.weight()));
}

QFont counterFont(const QFont &base)
{
    return resized(base, 11, QFont::Weight(base.weight()));
}

QFont semibold(const QFont &base)
{
    QFont font = base;
    font.setWeight(QFont::DemiBold);
    return font;
}

QFont titleFont(const QFont &base)
{
    return resized(base, 15, QFont::DemiBold);
}

QFont startTitleFont(const QFont &base)
{
    return resized(base, 22, QFont::DemiBold);
}

int scaled(double designPixels, const QFont &font)
{
    return qRound(designPixels * QFontInfo(font).pixelSize() / basePixels);
}

int scaled(double designPixels, const QWidget *widget)
{
    return scaled(designPixels, widget ? widget->font() : QGuiApplication::font());
}

} // namespace millrace::ui
