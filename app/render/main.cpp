// SPDX-License-Identifier: GPL-3.0-or-later
// millrace-render WIDTH HEIGHT LEFT TOP RIGHT BOTTOM
//
// Converts one document to RTF for the Document Writer. The page size and margins are in points.
// Standard input has HTML in UTF-8. Standard output receives the document or, if the exit code is
// EX_DATAERR or EX_UNAVAILABLE, the reason for failure.
//
// millrace-render --pdf PAGE WIDTH
// millrace-render --image
//
// Decodes the file on standard input for the viewer, and writes a DecodedPicture.
#include "app/render/html_document.h"
#include "app/render/pictures.h"
#include "app/render/rtf_output.h"
#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <QFile>
#include <QGuiApplication>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string_view>

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sysexits.h>
#include <unistd.h>

using namespace millrace;

namespace {

constexpr rlim_t documentCpuSeconds = 120;
constexpr rlim_t pictureCpuSeconds = 30;

void limitResources(rlim_t cpuSeconds)
{
    prctl(PR_SET_PDEATHSIG, SIGKILL); // Nobody else would read the result.
    const auto lower = [](auto resource, rlim_t value) {
        rlimit limit = {};
        if (getrlimit(resource, &limit) == 0 && value < limit.rlim_cur) {
            limit.rlim_cur = value;
            setrlimit(resource, &limit);
        }
    };
    lower(RLIMIT_CORE, 0); // A core file would contain the message.
    lower(RLIMIT_CPU, cpuSeconds);
    lower(RLIMIT_FSIZE, 256 << 20);
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)
    lower(RLIMIT_DATA, 1 << 30);
#endif
}

// The output must not depend on the desktop that the engine was started from, or need one.
void ignoreDesktop()
{
    for (const char *name : {"DISPLAY", "QT_QPA_PLATFORMTHEME", "QT_FONT_DPI", "QT_SCALE_FACTOR",
                             "QT_SCREEN_SCALE_FACTORS", "QT_IM_MODULE"})
        qunsetenv(name);
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QGuiApplication::setDesktopSettingsAware(false);
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
}

Result<QByteArray> convert(const QStringList &arguments, QFile &input)
{
    const auto number = [&arguments](int index) { return arguments[index].toDouble(); };
    const QSizeF page(number(1), number(2));
    const QMarginsF margins(number(3), number(4), number(5), number(6));
    if (page.shrunkBy(margins).isEmpty())
        return Error{ErrorCode::Invalid, u"the margins leave no room on the page"_s};

    HtmlDocument document(QString::fromUtf8(input.readAll()));
    const QByteArray output = toRtf(document, page, margins);
    if (document.hasUnusableResource()) {
        return Error{
            ErrorCode::Invalid,
            u"an image is not PNG, JPEG, GIF or BMP, or a style refers to a file or URL"_s};
    }
    return output;
}

int writeOutput(const Result<QByteArray> &result)
{
    const QByteArray bytes = result ? *result : result.error().message.toUtf8();
    QFile output;
    if (!output.open(stdout, QIODevice::WriteOnly) || output.write(bytes) != bytes.size()
        || !output.flush())
        return EX_IOERR;
    return result ? EX_OK : EX_DATAERR;
}

} // namespace

int main(int argc, char **argv)
{
    const bool isPdf = argc == 4 && std::string_view(argv[1]) == "--pdf";
    const bool isImage = argc == 2 && std::string_view(argv[1]) == "--image";
    if (!isPdf && !isImage && argc != 7) {
        std::fputs("This program is run by Millrace's Document Writer and viewer.\n", stderr);
        return EX_USAGE;
    }
    limitResources(isPdf || isImage ? pictureCpuSeconds : documentCpuSeconds);
    QFile input;
    if (!input.open(stdin, QIODevice::ReadOnly))
        return EX_IOERR;
    if (isPdf) { // Poppler needs none of Qt's plugins.
        return writeOutput(
            pictureOfPdfPage(input.readAll(), std::atoi(argv[2]), std::atoi(argv[3])).serialize());
    }

    ignoreDesktop();
    // Qt aborts if its platform plugin is missing, which is no fault of the document.
    std::signal(SIGABRT, [](int) {
        constexpr std::string_view reason = "Qt's offscreen platform plugin cannot be loaded";
        std::_Exit(write(STDOUT_FILENO, reason.data(), reason.size()) < 0 ? EX_IOERR
                                                                          : EX_UNAVAILABLE);
    });
    QGuiApplication application(argc, argv);
    std::signal(SIGABRT, SIG_DFL);
    if (isImage)
        return writeOutput(pictureOfImage(input.readAll()).serialize());
    return writeOutput(convert(QCoreApplication::arguments(), input));
}
