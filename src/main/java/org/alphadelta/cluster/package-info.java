/**
 * One validator on several machines: which of them may sign (the seat), and what they share of it
 * in PostgreSQL. Safety is the database's: it refuses every write of a machine that does not hold
 * the seat. {@link org.alphadelta.cluster.SeatWatch} only decides who asks for it.
 *
 * <p>Must not know: how blocks are agreed on, what a file holds. Read first: {@link
 * org.alphadelta.cluster.HeldSeat}, {@link org.alphadelta.cluster.SharedDisk}, then {@code
 * resources/adn-schema}.
 */
@NullMarked
package org.alphadelta.cluster;

import org.jspecify.annotations.NullMarked;
