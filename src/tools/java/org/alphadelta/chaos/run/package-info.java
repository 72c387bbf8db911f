/**
 * Runs a scenario in one mode, checks it and writes its run directory. A user's own test starts
 * with {@link org.alphadelta.chaos.run.ChaosRun}.
 */
@NullMarked
package org.alphadelta.chaos.run;

import org.jspecify.annotations.NullMarked;
