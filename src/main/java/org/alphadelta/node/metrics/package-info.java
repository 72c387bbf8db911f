/**
 * The counters and histograms that a node records for Prometheus. Start with {@code NodeMetrics}.
 * Gauges that follow from the node's status are computed for each scrape, in {@code
 * node/api/routes}.
 *
 * <p>Label values come from enums, rejection codes, route templates and committees. No peer or
 * client can add one.
 */
@NullMarked
package org.alphadelta.node.metrics;

import org.jspecify.annotations.NullMarked;
