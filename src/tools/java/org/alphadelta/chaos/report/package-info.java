/**
 * Turns a history into pictures: one HTML page without scripts or outside requests, and a trace for
 * Perfetto.
 */
@NullMarked
package org.alphadelta.chaos.report;

import org.jspecify.annotations.NullMarked;
