/**
 * The {@code adn cluster} commands, which set up and operate a validator that runs on several
 * machines. Read {@link org.alphadelta.cli.cluster.ClusterCommand} first.
 */
@NullMarked
package org.alphadelta.cli.cluster;

import org.jspecify.annotations.NullMarked;
