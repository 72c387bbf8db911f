/**
 * The {@code adn upgrade} commands, which check, show and retry the upgrades of a node. Read {@link
 * org.alphadelta.cli.swap.UpgradeCommand} first.
 */
@NullMarked
package org.alphadelta.cli.swap;

import org.jspecify.annotations.NullMarked;
