// The validators' names, as the node claims them. The saved verifier includes this module, so it
// must not import api.js, and it stays empty there.

let byKey = new Map();

/** A name holds for a key on every network, so the prefix and the checksum are left out. */
const keyPart = (address) => /^[a-z]+1([a-z0-9]{52})[a-z0-9]{6}$/.exec(address)?.[1];

/** Replaces all names by the entries of /v1/validators/names. */
export function setNames(entries) {
  byKey = new Map(entries.map((one) => [keyPart(one.address), one]));
}

/** Returns the {name, earlier_key} of a validator's address, or undefined. */
export function validatorName(address) {
  return keyPart(address) && byKey.get(keyPart(address));
}

/** Returns the addresses of the validators that have a name, without their earlier keys. */
export function namedAddresses() {
  return [...byKey.values()].filter((one) => !one.earlier_key).map((one) => one.address);
}
