/**
 * One validator's own part in governance, as events and states that its journal replays: which
 * votes it has cast, and which outcomes it has seen. The actors of {@code node/voting} run these
 * rules.
 */
@NullMarked
package org.alphadelta.protocol.governance.governor;

import org.jspecify.annotations.NullMarked;
