/**
 * {@code adn chaos cluster} injects machine, network and database faults into a clustered
 * validator. Read first: {@link org.alphadelta.chaos.cluster.ClusterRun}.
 */
@NullMarked
package org.alphadelta.chaos.cluster;

import org.jspecify.annotations.NullMarked;
