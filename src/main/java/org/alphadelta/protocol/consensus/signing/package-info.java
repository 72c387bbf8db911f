/**
 * Double-signing protection: the durable signing state, and the engine's requests to the signer
 * that owns it.
 *
 * <p>Read {@link org.alphadelta.protocol.consensus.signing.SignRecord} first.
 */
@NullMarked
package org.alphadelta.protocol.consensus.signing;

import org.jspecify.annotations.NullMarked;
