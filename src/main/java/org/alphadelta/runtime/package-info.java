/**
 * The parts that the actors of all subsystems share. Read {@link
 * org.alphadelta.runtime.JournaledBehavior} (the base class of event-sourced actors), {@link
 * org.alphadelta.runtime.NodeEnvironment} and {@link org.alphadelta.runtime.Term} first.
 *
 * <p>No actor below {@code swap} depends on the upgrade code. They reach it through {@link
 * org.alphadelta.runtime.UpgradeProtocol}.
 */
@NullMarked
package org.alphadelta.runtime;

import org.jspecify.annotations.NullMarked;
