/**
 * Reads a scenario from its file, and writes one back. {@link
 * org.alphadelta.chaos.scenario.file.ScenarioReader} reports every mistake with its line.
 */
@NullMarked
package org.alphadelta.chaos.scenario.file;

import org.jspecify.annotations.NullMarked;
