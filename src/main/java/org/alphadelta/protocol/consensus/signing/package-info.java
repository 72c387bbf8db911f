/**
 * Double-signing protection: the durable signing state, and the only class that signs consensus
 * messages.
 *
 * <p>Read {@link org.alphadelta.protocol.consensus.signing.SignRecord} first.
 */
@NullMarked
package org.alphadelta.protocol.consensus.signing;

import org.jspecify.annotations.NullMarked;
