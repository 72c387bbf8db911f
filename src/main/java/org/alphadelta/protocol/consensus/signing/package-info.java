/**
 * Double-signing protection. Read {@link org.alphadelta.protocol.consensus.signing.SignRecord}, the
 * signer's rule, and then {@code ChainSigning}, the engine's side.
 */
@NullMarked
package org.alphadelta.protocol.consensus.signing;

import org.jspecify.annotations.NullMarked;
