package org.alphadelta.actor.node;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.chain.ChainSettings;
import org.alphadelta.actor.peer.PeerSettings;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.genesis.FollowRule;
import org.alphadelta.store.disk.FreeSpaceCheck;

/**
 * The settings and dependencies with which a node starts.
 *
 * @param names the operator's names for validators; the node adds the keys that its chains name
 * @param runs is called with the network of each chain pair that becomes current, because an
 *     upgrade can change the network
 * @param stop shuts the process down in an orderly way; it may be called more than once
 */
public record NodeSetup(
    NodeEnvironment environment,
    FollowRule follow,
    PeerSettings peers,
    ChainSettings chains,
    Journaling journaling,
    UpgradeProtocol.Upgrades upgrades,
    String build,
    String version,
    NodeStart start,
    FreeSpaceCheck room,
    AtomicReference<ValidatorNames> names,
    Consumer<NetworkId> runs,
    Consumer<Node.Stop> stop) {

  ValidatorNames currentNames() {
    return Objects.requireNonNull(names.get());
  }
}
