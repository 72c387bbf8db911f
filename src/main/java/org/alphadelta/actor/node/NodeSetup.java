package org.alphadelta.actor.node;

import java.util.function.Consumer;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.chain.ChainSettings;
import org.alphadelta.actor.peer.PeerSettings;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.FollowRule;
import org.alphadelta.store.disk.FreeSpaceCheck;

/**
 * Everything a node is started with. {@code runs} takes the network of the pair that runs from now
 * on, which an upgrade may change; {@code stop} ends the process in order and may be called more
 * than once.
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
    Consumer<NetworkId> runs,
    Consumer<Node.Stop> stop) {}
