/**
 * The files that prevent a validator from signing twice: signing states, consensus write-ahead logs
 * and attestations. The journal anchor (a copy of the journal's newest record hashes) is stored
 * with them.
 *
 * <p>Read first: {@link org.alphadelta.storage.signing.FileSignState}.
 *
 * <h2>The signing state</h2>
 *
 * <p>The signing state prevents double signing, and has one owner: the remote signer if there is
 * one, else the home. A missing state never means that nothing was signed, unless {@code
 * storage/signing/SigningOrigin} says that the key or the chain is new. In every other case, {@code
 * adn signer recover} asks the chains how far they are ({@code cli/node/SignerRecover}). It covers
 * one chain pair, and disables signing on all others but those of later upgrades. {@code
 * protocol/consensus/signing/DisabledReason} says why a validator never signs on a chain again. A
 * restored node leaves such chains without their last blocks if {@code
 * protocol/genesis/FollowPolicy} says so, and the recovery gives its home the files for that
 * ({@code operator/recovery/WayForward}).
 */
@NullMarked
package org.alphadelta.storage.signing;

import org.jspecify.annotations.NullMarked;
