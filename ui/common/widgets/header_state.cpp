// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/header_state.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"

#include <QHeaderView>
#include <QSettings>

namespace millrace::ui {

namespace {

// Records the scale of the current widths, because the font may change before they are saved.
constexpr const char *scaleProperty = "scaleOfWidths";

QString headerScaleKey(const QString &key)
{
    return key + u"Scale"_s;
}

QString countKey(const QString &key)
{
    return key + u"Count"_s;
}

} // namespace

void saveHeader(const QHeaderView *header, const QString &key)
{
    QSettings settings;
    settings.setValue(key, header->saveState());
    settings.setValue(headerScaleKey(key), header->property(scaleProperty));
    settings.setValue(countKey(key), header->count());
}

void restoreHeader(QHeaderView *header, const QString &key)
{
    const int now = scaled(1000, header);
    header->setProperty(scaleProperty, now);
    const QSettings settings;
    // restoreState() overwrites this with the old scale's.
    const int minValue = header->minimumSectionSize();
    if (settings.value(countKey(key), header->count()).toInt() != header->count()
        || !header->restoreState(settings.value(key).toByteArray()))
        return;
    const int before = settings.value(headerScaleKey(key)).toInt();
    if (before <= 0 || before == now)
        return;
    header->setMinimumSectionSize(minValue);
    for (int section = 0; section < header->count(); ++section) {
        const bool isHidden = header->isSectionHidden(section);
        header->setSectionHidden(section, false); // A hidden section reports a width of 0.
        header->resizeSection(section, int(qint64(header->sectionSize(section)) * now / before));
        header->setSectionHidden(section, isHidden);
    }
}

} // namespace millrace::ui
