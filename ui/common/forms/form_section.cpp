// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/form_section.h"

#include "engine/base/literals.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/error_line.h"

#include <QApplication>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QScrollArea>

#include <algorithm>

namespace millrace::ui {

namespace {
constexpr double controlHeight = 28;
constexpr double moreLineHeight = 22;
constexpr double labelGap = 12;
constexpr double maxLabelWidth = 176;
constexpr double arrowWidth = 16;
constexpr double minCodeHeight = 120;

QScrollArea *scrollAreaOf(QWidget *widget)
{
    for (QWidget *parent = widget->parentWidget(); parent; parent = parent->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(parent))
            return area;
    }
    return nullptr;
}

} // namespace

// Waits for the layout, because a page that has just been opened or unfolded has no final size yet.
void scrollIntoView(QWidget *widget)
{
    const auto scroll = [widget] {
        QScrollArea *area = scrollAreaOf(widget);
        if (!area)
            return;
        for (QWidget *outer = widget; outer != area; outer = outer->parentWidget()) {
            if (outer->layout())
                outer->layout()->activate();
        }
        QEvent request(QEvent::LayoutRequest);
        QApplication::sendEvent(area, &request);
        area->ensureWidgetVisible(widget, 0, scaled(8, widget));
    };
    QMetaObject::invokeMethod(widget, scroll, Qt::QueuedConnection);
}

ColorLabel *makeFormLabel(const QString &text, QWidget *buddy, QWidget *parent)
{
    auto *label = new ColorLabel(text, Token::Text2, parent);
    label->setWordWrap(true);
    label->setMinimumHeight(scaled(controlHeight, parent));
    label->setBuddy(buddy);
    return label;
}

QLabel *makeFormHeading(const QString &text, QWidget *parent)
{
    auto *heading = new QLabel(text, parent);
    heading->setFont(semibold(parent->font()));
    heading->setContentsMargins(0, scaled(4, parent), 0, 0);
    heading->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    return heading;
}

FormRow::FormRow(PropertyField *field, QWidget *parent)
    : QWidget(parent), m_field(field),
      m_label(makeFormLabel(field->hasOwnLabel() ? QString() : specText(field->spec().label), field,
                            this)),
      m_grid(new QGridLayout(this)), m_error(new ErrorLine(this))
{
    m_label->setToolTip(specText(spec().help));
    if (field->hasOwnLabel())
        field->setToolTip(specText(spec().help));
    field->setMinimumHeight(scaled(controlHeight, this));
    field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    m_error->setObjectName(u"problem."_s + QString::fromUtf8(field->spec().key));
    m_error->hide();
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(scaled(labelGap, this));
    m_grid->setVerticalSpacing(scaled(2, this));
    m_grid->setColumnStretch(1, 1);
    if (isCode(spec())) {
        m_label->setFont(semibold(font()));
        m_label->setColorToken(Token::Text);
        m_label->setWordWrap(false);
        m_label->setMinimumHeight(scaled(moreLineHeight, this));
        m_grid->addWidget(m_label, 0, 0);
        m_grid->addWidget(field, 1, 0, 1, 2);
        m_grid->addWidget(m_error, 2, 0, 1, 2);
    } else {
        m_grid->addWidget(m_label, 0, 0, Qt::AlignTop);
        m_grid->addWidget(field, 0, 1);
        m_grid->addWidget(m_error, 1, 1);
    }
}

int FormRow::labelHint() const
{
    if (m_field->hasOwnLabel() || isCode(spec()))
        return 0;
    return std::min(m_label->fontMetrics().horizontalAdvance(m_label->text()) + 2,
                    scaled(maxLabelWidth, this));
}

int FormRow::fieldHint() const
{
    return scaled(labelGap, this) + m_field->minimumSizeHint().width();
}

void FormRow::setLabelWidth(int width)
{
    if (!isCode(spec()))
        m_label->setFixedWidth(width);
}

void FormRow::endAtEditor()
{
    const int width = m_label->maximumWidth() + scaled(labelGap, this)
        + m_field->editor()->maximumWidth();
    setMaximumWidth(std::min(width, QWIDGETSIZE_MAX));
}

void FormRow::hideLabel()
{
    m_label->hide();
    m_field->setToolTip(specText(spec().label));
}

void FormRow::addBelow(QWidget *widget)
{
    const int column = isCode(spec()) ? 0 : 1;
    m_grid->addWidget(widget, m_grid->rowCount(), column, 1, 2 - column);
}

QWidget *FormRow::takeErrorLine()
{
    m_grid->removeWidget(m_error);
    return m_error;
}

void FormRow::addLink(QWidget *link)
{
    if (isCode(spec()))
        return m_grid->addWidget(link, 0, 1, Qt::AlignRight);
    link->setMinimumHeight(scaled(controlHeight, this));
    m_grid->addWidget(link, 0, 2, Qt::AlignTop);
}

void FormRow::fillHeight()
{
    m_field->fillHeight();
    // The editor's own size hint would make the form scroll.
    m_field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_field->setMinimumHeight(scaled(minCodeHeight, this));
    m_grid->setRowMinimumHeight(1, m_field->minimumHeight());
    m_grid->setRowStretch(1, 1);
}

void FormRow::setProblem(const QString &sentence)
{
    if (m_sentence == sentence)
        return;
    m_sentence = sentence;
    m_label->setColorToken(hasProblem()         ? Token::Error
                               : isCode(spec()) ? Token::Text
                                                : Token::Text2);
    m_field->setProblem(sentence);
    showMessage();
}

void FormRow::setWarning(const QString &sentence)
{
    if (std::exchange(m_warning, sentence) != sentence)
        showMessage();
}

void FormRow::showMessage()
{
    m_error->setKind(hasProblem() ? ErrorLine::Kind::Error : ErrorLine::Kind::Warning);
    // A message that stands apart from its field has to name it.
    const QString message = hasProblem() ? m_sentence : m_warning;
    const bool namesField = !message.isEmpty() && m_grid->indexOf(m_error) < 0;
    m_error->setText(namesField ? specText(spec().label) + u": "_s + message : message);
    m_error->setVisible(!m_error->text().isEmpty());
}

MoreLine::MoreLine(const QString &title, QWidget *parent) : QAbstractButton(parent)
{
    setText(title);
    setCheckable(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void MoreLine::setLabelWidth(int width)
{
    m_labelWidth = width;
    update();
}

void MoreLine::setSummary(const FoldedValues &summary)
{
    m_summary = summary;
    setAccessibleName(u"%1: %2"_s.arg(text(), summary.text));
    setToolTip(QString(summary.text).replace(u" · "_s, u"\n"_s));
    update();
}

int MoreLine::labelHint() const
{
    return scaled(arrowWidth, this) + fontMetrics().horizontalAdvance(text()) + 2;
}

QSize MoreLine::sizeHint() const
{
    return {scaled(200, this), scaled(moreLineHeight, this)};
}

void MoreLine::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    const int side = scaled(arrowWidth - 2, this);
    paintIcon(&painter, QRect(0, (height() - side) / 2, side, side),
              isChecked() ? u"chevron-down"_s : u"chevron-right"_s, tokens[Token::Text2]);
    painter.setPen(tokens[isChecked() ? Token::Text : Token::Text2]);
    QFont lead = font();
    lead.setUnderline(underMouse());
    painter.setFont(lead);
    const QRect textRect(QPoint(scaled(arrowWidth, this), 0),
                         QPoint(labelHint() - 1, height() - 1));
    painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, text());
    if (!isChecked()) {
        painter.setFont(font());
        painter.setPen(tokens[m_summary.isChanged ? Token::Text : Token::Text2]);
        const int start = std::max(m_labelWidth, textRect.right()) + scaled(labelGap, this);
        const QRect rest(start, 0, width() - start, height());
        // Omit whole settings, because a label without its value reads as if it were on.
        QString shown = fontMetrics().elidedText(m_summary.text, Qt::ElideRight, rest.width());
        if (shown != m_summary.text && shown.contains(u'·'))
            shown = shown.first(shown.lastIndexOf(u'·') + 1) + u" …"_s;
        painter.drawText(rest, Qt::AlignLeft | Qt::AlignVCenter, shown);
    }

    if (showsFocus(this))
        paintFocusRing(&painter, QRect(0, 0, textRect.right() + scaled(4, this), height()),
                       tokens[Token::Accent], 3);
}

void MoreLine::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

FormSection::FormSection(const FormGroup &group, QWidget *parent)
    : QWidget(parent), m_column(group.column), m_isFolded(group.isFolded),
      m_layout(new QVBoxLayout(this)), m_heading(makeFormHeading(group.title, this)),
      m_more(new MoreLine(m_isFolded ? group.title : MoreLine::tr("More"), this))
{
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(scaled(4, this));
    if (group.title.isEmpty() || m_isFolded)
        m_heading->hide();
    m_layout->addWidget(m_heading);
    m_layout->addWidget(m_more);
    m_more->setObjectName(u"more."_s + group.title);
    connect(m_more, &QAbstractButton::toggled, this, &FormSection::showRows);
}

int FormSection::labelHint() const
{
    int width = std::min(m_more->labelHint(), scaled(maxLabelWidth, this));
    for (const FormRow *row : m_rows)
        width = std::max(width, row->labelHint());
    return width;
}

void FormSection::addRow(FormRow *row)
{
    if (m_rows.empty() && isCode(row->spec()))
        m_heading->hide(); // The row has its own.
    // Common rows precede the More line and rare ones follow it.
    const auto firstRare = std::find_if(m_rows.begin(), m_rows.end(),
                                        [this](const FormRow *other) { return isRare(*other); });
    if (isRare(*row)) {
        m_layout->addWidget(row);
        m_rows.push_back(row);
    } else {
        m_layout->insertWidget(m_layout->indexOf(m_more), row);
        m_rows.insert(firstRare, row);
    }
}

void FormSection::setLabelWidth(int width)
{
    for (FormRow *row : m_rows)
        row->setLabelWidth(width);
    m_more->setLabelWidth(width);
}

void FormSection::unfold()
{
    m_more->setChecked(true);
}

void FormSection::refresh(const PropertyTree &properties)
{
    std::vector<PropertySpec> folded;
    for (const FormRow *row : m_rows) {
        if (isRare(*row) && row->isWanted())
            folded.push_back(row->spec());
    }
    m_more->setSummary(foldedValues(folded, properties));
    m_more->setVisible(!folded.empty());
    showRows();
}

void FormSection::showRows()
{
    bool isAnyShown = false;
    for (FormRow *row : m_rows) {
        const bool isShown = row->isWanted() && (!isRare(*row) || m_more->isChecked());
        if (row->isVisibleTo(this) != isShown)
            row->setVisible(isShown);
        isAnyShown = isAnyShown || row->isWanted();
    }
    // Folded lines are close together, and an open one needs room below its last field.
    m_layout->setContentsMargins(0, 0, 0, m_isFolded && !m_more->isChecked() ? 0 : scaled(4, this));
    setVisible(isAnyShown);
}

} // namespace millrace::ui

#include "moc_form_section.cpp"
