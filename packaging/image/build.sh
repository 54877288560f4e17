#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck disable=SC2119
# A part of packaging/release.sh: installs the two Debian packages in DIST in a new Debian system.
# With the server, that system becomes the OCI image; with the desktop too, the file for WSL.
#
#   packaging/image/build.sh VERSION DIST
set -euo pipefail
version=${1:?usage: packaging/image/build.sh VERSION DIST}
dist=$(realpath -e "$2")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. packaging/setup.sh
. packaging/roots.sh
install_packages iproute2 mmdebstrap

# The functions up to clean_up run inside the new system.

# install_server PACKAGE…: a container cannot install more later, so it gets the optional packages.
install_server() {
    apt_get update
    apt_get install --no-install-recommends passwd systemd-standalone-sysusers
    # The ID is fixed, so that the next version can use the same volume.
    groupadd --gid 10001 millrace
    useradd --uid 10001 --gid millrace --home-dir /var/lib/millrace --shell /usr/sbin/nologin millrace
    install -d -o millrace -g millrace -m 700 /var/lib/millrace
    apt_get install --no-install-recommends /packages/millrace-server_*.deb "$@" \
        curl default-jre-headless fonts-dejavu-core git librhino-java libsmbclient tini
}

# install_desktop PACKAGE…
install_desktop() {
    apt_get update
    apt_get install --no-install-recommends /packages/millrace_*.deb "$@" openssh-client qt6-wayland sudo
    useradd --uid 1000 --create-home --shell /bin/bash user
    chmod 700 ~user
    # WSL lets its user become root without a password anyway.
    echo 'user ALL = (ALL) NOPASSWD: ALL' | install -m 440 /dev/stdin /etc/sudoers.d/user
    printf '[user]\ndefault=user\n' >/etc/wsl.conf
    echo LANG=C.UTF-8 >/etc/default/locale
}

clean_up() {
    if compgen -G '/usr/bin/g++*'; then fail "a package has installed a C++ compiler"; fi
    apt_get clean
    rm -rf /var/lib/apt/lists/* /var/log/apt/* /var/log/*.log /tmp/* /etc/machine-id
}

# Prints the system as a tar file, without what belongs to this machine or to the build.
pack_root() {
    tar -C "$root" -c --sort=name --numeric-owner --xattrs --one-file-system \
        --exclude=./{'dev/*',etc/hostname,etc/hosts,etc/resolv.conf,packages,usr/sbin/policy-rc.d} .
}

# add_blob TYPE: stores standard input in the image, and prints its descriptor without the braces.
add_blob() {
    local sum
    sum=$(tee "$work/blob" | sha256sum | cut -d ' ' -f 1)
    echo "\"mediaType\": \"application/vnd.oci.image.$1\", \"digest\": \"sha256:$sum\", \"size\": $(stat -c %s "$work/blob")"
    mv "$work/blob" "$work/oci/blobs/sha256/$sum"
}

# blob_path DESCRIPTOR
blob_path() { sed -E 's|.*"sha256:([0-9a-f]+)".*|blobs/sha256/\1|' <<<"$1"; }

# The image is written by hand, because umoci cannot add a health check.
write_image() {
    local layer config manifest
    mkdir -p "$work/oci/blobs/sha256"
    pack_root >"$work/layer.tar"
    layer=$(gzip --no-name <"$work/layer.tar" | add_blob layer.v1.tar+gzip)
    config=$(sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$(dpkg --print-architecture)/" \
        -e "s/@CREATED@/$(date -u -d "@${SOURCE_DATE_EPOCH:-$(date +%s)}" +%FT%TZ)/" \
        -e "s/@LAYER@/$(sha256sum <"$work/layer.tar" | cut -d ' ' -f 1)/" packaging/image/config.json.in \
        | add_blob config.v1+json)
    manifest=$(add_blob manifest.v1+json <<END
{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json",
 "config": {$config}, "layers": [{$layer}]}
END
    )
    echo '{"imageLayoutVersion": "1.0.0"}' >"$work/oci/oci-layout"
    cat >"$work/oci/index.json" <<END
{"schemaVersion": 2, "manifests": [{$manifest, "annotations": {
 "io.containerd.image.name": "docker.io/library/millrace:$version",
 "org.opencontainers.image.ref.name": "$version"}}]}
END
    # Docker reads this file instead, unless it keeps its images in containerd.
    cat >"$work/oci/manifest.json" <<END
[{"Config": "$(blob_path "$config")", "RepoTags": ["millrace:$version"], "Layers": ["$(blob_path "$layer")"]}]
END
    tar -C "$work/oci" -cf "$dist/millrace-$version-oci.tar" --sort=name --owner=0 --group=0 \
        blobs index.json manifest.json oci-layout
}

work=$PWD/build/image
root=$work/root
rm -rf --one-file-system "$work"
mkdir -p "$work"
create_root "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$root"
mkdir "$root/packages"
install -m 644 "$dist"/millrace{,-server}_*.deb "$root/packages/"
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d" # Start no services.

in_root shared root install_server "${pdf_packages[@]}"
in_root private root clean_up
say "Making millrace-$version-oci.tar"
write_image
DPKG_ADMINDIR=$root/var/lib/dpkg list_packages >"$dist/millrace-$version-oci-packages.txt"
sed "s/@VERSION@/$version/" packaging/image/compose.yaml.in >"$dist/compose.yaml"

in_root shared root install_desktop "${ui_packages[@]}"
in_root private root clean_up
say "Making millrace-$version-wsl.tar.gz"
pack_root | gzip --no-name >"$dist/millrace-$version-wsl.tar.gz"
DPKG_ADMINDIR=$root/var/lib/dpkg list_packages >"$dist/millrace-$version-wsl-packages.txt"
rm -rf --one-file-system "$work"
