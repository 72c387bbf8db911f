/**
 * The parts that the actors of all subsystems share. Read {@link
 * org.alphadelta.node.runtime.JournaledBehavior} (the base class of event-sourced actors), {@link
 * org.alphadelta.node.runtime.NodeEnvironment} first.
 *
 * <p>No actor below {@code swap} depends on the upgrade code. They reach it through {@link
 * org.alphadelta.node.runtime.UpgradeProtocol}.
 */
@NullMarked
package org.alphadelta.node.runtime;

import org.jspecify.annotations.NullMarked;
