package org.alphadelta.chaos.nodes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/** One node of a real run: its part in the scenario, its home directory and its own ports. */
public record NodeHome(Roster.Node node, LiveMember member) {
  public String name() {
    return node.name();
  }

  public Path path() {
    return member.home();
  }

  /** Reads the node key, which changes when the node is rebuilt. */
  public PublicKey readNodeKey() {
    return KeyFile.readPublicKey(new HomeLayout(path()).nodeKey()).orElseThrow();
  }

  /**
   * Returns a network of the build that this home needs now, as {@code deploy/adn-run} decides it.
   */
  public NetworkId requiredBuildNetwork() {
    return new ChainPointer(new ReadOnlyDisk(), layout())
        .readIfIntact()
        .map(GenesisPairId::network)
        .orElseGet(() -> ConfigLoader.readOneOrDefault(layout(), Map.of(), ConfigKeys.NETWORK));
  }

  /** Returns a path beside the home for other files of this node, such as "saved-keys". */
  public Path siblingPath(String suffix) {
    return path().resolveSibling(name() + "." + suffix);
  }

  public HomeLayout layout() {
    return new HomeLayout(member.home());
  }

  public URI restUri() {
    return URI.create(member.node().toString());
  }

  public Relays.Backend toRelayBackend() {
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
