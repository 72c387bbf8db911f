# shellcheck shell=bash
# Shared by .ci/release, .ci/campaign and .ci/measure: builds, and steps whose failure does not end the run.
# shellcheck source=.ci/common.sh
. .ci/common.sh
trap - EXIT
trap 'exit 130' INT

# The exit code of 'adn chaos' for the verdict unknown, which it gives on an overloaded machine.
NOT_JUDGED=4

usage() {
  printf '%s: %s\n' "$0" "$1" >&2
  exit 2
}

# Prints the comment at the top of the script.
print_help() { sed -n '/^# shellcheck/q; 2,$s/^# \?//p' ".ci/${0##*/}"; }

# attempt COMMAND...: runs the command in a subshell, and sets 'result' and 'took'.
# Never call it inside an 'if' or before '||', where bash would ignore the command's failing steps.
# shellcheck disable=SC2034 # the callers read them
attempt() {
  local began=$SECONDS code
  set +e
  (
    set -e
    "$@"
  )
  code=$?
  set -e
  took=$((SECONDS - began))
  case $code in
    0) result=passed ;;
    "$NOT_JUDGED") result=unknown ;;
    *) result=FAILED ;;
  esac
}

minutes() { printf '%3d min %02d s' $(($1 / 60)) $(($1 % 60)); }

need_root() { [ "$(id -u)" -eq 0 ] || fail "This part needs root."; }

# need PROGRAM PACKAGE: installs the Debian package, unless the program is there.
need() { command -v "$1" >/dev/null || apt_install "$2" || fail "This part needs $1, and apt does not offer $2."; }

need_python() { /usr/bin/python3 -c "import $1" 2>/dev/null || apt_install "python3-$1" || fail "This part needs python3-$1."; }

need_sandbox() {
  need_root
  need /lib/systemd/systemd systemd
  need ip iproute2
  need umoci umoci
  need crun crun
  need jq jq
}

# if_changed MARK PATHS COMMAND...: runs the command, unless the file MARK is newer than all sources below PATHS.
# The lock lets several parts run side by side.
# shellcheck disable=SC2185 # find reads its paths from git
if_changed() {
  local paths
  read -ra paths <<<"$2"
  mkdir -p target
  (
    flock 9
    if [ ! -f "$1" ] || [ -n "$(git ls-files -z "${paths[@]}" | find -files0-from - -newer "$1")" ]; then
      "${@:3}"
      touch "$1"
    fi
  ) 9>"target/.$(basename "$1").lock"
}

build_tests() { if_changed target/dev/tests-built 'pom.xml conf docs src' maven -q -DskipTests package; }

build_packages() {
  if_changed target/packages/SHA256SUMS '. :!.ci :!src/test :!src/upgrade-test' maven -q -Ppackages cyclonedx:makeBom exec:exec
}

# Otherwise the launcher would compile in the middle of a run.
build_nodes() {
  ./adn version
  ADN_BUILD=mainnet ./adn version
}

# run_tests PATTERNS OPTION...: runs these test classes or methods, whatever their tags.
run_tests() {
  build_tests
  process_tests "-Dit.test=$1" -Dadn.test.timeoutSeconds=14400 "${@:2}"
}

# tagged TAG: prints the files of the test classes that use this tag.
tagged() { grep -rl "@Tag(\"$1\")" src/test src/upgrade-test | sort; }

# mission OPTION...: runs the mission. Both journal verifiers must then agree on its journals, whole and damaged.
mission() {
  build_nodes
  ./adn testnet run "$@"
  run_tests MissionJournalsTest "-Dadn.test.homes=$(cd adn-testnet/latest/homes && pwd -P)"
}

# soak FOLDER MINUTES: runs a real network with a cluster under load and faults, and draws soak.png.
soak() {
  need_python matplotlib
  build_nodes
  rm -rf "$1"
  /usr/bin/python3 -B .ci/soak.py run "$1" --minutes "$2"
}

# cut_power FOLDER OPTION...: the simulator takes the syncs of native code on trust, so this cuts the power of a real file system.
# The mount namespace frees the loop device even if the script is killed.
cut_power() {
  need_root
  need_python cryptography
  ./adn version
  rm -rf "$1"
  unshare --mount .ci/power_cuts.py "$@"
}
