/**
 * Runs the consensus state machine height after height. It verifies peer messages, writes and
 * replays the write-ahead log, and returns effects for its caller to perform.
 *
 * <p>Read {@link org.alphadelta.protocol.consensus.engine.Engine} first.
 */
@NullMarked
package org.alphadelta.protocol.consensus.engine;

import org.jspecify.annotations.NullMarked;
