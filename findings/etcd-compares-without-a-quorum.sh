#!/bin/bash
# etcd 3.4.23 from Debian 12. Uses the loopback ports 23791 to 23794.
#
# A transaction is linearizable unless all of its operations ask to be serializable. One with only comparisons has no
# operation, so it counts as serializable: a member that has lost its quorum still confirms the comparison from its own
# copy. A read in either branch makes the same transaction wait for a quorum.
#
# Output seen:
#   only a comparison: SUCCESS
#   with a read in the failure branch: no answer
set -euo pipefail
work=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null || true; rm -rf "$work"' EXIT
cd "$work"
apt-get download 'etcd-server=3.4.23-4+b4' 'etcd-client=3.4.23-4+b4' >setup.log 2>&1 || { cat setup.log; exit 1; }
for package in ./*.deb; do dpkg-deb -x "$package" root; done
for n in 1 2; do
  client=http://127.0.0.1:2379$n peer=http://127.0.0.1:2379$((n + 2))
  root/usr/bin/etcd --name "m$n" --listen-client-urls "$client" --advertise-client-urls "$client" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster m1=http://127.0.0.1:23793,m2=http://127.0.0.1:23794 >"m$n.log" 2>&1 &
  pids+=($!)
  disown
done
control() { root/usr/bin/etcdctl --endpoints 127.0.0.1:23791 "$@" 2>/dev/null; }
control --command-timeout 30s put colour red >/dev/null
kill -9 "${pids[1]}"
sleep 3
ask() { { printf 'value("colour") = "red"\n\n\n%b\n' "$1" | control txn || echo "no answer"; } | head -n 1; }
seen="only a comparison: $(ask '')
with a read in the failure branch: $(ask 'get colour\n')"
echo "$seen"
[ "$seen" = $'only a comparison: SUCCESS\nwith a read in the failure branch: no answer' ]
