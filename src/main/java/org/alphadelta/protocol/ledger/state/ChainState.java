package org.alphadelta.protocol.ledger.state;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * The immutable state of a chain, with one {@link StateTree} per mapping (a key-value table, such
 * as the accounts). {@code Execution} derives new states from it. Governance data is also held in
 * memory. Accounts are read from the store on demand, so they need not fit in memory. Recent
 * accounts come from an {@link AccountCache}.
 */
public final class ChainState {
  private final NetworkId network;
  private final ChainKind kind;
  private final List<StateTree> trees;
  private final Supplier<GovernanceState> governance;
  private final AccountCache recent;
  private final Hash root;

  private ChainState(
      NetworkId network,
      ChainKind kind,
      List<StateTree> trees,
      Supplier<GovernanceState> governance,
      AccountCache recent) {
    this.network = network;
    this.kind = kind;
    this.trees = List.copyOf(trees);
    this.governance = governance;
    this.recent = recent;
    this.root = Mappings.stateRoot(Mappings.program(kind), roots());
  }

  /**
   * Returns the root hash of the Merkle tree of each key-value table in this state, in the order of
   * {@link Mappings#of}.
   */
  public List<Hash> roots() {
    return trees.stream().map(tree -> tree.root().hash()).toList();
  }

  public static ChainState empty(NetworkId network, ChainKind kind) {
    List<StateTree> trees = Mappings.of(kind).stream().map(name -> StateTree.EMPTY).toList();
    return new ChainState(network, kind, trees, () -> GovernanceState.EMPTY, AccountCache.NONE);
  }

  /**
   * Returns the state root of a state that has only accounts, given the root of the accounts tree.
   */
  public static Hash root(ChainKind kind, Hash accounts) {
    return Mappings.stateRoot(
        Mappings.program(kind),
        Mappings.of(kind).stream()
            .map(name -> name.equals(Mappings.ACCOUNT) ? accounts : StateTree.EMPTY.root().hash())
            .toList());
  }

  /** Creates a state with these accounts and no governance data. */
  public static ChainState of(
      NetworkId network, ChainKind kind, SortedMap<PublicKey, Account> accounts) {
    return empty(network, kind).with(accounts, GovernanceState.EMPTY);
  }

  /**
   * Creates a state from stored trees, in the order of {@link Mappings#of}. It loads the governance
   * entries but no accounts.
   *
   * @throws IllegalArgumentException if an entry cannot be decoded
   */
  public static ChainState of(NetworkId network, ChainKind kind, List<StateTree> trees) {
    GovernanceState governance = readGovernance(network, kind, trees);
    return new ChainState(
        network, kind, trees, () -> governance, AccountCache.NONE.orNewIfDisabled());
  }

  /**
   * Creates a state from stored trees for a query. It loads the governance entries only when {@link
   * #governance} is first called, so that reading an account costs the same however many proposals
   * the chain has had.
   */
  public static ChainState lazy(NetworkId network, ChainKind kind, List<StateTree> trees) {
    return new ChainState(
        network,
        kind,
        trees,
        Suppliers.memoize(() -> readGovernance(network, kind, trees)),
        AccountCache.NONE);
  }

  private static GovernanceState readGovernance(
      NetworkId network, ChainKind kind, List<StateTree> trees) {
    GovernanceReader reader = new GovernanceReader(network);
    List<String> names = Mappings.of(kind);
    for (int i = 0; i < names.size(); i++) {
      String mapping = names.get(i);
      if (!mapping.equals(Mappings.ACCOUNT)) {
        trees.get(i).forEach((key, value) -> reader.addEntry(mapping, key.utf8(), value));
      }
    }
    return reader.state();
  }

  /**
   * Returns an equal state that reads its entries from the block store on demand. {@code stored}
   * are this state's trees, as the store returned them after writing them.
   */
  public ChainState withStoredTrees(List<StateTree> stored) {
    ChainState same = new ChainState(network, kind, stored, governance, recent.orNewIfDisabled());
    if (!same.equals(this)) {
      throw new UnsafeState(lenientFormat("found %s in the store, expected %s", same, this));
    }
    return same;
  }

  /**
   * Returns the Merkle tree of each key-value table in this state, in the order of {@link
   * Mappings#of}.
   */
  public List<StateTree> trees() {
    return trees;
  }

  public Hash accountsRoot() {
    return trees.getFirst().root().hash();
  }

  public NetworkId network() {
    return network;
  }

  public ChainKind kind() {
    return kind;
  }

  /** Returns the account of a key, or {@link Account#EMPTY} if it has none. */
  public Account account(PublicKey owner) {
    return findAccount(owner).orElse(Account.EMPTY);
  }

  public Optional<Account> findAccount(PublicKey owner) {
    return recent.get(owner, this::readAccount);
  }

  private Optional<Account> readAccount(PublicKey owner) {
    return trees
        .getFirst()
        .value(owner.bytes())
        .map(value -> Account.CODEC.decode(value).orThrow());
  }

  /** Returns the receipt of a sender's idempotent transfer with this nonce of 16 bytes, if any. */
  public Optional<Receipt> receipt(PublicKey sender, Bytes nonce) {
    return trees
        .getFirst()
        .value(Receipt.treeKey(sender, nonce))
        .map(value -> Receipt.CODEC.decode(value).orThrow());
  }

  /** Visits all accounts in the order of their keys' hashes, without holding them in memory. */
  public void forEachAccount(BiConsumer<PublicKey, Account> action) {
    trees
        .getFirst()
        .forEach(
            (key, value) -> {
              if (!Receipt.isTreeKey(key)) {
                action.accept(new PublicKey(key), Account.CODEC.decode(value).orThrow());
              }
            });
  }

  public GovernanceState governance() {
    return governance.get();
  }

  /**
   * Returns the state root, which block headers commit to and a {@link StateProof} is verified
   * against.
   */
  public Hash root() {
    return root;
  }

  private Optional<StateTree> tree(StateKey at) {
    int index = Mappings.of(kind).indexOf(at.mapping());
    return index < 0 || !at.program().equals(Mappings.program(kind))
        ? Optional.empty()
        : Optional.of(trees.get(index));
  }

  /**
   * Creates a Merkle proof of the value at a key, or of its absence. Returns empty if the key names
   * a table (mapping) that this chain does not have, or an account by anything but an address.
   */
  public Optional<StateProof> prove(StateKey at) {
    return tree(at).flatMap(tree -> Mappings.treeKey(at).map(key -> prove(at, tree, key)));
  }

  private StateProof prove(StateKey at, StateTree tree, Bytes key) {
    StateTree.Way way = tree.proofPath(Sha256.plain(key));
    StateProof.End end =
        way.end() instanceof StateNode.Leaf leaf
            ? leaf.key().equals(key)
                ? new StateProof.Entry(leaf.value())
                : new StateProof.Other(leaf.path(), Sha256.plain(leaf.value()))
            : new StateProof.Nothing();
    return new StateProof(at, end, way.siblings(), roots());
  }

  /**
   * Returns the state with the changed accounts and the new governance state. {@code next} must
   * follow from this state by the chain's rules: the entries of proposals that are already closed
   * are not compared.
   */
  public ChainState with(SortedMap<PublicKey, Account> changed, GovernanceState next) {
    return with(changed, Collections.emptySortedMap(), next);
  }

  /** Also adds receipts, each under its {@link Receipt#treeKey}. */
  public ChainState with(
      Map<PublicKey, Account> changed, SortedMap<Bytes, Receipt> receipts, GovernanceState next) {
    Map<Bytes, Bytes> accounts = LinkedHashMap.newLinkedHashMap(changed.size());
    receipts.forEach((key, receipt) -> accounts.put(key, receipt.canonical()));
    changed.forEach((owner, account) -> accounts.put(owner.bytes(), account.canonical()));
    Map<String, Map<Bytes, Bytes>> changes = new TreeMap<>(Map.of(Mappings.ACCOUNT, accounts));
    for (Proposal proposal : next.changedSince(governance())) {
      putGovernance(proposal, next, changes);
    }
    for (ChangeProposal change : next.changes().changedSince(governance().changes())) {
      put(changes, Mappings.changeKey(change.id()), change);
    }
    List<StateTree> after = new ArrayList<>();
    List<String> names = Mappings.of(kind);
    for (int i = 0; i < names.size(); i++) {
      after.add(
          trees.get(i).with(changes.getOrDefault(names.get(i), Collections.emptySortedMap())));
    }
    return after.equals(trees)
        ? this
        : new ChainState(network, kind, after, () -> next, recent.with(changed));
  }

  private static void put(Map<String, Map<Bytes, Bytes>> changes, StateKey at, Canonical value) {
    changes
        .computeIfAbsent(at.mapping(), mapping -> new TreeMap<>())
        .put(Bytes.utf8(at.key()), value.canonical());
  }

  /** Adds the changed entries of one proposal: itself, its votes, readiness reports and closure. */
  private void putGovernance(
      Proposal proposal, GovernanceState next, Map<String, Map<Bytes, Bytes>> changes) {
    if (kind != ChainKind.ALPHA) {
      throw new UnsafeState(
          lenientFormat("only Alpha has governance state, but it changed on %s", kind));
    }
    GovernanceState before = governance();
    Hash id = proposal.id();
    if (!proposal.equals(before.proposals().get(id))) {
      put(changes, Mappings.proposalKey(kind, id), proposal);
    }
    putChanged(
        before.votes(), next.votesOn(id), key -> Mappings.ballotKey(network, kind, key), changes);
    putChanged(
        before.readiness(),
        next.readinessOn(id),
        key -> Mappings.readinessKey(network, kind, key),
        changes);
    next.closure(id).ifPresent(closure -> put(changes, Mappings.closureKey(kind, id), closure));
  }

  private static <K, V extends Canonical> void putChanged(
      SortedMap<K, V> before,
      SortedMap<K, V> after,
      Function<K, StateKey> at,
      Map<String, Map<Bytes, Bytes>> changes) {
    after.forEach(
        (key, value) -> {
          if (!value.equals(before.get(key))) {
            put(changes, at.apply(key), value);
          }
        });
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChainState state
        && network == state.network
        && kind == state.kind
        && root.equals(state.root);
  }

  @Override
  public int hashCode() {
    return root.hashCode();
  }

  @Override
  public String toString() {
    return kind + " state with root " + root.brief();
  }
}
