/**
 * The messages of consensus: votes, proposals, certificates and evidence, with their encodings.
 *
 * <p>Read {@link org.alphadelta.consensus.message.Vote} and {@link
 * org.alphadelta.consensus.message.ConsensusMessage} first.
 */
@NullMarked
package org.alphadelta.consensus.message;

import org.jspecify.annotations.NullMarked;
