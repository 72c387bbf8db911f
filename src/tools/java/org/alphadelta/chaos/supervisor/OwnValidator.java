package org.alphadelta.chaos.supervisor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.app.Main;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.SigningHold;

/** A stopped validator of a user's own test network, which may be made Byzantine. */
public record OwnValidator(NodeConfig config, PublicKey key, GenesisPair genesis) {
  /**
   * Reads and checks a home.
   *
   * @throws OperatorError with exit code 2 if the home is of mainnet, of a clustered validator or
   *     of no committee member, and with 10 if its node is running or must not sign
   */
  public static OwnValidator of(HomeLayout home, Shell shell) throws ConfigException {
    NodeConfig config = HomeFiles.loadConfig(home, Main.context(shell));
    refuseMainnet(home, config.network());
    refuseMainnet(home, HomeFiles.readCurrentNetwork(config));
    if (config.hasSiblings()) {
      throw refusal(
          home,
          "belongs to a clustered validator, whose other machines would not know what it signs."
              + " Use a validator that runs on one machine.");
    }
    SigningHold.of(home).requireNone();
    Optional<PublicKey> key = KeyFile.readPublicKey(home.validatorKey());
    if (config.role() != NodeConfig.NodeRole.VALIDATOR || key.isEmpty()) {
      throw refusal(home, "is not a validator's home. Give the home of a committee member.");
    }
    try (HomeLock lock = HomeFiles.lock(home)) {
      GenesisPair genesis = readGenesis(home, home);
      refuseMainnet(home, genesis.id().network());
      OwnValidator validator = new OwnValidator(config, key.get(), genesis);
      if (!genesis.committee().contains(validator.key())) {
        throw refusal(
            home,
            "has the validator key "
                + validator.address(validator.key())
                + ", which is not in the committee. Give the home of a committee member.");
      }
      HomeFiles.findHomeSigning(config).ifPresent(HomeSigning::requireMaySign);
      return validator;
    }
  }

  private static void refuseMainnet(HomeLayout home, NetworkId network) {
    if (network == NetworkId.MAINNET) {
      throw refusal(
          home, "belongs to mainnet, which adn never attacks. Give a home of a test network.");
    }
  }

  private static OperatorError refusal(HomeLayout home, String predicate) {
    return OperatorError.usage(home.root() + " " + predicate);
  }

  private static GenesisPair readGenesis(HomeLayout home, HomeLayout layout) {
    Disk disk = new FileDisk();
    Optional<GenesisPairId> current = new ChainPointer(disk, layout).read();
    GenesisCache imported =
        new GenesisCache(disk, layout, cached -> GenesisGenerator.check(cached.pair()));
    return current
        .flatMap(pair -> new ChainDirectory(disk, layout, pair).readGenesis())
        .or(
            () ->
                imported.readOrQuarantine() instanceof GenesisCache.Valid valid
                    ? Optional.of(valid.genesis().pair())
                    : Optional.empty())
        .orElseThrow(
            () ->
                refusal(
                    home,
                    "has no genesis, so it is not known to be a committee member's home. Run 'adn"
                        + " start' until the node has joined its network."));
  }

  public HomeLayout layout() {
    return config.home();
  }

  public Address address(PublicKey validator) {
    return new Address(genesis.id().network(), validator);
  }

  /**
   * Names the committee. This validator is the scenario's Byzantine node. Another member keeps the
   * name that it has in the genesis. The rest get the scenario's remaining names in the order of
   * the committee, and then the start of their key.
   */
  public Roster roster(Scenario scenario) {
    String self = scenario.byzantine().getFirst();
    Deque<String> free = new ArrayDeque<>(scenario.network().members());
    free.remove(self);

    Map<PublicKey, String> names = new HashMap<>(Map.of(key, self));
    for (PublicKey member : genesis.committee().keys()) {
      genesis
          .committee()
          .name(member)
          .map(DisplayName::text)
          .filter(name -> !member.equals(key) && !name.equals(self))
          .ifPresent(name -> names.put(member, name));
    }
    free.removeAll(names.values());
    List<Roster.Node> nodes = new ArrayList<>();
    for (Member member : genesis.committee().members()) {
      String name =
          names.computeIfAbsent(member.key(), other -> free.isEmpty() ? other.brief() : free.pop());
      Roster.Part part =
          member.role() == Role.GOVERNOR ? Roster.Part.GOVERNOR : Roster.Part.VALIDATOR;
      nodes.add(new Roster.Node(name, part, member.key(), member.key().equals(key)));
    }
    nodes.sort(Comparator.comparing(Roster.Node::name));
    return new Roster(nodes);
  }
}
