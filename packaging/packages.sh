# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034
# The Debian packages that the scripts in this folder need, and how they are installed. apt runs only
# when a package is missing, and never removes one. A change here rebuilds the Containerfile's image.

# Build dependencies. The names are the same in Debian 12 and 13.
build_packages=(
    ninja-build g++ pkg-config libboost-dev
    libmariadb-dev unixodbc-dev libssh-dev libargon2-dev libsmbclient-dev libarchive-dev
    qt6-base-dev qt6-base-dev-tools qt6-svg-dev qt6-tools-dev qt6-l10n-tools libqscintilla2-qt6-dev libqt6sql6-sqlite
    libsqlite3-dev libpq-dev libqt6sql6-psql libzstd-dev libspdlog-dev libxml2-dev libxslt1-dev libicu-dev
    libcurl4-openssl-dev zlib1g-dev libssl-dev libdcmtk-dev libjpeg-dev libpoppler-qt6-dev libcli11-dev qtkeychain-qt6-dev
    librhino-java libjtds-java libqpid-proton11-dev libvalijson-dev
    libxmlsec1-dev libgmime-3.0-dev librdkafka-dev
    nlohmann-json3-dev libdtl-dev
)
# Optional: the UI's fonts and the translations of Qt's own texts.
ui_packages=(fonts-inter fonts-jetbrains-mono qt6-translations-l10n qt6-wayland)
# Optional: for the PDF files of the Document Writer. Without python3-munkres, apt would choose SciPy
# in its place, and with it a C++ compiler.
pdf_packages=(python3-munkres weasyprint python3-pikepdf)
# Optional: lays out the map of channels.
map_packages=(graphviz)
# For the short test run. None of these is a service.
test_packages=(openssl git libh2-java libjackson2-databind-java libpdfbox2-java libhttpmime-java
    "${pdf_packages[@]}" "${map_packages[@]}")
# pip compiles python-qpid-proton, which silently leaves out TLS if it does not find OpenSSL. If it
# finds Cyrus SASL, as on Debian 13, it cannot log in without that library's modules.
proton_packages=(gcc libc6-dev libssl-dev pkg-config libsasl2-modules)
# For the other tests: servers and clients to test against, the formatters and the linters. The tests
# start their own servers, and do not use Debian's default PostgreSQL cluster. See also python.sh.
full_suite_packages=(dcmtk iproute2 mount strace postgresql odbc-postgresql curl openssh-client putty-tools
    tinyproxy-bin apache2-bin poppler-utils unrtf clang-22 clang-format-22 clang-tidy-22 shellcheck
    "${proton_packages[@]}")
# What the archive contains besides the libraries that the programs link, and the tools that make it.
archive_packages=("${ui_packages[@]}" fonts-dejavu-core g++ libqt6sql6-psql libqt6sql6-sqlite librhino-java
    libsecret-1-0 libsmbclient-dev patchelf qt6-qpa-plugins tzdata xz-utils)
# Only for the preset asan and packaging/fuzz.sh.
sanitizer_packages=(clang-22 libclang-rt-22-dev llvm-22) # The last names the functions in stack traces.
fuzz_packages=("${sanitizer_packages[@]}")
# Only for the soak test, which operates a window.
soak_packages=(xvfb xdotool)
# Optional: a compiler cache and a fast linker.
speed_packages=(ccache mold)

say() { echo "==> $*"; }

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# missing_of NAME…: prints those that are not installed for this machine's architecture.
missing_of() {
    local package states architecture
    architecture=$(dpkg --print-architecture)
    for package in "$@"; do
        states=$(dpkg-query -W -f '${Architecture} ${db:Status-Status}\n' "$package" 2>/dev/null) || true
        grep -Eqx "(all|$architecture) installed" <<<"$states" || echo "$package"
    done
}

# refuse_installation LINE…: prints the reason and an alternative, and exits.
refuse_installation() {
    printf '%s\n' "$@" "None of these packages was installed, and none of yours was removed." \
        "To build in a container instead, install Podman and run: export MILLRACE_CONTAINER=podman" >&2
    exit 1
}

# check_installation ARGUMENT…: exits unless apt-get can do this without removing a package.
check_installation() {
    local plan removed
    if ! plan=$(LC_ALL=C apt-get --simulate "$@" 2>&1); then
        refuse_installation "$plan" "apt cannot install what Millrace needs, for the reason above."
    fi

    removed=$(awk '/^(Remv|Purg) / { printf " %s", $2 }' <<<"$plan")
    if [ -n "$removed" ]; then
        refuse_installation "Millrace needs packages that conflict with these, which you have:$removed" \
            "If you can do without them, run this and try again: sudo apt-get remove$removed"
    fi
}

# install_packages NAME…: installs those that are missing.
install_packages() {
    if ! has_apt; then
        say "There is no apt: assuming that the dependencies are installed (see docs/reference/installing.md)"
        return
    fi
    local missing
    mapfile -t missing < <(missing_of "$@")
    [ ${#missing[@]} -gt 0 ] || return 0

    local as_root=() install=(install --no-install-recommends --no-auto-remove "${missing[@]}")
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null; then
            refuse_installation "Packages are missing, and there is no sudo. As root, run:" \
                "  apt-get update; apt-get --no-remove ${install[*]}"
        fi
        as_root=(sudo)
    fi

    say "Installing ${missing[*]}"
    "${as_root[@]}" true || refuse_installation "Installing packages needs sudo."
    # One vendor's expired key or retired repository fails the update, but does not affect Debian's.
    "${as_root[@]}" apt-get update || say "Some package lists could not be updated: continuing with those that apt has"
    check_installation "${install[@]}"

    # apt prints the size of the download and its progress. Without NEEDRESTART_MODE, Ubuntu would
    # restart the user's services afterwards.
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l \
        apt-get --yes --no-remove -o Dpkg::Progress-Fancy=1 -o DPkg::Lock::Timeout=300 "${install[@]}" </dev/null
}

# install_quickjs [PREFIX]: Debian 13's QuickJS package is recent enough. On Debian 12, it is built
# from Debian 13's source, unless the Containerfile has done so.
install_quickjs() {
    local prefix=${1:-build/quickjs} offered
    has_apt && [ -z "${MILLRACE_QUICKJS:-}" ] || return 0

    offered=$(LC_ALL=C apt-cache policy libquickjs 2>/dev/null | sed -n 's/^ *Candidate: *//p')
    if [[ $offered == [0-9]* ]] && dpkg --compare-versions "$offered" ge 2025.04.26; then
        install_packages libquickjs
    elif [ ! -f "$prefix/lib/libquickjs.a" ]; then
        install_packages dpkg-dev debian-archive-keyring ca-certificates
    fi
    packaging/quickjs.sh "$prefix"
}
