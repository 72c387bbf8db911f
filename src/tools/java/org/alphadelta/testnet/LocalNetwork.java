package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.DerivationPath;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.RecoveryPhrase;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.harness.standin.BalanceCopy;
import org.alphadelta.harness.standin.Headroom;
import org.alphadelta.harness.standin.HomeState;
import org.alphadelta.harness.standin.StandIns;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * What {@code adn testnet up} has created. Its file is written last, so a directory without it
 * holds an unfinished network.
 *
 * @param from the home that was copied
 * @param notes sentences about the copy
 */
record LocalNetwork(
    int validators,
    Optional<String> from,
    List<String> notes,
    List<Holder> accounts,
    Optional<LocalCluster> cluster) {
  /** The first accounts of the well-known phrase, in order. */
  private static final List<String> HOLDERS = List.of("alice", "bob", "carol", "dave");

  /** The default fees. A transfer makes a block at once, and an idle vote takes two minutes. */
  private static final ChainParameters CHAIN =
      new ChainParameters(1_000, 120, 10, 5, 1_000_000, 0, 1, 0, 1, 100);

  static final String FILE = "network.json";

  /** A funded account. */
  record Holder(String name, PublicKey key) {
    Path keyFile(MissionDirectory directory) {
      return directory.root().resolve(name + ".key");
    }
  }

  /** Returns a warning for each node whose home is gone. */
  List<String> describeLostHomes(MissionDirectory directory) {
    return IntStream.rangeClosed(1, validators)
        .mapToObj(number -> "v" + number)
        .flatMap(
            name ->
                cluster.equals(Optional.of(new LocalCluster(name)))
                    ? LocalCluster.MACHINES.stream()
                    : Stream.of(name))
        .filter(name -> !new HomeLayout(directory.home(name)).exists())
        .map(
            name ->
                "warning: %s is left out, because its home %s is gone. Replace it, or start anew with --reset."
                    .formatted(name, directory.home(name)))
        .toList();
  }

  static Optional<LocalNetwork> read(MissionDirectory directory) throws IOException {
    Path file = directory.root().resolve(FILE);
    try {
      return Files.exists(file)
          ? Optional.of(Json.read(Files.readString(file), LocalNetwork.class))
          : Optional.empty();
    } catch (Json.MalformedException damaged) {
      throw OperatorError.usage(file + " is damaged. Start anew with 'adn testnet up --reset'.");
    }
  }

  /**
   * Creates the homes, keys and genesis. The first validator gets the public port {@code port}. The
   * last one becomes a cluster if {@code hasCluster}, and its etcd is left running.
   */
  static LocalNetwork create(
      MissionDirectory directory,
      int validators,
      OptionalInt port,
      Optional<Path> from,
      boolean hasCluster)
      throws IOException {
    // Everybody knows the keys of the funded accounts, so a copy of mainnet must not look like it.
    NetworkId network =
        from.map(home -> HomeState.readCurrentGenesis(home).id().network())
            .filter(real -> real != NetworkId.MAINNET && !OtherBuilds.isNeededFor(real))
            .orElse(NetworkId.DEVNET);
    List<Integer> ports = new ArrayList<>(LiveNetwork.reservePorts(validators));
    port.ifPresent(chosen -> ports.set(validators, chosen));
    List<LiveMember> nodes =
        LiveNetwork.createHomes(
            directory.root(),
            network,
            ports,
            SlowLinks.none(),
            List.of("--set", "adn.ledger.account-index=true"));
    StandIns standIns = StandIns.of(nodes);
    List<Holder> holders = writeFundedAccountKeys(directory);
    List<GenesisAccount> funded = standIns.fundedAccounts(Json.mapList(holders, Holder::key));
    List<String> notes = List.of();
    if (from.isPresent()) {
      notes = writeGenesisFromHome(from.get(), directory, network, standIns, funded);
    } else {
      StandIns.writeGenesis(
          directory.genesis(),
          Optional.empty(),
          kind -> standIns.firstGenesisParameters(network, kind, CHAIN, funded));
    }
    LiveNetwork.installGenesis(directory.genesis(), nodes, HomeSetup.QUIET);
    Optional<LocalCluster> cluster =
        hasCluster ? Optional.of(LocalCluster.form(directory, nodes.getLast())) : Optional.empty();
    LocalNetwork created =
        new LocalNetwork(validators, from.map(Path::toString), notes, holders, cluster);
    new AtomicFile(new FileDisk(), directory.root().toAbsolutePath().resolve(FILE))
        .replace(Json.write(created));
    return created;
  }

  private static List<Holder> writeFundedAccountKeys(MissionDirectory directory)
      throws IOException {
    RecoveryPhrase phrase = RecoveryPhrase.parse(RecoveryPhrase.WELL_KNOWN);
    List<Holder> holders = new ArrayList<>();
    for (String name : HOLDERS) {
      KeyPair key = phrase.deriveKey(Optional.empty(), DerivationPath.ofAccount(holders.size()));
      holders.add(new Holder(name, key.publicKey()));
      KeyFile.writePlain(holders.getLast().keyFile(directory), key);
    }
    return holders;
  }

  /** Writes a genesis with the balances and parameters of a home, and returns the notes. */
  private static List<String> writeGenesisFromHome(
      Path home,
      MissionDirectory directory,
      NetworkId network,
      StandIns standIns,
      List<GenesisAccount> funded)
      throws IOException {
    // Ctrl-C needs no help here, because the next start replaces an unfinished network.
    Headroom room = new Headroom(directory.root().toAbsolutePath(), () -> false);
    List<String> notes = new ArrayList<>();
    try (HomeState state = HomeState.openCopyOf(home, room)) {
      room.requireRoomForNodes(standIns.committee().size(), state.estimatedAccounts());
      StandIns.writeGenesis(
          directory.genesis(),
          Optional.empty(),
          kind -> {
            BalanceCopy copy = state.copyBalances(kind, funded, directory.genesis());
            Optional<Address> payer = copy.payer().map(key -> new Address(network, key));
            notes.add(
                "%s of %s at height %s%s"
                    .formatted(
                        Quantities.formatCount(copy.accounts(), "account"),
                        state.pair().id().chain(kind),
                        state.height(kind),
                        payer
                            .map(one -> "; " + one + " has paid for the new accounts")
                            .orElse("")));
            return standIns
                .firstGenesisParameters(network, kind, state.parameters(kind), List.of())
                .with(copy.stored());
          });
    }
    return notes;
  }
}
