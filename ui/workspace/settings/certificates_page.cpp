// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/certificates_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/secrets/damaged_certificate.h"
#include "ui/common/core/write_file.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/workspace/settings/certificate_dialog.h"

#include <QAction>
#include <QBoxLayout>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QHeaderView>
#include <QLabel>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

std::pair<QString, Token> certificateStatus(const CertificateInfo &certificate)
{
    using Validity = CertificateInfo::Validity;
    if (isDamaged(certificate))
        return {CertificatesPage::tr("Damaged"), Token::Error};
    switch (certificate.validityAt(QDateTime::currentDateTimeUtc())) {
    case Validity::ExpiresSoon: return {CertificatesPage::tr("Expires soon"), Token::Warning};
    case Validity::Expired: return {CertificatesPage::tr("Expired"), Token::Error};
    case Validity::NotYetValid: return {CertificatesPage::tr("Not yet valid"), Token::Error};
    case Validity::Valid: break;
    }
    return {CertificatesPage::tr("Valid"), Token::Good};
}

} // namespace

CertificatesPage::CertificatesPage(ConfigurationService &service, QWidget *parent)
    : Page(parent), m_service(service), m_table(new QTreeWidget(this)), m_details(new QLabel(this)),
      m_bar(new MessageBar(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    CompactRow *row = makeToolRow(this);
    QAction *choose = addToolCommand(row, u"certificates.import"_s, tr("Import…"), u"import"_s);
    QAction *generate = addToolCommand(row, u"certificates.create"_s, tr("Create for development…"),
                                       u"plus"_s);
    m_export = addToolCommand(row, u"certificates.export"_s, tr("Export…"), u"export"_s);
    m_remove = addToolCommand(row, u"certificates.remove"_s, tr("Remove"), u"trash"_s);

    m_table->setObjectName(u"certificateTable"_s);
    m_table->setAccessibleName(tr("Certificates"));
    m_table->setHeaderLabels(
        {tr("Alias"), tr("Status"), tr("Valid until"), tr("Private key"), tr("Issued to")});
    m_table->header()->setMinimumSectionSize(scaled(96, this));
    m_table->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->setItemDelegate(new TextDelegate(m_table));
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setRootIsDecorated(false);
    m_details->setTextFormat(Qt::PlainText);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_details->setWordWrap(true);
    m_details->setMargin(scaled(12, this));
    m_details->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(row);
    layout->addWidget(m_table, 1);
    auto *detailsHeader = new PaneHeader(tr("Details"), this);
    layout->addWidget(detailsHeader);
    layout->addWidget(m_details);
    m_empty = new EmptyState(u"lock"_s, tr("No certificates yet"),
                             tr("Connectors use certificates for TLS, and AS4 for signing and "
                                "encryption. Import yours, or create one for development."),
                             this);
    m_empty->setButton(tr("Import a certificate…"), [choose] { choose->trigger(); });
    m_empty->setReplaced({m_table, detailsHeader, m_details});
    m_empty->hideDisabledButtonsOf(row);
    layout->addWidget(m_empty, 1);

    connect(choose, &QAction::triggered, this, [this] {
        importFiles(QFileDialog::getOpenFileNames(
            this, tr("Choose a certificate and any key file"), {},
            tr("Certificates (*.pem *.crt *.cer *.der *.key *.p12 *.pfx *.jks);;All files (*)")));
    });
    connect(generate, &QAction::triggered, this,
            [this] { CertificateDialog::openCreate(m_service, this); });
    connect(m_export, &QAction::triggered, this, &CertificatesPage::exportSelected);
    connect(m_remove, &QAction::triggered, this, &CertificatesPage::confirmRemoval);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &CertificatesPage::showSelection);
    connect(&service, &ConfigurationService::workspaceChanged, this, &CertificatesPage::reload);
    reload();
}

NavigationTarget CertificatesPage::location() const
{
    return {PageId::Certificates};
}

void CertificatesPage::goTo(const NavigationTarget &)
{
    reload(); // The status depends on the time.
    m_table->setFocus(Qt::OtherFocusReason);
}

QString CertificatesPage::title() const
{
    return tr("Certificates");
}

QString CertificatesPage::iconName() const
{
    return u"lock"_s;
}

const CertificateInfo *CertificatesPage::selected() const
{
    const auto row = size_t(m_table->currentIndex().row());
    return row < m_certificates.size() ? &m_certificates[row] : nullptr;
}

void CertificatesPage::importFiles(const QStringList &fileNames)
{
    m_bar->dismiss();
    QByteArrayList files;
    for (const QString &fileName : fileNames) {
        QFile file(fileName);
        if (!file.open(QIODevice::ReadOnly)) {
            m_bar->show(MessageBar::Kind::Error, tr("Nothing was imported."),
                        u"%1: %2"_s.arg(fileName, file.errorString()));
            return;
        }
        files << file.read(maxKeyStoreBytes + 1);
    }
    if (!files.isEmpty())
        CertificateDialog::openImport(m_service, QFileInfo(fileNames.first()).completeBaseName(),
                                      files, this);
}

void CertificatesPage::exportSelected()
{
    if (!selected())
        return;
    const CertificateInfo certificate = *selected();
    const QString fileName = QFileDialog::getSaveFileName(
        this, tr("Export certificate without its key"), certificate.alias + u".pem"_s);
    if (fileName.isEmpty())
        return;
    if (const QString problem = writeFile(fileName, certificate.pem); !problem.isEmpty())
        m_bar->show(MessageBar::Kind::Error, tr("The certificate was not exported."), problem);
}

void CertificatesPage::confirmRemoval()
{
    if (!selected())
        return;
    const QString alias = selected()->alias;
    const auto removeEntry = [this, alias] {
        whenReady(this, m_service.removeCertificate(alias), [this](const Result<void> &removed) {
            if (removed)
                m_bar->dismiss();
            else
                m_bar->show(MessageBar::Kind::Error, tr("The certificate was not removed."),
                            removed.error().message);
        });
    };
    m_bar->ask(tr("Remove the certificate %1?").arg(alias),
               tr("Connectors that use it will not start again. This cannot be undone."),
               {{tr("Remove"), removeEntry}});
}

void CertificatesPage::reload()
{
    constexpr int statusColumn = 1;
    const QString current = selected() ? selected()->alias : QString();
    m_table->clear();
    m_certificates = m_service.certificates();
    for (const CertificateInfo &each : m_certificates) {
        const auto [status, color] = certificateStatus(each);
        auto *item = new QTreeWidgetItem(
            m_table,
            QStringList{each.alias, status,
                        isBareKey(each)
                            ? QString()
                            : each.validUntil.toLocalTime().date().toString(Qt::ISODate),
                        each.hasPrivateKey ? tr("Yes") : tr("No"), each.subject});
        item->setData(statusColumn, TextColorTokenRole, int(color));
        if (each.alias == current || !m_table->currentItem())
            m_table->setCurrentItem(item);
    }
    showSelection();
}

void CertificatesPage::showSelection()
{
    const CertificateInfo *certificate = selected();
    m_export->setEnabled(certificate && !isDamaged(*certificate));
    m_remove->setEnabled(certificate != nullptr);
    m_empty->setEmpty(m_certificates.empty());
    if (!certificate)
        return m_details->clear();
    if (isDamaged(*certificate)) {
        m_details->setText(tr("The stored entry cannot be read. Import it again, or remove it."));
        return;
    }
    if (isBareKey(*certificate)) {
        m_details->setText(tr("A private key without a certificate. It can sign OAuth assertions, "
                              "and Export writes its public key."));
        return;
    }
    QStringList lines{tr("Issued by: %1").arg(certificate->issuer),
                      u"SHA-256: "_s + QString::fromLatin1(certificate->fingerprint)};
    if (!certificate->hosts.isEmpty())
        lines.prepend(tr("Host names: %1").arg(certificate->hosts.join(u", "_s)));
    m_details->setText(lines.join(u'\n'));
}

} // namespace millrace::ui

#include "moc_certificates_page.cpp"
