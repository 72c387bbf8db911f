/**
 * Copies a real network's accounts and parameters into a local network of stand-in validators, and
 * rehearses an upgrade there. Read {@link org.alphadelta.harness.standin.Rehearsal} first.
 */
@NullMarked
package org.alphadelta.harness.standin;

import org.jspecify.annotations.NullMarked;
