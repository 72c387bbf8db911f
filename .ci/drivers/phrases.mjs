// Prints the keys that the JavaScript libraries derive, for RecoveryPhraseTest. The argument is their node_modules folder.
import assert from "node:assert";
import { createHash } from "node:crypto";
import { createRequire } from "node:module";

const require = createRequire(process.argv[2] + "/");
const scure = await import(require.resolve("@scure/bip39"));
const bip39 = require("bip39");
const { derivePath } = require("ed25519-hd-key");
const { HDKey } = await import(require.resolve("micro-key-producer/slip10.js"));

const passphrases = ["", "TREZOR", "caf\u00e9", "cafe\u0301", " two  Spaces ", "\u334d\u30ac\ufb01", "\u{1f511}"];
const paths = ["m/44'/1'/0'/0'/0'", "m/44'/1'/7'/0'/0'", "m/2147483647'"];
for (let i = 0; i < 105; i++) {
  const entropy = createHash("sha256").update(`${i}`).digest().fill(0, 0, i % 4).subarray(0, 16 + 4 * (i % 5));
  const [phrase, passphrase, path] = [bip39.entropyToMnemonic(entropy), passphrases[i % 7], paths[i % 3]];
  const key = derivePath(path, bip39.mnemonicToSeedSync(phrase, passphrase).toString("hex")).key;
  assert(key.equals(HDKey.fromMasterSeed(scure.mnemonicToSeedSync(phrase, passphrase)).derive(path).privateKey));
  console.log([phrase, passphrase, path, key.toString("hex")].join("|"));
}
