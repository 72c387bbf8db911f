/**
 * Runs one validator on several machines that share a PostgreSQL database. One row of that
 * database, the seat, names the only machine that may sign. The database enforces this by refusing
 * writes from any other machine.
 *
 * <p>This package does not run consensus or parse commands. Read first: {@link
 * org.alphadelta.cluster.HeldSeat}, {@link org.alphadelta.cluster.SharedDisk}, then the SQL in
 * {@code resources/adn-schema}.
 */
@NullMarked
package org.alphadelta.cluster;

import org.jspecify.annotations.NullMarked;
