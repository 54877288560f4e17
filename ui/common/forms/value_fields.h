// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Editors for properties that are chosen from a set of values. They cannot fail; PropertyForm
/// validates the values and shows errors. UI thread only.

#include "ui/common/forms/property_field.h"

class QCheckBox;
class QComboBox;

namespace millrace::ui {

class SegmentedSwitch;

/// A check box for a Boolean property.
class FlagField : public PropertyField
{
    Q_OBJECT

public:
    FlagField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool hasOwnLabel() const override { return true; }

private:
    QCheckBox *m_box;
};

/// A combo box of the spec's choices. An unknown stored value is shown and kept until the user
/// picks another.
class ChoiceField : public PropertyField
{
    Q_OBJECT

public:
    ChoiceField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;

private:
    QComboBox *m_box;
    int m_shownRow = -1; ///< The row that was last read or chosen.
};

/// One toggle for each of the spec's choices.
class ChoiceSetField : public PropertyField
{
    Q_OBJECT

public:
    ChoiceSetField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;

private:
    std::vector<QCheckBox *> m_boxes;
};

/// A combo box that also accepts free text.
class EditableChoiceField : public PropertyField
{
    Q_OBJECT

public:
    EditableChoiceField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool insertVariable(const QString &text) override;
    void setItemNames(const QStringList &names) override;

protected:
    void addChoice(const QString &text, const QByteArray &value);
    QComboBox *m_box;

private:
    QStringList m_names;
};

/// Offers the names of a kind of item in the workspace, and accepts any other text.
class ItemNameField : public EditableChoiceField
{
    Q_OBJECT

public:
    ItemNameField(PropertySpec spec, QWidget *parent);
};

/// Offers common charsets and accepts any other name.
class EncodingField : public EditableChoiceField
{
    Q_OBJECT

public:
    EncodingField(PropertySpec spec, QWidget *parent);
};

/// Shows a channel by name and stores its ID. Also accepts a template.
class ChannelField : public EditableChoiceField
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    ChannelField(PropertySpec spec, const ChannelList &channels, QWidget *parent);

private:
    void fill();

    const ChannelList &m_channels;
};

/// One toggle per day of the week, for polling schedules. The active days are on, although the
/// setting lists the inactive ones.
class WeekDaysField : public PropertyField
{
    Q_OBJECT

public:
    WeekDaysField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;

private:
    SegmentedSwitch *m_days;
    bool m_isReading = false;
};

/// Edits `queueEnabled` and `sendFirst` as one choice: never, on failure or always.
class QueueField : public PropertyField
{
    Q_OBJECT

public:
    QueueField(PropertySpec queueEnabled, PropertySpec sendFirst, QWidget *parent);
    std::vector<QByteArray> keys() const override { return {spec().key, m_sendFirst.key}; }
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;

private:
    PropertySpec m_sendFirst;
    SegmentedSwitch *m_switch;
    bool m_isReading = false;
};

/// Edits the switches for a password and for OAuth as one choice. Both together are offered only
/// with a proxy, which then gets the password.
class AuthenticationField : public PropertyField
{
    Q_OBJECT

public:
    AuthenticationField(const PropertySpec &usesPassword, QByteArray oAuthKey, QByteArray proxyKey,
                        QWidget *parent);
    std::vector<QByteArray> keys() const override { return {spec().key, m_oAuthKey}; }
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool isChanged(const PropertyTree &properties) const override;

private:
    /// The rows of the list, which are also bit masks.
    enum Method { NoMethod, Password, OAuth, Both };
    int methodIn(const PropertyTree &properties) const;

    QByteArray m_oAuthKey;
    QByteArray m_proxyKey;
    QComboBox *m_box;
    int m_shownRow = NoMethod;
};

} // namespace millrace::ui
