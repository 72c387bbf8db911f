#!/bin/bash
# org.xipki:ipkcs11wrapper 1.0.9, with Debian's libsofthsm2 2.6.1 as the PKCS#11 module.
#
# A token may store an Ed25519 public key (CKA_EC_POINT) as its 32 bare bytes. One such key in 65,536 begins with 04 1e,
# which is also the header of a DER octet string of 30 bytes. The wrapper tells them apart by the curve, but only if
# this is the first key that it reads from the module. After an ordinary key, it cuts the two bytes off.
#
# Output seen:
#   read first: 32 bytes
#   read after another key: 30 bytes
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.xipki:ipkcs11wrapper:1.0.9 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
apt-get download libsofthsm2=2.6.1-2.1 softhsm2=2.6.1-2.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
for package in *.deb; do dpkg-deb -x "$package" softhsm; done
module=$(find "$work/softhsm" -type f -name libsofthsm2.so)
mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm2.conf
export SOFTHSM2_CONF=$work/softhsm2.conf
softhsm/usr/bin/softhsm2-util --module "$module" --init-token --free --label token --pin 123456 --so-pin 123456 >setup.log
cat >Read.java <<'JAVA'
import java.util.HexFormat;
import org.xipki.pkcs11.wrapper.*;

class Read {
  /** Stores and reads each key, and prints the length of the last one. */
  public static void main(String[] args) throws Exception {
    PKCS11Module module = PKCS11Module.getInstance(args[0]);
    module.initialize();
    Session session = module.getSlotList(true)[0].getToken().openSession(true);
    session.login(PKCS11Constants.CKU_USER, "123456".toCharArray());
    int length = 0;
    for (int i = 1; i < args.length; i++) {
      AttributeVector bare = AttributeVector.newPublicKey(PKCS11Constants.CKK_EC_EDWARDS)
          .ecParams(HexFormat.of().parseHex("06032b6570")).ecPoint(HexFormat.of().parseHex(args[i]));
      // Session.createObject would add a header.
      long key = module.getPKCS11Module().C_CreateObject(session.getSessionHandle(), bare.toCkAttributes(), true);
      length = session.getAttrValues(key, PKCS11Constants.CKA_EC_POINT).ecPoint().length;
    }
    System.out.println(length + " bytes");
  }
}
JAVA
unlucky=041eb4e2331b9ba1142c5436cdbd2a98ee64b36e0cedde0ecbc23adc1ad59fd6  # of the seed 11538
ordinary=d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a # RFC 8032, test 1
length() { java --enable-native-access=ALL-UNNAMED -cp ipkcs11wrapper-1.0.9.jar Read.java "$module" "$@" | tail -n 1; }
seen="read first: $(length $unlucky)
read after another key: $(length $ordinary $unlucky)"
echo "$seen"
[ "$seen" = $'read first: 32 bytes\nread after another key: 30 bytes' ]
