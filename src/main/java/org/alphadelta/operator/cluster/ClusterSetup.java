package org.alphadelta.operator.cluster;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Setting;
import org.alphadelta.node.config.Settings;
import org.alphadelta.node.config.ValueFormat;
import org.alphadelta.node.home.HomePins;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * Changes the list of machines in one home's configuration, and creates the homes of further
 * machines. The node may be running, and reads the change at its next start.
 *
 * <p>No list can endanger the validator, because only its signers have the key and the signing
 * state. A built-in signer is part of its machine's home, and is created and removed with it.
 */
public record ClusterSetup(NodeConfig config, CommandContext context) {
  private static final Set<String> LOOPBACKS = Set.of("127.0.0.1", "::1", "localhost");

  /**
   * Makes this home the first machine of a cluster, and returns its new configuration.
   *
   * @param linkKey the signer's link key, unless the configuration has it already
   * @param etcd gives the stopped node a built-in signer, whose state moves there
   */
  public NodeConfig form(
      String name, ListenAddress listen, Optional<String> linkKey, Optional<EtcdChoice> etcd)
      throws IOException, ConfigException, KeyFileException, InterruptedException {
    MachineAddress own = describeMachine(name, HomeFiles.readNodeKey(config).publicKey(), listen);
    if (!config.siblings().isEmpty() && !config.requireOwnMachine().equals(own)) {
      throw OperatorError.usage(
          config.home()
              + " is a machine of a cluster already. Use 'adn cluster add', or 'adn cluster leave' first.");
    }
    Map<String, String> values = identitySettings(own);
    values.put(ClusterKeys.ADDRESSES.key(), formatList(machinesWith(config.siblings(), own)));
    linkKey.ifPresent(key -> values.put(RemoteSignerKeys.LINK_KEY.key(), key));
    if (etcd.isPresent()) {
      values.put(RemoteSignerKeys.BUILT_IN.key(), "true");
    } else if (!config.hasSeparateSigner()
        && LOOPBACKS.contains(config.settings().get(RemoteSignerKeys.HOST))) {
      values.put(RemoteSignerKeys.HOST.key(), listen.host());
    }
    NodeConfig formed = HomeFiles.loadConfig(config.home(), values, context);
    if (formed.hasRemoteSigner() == etcd.isPresent() || !formed.hasSeparateSigner()) {
      throw OperatorError.usage(
          formed.hasRemoteSigner()
              ? "--member and --etcd are for a built-in signer, but this validator has a remote one. Leave them out, and use 'adn signer add' for several signers."
              : "The machines of a validator need a signer. Add --member NAME=HOST for built-in signers with a new etcd, or --signer LINK_KEY for a remote one.");
    }
    peerAddressOf(formed);
    requireNotInEnvironment(values.keySet());
    if (etcd.isPresent()) {
      etcd.get().use(host(), access -> buildSignerIn(name, access), access -> {});
    }
    HomeFiles.readValidatorId(formed); // fails while the home still has the private key
    write(values);
    return formed;
  }

  /** The node cannot start between the steps, and a repeated command skips those that are done. */
  private void buildSignerIn(String name, EtcdAccess etcd) throws IOException, KeyFileException {
    SignerHome signer = builtInSigner();
    if (!signer.exists()) {
      StateSharing.requireRoomIn(etcd, HomeFiles.readValidatorId(config));
      HomeFiles.requireAbsentOrEmpty(signer.root());
      new SignerCreation(signer, context.shell())
          .moveKeysFromNode(config, Optional.empty(), () -> {});
    }
    if (!config.home().validatorKeyFiles().listExistingFiles().isEmpty()) {
      throw OperatorError.usage(
          "The key is both in "
              + config.home().keys()
              + " and in "
              + signer.root()
              + ", as after an interrupted command. Move the second folder out of the home, and repeat this one.");
    }
    new StateSharing(signer).moveToEtcd(etcd, name);
  }

  /** Returns this home as the folder of a host, whether or not it has a built-in signer yet. */
  public ClusterHost host() {
    return new ClusterHost(config.home(), builtInSigner(), context);
  }

  private SignerHome builtInSigner() {
    return SignerHome.of(config.home().builtInSigner());
  }

  /**
   * Creates the home of another machine, lists it in this home, and returns its configuration. It
   * replaces any sibling of that name.
   *
   * @param overrides settings in which the new machine differs from this one
   */
  public NodeConfig createSibling(
      String name, ListenAddress listen, HomeLayout created, Map<String, String> overrides)
      throws IOException, ConfigException, KeyFileException {
    PeerAddress ownPeer = peerAddressOf(config);
    KeyPair nodeKey =
        config.hasBuiltInSigner()
            ? new SiblingKeys(builtInSigner(), context.shell().random())
                .chooseKey(config, name, listen)
            : KeyPair.generate(context.shell().random());
    MachineAddress machine = describeMachine(name, nodeKey.publicKey(), listen);
    requireNotInEnvironment(Set.of(ClusterKeys.ADDRESSES.key(), ConfigKeys.P2P_PEERS.key()));
    Pins pins = provePinsOfCurrentChains();

    Map<String, String> values = identitySettings(machine);
    values.putAll(listSettings(machine, ownPeer));
    values.putAll(hostSettings(listen.host()));
    values.put(ConfigKeys.NETWORK.key(), pins.network().label());
    values.putAll(overrides);
    if (overrides.containsKey(ConfigKeys.P2P_PEERS.key())) {
      Stream<PeerAddress> siblings =
          peersWithout(findSibling(name).stream().toList()).stream()
              .filter(peer -> isPeerOf(config.siblings(), peer));
      values.put(
          ConfigKeys.P2P_PEERS.key(),
          formatList(
              Streams.concat(
                      loadWith(created, values).p2p().peers().stream(),
                      siblings,
                      Stream.of(ownPeer))
                  .toList()));
    }
    NodeConfig added = loadWith(created, values);
    PeerAddress peer = peerAddressOf(added);
    requireOwnPorts(added);
    HomeFiles.requireAbsentOrEmpty(created.root());

    if (config.hasBuiltInSigner()) {
      host().createSigner(name, created.builtInSigner()).forEach(context.shell()::printNote);
    }
    writeHome(added, nodeKey, pins, values);
    write(listSettings(machine, peer));
    return added;
  }

  /** Lists a machine whose home another machine has created, in place of any of that name. */
  public void listSibling(String name, ListenAddress listen, PeerAddress peer) throws IOException {
    write(listSettings(describeMachine(name, peer.nodeKey().orElseThrow(), listen), peer));
  }

  /**
   * Forgets these siblings. With the last one, this home becomes an ordinary node again.
   *
   * @param takesState whether a built-in signer moves the state from etcd into its own files. The
   *     node must be stopped for that.
   */
  public void removeSiblings(List<MachineAddress> gone, boolean takesState) throws IOException {
    if (config.hasBuiltInSigner() && builtInSigner().isShared()) {
      StateSharing sharing = new StateSharing(builtInSigner());
      if (takesState) {
        sharing.moveToFiles(context.shell().random());
      } else {
        gone.forEach(one -> sharing.forgetSigner(one.name()));
      }
    }
    Map<String, String> values = new LinkedHashMap<>();
    if (gone.containsAll(config.siblings())) {
      values.put(ClusterKeys.MACHINE.key(), "");
      values.put(ClusterKeys.ADDRESSES.key(), "");
    } else {
      values.put(
          ClusterKeys.ADDRESSES.key(),
          formatList(config.machines().stream().filter(one -> !gone.contains(one)).toList()));
    }
    values.put(ConfigKeys.P2P_PEERS.key(), formatList(peersWithout(gone)));
    write(values);
  }

  /** Returns whether this home had that machine's key and addresses before the last change. */
  public boolean listsAlready(NodeConfig machine) {
    return config.siblings().contains(machine.requireOwnMachine())
        && config.p2p().peers().contains(peerAddressOf(machine));
  }

  public Optional<MachineAddress> findSibling(String name) {
    return config.siblings().stream().filter(one -> one.name().equals(name)).findFirst();
  }

  /** Returns whether etcd lists another machine's signer, of which this home may not have heard. */
  public boolean hasSiblingSigner(String name) {
    return config.hasBuiltInSigner()
        && !name.equals(config.requireOwnMachine().name())
        && builtInSigner().readState().lists(name);
  }

  /** Returns a machine's entry in the {@code adn.p2p.peers} of its siblings. */
  public static PeerAddress peerAddressOf(NodeConfig machine) {
    MachineAddress own = machine.requireOwnMachine();
    NodeConfig.P2p p2p = machine.p2p();
    if (p2p.port() == 0) {
      throw OperatorError.usage(
          "adn.p2p.port is 0, but the other machines must dial it. Choose a fixed port.");
    }
    String host = NodeConfig.isWildcard(p2p.host()) ? own.address().host() : p2p.host();
    return new PeerAddress(Optional.of(own.nodeKey()), new ListenAddress(host, p2p.port()));
  }

  /** Returns the name of a machine or a signer. Fails with exit code 2 if it is malformed. */
  public static String requireName(String name) {
    if (ValueFormat.name(1).parse(name).filter(name::equals).isEmpty()) {
      throw OperatorError.usage(
          "'" + name + "' cannot be a name. Use 1 to 63 letters, digits, '.', '_' and '-'.");
    }
    return name;
  }

  private static MachineAddress describeMachine(String name, PublicKey key, ListenAddress listen) {
    if (NodeConfig.isWildcard(listen.host())) {
      throw OperatorError.usage(
          "--listen", listen.host(), "an address that the other machines can dial");
    }
    return new MachineAddress(requireName(name), key, listen);
  }

  private static Map<String, String> identitySettings(MachineAddress machine) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(ClusterKeys.MACHINE.key(), machine.name());
    values.put(ClusterKeys.HOST.key(), machine.address().host());
    values.put(ClusterKeys.PORT.key(), String.valueOf(machine.address().port()));
    return values;
  }

  /** Returns this home's lists with one more machine and one more peer. */
  private Map<String, String> listSettings(MachineAddress machine, PeerAddress peer) {
    List<MachineAddress> replaced = findSibling(machine.name()).stream().toList();
    List<MachineAddress> kept =
        config.machines().stream().filter(one -> !replaced.contains(one)).toList();
    Stream<PeerAddress> peers =
        peersWithout(replaced).stream().filter(one -> !one.address().equals(peer.address()));
    return ImmutableMap.of(
        ClusterKeys.ADDRESSES.key(), formatList(machinesWith(kept, machine)),
        ConfigKeys.P2P_PEERS.key(), formatList(Stream.concat(peers, Stream.of(peer)).toList()));
  }

  private static List<MachineAddress> machinesWith(
      List<MachineAddress> kept, MachineAddress added) {
    for (MachineAddress other : kept) {
      if (other.overlaps(added)) {
        throw OperatorError.usage(
            "Machine "
                + other.name()
                + " has that name, address or node key. Give each machine its own.");
      }
    }
    if (kept.size() >= MachineAddress.MAX_MACHINES) {
      throw OperatorError.usage(
          "A cluster has at most "
              + MachineAddress.MAX_MACHINES
              + " machines. Remove one first with 'adn cluster leave MACHINE'.");
    }
    return Stream.concat(kept.stream(), Stream.of(added))
        .sorted(Comparator.comparing(MachineAddress::name))
        .toList();
  }

  private List<PeerAddress> peersWithout(List<MachineAddress> gone) {
    return config.p2p().peers().stream().filter(peer -> !isPeerOf(gone, peer)).toList();
  }

  private static boolean isPeerOf(List<MachineAddress> machines, PeerAddress peer) {
    return machines.stream().anyMatch(one -> peer.nodeKey().equals(Optional.of(one.nodeKey())));
  }

  /** Replaces the settings that are true only of this machine and its host. */
  private Map<String, String> hostSettings(String host) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(ConfigKeys.NODE_KEY_FILE.key(), ConfigKeys.NODE_KEY_FILE.standard().orElseThrow());
    values.put(
        ConfigKeys.PASSPHRASE_FILE.key(),
        config.passphraseFile().normalize().startsWith(config.home().root())
            ? ConfigKeys.PASSPHRASE_FILE.standard().orElseThrow()
            : config.passphraseFile().normalize().toString());
    values.put(ConfigKeys.P2P_ADVERTISED_HOST.key(), "");
    values.put(ConfigKeys.P2P_ADVERTISED_PORT.key(), "0");
    config
        .settings()
        .get(RemoteSignerKeys.LINK_KEY)
        .ifPresent(key -> values.put(RemoteSignerKeys.LINK_KEY.key(), key.hex()));
    for (Setting<String> key :
        List.of(ConfigKeys.P2P_HOST, RemoteSignerKeys.HOST, ConfigKeys.REST_HOST)) {
      String own = config.settings().get(key);
      boolean staysLocal = key.equals(ConfigKeys.REST_HOST) && LOOPBACKS.contains(own);
      values.put(key.key(), staysLocal || NodeConfig.isWildcard(own) ? own : host);
    }
    return values;
  }

  /** On this machine's host, only the operator knows which ports are free. */
  private void requireOwnPorts(NodeConfig added) {
    Settings own = config.settings();
    String options =
        Stream.of(
                ConfigKeys.P2P_PORT,
                ConfigKeys.REST_PORT,
                ConfigKeys.ADMIN_PORT,
                RemoteSignerKeys.PORT)
            .filter(port -> config.hasRemoteSigner() || !port.equals(RemoteSignerKeys.PORT))
            .filter(port -> own.get(port) != 0 && own.get(port).equals(added.settings().get(port)))
            .map(port -> " --set " + port.key() + "=PORT")
            .collect(joining());
    String host = added.requireOwnMachine().address().host();
    if (!options.isEmpty() && host.equals(config.requireOwnMachine().address().host())) {
      throw OperatorError.usage(
          "Both machines are on "
              + host
              + ", so the new one needs other ports. Add"
              + options
              + ".");
    }
  }

  /** The pin file may name chains that nobody serves any more, or that need another build. */
  private Pins provePinsOfCurrentChains() throws ConfigException {
    Pins pinned = HomeFiles.readPins(config);
    MainnetHandover proofs =
        new MainnetHandover(new ReadOnlyDisk(), config.home(), Ed25519.verifier());
    return HomePins.findPairToStart(config.home())
        .map(pair -> proofs.provePins(pinned, pair))
        .orElse(pinned);
  }

  private NodeConfig loadWith(HomeLayout created, Map<String, String> values)
      throws ConfigException {
    return new NodeConfig(created, ConfigLoader.load(config.home(), values, Map.of()).settings());
  }

  private void writeHome(NodeConfig added, KeyPair nodeKey, Pins pins, Map<String, String> values)
      throws IOException, KeyFileException {
    HomeLayout own = config.home();
    HomeLayout home = added.home();
    SecureRandom random = context.shell().random();
    String publicKeys = PublicKeyFile.format(HomeFiles.readSignerPublicKeys(config));
    Passphrase.Generated generated = Passphrase.generate(random);
    boolean keepsPassphrase = added.passphraseFile().equals(home.passphrase());
    Passphrase passphrase =
        keepsPassphrase ? generated.passphrase() : Passphrase.read(added.passphraseFile());
    for (Path directory : List.of(home.root(), home.keys(), home.configDirectory())) {
      SyncedFiles.createPrivateDirectory(directory);
    }
    new FormatFile(home).writeIfAbsent(new FileDisk());
    if (keepsPassphrase) {
      HomeFiles.createFile(home.passphrase(), generated.line(), true);
    }
    KeyFile.write(added.nodeKeyFile(), nodeKey, passphrase, random);
    HomeFiles.createFile(added.validatorFile(), publicKeys, false);
    HomeFiles.createFile(home.pins(), PinFile.format(pins), false);
    for (Path included : ConfigLoader.listIncludes(own)) {
      if (included.startsWith(own.root()) && FileStatus.exists(included)) {
        AtomicFile.ownerOnly(home.root().resolve(own.root().relativize(included)))
            .replace(Bytes.of(Files.readAllBytes(included)));
      }
    }
    // Write the configuration last, because this file marks the directory as a complete home.
    HomeFiles.createFile(home.config(), EditedConfig.readWith(own, values), false);
  }

  private void write(Map<String, String> values) throws IOException {
    requireNotInEnvironment(values.keySet());
    EditedConfig.write(config.home(), values);
  }

  private void requireNotInEnvironment(Set<String> keys) {
    for (Setting<?> setting : ConfigKeys.ALL) {
      if (keys.contains(setting.key())
          && context.shell().environment().containsKey(setting.environmentVariable())) {
        throw OperatorError.usage(
            setting.environmentVariable()
                + " would override what this command writes. Move its value into config/adn.conf.");
      }
    }
  }

  private static String formatList(List<?> items) {
    return items.stream().map(String::valueOf).distinct().collect(joining(","));
  }
}
