/**
 * Runs one validator on several machines that share a PostgreSQL database. One row of that
 * database, the seat, names the only machine that may sign. The database enforces this by refusing
 * writes from any other machine.
 *
 * <p>This package does not run consensus or parse commands. Read first: {@link
 * org.alphadelta.node.cluster.HeldSeat}, {@link org.alphadelta.node.cluster.SharedDisk}, then the
 * SQL in {@code resources/adn-schema}.
 *
 * <p>The database is foreign data (ADR 170). A row becomes a file only in {@code
 * node/cluster/SharedStore}, under a {@code node/cluster/FileKey}, and a journal record only in
 * {@code node/cluster/SharedJournal}. Both check its MAC ({@code node/cluster/RowMacs}). Blocks and
 * certificates are verified like a peer's. All other rows only decide who may sign.
 *
 * <h2>Failover</h2>
 *
 * <p>The holder writes each signature to the database before sending it. A standby takes the seat
 * when the holder fails ({@code node/cluster/Heartbeats}) or makes no progress ({@code
 * node/cluster/TakeoverRule}). {@code node/cluster/SeatWatch} and {@code node/cluster/Witness}
 * detect a database that has lost writes. None of them reads a wall clock.
 *
 * <p>A takeover restarts no node. {@code app/SeatLoop} ends one {@code node/runtime/Term} and
 * begins the next, as {@code ARCHITECTURE.md} describes.
 *
 * <p>An Akka Cluster ({@code node/cluster/machine/Machines}) has two jobs. It gives each machine
 * the status of all, which reveals a second primary database and carries the votes that the holder
 * has seen. And it takes admin requests to the holder: {@code node/api/admin/AdminRoutes} lists
 * each route as the validator's or the machine's, and a standby sends all of the first kind through
 * {@code node/cluster/machine/HolderRoute}, at most once. Its messages are in {@code
 * machine.proto}.
 */
@NullMarked
package org.alphadelta.node.cluster;

import org.jspecify.annotations.NullMarked;
