package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * Generates genesis blocks deterministically from their parameters, and verifies that an Alpha and
 * a Delta genesis are valid and belong together.
 */
public final class GenesisGenerator {
  private GenesisGenerator() {}

  /**
   * Generates the Alpha and Delta genesis blocks of a network and generation. If an upgrade creates
   * them, {@code predecessor} is the Alpha genesis hash of the network being upgraded.
   */
  public static GenesisPair generatePair(
      GenesisParameters alpha, GenesisParameters delta, Optional<Hash> predecessor) {
    Genesis first = generateAlpha(alpha, predecessor);
    return new GenesisPair(first, generateDelta(delta, predecessor, first.hash()));
  }

  public static Genesis generateAlpha(GenesisParameters parameters, Optional<Hash> predecessor) {
    return generate(requireKind(parameters, ChainKind.ALPHA), predecessor, Optional.empty());
  }

  /** Generates Delta's genesis, which refers to Alpha's genesis by its hash. */
  public static Genesis generateDelta(
      GenesisParameters parameters, Optional<Hash> predecessor, Hash alphaGenesis) {
    return generate(
        requireKind(parameters, ChainKind.DELTA),
        predecessor,
        Optional.of(new BlockId(0, alphaGenesis)));
  }

  /**
   * Returns a chain's starting point: its genesis header, committee and state at height 0. The
   * genesis must list all its accounts in its parameters.
   *
   * @throws IllegalArgumentException if its accounts are stored separately or inherited
   */
  public static ChainOrigin origin(Genesis genesis) {
    GenesisParameters parameters = genesis.parameters();
    checkArgument(
        !parameters.inherits(),
        "%s cannot start without the accounts that it inherits",
        genesis.header().chain());
    return new ChainOrigin(
        genesis.header(), parameters.chain(), parameters.committee(), initialState(parameters));
  }

  /**
   * Returns the starting point of a chain whose accounts are not listed in its parameters. For a
   * chain that inherits, the caller must have verified that {@code accounts} has the {@linkplain
   * Inheritance#root inherited root}.
   */
  public static ChainOrigin origin(Genesis genesis, StateTree accounts) {
    GenesisParameters parameters = genesis.parameters();
    List<StateTree> trees =
        new ArrayList<>(ChainState.empty(parameters.network(), parameters.kind()).trees());
    trees.set(0, accounts);
    return new ChainOrigin(
        genesis.header(),
        parameters.chain(),
        parameters.committee(),
        ChainState.of(parameters.network(), parameters.kind(), trees));
  }

  /**
   * Returns the root nodes of a chain's state trees at height 0. A large genesis stores its
   * accounts separately, and its parameters hold only their root hash. The root node of the
   * accounts tree is then a placeholder with just that hash. For inherited accounts, whose root the
   * parameters cannot know, the placeholder has the hash {@link GenesisHeader#INHERITED}.
   */
  public static List<StateNode> initialTreeRoots(GenesisParameters parameters) {
    List<StateNode> roots =
        new ArrayList<>(
            ChainState.empty(parameters.network(), parameters.kind()).trees().stream()
                .map(StateTree::root)
                .toList());
    roots.set(
        Mappings.of(parameters.kind()).indexOf(Mappings.ACCOUNT),
        parameters
            .stored()
            .map(AccountsRoot::root)
            .or(
                () ->
                    parameters.inherits() ? Optional.of(GenesisHeader.INHERITED) : Optional.empty())
            .<StateNode>map(root -> new StateNode.Stored(0, root))
            .orElseGet(() -> initialState(parameters).trees().getFirst().root()));
    return roots;
  }

  private static Hash stateRoot(GenesisParameters parameters) {
    if (parameters.inherits()) {
      return GenesisHeader.INHERITED;
    }
    return parameters
        .stored()
        .map(accounts -> ChainState.root(parameters.kind(), accounts.root()))
        .orElseGet(() -> initialState(parameters).root());
  }

  private static ChainState initialState(GenesisParameters parameters) {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    parameters.accounts().forEach(a -> accounts.put(a.owner(), new Account(a.balance(), 0)));
    return ChainState.of(parameters.network(), parameters.kind(), accounts);
  }

  /**
   * Verifies that the Alpha and Delta genesis blocks match their parameters, can start working
   * chains, and belong together. Returns the first problem found.
   */
  public static Optional<Rejection> check(GenesisPair pair) {
    GenesisParameters alpha = pair.alpha().parameters();
    GenesisParameters delta = pair.delta().parameters();
    return checkEqual(ChainKind.ALPHA, "kind", alpha.kind(), ChainKind.ALPHA)
        .or(() -> checkEqual(ChainKind.DELTA, "kind", delta.kind(), ChainKind.DELTA))
        .or(() -> checkEqual(ChainKind.DELTA, "network", delta.network(), alpha.network()))
        .or(() -> checkEqual(ChainKind.DELTA, "generation", delta.generation(), alpha.generation()))
        .or(
            () ->
                checkEqual(
                    ChainKind.DELTA,
                    "delta_min_alpha_blocks",
                    delta.deltaMinAlphaBlocks(),
                    alpha.deltaMinAlphaBlocks()))
        .or(
            () ->
                checkEqual(
                    ChainKind.DELTA,
                    "committee",
                    delta.committee().hash(),
                    alpha.committee().hash()))
        .or(
            () ->
                checkEqual(
                    ChainKind.DELTA, "inherits_accounts", delta.inherits(), alpha.inherits()))
        .or(
            () ->
                checkEqual(
                    ChainKind.DELTA,
                    "rules_version",
                    delta.chain().rulesVersion(),
                    alpha.chain().rulesVersion()))
        .or(() -> checkParameters(alpha))
        .or(() -> checkParameters(delta))
        .or(() -> checkHeaders(pair));
  }

  /**
   * Verifies an Alpha and Delta genesis as {@link #check(GenesisPair)} does. Also checks that it
   * has the network, generation and governors that the operator trusts ({@code pins}).
   */
  public static Optional<Rejection> check(GenesisPair pair, Pins pins) {
    GenesisHeader alpha = pair.alpha().header();
    if (alpha.network() != pins.network() || alpha.generation() != pins.generation()) {
      return Optional.of(
          GenesisRejections.wrongNetwork(
              alpha.network(), alpha.generation(), pins.network(), pins.generation()));
    }
    return check(pair)
        .or(
            () ->
                pair.committee().keys(Role.GOVERNOR).equals(pins.governors())
                    ? Optional.empty()
                    : Optional.of(
                        GenesisRejections.governorsDiffer(
                            pair.committee().keys(Role.GOVERNOR), pins.governors())))
        .or(
            () ->
                pins.genesis()
                    .filter(pinned -> !pinned.equals(pair.id()))
                    .map(pinned -> GenesisRejections.notPinned(pair.id(), pinned)));
  }

  /** Returns the first field in which two headers differ, or empty if they are equal. */
  public static Optional<Rejection> firstDifference(GenesisHeader is, GenesisHeader wanted) {
    ChainKind kind = wanted.kind();
    return checkEqual(kind, "network", is.network(), wanted.network())
        .or(() -> checkEqual(kind, "generation", is.generation(), wanted.generation()))
        .or(() -> checkEqual(kind, "kind", is.kind(), wanted.kind()))
        .or(() -> checkEqual(kind, "predecessor", is.predecessor(), wanted.predecessor()))
        .or(() -> checkEqual(kind, "parameters", is.parameters(), wanted.parameters()))
        .or(() -> checkEqual(kind, "committee", is.committee(), wanted.committee()))
        .or(() -> checkEqual(kind, "state_root", is.stateRoot(), wanted.stateRoot()))
        .or(
            () ->
                checkEqual(
                    kind,
                    "delta_min_alpha_blocks",
                    is.deltaMinAlphaBlocks(),
                    wanted.deltaMinAlphaBlocks()))
        .or(() -> checkEqual(kind, "anchor", is.anchor(), wanted.anchor()));
  }

  private static Optional<Rejection> checkHeaders(GenesisPair pair) {
    GenesisHeader alpha = pair.alpha().header();
    GenesisHeader delta = pair.delta().header();
    if ((alpha.generation() > 0 || alpha.inheritsAccounts()) && alpha.predecessor().isEmpty()) {
      return Optional.of(
          new GenesisDifference(
              ChainKind.ALPHA, "predecessor", "none", "a source chain's genesis hash"));
    }
    // An upgrade could otherwise forge receipts, and freeze accounts by their sequence numbers.
    if (alpha.predecessor().isPresent()
        && Stream.of(pair.alpha(), pair.delta())
            .anyMatch(one -> one.parameters().relaunchSourceBlock().isPresent())) {
      return rejectParameters(ChainKind.ALPHA, "accounts of a relaunch", "none in an upgrade");
    }
    return firstDifference(
            alpha, generateAlpha(pair.alpha().parameters(), alpha.predecessor()).header())
        .or(
            () ->
                firstDifference(
                    delta,
                    generateDelta(pair.delta().parameters(), alpha.predecessor(), alpha.hash())
                        .header()));
  }

  /** Returns the first reason why no working chain can start from these parameters. */
  public static Optional<Rejection> checkParameters(GenesisParameters parameters) {
    ChainKind kind = parameters.kind();
    if (parameters.committee().keys(Role.GOVERNOR).isEmpty()) {
      return rejectParameters(kind, "committee without a governor", "at least one governor");
    }
    if (parameters.deltaMinAlphaBlocks() > ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS) {
      return rejectParameters(
          kind,
          "delta_min_alpha_blocks " + parameters.deltaMinAlphaBlocks(),
          "at most " + ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS);
    }
    ChainParameters chain = parameters.chain();
    long least = chain.freeze() + parameters.committee().size();
    if (kind == ChainKind.ALPHA && chain.notice() < least) {
      return rejectParameters(
          kind, "notice " + chain.notice(), "at least freeze + committee size = " + least);
    }
    return checkKeys(kind, parameters.committee().members())
        .or(() -> checkSupply(kind, parameters.accounts()));
  }

  private static Optional<Rejection> checkKeys(ChainKind kind, List<Member> members) {
    return members.stream()
        .map(Member::key)
        .filter(key -> !Ed25519.isValid(key))
        .findFirst()
        .flatMap(key -> rejectParameters(kind, "member " + key, "a valid Ed25519 public key"));
  }

  private static Optional<Rejection> checkSupply(ChainKind kind, List<GenesisAccount> accounts) {
    long supply = 0;
    for (GenesisAccount account : accounts) {
      if (account.balance() > Long.MAX_VALUE - supply) {
        return rejectParameters(kind, "total balance that overflows", "at most 2^63 - 1 credits");
      }
      supply += account.balance();
    }
    return Optional.empty();
  }

  private static Optional<Rejection> rejectParameters(ChainKind kind, String is, String wanted) {
    return Optional.of(GenesisRejections.impossibleParameters(kind, is, wanted));
  }

  private static Optional<Rejection> checkEqual(
      ChainKind kind, String field, Object is, Object wanted) {
    return Objects.equals(is, wanted)
        ? Optional.empty()
        : Optional.of(
            new GenesisDifference(
                kind, field, Rejection.formatValue(is), Rejection.formatValue(wanted)));
  }

  private static Genesis generate(
      GenesisParameters parameters, Optional<Hash> predecessor, Optional<BlockId> anchor) {
    return new Genesis(
        new GenesisHeader(
            parameters.network(),
            parameters.generation(),
            parameters.kind(),
            predecessor,
            parameters.cid().digest(),
            parameters.committee().hash(),
            stateRoot(parameters),
            parameters.deltaMinAlphaBlocks(),
            anchor),
        parameters);
  }

  private static GenesisParameters requireKind(GenesisParameters parameters, ChainKind kind) {
    if (parameters.kind() != kind) {
      throw new IllegalArgumentException(
          "expected the parameters of " + kind + ", found those of " + parameters.kind());
    }
    return parameters;
  }
}
