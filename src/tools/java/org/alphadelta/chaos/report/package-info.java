/** Turns a checked history into a report for people. */
@NullMarked
package org.alphadelta.chaos.report;

import org.jspecify.annotations.NullMarked;
