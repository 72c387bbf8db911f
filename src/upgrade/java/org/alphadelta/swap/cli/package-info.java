/**
 * The {@code adn upgrade} commands, which check, show and retry the upgrades of a node. Read {@link
 * org.alphadelta.swap.cli.UpgradeCommand} first.
 */
@NullMarked
package org.alphadelta.swap.cli;

import org.jspecify.annotations.NullMarked;
