// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/value_fields.h"

#include "engine/base/literals.h"
#include "engine/model/settings/encoding_setting.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/field_width.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/segmented_switch.h"

#include <QAbstractButton>
#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QLocale>
#include <QSignalBlocker>

namespace millrace::ui {

namespace {

QHBoxLayout *rowLayout(QWidget *field)
{
    auto *layout = new QHBoxLayout(field);
    layout->setContentsMargins(0, 0, 0, 0);
    return layout;
}

// The box has the least of the fields' widths that shows its longest item.
void addBox(QHBoxLayout *layout, QComboBox *box)
{
    box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    box->setMinimumContentsLength(8);
    const int needed = box->sizeHint().width();
    const int medium = pixelsOf(FieldWidth::Medium, box);
    box->setMinimumWidth(std::min(needed, medium));
    box->setMaximumWidth(needed <= medium ? medium : pixelsOf(FieldWidth::Full, box));
    layout->addWidget(box, 1);
    layout->addStretch();
}

} // namespace

FlagField::FlagField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_box(new QCheckBox(this))
{
    m_box->setText(specText(spec().label).replace(QLatin1Char('&'), u"&&"_s));
    QHBoxLayout *layout = rowLayout(this);
    layout->addWidget(m_box);
    layout->addStretch();
    adopt(m_box);
    connect(m_box, &QCheckBox::clicked, this, &PropertyField::edited);
}

void FlagField::read(const PropertyTree &properties)
{
    m_box->setChecked(properties.flag(spec().key, spec().defaultValue == "true"));
}

void FlagField::write(PropertyTree &properties) const
{
    properties.set(spec().key, m_box->isChecked() ? "true" : "false");
}

ChoiceField::ChoiceField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_box(new QComboBox(this))
{
    for (const PropertyChoice &choice : spec().choices)
        m_box->addItem(specText(choice.label), choice.value);
    addBox(rowLayout(this), m_box);
    adopt(m_box);
    connect(m_box, &QComboBox::activated, this, [this](int row) {
        // Closing the list on the same entry is no edit, even if the file omits the setting.
        if (std::exchange(m_shownRow, row) != row)
            Q_EMIT edited();
    });
}

void ChoiceField::read(const PropertyTree &properties)
{
    const QByteArray value = propertyValue(spec(), properties).trimmed();
    int row = m_box->findData(value);
    if (row < 0) {
        m_box->addItem(QString::fromUtf8(value), value);
        row = m_box->count() - 1;
    }
    m_box->setCurrentIndex(row);
    m_shownRow = row;
    while (m_box->count() > int(spec().choices.size()) && m_box->count() - 1 != row)
        m_box->removeItem(m_box->count() - 1);
}

void ChoiceField::write(PropertyTree &properties) const
{
    setPropertyValue(spec(), properties, m_box->currentData().toByteArray());
}

ChoiceSetField::ChoiceSetField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent)
{
    QHBoxLayout *layout = rowLayout(this);
    for (const PropertyChoice &choice : spec().choices) {
        auto *box = new QCheckBox(specText(choice.label), this);
        adopt(box, m_boxes.empty() ? QString() : QString::number(m_boxes.size()),
              u"%1, %2"_s.arg(specText(spec().label), box->text()));
        connect(box, &QCheckBox::clicked, this, &PropertyField::edited);
        layout->addWidget(box);
        m_boxes.push_back(box);
    }
    layout->addStretch();
}

void ChoiceSetField::read(const PropertyTree &properties)
{
    QByteArrayList values;
    if (const PropertyTree *list = properties.find(spec().key)) {
        for (const PropertyTree &item : list->children)
            values.append(item.text.trimmed());
    } else {
        values = spec().defaultValue.split(',');
    }
    for (size_t i = 0; i < m_boxes.size(); ++i)
        m_boxes[i]->setChecked(values.contains(spec().choices[i].value));
}

void ChoiceSetField::write(PropertyTree &properties) const
{
    QByteArrayList values;
    for (size_t i = 0; i < m_boxes.size(); ++i) {
        if (m_boxes[i]->isChecked())
            values.append(spec().choices[i].value);
    }
    setPropertyValue(spec(), properties, values.join(','));
}

// OIE stores the prompt of its list as the value, while nothing is chosen.
constexpr char oieChoicePrompt[] = "Please Select One";

EditableChoiceField::EditableChoiceField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_box(new QComboBox(this))
{
    m_box->setEditable(true);
    m_box->setInsertPolicy(QComboBox::NoInsert);
    if (spec().defaultValue == oieChoicePrompt)
        m_box->lineEdit()->setPlaceholderText(tr("Choose or type"));
    for (const PropertyChoice &choice : spec().choices)
        addChoice(specText(choice.label), choice.value);
    addBox(rowLayout(this), m_box);
    adopt(m_box);
    adopt(m_box->lineEdit(), u"text"_s);
    connect(m_box, &QComboBox::activated, this, &PropertyField::edited);
    connect(m_box->lineEdit(), &QLineEdit::textEdited, this, &PropertyField::edited);
}

void EditableChoiceField::addChoice(const QString &text, const QByteArray &value)
{
    m_box->addItem(text, value);
    m_box->lineEdit()->setCursorPosition(0); // Show the start of a long value.
}

void EditableChoiceField::read(const PropertyTree &properties)
{
    QByteArray value = propertyValue(spec(), properties);
    if (value == oieChoicePrompt)
        value.clear();
    const int row = m_box->findData(value.trimmed());
    const QString text = row < 0 ? QString::fromUtf8(value) : m_box->itemText(row);
    if (m_box->currentText() == text) // Avoid moving the caret.
        return;
    const QSignalBlocker blocker(m_box);
    m_box->setCurrentIndex(row);
    if (m_box->currentText() != text)
        m_box->setEditText(text);
    m_box->lineEdit()->setCursorPosition(0);
}

void EditableChoiceField::write(PropertyTree &properties) const
{
    if (m_box->currentText().isEmpty() && spec().defaultValue == oieChoicePrompt) {
        properties.set(spec().key, oieChoicePrompt);
        return;
    }

    const int row = m_box->findText(m_box->currentText());
    setPropertyValue(spec(), properties,
                     row < 0 ? m_box->currentText().toUtf8() : m_box->itemData(row).toByteArray());
}

bool EditableChoiceField::insertVariable(const QString &text)
{
    if (spec().use != PropertyUse::Template)
        return false;
    m_box->lineEdit()->insert(text);
    Q_EMIT edited();
    return true;
}

ItemNameField::ItemNameField(PropertySpec fieldSpec, QWidget *parent)
    : EditableChoiceField(std::move(fieldSpec), parent)
{
    m_box->setCompleter(nullptr); // It would turn a new name into a longer one that exists.
    offerVariables(m_box->lineEdit());

    const WorkspaceItem item = spec().namedItem;
    if (item == WorkspaceItem::As4Profile || item == WorkspaceItem::DocumentType) {
        auto *add = new LinkButton(tr("New…"), this);
        add->setObjectName(m_box->objectName() + u".new"_s);
        connect(add, &LinkButton::clicked, this, &PropertyField::newItemRequested);
        static_cast<QBoxLayout *>(layout())->insertWidget(1, add);
    }
}

void EditableChoiceField::setItemNames(const QStringList &names)
{
    if (std::exchange(m_names, names) == names)
        return;

    const QSignalBlocker blocker(m_box);
    PropertyTree shown;
    write(shown);
    m_box->clear();
    for (const PropertyChoice &choice : spec().choices)
        addChoice(specText(choice.label), choice.value);
    for (const QString &name : names)
        addChoice(name, name.toUtf8());
    read(shown);
}

EncodingField::EncodingField(PropertySpec fieldSpec, QWidget *parent)
    : EditableChoiceField(std::move(fieldSpec), parent)
{
    addChoice(tr("As declared"), encodingAsDeclared);
    addChoice(tr("Default (UTF-8)"), defaultEncoding);
    const int describedCount = m_box->count();
    for (const char *name : {"UTF-8", "ISO-8859-1", "US-ASCII", "UTF-16", "UTF-16BE", "UTF-16LE",
                             "windows-1252", "ISO-8859-15"})
        addChoice(QString::fromLatin1(name), name);

    // The first choices are not names of encodings, so typed text replaces them.
    connect(m_box->lineEdit(), &QLineEdit::textEdited, this, [this, describedCount](QString text) {
        for (int row = 0; row < describedCount; ++row) {
            const QString described = m_box->itemText(row);
            if (text == described || !text.contains(described))
                continue;
            m_box->setEditText(text.remove(described));
            Q_EMIT edited();
            return;
        }
    });
}

ChannelField::ChannelField(PropertySpec fieldSpec, const ChannelList &channels, QWidget *parent)
    : EditableChoiceField(std::move(fieldSpec), parent), m_channels(channels)
{
    fill();
    connect(&channels, &ChannelList::listChanged, this, &ChannelField::fill);
}

void ChannelField::fill()
{
    const QSignalBlocker blocker(m_box);
    PropertyTree shown;
    if (m_box->count() > 0)
        write(shown);
    else
        shown.set(spec().key, spec().defaultValue);
    m_box->clear();
    addChoice(tr("None"), "none");
    for (const ChannelSnapshot &channel : m_channels.all())
        addChoice(channel.name, channel.id.toUtf8());
    read(shown);
}

WeekDaysField::WeekDaysField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent),
      m_days(new SegmentedSwitch(SegmentedSwitch::Mode::Independent, this))
{
    QHBoxLayout *layout = rowLayout(this);
    layout->addWidget(m_days);
    layout->addStretch();
    for (int day = 0; day < 7; ++day) { // from Sunday
        const int qtDay = day == 0 ? 7 : day;
        m_days->addSegment(locale().dayName(qtDay, QLocale::ShortFormat));
        adopt(
            m_days->segment(day), day == 0 ? QString() : QString::number(day),
            tr("%1, %2").arg(specText(spec().label), locale().dayName(qtDay, QLocale::LongFormat)));
    }
    connect(m_days, &SegmentedSwitch::toggled, this, [this] {
        if (!m_isReading)
            Q_EMIT edited();
    });
}

void WeekDaysField::read(const PropertyTree &properties)
{
    const PropertyTree *list = properties.find(spec().key);
    m_isReading = true;
    for (size_t day = 0; day < 7; ++day) {
        const bool isExcluded = list && day + 1 < list->children.size()
            && list->children[day + 1].text.trimmed() == "true";
        m_days->setOn(int(day), !isExcluded);
    }
    m_isReading = false;
}

void WeekDaysField::write(PropertyTree &properties) const
{
    setPropertyValue(spec(), properties, {});
    PropertyTree &list = *properties.find(spec().key);
    for (size_t day = 0; day < 7; ++day) {
        if (!m_days->isOn(int(day)))
            list.children[day + 1].text = "true";
    }
}

QueueField::QueueField(PropertySpec queueEnabled, PropertySpec sendFirst, QWidget *parent)
    : PropertyField(std::move(queueEnabled), parent), m_sendFirst(std::move(sendFirst)),
      m_switch(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this))
{
    QHBoxLayout *layout = rowLayout(this);
    layout->addWidget(m_switch);
    layout->addStretch();
    const QString parts[] = {QString(), u"onFailure"_s, u"always"_s};
    const QString texts[] = {tr("Never"), tr("On failure"), tr("Always")};
    const QString tips[] = {tr("Messages that cannot be sent are marked as errors"),
                            tr("Messages that cannot be sent immediately are queued"),
                            tr("All messages are queued")};
    for (int at = 0; at < 3; ++at) {
        m_switch->addSegment(texts[at], {}, tips[at]);
        adopt(m_switch->segment(at), parts[at], tr("Queue: %1").arg(texts[at]));
    }
    connect(m_switch, &SegmentedSwitch::currentChanged, this, [this] {
        if (!m_isReading)
            Q_EMIT edited();
    });
}

void QueueField::read(const PropertyTree &properties)
{
    m_isReading = true;
    const bool isOn = properties.flag(spec().key, false);
    m_switch->setCurrent(!isOn ? 0 : properties.flag(m_sendFirst.key, false) ? 1 : 2);
    m_isReading = false;
}

void QueueField::write(PropertyTree &properties) const
{
    const int current = m_switch->current();
    properties.set(spec().key, current == 0 ? "false" : "true");
    if (current != 0) // Preserve sendFirst while the queue is off.
        properties.set(m_sendFirst.key, current == 1 ? "true" : "false");
}

AuthenticationField::AuthenticationField(const PropertySpec &usesPassword, QByteArray oAuthKey,
                                         QByteArray proxyKey, QWidget *parent)
    : PropertyField({.key = usesPassword.key,
                     .kind = usesPassword.kind,
                     .defaultValue = usesPassword.defaultValue,
                     .label = tr("Method"),
                     .help = tr("How the sender identifies itself. OAuth 2.0 gets an access token "
                                "with the client credentials grant.")},
                    parent),
      m_oAuthKey(std::move(oAuthKey)), m_proxyKey(std::move(proxyKey)), m_box(new QComboBox(this))
{
    m_box->addItems({tr("None"), tr("Username and password"), u"OAuth 2.0"_s});
    addBox(rowLayout(this), m_box);
    adopt(m_box);
    connect(m_box, &QComboBox::activated, this, [this](int row) {
        if (std::exchange(m_shownRow, row) != row)
            Q_EMIT edited();
    });
}

int AuthenticationField::methodIn(const PropertyTree &properties) const
{
    return (properties.flag(spec().key, false) ? Password : NoMethod)
        | (properties.flag(m_oAuthKey, false) ? OAuth : NoMethod);
}

void AuthenticationField::read(const PropertyTree &properties)
{
    m_shownRow = methodIn(properties);
    if (m_shownRow != Both && !properties.flag(m_proxyKey, false))
        m_box->removeItem(Both);
    else if (m_box->count() == Both)
        m_box->addItem(tr("OAuth 2.0 and proxy password"));
    m_box->setCurrentIndex(m_shownRow);
}

void AuthenticationField::write(PropertyTree &properties) const
{
    const int method = m_box->currentIndex();
    properties.set(spec().key, method & Password ? "true" : "false");
    if ((method & OAuth) != (methodIn(properties) & OAuth))
        properties.set(m_oAuthKey, method & OAuth ? "true" : "false");
}

bool AuthenticationField::isChanged(const PropertyTree &properties) const
{
    return methodIn(properties) != NoMethod;
}

} // namespace millrace::ui

#include "moc_value_fields.cpp"
