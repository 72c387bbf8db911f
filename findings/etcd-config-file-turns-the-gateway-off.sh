#!/bin/bash
# etcd 3.4.23 from Debian 12. Uses the loopback ports 23795 and 23796.
#
# The JSON form of the API is on by default if etcd is started with options. With --config-file it is off by default, so
# the same settings in a file give status 404, until the file says enable-grpc-gateway.
#
# Output seen:
#   options: 200
#   file: 404
#   file with the setting: 200
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download 'etcd-server=3.4.23-4+b4' >setup.log 2>&1 || { cat setup.log; exit 1; }
dpkg-deb -x etcd-server_*.deb root
client=http://127.0.0.1:23795 peer=http://127.0.0.1:23796
ask() {
  root/usr/bin/etcd "$@" >etcd.log 2>&1 &
  curl -s -o /dev/null -w '%{http_code}' --retry 20 --retry-delay 1 --retry-connrefused -d '{"key":"YQ=="}' "$client/v3/kv/range" || true
  kill $! && wait $! || true
}
printf '%s: %s\n' listen-client-urls "$client" advertise-client-urls "$client" listen-peer-urls "$peer" >plain.yml
{ cat plain.yml; echo 'enable-grpc-gateway: true'; } >gateway.yml
seen="options: $(ask --listen-client-urls "$client" --advertise-client-urls "$client" --listen-peer-urls "$peer")
file: $(ask --config-file plain.yml)
file with the setting: $(ask --config-file gateway.yml)"
echo "$seen"
[ "$seen" = $'options: 200\nfile: 404\nfile with the setting: 200' ]
