#!/bin/bash
# org.xipki:ipkcs11wrapper 1.0.9 on x86-64, with Debian's libsofthsm2 2.6.1 as the PKCS#11 module. Needs user namespaces.
#
# The wrapper unpacks its JNI library into java.io.tmpdir. If that is mounted noexec, it drops the loader's error and
# says that the platform is not supported. PKCS11_TEMP_DIR helps, but as a system property and not as a variable.
#
# Output seen:
#   noexec: linux amd64 not supported
#   with the variable: linux amd64 not supported
#   with the property: loaded
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.xipki:ipkcs11wrapper:1.0.9 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
apt-get download libsofthsm2=2.6.1-2.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
dpkg-deb -x libsofthsm2_*.deb softhsm
mkdir noexec
cat >Load.java <<'JAVA'
class Load {
  public static void main(String[] args) throws Exception {
    try {
      org.xipki.pkcs11.wrapper.PKCS11Module.getInstance(args[0]);
      System.out.println("loaded");
    } catch (UnsatisfiedLinkError failure) {
      System.out.println(failure.getMessage());
    }
  }
}
JAVA
module=$(find "$work/softhsm" -type f -name libsofthsm2.so)
load() {
  unshare -rm sh -ec 'mount -t tmpfs -o noexec tmpfs noexec; exec "$@"' sh \
    java --enable-native-access=ALL-UNNAMED "-Djava.io.tmpdir=$work/noexec" "$@" -cp ipkcs11wrapper-1.0.9.jar Load.java "$module" 2>&1 |
    grep -oE '^loaded$|linux amd64 not supported'
}
seen="noexec: $(load)
with the variable: $(PKCS11_TEMP_DIR=$work load)
with the property: $(load "-DPKCS11_TEMP_DIR=$work")"
echo "$seen"
[ "$seen" = $'noexec: linux amd64 not supported\nwith the variable: linux amd64 not supported\nwith the property: loaded' ]
