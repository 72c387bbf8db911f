/**
 * {@code adn chaos upgrade} injects crashes and disk errors at every step of an upgrade. Read
 * first: {@link org.alphadelta.chaos.upgrade.UpgradeMatrix}.
 */
@NullMarked
package org.alphadelta.chaos.upgrade;

import org.jspecify.annotations.NullMarked;
