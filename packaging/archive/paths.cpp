// SPDX-License-Identifier: GPL-3.0-or-later
// A library that only the programs of the relocatable archive load. The bundled libraries were
// built for Debian's folders, and this one leads them to the archive's or the system's instead.
//
// Most of them would obey an environment variable, but child processes would inherit it: the
// system's Python would then load our OpenSSL modules, for example. So this library replaces
// getenv(), and leaves the environment as it is. For the two libraries that have no such variable,
// Qt and libcurl, it replaces the functions with which they open their files.

#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <string>
#include <string_view>

#include <dlfcn.h>
#include <fcntl.h>
#include <iconv.h>
#include <sys/stat.h>
#include <unistd.h>

namespace {

constexpr char debianAuthorities[] = "/etc/ssl/certs/ca-certificates.crt";

// Returns the definition that this library hides.
#define ORIGINAL(name)                                                                             \
    ([] {                                                                                          \
        static const auto function = reinterpret_cast<decltype(&name)>(dlsym(RTLD_NEXT, #name));   \
        return function;                                                                           \
    }())

// Returns the archive's folder "libexec", or "glibc" if the bundled loader runs the program.
// This and the other paths are never freed, because libraries use them until the process ends.
const std::filesystem::path &programFolder()
{
    static const auto *folder = [] {
        std::error_code ignored;
        return new auto(std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path());
    }();
    return *folder;
}

std::string inArchive(std::string_view path)
{
    return programFolder().parent_path() / path;
}

const char *systemAuthorities()
{
    for (const char *file : {debianAuthorities,
                             "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // RHEL, Fedora
                             "/etc/pki/tls/certs/ca-bundle.crt",
                             "/etc/ssl/ca-bundle.pem", // SUSE
                             "/etc/ssl/cert.pem"}) { // Alpine
        if (access(file, R_OK) == 0)
            return file;
    }
    return nullptr;
}

// Returns the value of a variable that the user has not set, or null.
char *defaultValue(std::string_view name)
{
    // Libraries call getenv() while they are being loaded, so other names must not allocate.
    if (name == "SSL_CERT_FILE")
        return const_cast<char *>(systemAuthorities());
    if (name == "DCMDICTPATH") {
        static auto *files = new auto(inArchive("share/dcmtk/dicom.dic:")
                                      + inArchive("share/dcmtk/private.dic"));
        return files->data();
    }
    if (name == "FONTCONFIG_FILE") {
        static auto *file = new auto(inArchive("share/fonts/fonts.conf"));
        return file->data();
    }
    if (name == "OPENSSL_MODULES" || name == "MARIADB_PLUGIN_DIR") {
        static auto *folder = new auto(inArchive("modules"));
        return folder->data();
    }
    // The system's modules may need a later GLib than ours.
    return name == "GIO_MODULE_DIR" ? const_cast<char *>("/nonexistent") : nullptr;
}

// Returns the file to use instead of `path`, which may be `path` itself or the text of `buffer`.
const char *redirected(const char *path, std::string &buffer)
{
    // Qt looks here for what is not in /usr/share/zoneinfo, so the system's zones come first.
    constexpr std::string_view zones = "/usr/lib/zoneinfo/";
    const std::string_view text = path ? path : "";
    if (text.starts_with(zones))
        return buffer.assign(inArchive("share/zoneinfo/")).append(text.substr(zones.size())).data();
    if (text == debianAuthorities && access(path, F_OK) != 0) {
        if (const char *file = getenv("SSL_CERT_FILE"))
            return file;
    }
    return path;
}

// glibc does not call our getenv(), but keeps what it has read. So a variable is needed only
// briefly.
void callWithVariable(const char *name, const std::string &value, void (*function)())
{
    if (getenv(name))
        return;
    setenv(name, value.c_str(), 0);
    function();
    unsetenv(name);
}

[[gnu::constructor]] void prepareGlibc()
{
    if (programFolder().filename() == "glibc") {
        callWithVariable("GCONV_PATH", inArchive("glibc/gconv"), [] {
            if (const iconv_t converter = iconv_open("UTF-8", "ASCII"); converter != iconv_t(-1))
                iconv_close(converter);
        });
    }
    // Otherwise glibc would silently use UTC for a zone in TZ that only the archive has.
    if (const char *zone = getenv("TZ")) {
        const std::string name = zone + (*zone == ':');
        if (access(("/usr/share/zoneinfo/" + name).c_str(), R_OK) != 0)
            callWithVariable("TZDIR", inArchive("share/zoneinfo"), tzset);
    }
}

} // namespace

extern "C" {

char *getenv(const char *name) noexcept
{
    char *value = ORIGINAL(getenv)(name);
    return value ? value : defaultValue(name);
}

char *secure_getenv(const char *name) noexcept
{
    char *value = ORIGINAL(secure_getenv)(name);
    return value ? value : defaultValue(name);
}

FILE *fopen(const char *path, const char *mode)
{
    std::string buffer;
    return ORIGINAL(fopen)(redirected(path, buffer), mode);
}

FILE *fopen64(const char *path, const char *mode)
{
    return fopen(path, mode);
}

int open64(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    const bool creates = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE;
    const mode_t mode = creates ? va_arg(arguments, mode_t) : 0;
    va_end(arguments);
    std::string buffer;
    // Unlike dlsym(), this is safe between fork() and exec().
    return openat(AT_FDCWD, redirected(path, buffer), flags, mode);
}

int statx(int folder, const char *path, int flags, unsigned mask, struct statx *result) noexcept
{
    std::string buffer;
    return ORIGINAL(statx)(folder, redirected(path, buffer), flags, mask, result);
}

} // extern "C"
