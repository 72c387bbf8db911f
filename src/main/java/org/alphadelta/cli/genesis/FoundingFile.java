package org.alphadelta.cli.genesis;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;

/**
 * What the founders of a network agree on before they know each other's keys (ADR 144). All
 * defaults are filled in.
 *
 * @param founders sorted by name
 * @param others the accounts of everybody else, sorted by owner
 */
public record FoundingFile(
    Path path,
    NetworkId network,
    List<Founder> founders,
    List<GenesisAccount> others,
    ChainParameters chain,
    long deltaMinAlphaBlocks) {
  private static final String CREDITS_OF = "credits.";

  /** A first validator, with its balance on each chain. */
  public record Founder(DisplayName name, Role role, long credits) {
    Member member(PublicKey key) {
      return new Member(key, role).named(Optional.of(name));
    }
  }

  /** Reads a founding file. Fails with exit code 2 unless a genesis can be built from it. */
  public static FoundingFile read(Path path) throws IOException {
    FoundingLines lines = new FoundingLines(path);
    NetworkId network =
        lines
            .value("network", NetworkId::ofLabel, "one of " + NetworkId.labels())
            .orElseThrow(
                () -> OperatorError.usage(path + " needs a line such as 'network = testnet'."));
    try {
      List<Founder> founders =
          Stream.concat(
                  listed(lines, "governors", Role.GOVERNOR), listed(lines, "public", Role.PUBLIC))
              .sorted(Comparator.comparing(founder -> founder.name().text()))
              .toList();
      List<GenesisAccount> others = accounts(lines, network);
      ChainParameterOptions given = ChainParameterOptions.of(lines);
      lines.requireAllRead();
      if (founders.isEmpty()) {
        throw OperatorError.usage(
            path + " needs a line such as 'governors = alice, bob, carol, dave'.");
      }
      FoundingFile file =
          new FoundingFile(
              path,
              network,
              founders,
              others,
              given.parameters(Optional.empty()),
              given.deltaMinAlphaBlocks(Optional.empty()));
      // A trial with throwaway keys finds every mistake before anybody signs.
      SecureRandom random = new SecureRandom();
      var unused = file.genesis(name -> KeyPair.generate(random).publicKey());
      return file;
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(path + ": " + e.getMessage());
    }
  }

  private static Stream<Founder> listed(FoundingLines lines, String key, Role role) {
    long each = lines.credits("credits").orElse(0L);
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(lines.value(key, Optional::of, "names").orElse(""))
        .map(
            name ->
                new Founder(
                    new DisplayName(name), role, lines.credits(CREDITS_OF + name).orElse(each)));
  }

  private static List<GenesisAccount> accounts(FoundingLines lines, NetworkId network) {
    List<GenesisAccount> accounts = new ArrayList<>();
    for (String key : lines.keys()) {
      if (key.startsWith(CREDITS_OF)) {
        String owner = key.substring(CREDITS_OF.length());
        if (DisplayName.parse(owner).isEmpty()) {
          accounts.add(
              new GenesisAccount(
                  Address.parse(network, owner).key(), lines.credits(key).orElseThrow()));
        }
      }
    }
    return accounts.stream().sorted(Comparator.comparing(GenesisAccount::owner)).toList();
  }

  /**
   * Returns what a founder's application is signed for, in place of the chain that does not exist
   * yet. Its hash covers every value, and its tag keeps it from being the hash of any genesis.
   */
  public ChainId id() {
    CanonicalWriter terms = new CanonicalWriter().message(1, chain).uint(2, deltaMinAlphaBlocks);
    for (Founder one : founders) {
      terms.element(
          3,
          new CanonicalWriter()
              .text(1, one.name().text())
              .text(2, one.role().label())
              .uint(3, one.credits())
              .toBytes());
    }
    others.forEach(account -> terms.element(4, account.canonical()));
    return new ChainId(network, 0, ChainKind.ALPHA, Sha256.tagged("adn/founding", terms.toBytes()));
  }

  public List<DisplayName> names() {
    return founders.stream().map(Founder::name).toList();
  }

  /** Builds the genesis with these keys. Fails with exit code 2 if it could not start a chain. */
  GenesisPair genesis(Function<DisplayName, PublicKey> keys) {
    List<Member> members = new ArrayList<>();
    List<GenesisAccount> accounts = new ArrayList<>(others);
    for (Founder founder : founders) {
      PublicKey key = keys.apply(founder.name());
      members.add(founder.member(key));
      if (founder.credits() > 0) {
        if (others.stream().anyMatch(other -> other.owner().equals(key))) {
          throw OperatorError.usage(
              path
                  + " gives credits to "
                  + founder.name()
                  + " by name and by address. Remove the line with the address.");
        }
        accounts.add(new GenesisAccount(key, founder.credits()));
      }
    }
    Committee committee = Committee.of(members);
    Function<ChainKind, GenesisParameters> parameters =
        kind ->
            GenesisParameters.of(network, 0, kind, chain, deltaMinAlphaBlocks, committee, accounts);
    GenesisPair pair =
        GenesisGenerator.pair(
            parameters.apply(ChainKind.ALPHA), parameters.apply(ChainKind.DELTA), Optional.empty());
    Optional<Rejection> invalid = GenesisGenerator.check(pair);
    if (invalid.isPresent()) {
      throw OperatorError.usage(path + ": " + invalid.get().sentence());
    }
    return pair;
  }
}
