/**
 * Reads the records of an incident, wherever they are. {@code Journal} opens the journal of a home,
 * a running node, an export or a dump, for the analyses in {@code journal/inspect}. {@code
 * ForkSearch} collects the proof of a fork, and {@code SavedResponses} reads a saved proof of
 * state.
 */
@NullMarked
package org.alphadelta.operator.forensics;

import org.jspecify.annotations.NullMarked;
