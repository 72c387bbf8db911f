/**
 * Serves the web console. The console itself is browser code among the resources, in {@code
 * org/alphadelta/console}; read its {@code router.js} first. See docs/monitoring/console.md.
 */
@NullMarked
package org.alphadelta.api.console;

import org.jspecify.annotations.NullMarked;
