package org.alphadelta.node.root;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.MachineReports;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.protocol.genesis.FollowRule;

/**
 * The settings and dependencies with which a node starts.
 *
 * @param upgrades creates the actor that carries out upgrades
 * @param machines is empty unless the node has siblings
 * @param volumes returns the last measurement without waiting for a disk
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
    Optional<MachineReports> machines,
    Supplier<List<HealthSnapshot.Volume>> volumes,
    Watchdog watchdog,
    AtomicReference<ValidatorNames> names,
    Consumer<NetworkId> runs,
    Consumer<Stop> stop) {

  ValidatorNames currentNames() {
    return Objects.requireNonNull(names.get());
  }
}
