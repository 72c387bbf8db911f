/**
 * The files that prevent a validator from signing twice: signing states, consensus write-ahead logs
 * and attestations. The journal anchor is stored with them.
 *
 * <p>Read first: {@link org.alphadelta.storage.signing.FileSignState}.
 *
 * <p>The signer owns the signing state. A missing state never means that nothing was signed, unless
 * {@code storage/signing/SigningHistory} says that the key or the chain is new. {@code
 * storage/signing/StateClaim} tells a state from its copies.
 *
 * <p>For a lost or copied state, {@code operator/recovery/SignerRecovery} asks the chains how far
 * they are. It covers one chain pair, and disables signing on all others but those of later
 * upgrades ({@code protocol/consensus/signing/DisabledReason}). A restored node leaves such chains
 * without their last blocks if {@code protocol/genesis/FollowPolicy} says so, with the files from
 * {@code operator/recovery/WayForward}.
 */
@NullMarked
package org.alphadelta.storage.signing;

import org.jspecify.annotations.NullMarked;
