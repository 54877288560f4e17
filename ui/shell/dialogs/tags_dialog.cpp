// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/tags_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/core/edit_merge.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/style.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/tag_chips.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QColorDialog>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>
#include <QUuid>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

// A color button with an accessible name.
class Swatch : public QAbstractButton
{
public:
    Swatch(const QString &name, const TagColor &color, QWidget *parent)
        : QAbstractButton(parent), m_color(color)
    {
        setCheckable(true);
        setText(name);
        setToolTip(name);
        setAccessibleName(name);
        setFocusPolicy(Qt::StrongFocus);
        setFixedSize(scaled(28, this), scaled(28, this));
    }
    const TagColor &color() const { return m_color; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const Tokens &tokens = Tokens::of(palette());
        const double inset = scaled(7, this);
        paintTagDot(&painter, QRectF(rect()).adjusted(inset, inset, -inset, -inset), m_color,
                    tokens);
        if (isChecked()) {
            const double ring = scaled(3, this);
            painter.setPen(QPen(tokens[Token::Text], scaled(1.5, this)));
            painter.setBrush(Qt::NoBrush);
            painter.drawEllipse(QRectF(rect()).adjusted(ring, ring, -ring, -ring));
        }
        if (showsFocus(this))
            paintFocusRing(&painter, rect(), tokens[Token::Accent], 4);
    }

private:
    const TagColor m_color;
};

const ChannelTag *findTag(const std::vector<ChannelTag> &tags, const QString &id)
{
    const auto found = std::find_if(tags.begin(), tags.end(),
                                    [&id](const ChannelTag &tag) { return tag.id == id; });
    return found == tags.end() ? nullptr : &*found;
}

QIcon dotIcon(const TagColor &color, const QWidget *widget)
{
    const int side = scaled(16, widget);
    QPixmap pixmap(QSize(side, side) * widget->devicePixelRatioF());
    pixmap.setDevicePixelRatio(widget->devicePixelRatioF());
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    const double inset = scaled(3, widget);
    paintTagDot(&painter, QRectF(0, 0, side, side).adjusted(inset, inset, -inset, -inset), color,
                Tokens::of(widget->palette()));
    QIcon icon(pixmap);
    icon.addPixmap(pixmap, QIcon::Selected); // Prevent the selection from tinting the color.
    return icon;
}

} // namespace

TagsDialog::TagsDialog(std::vector<ChannelTag> tags, QWidget *parent)
    : Dialog(parent), m_stored(tags), m_tags(std::move(tags)), m_list(new QListWidget(this)),
      m_empty(new ColorLabel(Token::Text2, m_list->viewport())),
      m_remove(new QPushButton(tr("Delete tag"), this))
{
    setObjectName(u"tagsDialog"_s);
    setWindowTitle(tr("Tags"));
    m_list->setObjectName(u"tagsList"_s);
    m_list->setAccessibleName(tr("Tags"));
    m_list->setUniformItemSizes(true);
    auto *add = new QPushButton(tr("New tag"), this);
    add->setAutoDefault(false);
    add->setObjectName(u"tagsNew"_s);
    m_remove->setObjectName(u"tagsDelete"_s);
    m_remove->setAutoDefault(false);
    m_empty->setObjectName(u"tagsEmpty"_s);
    m_empty->setText(tr("There are no tags yet.\nUse tags to label and filter channels."));
    m_empty->setWordWrap(true);
    auto *inList = new QVBoxLayout(m_list->viewport());
    m_empty->setAlignment(Qt::AlignCenter);
    inList->addWidget(m_empty);
    auto *links = new QHBoxLayout;
    links->setSpacing(scaled(8, this));
    links->addWidget(add);
    links->addWidget(m_remove);
    links->addStretch();
    m_form = buildForm();
    m_conflict = new ErrorLine(this);
    m_conflict->setWordWrap(true);
    m_conflict->hide();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, this);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(u"tagsSave"_s);
    m_save->setProperty("primary", true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(scaled(16, this), scaled(16, this), scaled(16, this),
                               scaled(16, this));
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_list, 1);
    layout->addLayout(links);
    layout->addWidget(m_form);
    layout->addWidget(m_conflict);
    layout->addWidget(buttons);
    connect(m_list, &QListWidget::currentRowChanged, this, &TagsDialog::showCurrent);
    connect(add, &QPushButton::clicked, this, &TagsDialog::addTag);
    connect(m_remove, &QPushButton::clicked, this, &TagsDialog::removeTag);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    fillList(0);
    resize(scaled(420, this), scaled(400, this));
}

QWidget *TagsDialog::buildForm()
{
    auto *form = new QWidget(this);
    m_name = new QLineEdit(form);
    m_name->setObjectName(u"tagName"_s);
    m_name->setAccessibleName(tr("Tag name"));
    m_problem = new ErrorLine(form);
    m_problem->setObjectName(u"tagProblem"_s);
    m_channels = new ColorLabel(Token::Text2, form);
    m_channels->setObjectName(u"tagChannels"_s);
    m_channels->setFont(secondaryFont(font()));
    auto *swatches = new QWidget(form);
    addSwatches(swatches);
    auto *nameLabel = new QLabel(tr("Name"), form);
    nameLabel->setBuddy(m_name);
    auto *grid = new QGridLayout(form);
    grid->setContentsMargins(0, scaled(8, this), 0, scaled(8, this));
    grid->setHorizontalSpacing(scaled(16, this));
    grid->setVerticalSpacing(scaled(4, this));
    grid->addWidget(nameLabel, 0, 0);
    grid->addWidget(m_name, 0, 1);
    grid->addWidget(m_problem, 1, 1);
    grid->addWidget(new QLabel(tr("Color"), form), 2, 0);
    grid->addWidget(swatches, 2, 1);
    grid->addWidget(m_channels, 3, 1);
    grid->setColumnStretch(1, 1);
    connect(m_name, &QLineEdit::textEdited, this, &TagsDialog::rename);
    return form;
}

void TagsDialog::addSwatches(QWidget *row)
{
    m_swatches = new QButtonGroup(this);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    for (const NamedTagColor &named : tagColors()) {
        auto *swatch = new Swatch(named.name, named.color, row);
        swatch->setObjectName(u"tagColour%1"_s.arg(m_swatches->buttons().size()));
        m_swatches->addButton(swatch);
        layout->addWidget(swatch);
        connect(swatch, &QAbstractButton::clicked, this,
                [this, color = named.color] { setTagColor(color); });
    }
    auto *other = new LinkButton(tr("Other…"), row);
    other->setObjectName(u"tagColourOther"_s);
    other->setAccessibleName(tr("Other color"));
    layout->addSpacing(scaled(8, this));
    layout->addWidget(other);
    layout->addStretch();
    connect(other, &LinkButton::clicked, this, &TagsDialog::chooseOther);
}

void TagsDialog::follow(const std::vector<ChannelTag> &stored)
{
    if (stored == m_stored)
        return;

    EditMerge merge;
    const auto mergeParts = [&merge](const ChannelTag &base, const ChannelTag &ours,
                                     ChannelTag theirs) {
        theirs.name = merge.value(ours.name, base.name, ours.name, theirs.name);
        theirs.color = merge.value(ours.name, base.color, ours.color, theirs.color);
        return theirs;
    };
    std::vector<ChannelTag> tags = merge.list<ChannelTag>(
        {&ChannelTag::id, &ChannelTag::name, std::equal_to(), mergeParts}, m_stored, m_tags,
        stored);
    if (!merge.conflicts().isEmpty()) {
        m_save->setText(tr("Overwrite"));
        m_conflict->setText(
            tr("This was changed elsewhere. Overwrite that change, or cancel to keep it."));
        m_conflict->show();
    }

    const int row = m_list->currentRow();
    const QString chosen = row < 0 ? QString() : m_tags[size_t(row)].id;
    m_stored = stored;
    m_tags = std::move(tags);
    const ChannelTag *again = findTag(m_tags, chosen);
    fillList(again ? int(again - m_tags.data()) : std::max(row, 0));
}

void TagsDialog::fillList(int row)
{
    const QSignalBlocker quiet(m_list);
    m_list->clear();
    for (size_t at = 0; at < m_tags.size(); ++at) {
        m_list->addItem(new QListWidgetItem);
        refreshRow(int(at));
    }
    m_list->setCurrentRow(std::min(row, int(m_tags.size()) - 1));
    showCurrent();
}

void TagsDialog::showCurrent()
{
    const int row = m_list->currentRow();
    m_form->setVisible(row >= 0);
    m_remove->setEnabled(row >= 0);
    m_empty->setVisible(m_tags.empty());
    if (row >= 0) {
        const ChannelTag &tag = m_tags[size_t(row)];
        if (m_name->text() != tag.name)
            m_name->setText(tag.name);
        m_channels->setText(tag.channels.size() == 1
                                ? tr("On 1 channel")
                                : tr("On %n channels", nullptr, int(tag.channels.size())));
    }
    refresh();
}

void TagsDialog::refreshRow(int row)
{
    QListWidgetItem *item = m_list->item(row);
    item->setText(m_tags[size_t(row)].name);
    item->setSizeHint({0, scaled(26, this)});
    item->setIcon(dotIcon(m_tags[size_t(row)].color, this));
}

void TagsDialog::refresh()
{
    const int row = m_list->currentRow();
    const Result<void> checked = checkTags(m_tags);
    m_save->setEnabled(checked.ok());
    QString problem;
    if (row >= 0) {
        const QString name = m_tags[size_t(row)].name;
        const auto isSame = [&name](const ChannelTag &tag) {
            return tag.name.compare(name, Qt::CaseInsensitive) == 0;
        };
        if (name.isEmpty())
            problem = tr("The tag needs a name.");
        else if (std::count_if(m_tags.begin(), m_tags.end(), isSame) > 1)
            problem = tr("A tag with this name already exists.");
        m_swatches->setExclusive(false); // A custom color matches no swatch.
        for (QAbstractButton *swatch : m_swatches->buttons())
            swatch->setChecked(static_cast<Swatch *>(swatch)->color() == m_tags[size_t(row)].color);
        m_swatches->setExclusive(true);
    }

    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    m_name->setProperty("invalid", !problem.isEmpty());
    m_name->update();
}

void TagsDialog::rename(const QString &name)
{
    const int row = m_list->currentRow();
    m_tags[size_t(row)].name = name.trimmed();
    refreshRow(row);
    refresh();
}

void TagsDialog::setTagColor(const TagColor &color)
{
    const int row = m_list->currentRow();
    m_tags[size_t(row)].color = color;
    refreshRow(row);
    refresh();
}

void TagsDialog::chooseOther()
{
    const ChannelTag &tag = m_tags[size_t(m_list->currentRow())];
    auto *dialog = new QColorDialog(tagColor(tag), this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QColorDialog::colorSelected, this, [this](const QColor &color) {
        setTagColor({color.red(), color.green(), color.blue(), color.alpha()});
    });
    dialog->open();
}

void TagsDialog::addTag()
{
    const auto isTaken = [this](const QString &name) {
        return std::any_of(m_tags.begin(), m_tags.end(), [&name](const ChannelTag &tag) {
            return tag.name.compare(name, Qt::CaseInsensitive) == 0;
        });
    };
    QString name = tr("New tag");
    for (int number = 2; isTaken(name); ++number)
        name = tr("New tag %1").arg(number);
    m_tags.push_back({QUuid::createUuid().toString(QUuid::WithoutBraces),
                      name,
                      nextTagColor(m_tags.size()),
                      {}});
    m_list->addItem(new QListWidgetItem);
    refreshRow(m_list->count() - 1);
    m_list->setCurrentRow(m_list->count() - 1);
    m_name->setFocus();
    m_name->selectAll();
}

void TagsDialog::removeTag()
{
    const int row = m_list->currentRow();
    if (row < 0)
        return;
    m_tags.erase(m_tags.begin() + row);
    const QSignalBlocker quiet(m_list); // The tag has already been removed.
    delete m_list->takeItem(row);
    showCurrent();
}

} // namespace millrace::ui

#include "moc_tags_dialog.cpp"
