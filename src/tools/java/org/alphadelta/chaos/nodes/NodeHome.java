package org.alphadelta.chaos.nodes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.ConfigLoader;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.wire.ListenAddress;

/** One node of a real run: its part in the scenario, its home directory and its own ports. */
record NodeHome(Roster.Node node, LiveMember member) {
  String name() {
    return node.name();
  }

  Path path() {
    return member.home();
  }

  /** Reads the node key, which changes when the node is rebuilt. */
  PublicKey readNodeKey() {
    return KeyFile.readPublicKey(new HomeLayout(path()).nodeKey()).orElseThrow();
  }

  /**
   * Returns a network of the build that this home needs now, as {@code deploy/adn-run} decides it.
   */
  NetworkId requiredBuildNetwork() {
    return new ChainPointer(new ReadOnlyDisk(), layout())
        .readIfIntact()
        .map(GenesisPairId::network)
        .orElseGet(() -> ConfigLoader.readOneOrDefault(layout(), Map.of(), ConfigKeys.NETWORK));
  }

  /** Returns a path beside the home for other files of this node, such as "saved-keys". */
  Path siblingPath(String suffix) {
    return path().resolveSibling(name() + "." + suffix);
  }

  HomeLayout layout() {
    return new HomeLayout(member.home());
  }

  URI restUri() {
    return URI.create(member.node().toString());
  }

  Relays.Backend toRelayBackend() {
    return new Relays.Backend(name(), member.nodeKeys(), member.p2pPort());
  }

  ProcessHost.Contact contact() {
    return new ProcessHost.Contact(
        name(),
        readNodeKey(),
        ListenAddress.of(HomeSetup.loopback(member.p2pPort())),
        Optional.of(restUri()));
  }
}
