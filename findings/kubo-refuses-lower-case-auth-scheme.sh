#!/bin/bash
# Kubo 0.40.1, from conda-forge.
#
# The scheme of an Authorization header is case-insensitive (RFC 9110, section 11.1), and Kubo's own configuration writes it
# in lower case ("bearer:TOKEN"). Its RPC API nevertheless refuses the right token unless the scheme is spelled "Bearer".
# The same goes for "Basic". The response does not differ from that for a wrong token.
#
# Output seen:
#   Bearer: 200
#   bearer: 403
#   Basic: 200
#   basic: 403
set -euo pipefail
work=$(mktemp -d)
daemon=
trap '[ -z "$daemon" ] || { kill "$daemon"; wait "$daemon"; } || true; rm -rf "$work"' EXIT
cd "$work"
micromamba create -q -y -p "$work/kubo" -c conda-forge kubo=0.40.1 >install.log 2>&1 || { cat install.log; exit 1; }
export IPFS_PATH=$work/repo IPFS_TELEMETRY=off PATH=$work/kubo/bin:$PATH
ipfs init --empty-repo --profile=test,autoconf-off >/dev/null
ipfs config --json API.Authorizations '{
  "a": {"AuthSecret": "bearer:token", "AllowedPaths": ["/api/v0"]},
  "b": {"AuthSecret": "basic:user:password", "AllowedPaths": ["/api/v0"]}}'
ipfs daemon --offline >daemon.log 2>&1 &
daemon=$!
until grep -qs 'Daemon is ready' daemon.log; do
  kill -0 "$daemon" || { cat daemon.log; exit 1; }
  sleep 0.2
done
ask() {
  curl -s --noproxy '*' -o /dev/null -w "$1: %{http_code}\n" -X POST -H "Authorization: $1 $2" \
    "http://127.0.0.1:$(sed 's#.*/##' repo/api)/api/v0/id"
}
user=$(printf user:password | base64)
seen=$(ask Bearer token; ask bearer token; ask Basic "$user"; ask basic "$user")
echo "$seen"
[ "$seen" = $'Bearer: 200\nbearer: 403\nBasic: 200\nbasic: 403' ]
