/** Properties of proposals, upgrades, validator changes and relaunches. */
@NullMarked
package org.alphadelta.chaos.check.governance;

import org.jspecify.annotations.NullMarked;
