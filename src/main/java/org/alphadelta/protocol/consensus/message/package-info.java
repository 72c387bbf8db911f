/**
 * The messages of consensus: votes, proposals, certificates and evidence, with their encodings.
 *
 * <p>Read {@link org.alphadelta.protocol.consensus.message.Vote} and {@link
 * org.alphadelta.protocol.consensus.message.ConsensusMessage} first.
 */
@NullMarked
package org.alphadelta.protocol.consensus.message;

import org.jspecify.annotations.NullMarked;
