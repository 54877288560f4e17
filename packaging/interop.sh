#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tests the connectors against third-party peers, which it installs and starts on loopback:
#
#   packaging/interop.sh              every test in tests/interop
#   packaging/interop.sh sftp smb     only these
#
# Builds the preset "release" unless MILLRACE names a program. Ends with "N passed, N failed", and exits
# non-zero if a test fails. The servers are not started when they are installed, but Debian enables
# some for the next boot, so prefer a container. bad_conditions needs root. broker and fhir need Node.js.
# jms_cluster, jms_outages and rabbitmq_pika also need micromamba, to fetch
# RabbitMQ 4 from conda-forge. scale_out fetches Apache Kafka from Maven Central, and takes half an hour.
set -euo pipefail
[ -z "${MILLRACE:-}" ] || MILLRACE=$(realpath "$MILLRACE")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. packaging/setup.sh

mapfile -t known < <(grep -lE '^# (packages|python):' tests/interop/*.py | xargs basename -s .py)
[ $# -gt 0 ] || set -- "${known[@]}"
scripts=()
for name in "$@"; do
    if [[ " ${known[*]} " != *" $name "* ]]; then
        echo "There is no test named $name. Choose from: ${known[*]}" >&2
        exit 2
    fi
    scripts+=("tests/interop/$name.py")
done

read -ra packages <<<"$(sed -n 's/^# packages://p' "${scripts[@]}" | xargs)"
read -ra modules <<<"$(sed -n 's/^# python://p' "${scripts[@]}" | xargs)"
[[ " ${modules[*]} " != *" python-qpid-proton "* ]] || packages+=("${proton_packages[@]}")

# Runs a command while Debian's packages start no services, unless the system has its own policy.
without_services() (
    policy=/usr/sbin/policy-rc.d as_root=()
    [ "$(id -u)" = 0 ] || as_root=(sudo)
    if [ ! -e $policy ]; then
        printf '#!/bin/sh\nexit 101\n' | "${as_root[@]}" install /dev/stdin $policy
        trap '"${as_root[@]}" rm $policy' EXIT
    fi
    "$@"
)
if has_apt && [ -n "$(missing_of "${packages[@]}")" ]; then
    without_services install_packages "${packages[@]}"
fi
use_python "${modules[@]}"

# These conflict with packages that the same test needs.
read -ra unpacked <<<"$(sed -n 's/^# unpacked://p' "${scripts[@]}" | xargs)"
mkdir -p build/interop
for package in "${unpacked[@]}"; do
    [ -d "build/interop/usr/share/doc/$package" ] \
        || (cd build/interop && apt-get download "$package" && dpkg --extract "$package"_*.deb .)
done

if [ -z "${MILLRACE:-}" ]; then
    install_packages "${build_packages[@]}" "${speed_packages[@]}"
    install_quickjs
    configure_and_build release millrace
    MILLRACE=$PWD/build/release/app/millrace
fi

output=$(mktemp)
trap 'rm -f "$output"' EXIT
passed=0 failed=0
for script in "${scripts[@]}"; do
    say "$script"
    status=0 before=$failed
    python3 "$script" --millrace "$MILLRACE" | tee "$output" || status=$?
    if [[ $(tail -n 1 "$output") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
        passed=$((passed + BASH_REMATCH[1])) failed=$((failed + BASH_REMATCH[2]))
    else
        status=1
    fi
    # A script that crashed has not counted that as a failure.
    [ "$status" = 0 ] || [ "$failed" != "$before" ] || failed=$((failed + 1))
done
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
