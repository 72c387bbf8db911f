/**
 * Serves the web console. The console itself is browser code among the resources, in {@code
 * org/alphadelta/console}; read its {@code router.js} first. See docs/monitoring/console.md.
 *
 * <h2>The web console</h2>
 *
 * <p>{@code node/api/console/ConsoleFiles} serves the console ({@code docs/monitoring/console.md})
 * from the jar. The console is a set of ES modules in {@code
 * src/main/resources/org/alphadelta/console}, with no build step. It is an ordinary client of the
 * public API and the event stream, so no actor knows of it. The comment at the top of its {@code
 * router.js} says how to write a page, and {@code ConsoleIT} tests every page in Chromium. Its
 * folder {@code verifier} repeats the rules of {@code Trust}, {@code UpgradeCheck}, {@code
 * ChainTrust} and {@code StateProof} in JavaScript. Change both together: {@code
 * VerifierVerdictsIT} compares their verdicts. That folder is also an npm package, which {@code
 * examples/wallet} uses through {@code verified-chain.js}.
 */
@NullMarked
package org.alphadelta.node.api.console;

import org.jspecify.annotations.NullMarked;
