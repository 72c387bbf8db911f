# shellcheck shell=bash
# A machine with systemd, and containers, for the tests of the packages. The machine's root is an overlay on this
# machine's, so every write goes to memory. Everything shares one network namespace, which has only a loopback address.

# own_namespaces COMMAND...: returns only in the sandbox. Elsewhere it runs the command there, and exits.
own_namespaces() {
  # Only the first process of new namespaces may mount anything.
  [ $$ -ne 1 ] || [ -z "${SANDBOX:-}" ] || return 0
  if [ -e /var/lib/adn ] || [ -e /usr/lib/adn ]; then
    echo "adn is installed on this machine, and the sandbox would see its keys: the packages are not installed."
    exit 0
  fi
  enter_sandbox "$@"
  exit
}

# enter_sandbox COMMAND...: runs the command in new namespaces and a new control group, which end with it.
enter_sandbox() {
  local group status=0
  group=$(findmnt -nt cgroup2 -o TARGET | head -n 1)$(sed -n 's/^0:://p' /proc/self/cgroup)/adn-packages-$$
  mkdir "$group"
  work=$(mktemp -d)
  (
    echo $BASHPID >"$group/cgroup.procs"
    SANDBOX=$work exec unshare --mount --net --ipc --uts --cgroup --pid --fork --kill-child --mount-proc "$@"
  ) || status=$?
  find "$group" -depth -type d -delete
  rmdir "$work"
  return $status
}

prepare_sandbox() {
  work=$SANDBOX
  mount -t tmpfs -o mode=755 tmpfs "$work"
  mount -t cgroup2 cgroup2 /sys/fs/cgroup # crun refuses a mix of both versions
  ip link set lo up
}

# boot PACKAGES: starts the machine, which sees that directory as /packages. It has no Java and runs no other service.
boot() {
  root=$work/root
  mkdir "$work"/{root,upper,overlay} /sys/fs/cgroup/machine
  mount -t overlay overlay -o "lowerdir=/,upperdir=$work/upper,workdir=$work/overlay" "$root"
  # Write to the machine only through chroot or `machine`, or in these directories: a link could lead out of $root.
  local folder
  for folder in dev run tmp root etc/systemd/system etc/dpkg/dpkg.cfg.d usr/lib/jvm; do
    [ ! -d "$root/$folder" ] || mount -t tmpfs -o mode=755 tmpfs "$root/$folder"
  done
  chmod 1777 "$root/tmp"
  chmod 700 "$root/root"
  cp -a /dev/{null,zero,full,random,urandom,tty} "$root/dev"
  mkdir "$root"/{packages,dev/pts,dev/shm}
  mount -t devpts -o newinstance,ptmxmode=666 devpts "$root/dev/pts"
  ln -s pts/ptmx "$root/dev/ptmx"
  mount --bind -o ro "$1" "$root/packages"
  mount -t sysfs -o ro sysfs "$root/sys"
  chroot "$root" sh -c 'rm -rf /usr/sbin/policy-rc.d /etc/fstab /lib/systemd/system/*.wants /lib/systemd/system-generators'
  printf '[Unit]\nWants=systemd-journald.service basic.target\n' >"$root/etc/systemd/system/test.target"
  (
    echo $BASHPID >/sys/fs/cgroup/machine/cgroup.procs
    # shellcheck disable=SC2016
    exec unshare --mount --pid --cgroup --fork sh -ec '
      cd "$1"
      mount -t proc proc proc
      mount --bind -o ro proc/sys proc/sys
      mount -t cgroup2 cgroup2 sys/fs/cgroup
      pivot_root . mnt
      umount -l /mnt
      exec env -i container=other setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-sys_boot,-syslog \
        /lib/systemd/systemd --unit=test.target' sh "$root"
  ) >"$work/systemd.log" 2>&1 &
  local parent=$!
  await "systemd" test -S "$root/run/systemd/private"
  init=$(pgrep -P $parent)
  await "the journal" machine systemctl --quiet is-active systemd-journald
}

# machine COMMAND...: runs a command on the machine, as root in /root.
machine() {
  nsenter --target "${init:?}" --mount --pid env -i -C /root PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 "$@"
}

# unpack IMAGE NAME: makes a container's bundle with a read-only root and no capabilities. Its volume is $work/volume,
# and it shares its /tmp with the machine's /root/shared.
unpack() {
  mkdir -p "$work/$2.layout" "$work"/{volume,root/root/shared}
  chown 10001:10001 "$work"/{volume,root/root/shared}
  tar -xf "$1" -C "$work/$2.layout"
  umoci unpack --image "$work/$2.layout:$(umoci list --layout "$work/$2.layout")" "$work/$2"
  mv "$work/$2/config.json" "$work/$2/image.json"
  chmod 755 "$work/$2"
}

# container NAME [ARGUMENT...]: runs the image's entry point. Without arguments it gets the image's own, and the id node.
container() {
  local bundle=$work/$1 id="node"
  shift
  [ $# -eq 0 ] || id="command"
  python3 - "$bundle" "$work" "$@" >"$bundle/$id.json" <<'PYTHON'
import json, sys
bundle, work, *arguments = sys.argv[1:]
spec = json.load(open(bundle + "/image.json"))
spec["root"]["readonly"] = True
spec["process"] |= {"terminal": False, "capabilities": {}, "noNewPrivileges": True, "rlimits": []}
spec["process"]["args"][1:] = arguments or spec["process"]["args"][1:]
spec["linux"]["namespaces"] = [each for each in spec["linux"]["namespaces"] if each["type"] != "network"]
spec["linux"].pop("resources", None)
binds = {"/var/lib/adn": work + "/volume", "/tmp": work + "/root/root/shared"}
spec["mounts"] = [each for each in spec["mounts"] if each["destination"] not in binds]
spec["mounts"] += [{"destination": to, "source": source, "type": "bind", "options": ["bind"]} for to, source in binds.items()]
json.dump(spec, sys.stdout)
PYTHON
  runtime run --bundle "$bundle" --config "$bundle/$id.json" $id </dev/null
}

runtime() { crun --root "$work/crun" --cgroup-manager disabled "$@"; }

# await WHAT COMMAND...: waits until the command succeeds.
await() {
  local deadline=$((SECONDS + 180))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "Waited in vain for $1."
    sleep 0.3
  done
}

# get PORT PATH: prints a node's response, and fails unless its status is 200.
get() {
  local response
  response=$(exec 3<>"/dev/tcp/127.0.0.1/$1" && printf 'GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n' "$2" >&3 && cat <&3) &&
    [[ $response == HTTP/1.?\ 200* ]] && echo "${response#*$'\r\n\r\n'}"
}

# field NAME: prints the first value of that name in the JSON on stdin.
field() { grep -oP "\"$1\" ?: ?\"?\\K[^\",}]+" | sed -n 1p; }

# expect WHAT EXPECTED FOUND
expect() { [ "$3" = "$2" ] || fail "$1: expected '$2', found '$3'."; }

# exits CODE COMMAND...
exits() {
  local code=0
  "${@:2}" || code=$?
  expect "The exit code of '${*:2}'" "$1" $code
}
