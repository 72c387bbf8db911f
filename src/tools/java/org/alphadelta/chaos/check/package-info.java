/**
 * Decides whether a run was valid, from its scenario and its history alone. Read {@link
 * org.alphadelta.chaos.check.verdict.Checker} first.
 */
@NullMarked
package org.alphadelta.chaos.check;

import org.jspecify.annotations.NullMarked;
