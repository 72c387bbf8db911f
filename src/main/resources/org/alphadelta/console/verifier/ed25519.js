// Ed25519 with the chain's verdicts, as in the Java class core/crypto/Ed25519. The library `elliptic`
// does the arithmetic. Its own `verify` is cofactorless, so this file states the equation.
// Keys, messages and signatures are hexadecimal.
import { BN, EdwardsCurve, sha512 } from './libraries.js';

/** The parameters of RFC 8032, 5.1. */
const curve = new EdwardsCurve({
  prime: 'p25519',
  p: '7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffed',
  a: '-1',
  c: '1',
  d: '52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3',
  n: '1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed',
  g: [
    '216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d608f25d51a',
    '6666666666666666666666666666666666666666666666666666666666666658',
  ],
});
curve.g.precompute(curve.n.bitLength() + 1);

const littleEndian = (hex) => new BN(hex.match(/../g).reverse().join(''), 16);
const timesEight = (point) => point.dbl().dbl().dbl();

/** Decodes 32 bytes (RFC 8032, 5.1.3). Returns null unless they canonically encode a point. */
function decodePoint(hex) {
  if (hex.length !== 64) return null;
  const bits = littleEndian(hex);
  const y = bits.maskn(255);
  try {
    return y.lt(curve.p) ? curve.pointFromY(y, bits.testn(255)) : null;
  } catch {
    return null;
  }
}

const MAX_REMEMBERED = 1024;

/**
 * Returns a check that remembers the arguments that have passed. A check takes milliseconds, and
 * each visit to a node brings the same attestations and certificates again.
 */
function remembering(passes) {
  const passed = new Set();
  return (values) => {
    const text = JSON.stringify(values);
    if (passed.has(text)) return true;
    if (!passes(...values)) return false;
    if (passed.size === MAX_REMEMBERED) passed.clear();
    passed.add(text);
    return true;
  };
}

const [checkKey, checkSignature] = [remembering(hasPrimeOrder), remembering(satisfiesEquation)];

/** Returns whether a key may enter a committee: it encodes a point of prime order. */
export const isValidKey = (key) => checkKey([key]);

/**
 * Returns whether `[8][s]B = [8]R + [8][k]A`, the key and R are canonical, s is below the group
 * order, and the key is not of small order.
 */
export const isSigned = (key, message, signature) => checkSignature([key, message, signature]);

function hasPrimeOrder(key) {
  const point = decodePoint(key);
  return point !== null && !point.isInfinity() && point.mul(curve.n).isInfinity();
}

function satisfiesEquation(key, message, signature) {
  if (signature.length !== 128) return false;
  const encodedR = signature.slice(0, 64);
  const [a, r, s] = [decodePoint(key), decodePoint(encodedR), littleEndian(signature.slice(64))];
  if (!a || !r || s.gte(curve.n) || timesEight(a).isInfinity()) return false;
  const k = littleEndian(sha512().update(encodedR + key + message, 'hex').digest('hex'));
  return timesEight(r.add(a.mul(k.umod(curve.n))).add(curve.g.mul(s).neg())).isInfinity();
}
