# shellcheck shell=bash
# Shared by the scripts of this folder: progress lines, and the installation of tools on a fresh Debian machine.

step() { printf '\n=== %s (after %d min %02d s) ===\n' "$1" $((SECONDS / 60)) $((SECONDS % 60)); }

fail() {
  printf '%s: %s\n' "$0" "$1" >&2
  exit 1
}

report_failure() {
  local code=$?
  [ -z "${background_pid:-}" ] || kill -- "-$background_pid" 2>/dev/null || true
  [ "$code" -eq 0 ] || step "FAILED with exit code $code"
}
trap report_failure EXIT

# start_in_background SCRIPT: starts a script that needs one core, one at a time. It has its own process group, which a failure ends.
start_in_background() {
  background_log=$(mktemp)
  set -m
  bash -ec "$1" </dev/null >"$background_log" 2>&1 &
  background_pid=$!
  set +m
}

# Waits for that script, prints its output, and returns its exit code.
await_background() {
  local code=0
  wait "$background_pid" || code=$?
  background_pid=
  cat "$background_log" && rm "$background_log"
  return $code
}

maven() { mvn -B -ntp "$@"; }

# Prints the JDK that Maven uses.
java_home() { mvn -B -v | sed -n 's/^Java version: .*, runtime: //p'; }

# Runs process tests on the jar and the test classes that an earlier build left in target/dev.
process_tests() { maven failsafe:integration-test failsafe:verify "$@"; }

apt_updated=no
apt_install() {
  local sudo=
  command -v apt-get >/dev/null || return 1
  [ "$(id -u)" -eq 0 ] || sudo=sudo
  if [ "$apt_updated" = no ]; then
    $sudo apt-get update -qq || return 1
    apt_updated=yes
  fi
  DEBIAN_FRONTEND=noninteractive $sudo apt-get install -y -qq --no-install-recommends "$1" >/dev/null 2>&1
}

# Installs a current LevelDB, with which OtherLevelDbIT opens a node's databases, and the client of event streams that
# ReverseProxyIT uses. classic-level has prebuilt binaries.
install_npm_packages() {
  local folder=$PWD/target/npm
  mkdir -p "$folder"
  npm_config_update_notifier=false npm install --prefix "$folder" --ignore-scripts --no-audit --no-fund --loglevel=error \
    classic-level@3.0.0 eventsource@5.1.9
  export TEST_CLASSIC_LEVEL=$folder/node_modules/classic-level
  export TEST_EVENTSOURCE=$folder/node_modules/eventsource/dist/index.js
}

# Installs the IPFS node that KuboIT uses. Debian has no package of it.
install_kubo() {
  local folder=$PWD/target/kubo
  if [ -x "$folder/bin/ipfs" ] ||
    { command -v micromamba >/dev/null && micromamba create -q -y -p "$folder" -c conda-forge kubo=0.40.1; }; then
    export TEST_KUBO=$folder/bin/ipfs
  elif [ -z "${TEST_KUBO:-}" ]; then
    echo "No Kubo, which needs micromamba: KuboIT will be skipped."
  fi
}

# Installs NSS, which TokenSignerIT tries beside SoftHSM, and p11-kit, which makes its key.
install_nss() {
  local folder=$PWD/target/nss
  if [ -x "$folder/bin/certutil" ] ||
    { command -v micromamba >/dev/null && micromamba create -q -y -p "$folder" -c conda-forge nss=3.118 p11-kit=0.26.5; }; then
    export TEST_NSS=$folder
  elif [ -z "${TEST_NSS:-}" ]; then
    echo "No NSS, which needs micromamba: only SoftHSM's tokens will be tested."
  fi
}

# Installs the browser that ConsoleIT drives. With TEST_CHROMIUM set, that test cannot be skipped.
install_chromium() {
  [ -n "${TEST_CHROMIUM:-}" ] || command -v chromium >/dev/null || apt_install chromium ||
    fail "Chromium is not installed, and apt does not offer it. Install it, or set TEST_CHROMIUM to its path."
  TEST_CHROMIUM=${TEST_CHROMIUM:-$(command -v chromium)}
  export TEST_CHROMIUM
}

install_mkdocs() {
  dpkg -s mkdocs-material >/dev/null 2>&1 || apt_install mkdocs-material ||
    fail "The documentation site needs Debian's package mkdocs-material, and apt does not offer it."
}

# install_server PROGRAM PACKAGE: installs a server that tests start themselves. Under systemd its service is masked
# first, so that the package cannot start it.
install_server() {
  [ ! -x "/usr/sbin/$1" ] && [ ! -x "/usr/bin/$1" ] || return 0
  if [ -d /run/systemd/system ]; then
    $([ "$(id -u)" -eq 0 ] || echo sudo) systemctl mask "$1.service" || return 1
  fi
  RUNLEVEL=1 apt_install "$2"
}

# Installs what is missing and sets JAVA_HOME. Tests that lack an optional tool are listed as skipped.
install_tools() {
  step "tools"
  # pom.xml checks the versions of the JDK and of Maven.
  command -v mvn >/dev/null || fail "Maven is not installed. Install 3.10 or newer, and JDK 25."
  [ "$(node -p 'parseInt(process.versions.node)' 2>/dev/null || echo 0)" -ge 26 ] || fail "Install Node.js 26 or newer."
  JAVA_HOME=$(java_home)
  export JAVA_HOME
  command -v python3 >/dev/null || apt_install python3 || fail "Python 3 is not installed, and apt does not offer it."
  command -v strace >/dev/null || apt_install strace || echo "No strace: RealSyncsIT will be skipped."
  command -v faketime >/dev/null || apt_install faketime || echo "No faketime: WallClockIT will be skipped."
  command -v softhsm2-util >/dev/null || apt_install softhsm2 || echo "No SoftHSM: keys in a PKCS#11 token will not be tested."
  command -v zsh >/dev/null || apt_install zsh || echo "No zsh: its completion will not be tested."
  command -v fish >/dev/null || apt_install fish || echo "No fish: its completion will not be tested."
  # Tests start their own servers, so the packages must not start any for the system.
  install_server etcd etcd-server && install_server etcdctl etcd-client || echo "No etcd: clusters will be tested only in the simulator."
  install_server nginx nginx-light || echo "No nginx: ReverseProxyIT will be skipped."
  install_server haproxy haproxy || echo "No HAProxy: ReverseProxyIT will be skipped."
  install_server prometheus prometheus || echo "No Prometheus: MonitoringIT will be skipped."
  command -v openssl >/dev/null || apt_install openssl || echo "No OpenSSL: RestTlsIT will be skipped."
  install_mkdocs
  mvn -v
}
