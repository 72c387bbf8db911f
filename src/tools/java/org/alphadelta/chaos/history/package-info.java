/**
 * The record of one chaos run: everything that was sent, stored, started, stopped and asked. Both
 * modes write the same events, and the checker and the report read nothing else.
 */
@NullMarked
package org.alphadelta.chaos.history;

import org.jspecify.annotations.NullMarked;
