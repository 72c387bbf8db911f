/**
 * The Akka Cluster of a clustered validator's machines. It gives each machine the status and the
 * journals of all. With a database, it carries the validator's admin requests to the machine that
 * signs. It never decides who signs.
 *
 * <p>This package must not depend on SQL or on signing. Start reading at {@link
 * org.alphadelta.node.cluster.machine.Siblings}.
 */
@NullMarked
package org.alphadelta.node.cluster.machine;

import org.jspecify.annotations.NullMarked;
