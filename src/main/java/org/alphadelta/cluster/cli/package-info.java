/**
 * The {@code adn cluster} commands, which set up and operate a validator that runs on several
 * machines. Read {@link org.alphadelta.cluster.cli.ClusterCommand} first.
 */
@NullMarked
package org.alphadelta.cluster.cli;

import org.jspecify.annotations.NullMarked;
