/**
 * Looks for failing scenarios in the simulator, and makes them small. {@link
 * org.alphadelta.chaos.search.ScenarioGenerator} turns a seed into a scenario, {@link
 * org.alphadelta.chaos.search.Explorer} runs the scenarios that a guide chooses, and {@link
 * org.alphadelta.chaos.search.Shrinker} removes what a failure does not need.
 */
@NullMarked
package org.alphadelta.chaos.search;

import org.jspecify.annotations.NullMarked;
