// The libraries behind the verifier: elliptic, bn.js, hash.js and minimalistic-crypto-utils (MIT
// licence, Fedor Indutny), inherits (ISC, Isaac Z. Schlueter) and minimalistic-assert (ISC, Calvin
// Metcalf). They are CommonJS modules. The node replaces each `include` line by the unchanged file
// from its WebJar. It serves the result as libraries.js. The versions are also in pom.xml and
// package.json.

/** Runs a CommonJS module that may require `dependencies`, and returns its exports. */
function load(dependencies, source) {
  const module = { exports: {} };
  source(module, module.exports, (name) => dependencies[name] ?? {});
  return module.exports;
}

/** Whole numbers of any size. */
export const BN = load({}, (module, exports, require) => {
  // include webjars/bn.js/4.12.0/lib/bn.js
});
const inherits = load({}, (module) => {
  // include webjars/inherits/2.0.4/inherits_browser.js
});
const assert = load({}, (module) => {
  // include webjars/minimalistic-assert/1.0.1/index.js
});
const cryptoUtils = load({}, (module, exports) => {
  // include webjars/minimalistic-crypto-utils/1.0.1/lib/utils.js
});
const packages = {
  'bn.js': BN, inherits, 'minimalistic-assert': assert, 'minimalistic-crypto-utils': cryptoUtils,
};

const hashUtils = load(packages, (module, exports, require) => {
  // include webjars/hash.js/1.1.7/lib/hash/utils.js
});
const hashCommon = load({ ...packages, './utils': hashUtils }, (module, exports, require) => {
  // include webjars/hash.js/1.1.7/lib/hash/common.js
});
const forSha = { ...packages, '../utils': hashUtils, '../common': hashCommon };
const shaCommon = load(forSha, (module, exports, require) => {
  // include webjars/hash.js/1.1.7/lib/hash/sha/common.js
});
/** Starts a SHA-256 hash. */
export const sha256 = load({ ...forSha, './common': shaCommon }, (module, exports, require) => {
  // include webjars/hash.js/1.1.7/lib/hash/sha/256.js
});
/** Starts a SHA-512 hash. */
export const sha512 = load(forSha, (module, exports, require) => {
  // include webjars/hash.js/1.1.7/lib/hash/sha/512.js
});

const curveUtils = load(packages, (module, exports, require) => {
  // include webjars/elliptic/6.6.1/lib/elliptic/utils.js
});
const forCurves = { ...packages, '../utils': curveUtils };
const Curve = load(forCurves, (module, exports, require) => {
  // include webjars/elliptic/6.6.1/lib/elliptic/curve/base.js
});
/** The arithmetic of twisted Edwards curves. */
export const EdwardsCurve = load({ ...forCurves, './base': Curve }, (module, exports, require) => {
  // include webjars/elliptic/6.6.1/lib/elliptic/curve/edwards.js
});
