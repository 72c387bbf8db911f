package org.alphadelta.node.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.HomeLayout;

/** The configuration of one node, validated and typed. */
public record NodeConfig(HomeLayout home, Settings settings) {
  public NetworkId network() {
    return settings.get(ConfigKeys.NETWORK);
  }

  public NodeRole role() {
    return settings.get(ConfigKeys.ROLE);
  }

  public Path passphraseFile() {
    return home.root().resolve(settings.get(ConfigKeys.PASSPHRASE_FILE));
  }

  public P2p p2p() {
    return new P2p(
        settings.get(ConfigKeys.P2P_HOST),
        settings.get(ConfigKeys.P2P_PORT),
        settings.get(ConfigKeys.P2P_ADVERTISED_HOST),
        settings.get(ConfigKeys.P2P_ADVERTISED_PORT),
        settings.get(ConfigKeys.P2P_PEERS));
  }

  public Rest rest() {
    String tlsFiles =
        settings.get(RestKeys.TLS_CERTIFICATE_FILE) + settings.get(RestKeys.TLS_KEY_FILE);
    return new Rest(
        settings.get(ConfigKeys.REST_HOST),
        settings.get(ConfigKeys.REST_PORT),
        !tlsFiles.isEmpty());
  }

  public Timeouts timeouts() {
    return new Timeouts(
        settings.get(ConfigKeys.PROPOSE_TIMEOUT).toMillis(),
        settings.get(ConfigKeys.PREVOTE_TIMEOUT).toMillis(),
        settings.get(ConfigKeys.PRECOMMIT_TIMEOUT).toMillis(),
        settings.get(ConfigKeys.REPAIR_TIMEOUT).toMillis(),
        settings.get(ConfigKeys.TIMEOUT_GROWTH).toMillis());
  }

  /** Returns whether other machines, its siblings, run this node's validator at the same time. */
  public boolean hasSiblings() {
    return !machines().isEmpty();
  }

  /** Returns this machine and its siblings, or nothing unless {@link #hasSiblings}. */
  public List<MachineAddress> machines() {
    return settings.get(ClusterKeys.ADDRESSES);
  }

  /** Returns the {@link #machines} other than this one. */
  public List<MachineAddress> siblings() {
    return machines().stream()
        .filter(one -> !one.name().equals(settings.get(ClusterKeys.MACHINE)))
        .toList();
  }

  /**
   * Returns this machine's entry in {@link #machines}.
   *
   * @throws OperatorError with exit code 2 if this node is no machine of such a cluster, or must
   *     not be one
   */
  public MachineAddress requireOwnMachine() {
    if (!hasSiblings()) {
      throw OperatorError.usage(
          home + " is not a machine of a cluster. Run 'adn cluster init' first.");
    }
    if (!hasSeparateSigner()) {
      throw OperatorError.usage(
          "adn.cluster.addresses needs a validator with a signer, because machines with copies of a key would sign twice. Set adn.signer.built-in or adn.signer.link-key, or run 'adn cluster leave'.");
    }
    String name = settings.get(ClusterKeys.MACHINE);
    return machines().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                OperatorError.usage(
                    ClusterKeys.MACHINE.key(),
                    "'" + name + "'",
                    "one of the names in adn.cluster.addresses"));
  }

  /** Returns whether this node is a validator whose signer has a directory of its own. */
  public boolean hasSeparateSigner() {
    return hasRemoteSigner() || hasBuiltInSigner();
  }

  /** Returns whether that signer is another process, whose operator approves its decisions. */
  public boolean hasRemoteSigner() {
    return role() == NodeRole.VALIDATOR && settings.get(RemoteSignerKeys.LINK_KEY).isPresent();
  }

  /** Returns whether that signer runs in this node's process. A link key takes precedence. */
  public boolean hasBuiltInSigner() {
    return role() == NodeRole.VALIDATOR
        && settings.get(RemoteSignerKeys.BUILT_IN)
        && !hasRemoteSigner();
  }

  /** Returns the validator's key file or, with a separate signer, the file of its public keys. */
  public Path validatorFile() {
    return hasSeparateSigner() ? PublicKeyFile.pathFor(home.validatorKey()) : home.validatorKey();
  }

  /** Returns the file of the key that identifies the node to its peers. */
  public Path nodeKeyFile() {
    return home.root().resolve(settings.get(ConfigKeys.NODE_KEY_FILE));
  }

  /** Whether this node has a validator key. */
  public enum NodeRole implements Labeled {
    VALIDATOR,
    OBSERVER
  }

  /**
   * Which chains a new node joins if the network has been upgraded since its pin file was written.
   * The pin file names a network, one genesis of it, and the validators that the operator trusts to
   * vouch for that genesis. {@code SUCCESSION} follows the upgrades to the newest chains. {@code
   * CHAIN} stays on the chains that the file names.
   */
  public enum Follow implements Labeled {
    SUCCESSION,
    CHAIN
  }

  public record P2p(
      String host,
      int port,
      Optional<String> advertisedHost,
      int advertisedPort,
      List<PeerAddress> peers) {
    public P2p {
      peers = List.copyOf(peers);
    }

    /**
     * Returns the host that peers can dial: the advertised host, or else the listen host unless it
     * is a wildcard.
     */
    public Optional<String> dialableHost() {
      return advertisedHost.or(() -> Optional.of(host).filter(h -> !isWildcard(h)));
    }

    /** Returns the address that peers can dial, given the port that was actually bound. */
    public Optional<ListenAddress> advertisedAddress(int bound) {
      return dialableHost()
          .map(name -> new ListenAddress(name, advertisedPort == 0 ? bound : advertisedPort));
    }
  }

  /** The address of the public HTTP port. Port 0 picks any free port. */
  public record Rest(String host, int port, boolean hasTls) {
    /** Returns "http://" or "https://". */
    public String scheme() {
      return hasTls ? "https://" : "http://";
    }

    /** Returns the URL for clients on this machine, given the port that was actually bound. */
    public URI localUrl(int bound) {
      return URI.create(scheme() + new ListenAddress(isWildcard(host) ? "127.0.0.1" : host, bound));
    }
  }

  /** Returns whether the host stands for all local addresses, and so cannot be dialed. */
  public static boolean isWildcard(String host) {
    return host.equals("0.0.0.0") || host.equals("::");
  }
}
