#!/bin/bash
# org.xipki:ipkcs11wrapper 1.0.9, with Debian's libsofthsm2 2.6.1 as the PKCS#11 module.
#
# Unless the program installs a logger of its own, the wrapper logs to standard output, and not to standard error or
# java.util.logging. Merely loading and initializing a module does it. A command that prints JSON is then unreadable.
#
# Output seen:
#   standard output: [INFO] lines
#   standard error: nothing
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.xipki:ipkcs11wrapper:1.0.9 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
apt-get download libsofthsm2=2.6.1-2.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
dpkg-deb -x libsofthsm2_*.deb softhsm
mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm2.conf
cat >Load.java <<'JAVA'
class Load {
  public static void main(String[] args) throws Exception {
    org.xipki.pkcs11.wrapper.PKCS11Module.getInstance(args[0]).initialize();
  }
}
JAVA
module=$(find "$work/softhsm" -type f -name libsofthsm2.so)
SOFTHSM2_CONF=$work/softhsm2.conf java --enable-native-access=ALL-UNNAMED -cp ipkcs11wrapper-1.0.9.jar Load.java "$module" >out 2>err
describe() { if grep -q '^\[INFO\]' "$1"; then echo '[INFO] lines'; elif [ -s "$1" ]; then cat "$1"; else echo nothing; fi; }
seen="standard output: $(describe out)
standard error: $(describe err)"
echo "$seen"
[ "$seen" = $'standard output: [INFO] lines\nstandard error: nothing' ]
