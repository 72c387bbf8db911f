#!/bin/bash
# p11-kit 0.26.5 from conda-forge, with Debian's softhsm2 2.6.1 as the PKCS#11 module. Needs micromamba.
#
# p11-kit can generate Ed25519 keys, but 'p11-kit server' does not pass CKM_EDDSA on. A token that is reached through
# p11-kit-client.so lists ECDSA as before, and no EdDSA.
#
# Output seen:
#   direct: ecdsa eddsa
#   through the server: ecdsa
set -euo pipefail
work=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server"; rm -rf "$work"' EXIT
cd "$work"
micromamba create -q -y -p "$work/kit" -c conda-forge p11-kit=0.26.5 >setup.log 2>&1 || { cat setup.log; exit 1; }
apt-get download libsofthsm2=2.6.1-2.1 softhsm2=2.6.1-2.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
for package in *.deb; do dpkg-deb -x "$package" softhsm; done
module=$(find "$work/softhsm" -type f -name libsofthsm2.so)
mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm2.conf
export SOFTHSM2_CONF=$work/softhsm2.conf P11_KIT_SERVER_ADDRESS=unix:path=$work/socket
softhsm/usr/bin/softhsm2-util --module "$module" --init-token --free --label test --pin 123456 --so-pin 123456 >setup.log
kit/bin/p11-kit server --foreground --name "$work/socket" --provider "$module" pkcs11:token=test >setup.log &
server=$!
timeout 30 sh -c 'until [ -S socket ]; do sleep 0.1; done'
list() { kit/bin/p11-kit list-mechanisms --provider "$1" pkcs11:token=test | cut -d: -f1 | grep -x 'e[cd]dsa' | sort | xargs; }
seen="direct: $(list "$module")
through the server: $(list "$work/kit/lib/pkcs11/p11-kit-client.so")"
echo "$seen"
[ "$seen" = $'direct: ecdsa eddsa\nthrough the server: ecdsa' ]
