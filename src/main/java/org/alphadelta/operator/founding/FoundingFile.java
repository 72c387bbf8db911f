package org.alphadelta.operator.founding;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.StopReport;

/**
 * What the founders of a network agree on before they know each other's keys. All defaults are
 * filled in.
 *
 * @param founders sorted by name
 * @param others the accounts of everybody else, sorted by owner
 * @param relaunch if present, {@code chain} and {@code deltaMinAlphaBlocks} mean nothing until
 *     {@link #withDefaultsFrom}
 */
public record FoundingFile(
    Path path,
    NetworkId network,
    List<Founder> founders,
    List<GenesisAccount> others,
    ChainParameters chain,
    long deltaMinAlphaBlocks,
    Optional<RelaunchTerms> relaunch) {
  private static final String CREDITS_OF = "credits.";

  /** A first validator, with its balance on each chain. */
  public record Founder(DisplayName name, Role role, long credits) {
    Member toMember(PublicKey key) {
      return new Member(key, role).withName(Optional.of(name));
    }
  }

  /**
   * The last certified blocks of a network that has lost its quorum (docs/design.md#relaunch).
   *
   * @param stayers whether the blocks are those of the validators that stayed after an upgrade.
   *     Otherwise both chains end at their splits.
   * @param given the parameters that replace those of that network
   * @param values all keys and values of the file, because the blocks determine its defaults
   */
  public record RelaunchTerms(
      BlockId alpha, BlockId delta, boolean stayers, ParameterChoices given, Bytes values) {
    private static final Pattern BLOCK = Pattern.compile("([0-9]{1,18}) +([0-9a-f]{64})");

    /** Returns the line of a founding file that names a chain's last block. */
    public static String formatLine(ChainKind kind, BlockId block) {
      return "restart." + kind.label() + " = " + block.height() + " " + block.hash().hex();
    }

    private static Optional<RelaunchTerms> of(FoundingLines lines, ParameterChoices given) {
      Optional<BlockId> alpha = parseBlockId(lines, ChainKind.ALPHA);
      Optional<BlockId> delta = parseBlockId(lines, ChainKind.DELTA);
      checkArgument(
          alpha.isPresent() == delta.isPresent(), "give both restart.alpha and restart.delta.");
      checkArgument(
          alpha.isEmpty() || lines.keys().stream().noneMatch(key -> key.startsWith("credits")),
          "a relaunch keeps every balance as it is. Remove the lines with credits.");
      Optional<Boolean> stayers =
          lines.parseValue(
              "restart.stayers",
              text -> Optional.ofNullable(Map.of("true", true, "false", false).get(text)),
              "true or false");
      checkArgument(
          alpha.isPresent() || stayers.isEmpty(),
          "restart.stayers needs restart.alpha and restart.delta.");
      return alpha.map(
          first ->
              new RelaunchTerms(
                  first, delta.orElseThrow(), stayers.orElse(false), given, lines.canonical()));
    }

    private static Optional<BlockId> parseBlockId(FoundingLines lines, ChainKind kind) {
      return lines.parseValue(
          "restart." + kind.label(),
          text ->
              Optional.of(BLOCK.matcher(text))
                  .filter(Matcher::matches)
                  .map(
                      found ->
                          new BlockId(Digits.toLong(found.group(1)), Hash.ofHex(found.group(2)))),
          "a height and a block hash, as 'adn signer stop' prints them");
    }

    /** Returns the last block of one old chain. */
    public BlockId lastBlock(ChainKind kind) {
      return kind == ChainKind.ALPHA ? alpha : delta;
    }
  }

  /** Reads a founding file. Fails with exit code 2 unless a genesis can be built from it. */
  public static FoundingFile read(Path path) throws IOException {
    FoundingLines lines = new FoundingLines(path);
    NetworkId network =
        lines
            .parseValue("network", NetworkId::ofLabel, "one of " + NetworkId.labels())
            .orElseThrow(
                () -> OperatorError.usage(path + " needs a line such as 'network = testnet'."));
    try {
      List<Founder> founders =
          Stream.concat(
                  parseFounders(lines, "governors", Role.GOVERNOR),
                  parseFounders(lines, "public", Role.PUBLIC))
              .sorted(Comparator.comparing(founder -> founder.name().text()))
              .toList();
      List<GenesisAccount> others = parseAccounts(lines, network);
      ParameterChoices given = ParameterChoices.of(lines);
      Optional<RelaunchTerms> relaunch = RelaunchTerms.of(lines, given);
      lines.requireNoUnknownKeys();
      if (founders.isEmpty()) {
        throw OperatorError.usage(
            path + " needs a line such as 'governors = alice, bob, carol, dave'.");
      }
      ParameterChoices known = relaunch.isPresent() ? ParameterChoices.NONE : given;
      ChainParameters chain = known.applyTo(Optional.empty());
      FoundingFile file =
          new FoundingFile(
              path,
              network,
              founders,
              others,
              chain,
              known.resolveDeltaMinAlphaBlocks(Optional.empty(), chain),
              relaunch);
      // A trial with throwaway keys finds every mistake before anybody signs.
      SecureRandom random = new SecureRandom();
      var unused = file.buildGenesis(name -> KeyPair.generate(random).publicKey(), Map.of());
      return file;
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(path + ": " + e.getMessage());
    }
  }

  /** Returns the file of a relaunch with the old network's parameters as its defaults. */
  public FoundingFile withDefaultsFrom(GenesisParameters old) {
    ParameterChoices given = relaunch.orElseThrow().given();
    try {
      ChainParameters values = given.applyTo(Optional.of(old.chain()));
      return new FoundingFile(
          path,
          network,
          founders,
          others,
          values,
          given.resolveDeltaMinAlphaBlocks(Optional.of(old), values),
          relaunch);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(path + ": " + e.getMessage());
    }
  }

  private static Stream<Founder> parseFounders(FoundingLines lines, String key, Role role) {
    long each = lines.parseCredits("credits").orElse(0L);
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(lines.parseValue(key, Optional::of, "names").orElse(""))
        .map(
            name ->
                new Founder(
                    new DisplayName(name),
                    role,
                    lines.parseCredits(CREDITS_OF + name).orElse(each)));
  }

  private static List<GenesisAccount> parseAccounts(FoundingLines lines, NetworkId network) {
    List<GenesisAccount> accounts = new ArrayList<>();
    for (String key : lines.keys()) {
      if (key.startsWith(CREDITS_OF)) {
        String owner = key.substring(CREDITS_OF.length());
        if (DisplayName.parse(owner).isEmpty()) {
          accounts.add(
              new GenesisAccount(
                  Address.parse(network, owner).key(), lines.parseCredits(key).orElseThrow()));
        }
      }
    }
    return accounts.stream().sorted(Comparator.comparing(GenesisAccount::owner)).toList();
  }

  /**
   * Returns what a founder's application is signed for, in place of the chain that does not exist
   * yet. Its hash covers every value, and its tag keeps it from being the hash of any genesis.
   */
  public ChainId placeholderChainIdForSigning() {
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

  /**
   * Like {@link #placeholderChainIdForSigning()}, for a relaunch. The founder also signs for their
   * own stop report.
   */
  public ChainId placeholderChainIdForSigning(StopReport own) {
    CanonicalWriter terms =
        new CanonicalWriter().bytes(1, relaunch.orElseThrow().values()).bytes(2, own.canonical());
    return new ChainId(network, 0, ChainKind.ALPHA, Sha256.tagged("adn/restart", terms.toBytes()));
  }

  public List<DisplayName> founderNames() {
    return founders.stream().map(Founder::name).toList();
  }

  /**
   * Builds the genesis with these keys. Fails with exit code 2 if it could not start a chain.
   *
   * @param stored the accounts of a relaunch
   */
  public GenesisPair buildGenesis(
      Function<DisplayName, PublicKey> keys, Map<ChainKind, AccountsRoot> stored) {
    List<Member> members = new ArrayList<>();
    List<GenesisAccount> accounts = new ArrayList<>(others);
    for (Founder founder : founders) {
      PublicKey key = keys.apply(founder.name());
      members.add(founder.toMember(key));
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
        kind -> {
          GenesisParameters listed =
              GenesisParameters.of(
                  network, 0, kind, chain, deltaMinAlphaBlocks, committee, accounts);
          return Optional.ofNullable(stored.get(kind)).map(listed::with).orElse(listed);
        };
    GenesisPair pair =
        GenesisGenerator.generatePair(
            parameters.apply(ChainKind.ALPHA), parameters.apply(ChainKind.DELTA), Optional.empty());
    Optional<Rejection> invalid = GenesisGenerator.check(pair);
    if (invalid.isPresent()) {
      throw OperatorError.usage(path + ": " + invalid.get().sentence());
    }
    Optional<Rejection> unknown = pair.checkRulesVersionSupported();
    if (unknown.isPresent()) {
      throw new OperatorError(ExitCode.WRONG_BUILD, path + ": " + unknown.get().message());
    }
    return pair;
  }
}
