/**
 * The Akka Cluster of a clustered validator's machines. It gives each machine the status and the
 * journals of all. It never decides who signs.
 *
 * <p>This package must not depend on signing. Start reading at {@link
 * org.alphadelta.node.cluster.Siblings}.
 */
@NullMarked
package org.alphadelta.node.cluster;

import org.jspecify.annotations.NullMarked;
