/**
 * The event stream, which sends new blocks, journal records and changed conditions to a client.
 * Read {@link org.alphadelta.node.api.events.EventRoutes} first.
 */
@NullMarked
package org.alphadelta.node.api.events;

import org.jspecify.annotations.NullMarked;
