# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034
# Functions shared by the scripts in this folder, which source it with `set -euo pipefail`.
# apt runs only when a package is missing.

# Build dependencies. The names are the same in Debian 12 and 13.
build_packages=(
    cmake ninja-build clang-19 g++ pkg-config libboost-dev
    libmariadb-dev unixodbc-dev libssh-dev libargon2-dev libsmbclient-dev libarchive-dev
    qt6-base-dev qt6-base-dev-tools qt6-svg-dev qt6-tools-dev qt6-l10n-tools libqscintilla2-qt6-dev libqt6sql6-sqlite
    libsqlite3-dev libpq-dev libqt6sql6-psql libzstd-dev libspdlog-dev libxml2-dev libxslt1-dev libicu-dev
    libcurl4-openssl-dev zlib1g-dev libssl-dev libdcmtk-dev libjpeg-dev libpoppler-qt6-dev libcli11-dev qtkeychain-qt6-dev
    default-jdk-headless librhino-java libqpid-proton11-dev libvalijson-dev
    libxmlsec1-dev libgmime-3.0-dev
    nlohmann-json3-dev libdtl-dev
)
# Optional: the UI's fonts and the translations of Qt's own texts.
ui_packages=(fonts-inter fonts-jetbrains-mono qt6-translations-l10n)
# Optional: for the PDF files of the Document Writer. Without python3-munkres, apt would choose SciPy
# in its place, and with it a C++ compiler.
pdf_packages=(python3-munkres weasyprint python3-pikepdf)
# The tests start their own PostgreSQL servers and do not use Debian's default cluster.
test_packages=(python3 dcmtk iproute2 python3-aiosmtpd python3-hl7 python3-pil openssl postgresql odbc-postgresql clang-format-19 curl poppler-utils unrtf python3-zeep
    python3-asyncssh openssh-client putty-tools tinyproxy-bin python3-pyftpdlib python3-openssl apache2-bin git python3-qpid-proton
    python3-authlib python3-flask libjackson2-databind-java libpdfbox2-java libhttpmime-java libh2-java "${pdf_packages[@]}" black flake8 isort)
# Only for packaging/fuzz.sh.
fuzz_packages=(python3 libclang-rt-19-dev)
# Only for the soak test, which operates a window.
soak_packages=(xvfb xdotool)
# Optional: a compiler cache and a fast linker.
speed_packages=(ccache mold)

say() { echo "==> $*"; }

# notice TITLE FILE: prints one section of a file of license notices.
notice() { printf '\n==== %s ====\n\n' "$1" && cat "$2"; }

# list_packages [NAME]…: prints the versions of these installed packages, or of all.
list_packages() {
    echo '# Debian package, version, and the argument for "apt-get source"'
    dpkg-query -W -f '${Package}\t${Version}\t${source:Package}=${source:Version}\n' "$@"
}

missing_of() {
    local package
    for package in "$@"; do
        [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || echo "$package"
    done
}

# install_packages NAME…: installs those that are missing.
install_packages() {
    if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        say "Not a Debian system: assuming that the dependencies are installed (see docs/reference/installing.md)"
        return
    fi
    local missing
    mapfile -t missing < <(missing_of "$@")
    [ ${#missing[@]} -gt 0 ] || return 0
    local as_root=()
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null; then
            echo "These packages are missing and there is no sudo; as root: apt-get install ${missing[*]}" >&2
            exit 1
        fi
        as_root=(sudo)
    fi
    say "Installing ${missing[*]}"
    "${as_root[@]}" apt-get -qq update
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq install --yes --no-install-recommends "${missing[@]}" >/dev/null
}

# Debian 13's QuickJS package is recent enough. On Debian 12 it is built from Debian 13's source.
install_quickjs() {
    command -v apt-get >/dev/null || return 0
    local offered
    offered=$(apt-cache policy libquickjs 2>/dev/null | sed -n 's/^ *Candidate: *//p')
    if [[ $offered == [0-9]* ]] && dpkg --compare-versions "$offered" ge 2025.04.26; then
        install_packages libquickjs
    elif [ ! -f build/quickjs/lib/libquickjs.a ]; then
        install_packages dpkg-dev debian-archive-keyring ca-certificates
    fi
    packaging/quickjs.sh build/quickjs
}

# One compiler per processor, as far as memory allows. A unity unit needs up to 2 GB.
build_jobs() {
    local processors memory
    processors=$(nproc)
    memory=$(awk '/^MemAvailable:/ { print int($2 / 2000000) }' /proc/meminfo)
    [ "$memory" -ge 1 ] || memory=1
    echo $((processors < memory ? processors : memory))
}

# The CPU minutes that README gives for the preset "release".
program_cpu_minutes=24
test_programs_cpu_minutes=8
suite_cpu_minutes=54

# duration_of CPU_MINUTES: prints how long that much work takes here, such as "about 10 minutes".
duration_of() {
    local jobs
    jobs=$(build_jobs)
    # There are too few large translation units and tests to keep more processors busy.
    [ "$jobs" -le 8 ] || jobs=8
    echo "about $(($1 / jobs + 1)) minutes"
}

# configure PRESET
configure() {
    # Up to version 1.2, the presets had another compiler, which CMake cannot change in a tree.
    if grep -qs '^MILLRACE_UI_OPTIMIZATION:' "build/$1/CMakeCache.txt"; then
        rm -rf "build/$1"/{CMakeCache.txt,CMakeFiles,build.ninja}
    fi
    [ ! -f "build/$1/build.ninja" ] || return 0

    say "Configuring build/$1"
    if command -v clang++-19 >/dev/null; then
        cmake --preset "$1"
    else
        say "Clang 19 is not installed: using the system's compiler, which may take longer"
        cmake --preset "$1" -DCMAKE_CXX_COMPILER="${CXX:-c++}"
    fi
}

# configure_and_build PRESET [TARGET]…
configure_and_build() {
    local preset=$1
    shift
    configure "$preset"
    say "Building build/$preset"
    cmake --build "build/$preset" --parallel "$(build_jobs)" ${1:+--target "$@"}
}

# check_warnings PRESET [TARGET]…: prints the compilers' warnings for these built targets, or for
# all, and fails if there are any. It does not matter which command has compiled them.
check_warnings() {
    local tree=build/$1 files file status=0
    shift
    files=$(ninja -C "$tree" -t inputs "${@:-all}") || return
    while read -r file; do
        if [ -s "$tree/$file.warnings" ] && grep -q 'warning:' "$tree/$file.warnings"; then
            cat "$tree/$file.warnings"
            status=1
        fi
    done <<<"$files"
    [ $status = 0 ] || say "FAILED: the build has the warnings above"
    return $status
}
