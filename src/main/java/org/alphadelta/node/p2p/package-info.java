/**
 * The peer-to-peer network. {@code socket} has TLS and the socket loop, {@code budget} the quotas,
 * {@code mesh} the choice of peers, and {@code tunnel} the relayed connections.
 *
 * <p>This package itself runs one connection to another node: its handshake, frames, memory and
 * message routing. Other packages use a connection through {@link
 * org.alphadelta.node.p2p.PeerConnection}.
 *
 * <p>Peers fall into three classes: committee members ({@code MEMBER}), peers that the operator
 * configured ({@code PINNED}) and untrusted peers ({@code UNTRUSTED}). Each class has its own
 * limits. Work that is queued for them shares its time through {@code node/runtime/PeerWork}.
 *
 * <p>This package must not interpret chain and genesis messages. Start reading at {@link
 * org.alphadelta.node.p2p.Peer}.
 *
 * <h2>What a dishonest member can take</h2>
 *
 * <p>Node keys cost nothing, so every quota belongs to a validator. {@code
 * node/p2p/budget/PeerMemory} charges the bytes of all its connections and tunnels to one share
 * ({@code docs/reference/memory.md}). The largest share gives way. {@code
 * protocol/ledger/pool/PoolCapacity} gives each validator one reserve in the mempool. {@code
 * node/p2p/mesh/ConnectionSlots} gives a validator and its sentries one share of the connections.
 * {@code protocol/wire/FrameKind} says what each frame takes in memory and CPU time, and {@code
 * node/p2p/PeerReader} charges it. A height keeps only a few blocks ({@code
 * protocol/consensus/engine/BodyRetention}) and its recent rounds, however long it lasts. {@code
 * node/p2p/LinkChoice} never gives up a working link for an unproven one, and takes an address that
 * nobody vouches for only as the last resort.
 *
 * <h2>Members without a direct link</h2>
 *
 * <p>Every actor may assume that each two honest members have a connection. If neither can dial the
 * other, {@code node/p2p/tunnel/TunnelPlan} opens a <em>tunnel</em> through sentries or other
 * members, and a {@code Peer} runs TLS and the handshake over it as over TCP. A relay ({@code
 * node/p2p/tunnel/Tunnels}) sees only encrypted bytes. One that delays or cuts them is replaced
 * ({@code docs/tasks/sentries.md}).
 */
@NullMarked
package org.alphadelta.node.p2p;

import org.jspecify.annotations.NullMarked;
