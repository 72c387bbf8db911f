/**
 * The Akka actors that run a node. Actors are thin: they turn messages into calls to pure classes,
 * and turn the results into messages, timers and journal writes.
 *
 * <p>This package holds their shared parts, such as {@link org.alphadelta.actor.JournaledBehavior}
 * (the base class of event-sourced actors), {@link org.alphadelta.actor.NodeEnvironment} and {@link
 * org.alphadelta.actor.UpgradeProtocol}. Each subpackage imports only those listed before it:
 *
 * <ol>
 *   <li>{@code peer}: connections to other nodes
 *   <li>{@code chain} (running chains) and {@code genesis} (finding and serving a genesis), which
 *       are independent of each other
 *   <li>{@code governance}: votes and upgrade certificates
 *   <li>{@code node}: the root actor
 *   <li>{@code machine}: the Akka Cluster of a clustered validator
 * </ol>
 *
 * <p>None of them may depend on HTTP, JSON, the command line or the upgrade code. Start reading at
 * {@code actor.node.Node}, then {@code actor.chain.ChainPair}.
 */
@NullMarked
package org.alphadelta.actor;

import org.jspecify.annotations.NullMarked;
