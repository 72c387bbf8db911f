#!/bin/bash
# NSS 3.118 (libsoftokn3.so) from conda-forge, on 64-bit Linux. p11-kit 0.26.5 only makes the key. Needs micromamba.
#
# In PKCS#11, a caller asks C_Sign for the size of a signature, and calls it again with such a buffer. For CKM_EDDSA,
# NSS asks for 144 bytes and then answers CKR_ARGUMENTS_BAD (7). A buffer of 64 bytes works. A wrapper that follows
# the convention, such as ipkcs11wrapper, therefore cannot sign with an Ed25519 key in NSS.
#
# Output seen:
#   asks for 144 bytes
#   with 144 bytes: code 7
#   with 64 bytes: code 0
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -q -y -p "$work/nss" -c conda-forge nss=3.118 p11-kit=0.26.5 >setup.log 2>&1 || { cat setup.log; exit 1; }
module=$work/nss/lib/libsoftokn3.so
echo 123456 >pin
nss/bin/certutil -N -d "sql:$work" -f pin
export NSS_LIB_PARAMS="configdir=sql:$work"
nss/bin/p11-kit generate-keypair --provider "$module" --login --type=eddsa --curve=ed25519 --label=key --id=01 \
  'pkcs11:token=NSS%20Certificate%20DB?pin-value=123456'
cat >sign.py <<'PYTHON'
import sys
from ctypes import CDLL, POINTER, addressof, byref, c_ulong, c_void_p, create_string_buffer, CFUNCTYPE
table = POINTER(c_void_p)()
CDLL(sys.argv[1]).C_GetFunctionList(byref(table))
PLACES = dict(Initialize=1, OpenSession=13, Login=19, FindObjectsInit=27, FindObjects=28, SignInit=43, Sign=44)
def call(name, *args):
    return CFUNCTYPE(c_ulong, *[c_void_p] * len(args))(table[PLACES[name]])(*args)
session, key, count, private = c_ulong(), c_ulong(), c_ulong(), c_ulong(3)
assert call("Initialize", (c_ulong * 7)()) == 0
assert call("OpenSession", 2, 4, None, None, byref(session)) == 0
assert call("Login", session.value, 1, b"123456", 6) == 0
assert call("FindObjectsInit", session.value, (c_ulong * 3)(0, addressof(private), 8), 1) == 0
assert call("FindObjects", session.value, byref(key), 1, byref(count)) == 0
for size in (None, 64):
    assert call("SignInit", session.value, (c_ulong * 3)(0x1057), key.value) == 0
    length = c_ulong(size or 0)
    if size is None:
        assert call("Sign", session.value, b"hello", 5, None, byref(length)) == 0
        print("asks for", length.value, "bytes")
    print(f"with {length.value} bytes: code", call("Sign", session.value, b"hello", 5, create_string_buffer(length.value), byref(length)))
PYTHON
seen=$(python3 sign.py "$module")
echo "$seen"
[ "$seen" = $'asks for 144 bytes\nwith 144 bytes: code 7\nwith 64 bytes: code 0' ]
