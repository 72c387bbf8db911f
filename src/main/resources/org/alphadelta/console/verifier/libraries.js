// The libraries behind the verifier, for Node.js. A browser gets webjars.js under this name.
export { default as BN } from 'bn.js';
export { default as EdwardsCurve } from 'elliptic/lib/elliptic/curve/edwards.js';
export { default as sha256 } from 'hash.js/lib/hash/sha/256.js';
export { default as sha512 } from 'hash.js/lib/hash/sha/512.js';
