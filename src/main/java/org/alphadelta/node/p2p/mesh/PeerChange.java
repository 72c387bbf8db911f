package org.alphadelta.node.p2p.mesh;

import java.util.Optional;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;

/**
 * A peer has opened its first connection to this node, or has lost its last one. Anybody can cause
 * any number of these, because node keys cost nothing.
 *
 * @param peer that first or last connection
 * @param departure present if the peer has left
 * @param timeMillis the wall clock's time, in milliseconds since 1970
 */
public record PeerChange(PeerConnection peer, Optional<Departure> departure, long timeMillis)
    implements LocalMessage {}
