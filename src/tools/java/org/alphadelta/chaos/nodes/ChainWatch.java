package org.alphadelta.chaos.nodes;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.ObservedStage;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** What the blocks of the honest nodes tell the operators of a scenario. Thread-safe. */
public final class ChainWatch {

  private record Signer(ChainName chain, String node) {}

  private final RunContext run;
  private final Map<ChainName, CertifiedBlock> heads = new EnumMap<>(ChainName.class);
  private final Map<ChainName, CertifiedBlock> firsts = new EnumMap<>(ChainName.class);
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private final Map<ChainName, Long> changed = new EnumMap<>(ChainName.class);
  private final Map<Signer, Long> signed = new HashMap<>();
  private final Map<PairName, Header> activations = new EnumMap<>(PairName.class);
  private final Set<PairName> closed = EnumSet.noneOf(PairName.class);
  private final List<Transaction> ofValidators = new ArrayList<>();

  private final ListMultimap<PairName, Hash> changes = ArrayListMultimap.create();
  private final ObservedStage observed;

  ChainWatch(RunContext run) {
    this.run = run;
    this.observed = new ObservedStage(run.scenario());
    run.subscribe(this::onEvent);
  }

  private synchronized void onEvent(Event event) {
    observed.onEvent(event);
    Roster roster = run.homes().roster();
    if (event instanceof Event.OperationStarted) {
      clearValidatorTransactions();
    } else if (event
            instanceof Event.BlockStored(String node, ChainName chain, CommittedBlock stored)
        && roster.isHonest(node)) {
      Header header = stored.block().header();
      Stream.concat(
              Stream.of(header.proposer()),
              stored.certificate().stream()
                  .flatMap(own -> own.signatures().stream())
                  .map(VoteSignature::validator))
          .forEach(
              key ->
                  signed.merge(new Signer(chain, roster.nameOf(key)), header.height(), Math::max));
      if (header.height() > height(chain)) {
        heights.put(chain, header.height());
        stored
            .toCertified()
            .ifPresent(
                certified -> {
                  heads.put(chain, certified);
                  firsts.putIfAbsent(chain, certified);
                });
        onNewBlock(chain, stored.block(), roster);
        observed.onBlock(chain, stored.block());
        recordNextProposedGenesis();
      }
    }
  }

  private void onNewBlock(ChainName chain, Block block, Roster roster) {
    Header header = block.header();

    if (header.upgrade().isPresent() && chain.kind() == ChainKind.ALPHA) {
      activations.putIfAbsent(chain.pair(), header);
    }
    if (header.upgrade().isPresent() && chain.kind() == ChainKind.DELTA) {
      closed.add(chain.pair());
    }
    if (!header.committee().equals(header.nextCommittee())) {
      changed.put(chain, header.anchor().map(BlockId::height).orElse(header.height()));
    }
    for (SignedTransaction included : block.transactions()) {
      Transaction sent = included.transaction();
      roster.find(sent.sender()).ifPresent(any -> ofValidators.add(sent));
      if (sent.payload() instanceof Payload.ProposeChange(ValidatorChange change)) {
        changes.put(chain.pair(), change.id(sent.chain(), sent.sender(), sent.sequence()));
      }
      if (sent.payload() instanceof Payload.ProposeChange(ValidatorChange.Rotate rotate)
          && roster.find(rotate.application().key()).isEmpty()) {
        run.record(new Event.KeyAdded(roster.nameOf(sent.sender()), rotate.application().key()));
      }
    }
  }

  /** The history must know the genesis of the operators' proposal that is decided next. */
  private void recordNextProposedGenesis() {
    stage()
        .pair()
        .next()
        .ifPresent(
            next ->
                stage().open().stream()
                    .flatMap(
                        one ->
                            run.homes().findDraftGenesis(one.terms().alphaExpectedHash()).stream())
                    .findFirst()
                    .filter(genesis -> !genesis.equals(run.homes().pairs().get(next)))
                    .ifPresent(genesis -> run.record(new Event.GenesisCreated(next, genesis))));
  }

  synchronized Stage stage() {
    return observed.stage();
  }

  /** Returns the committee of the newest chains. */
  synchronized Committee committee() {
    return observed.committee();
  }

  /** Returns the ids of all changes that were proposed on a pair. */
  public synchronized List<Hash> proposedChangeIds(PairName pair) {
    return List.copyOf(changes.get(pair));
  }

  /** Returns the proposal that has upgraded a pair. */
  public synchronized Optional<Hash> findApprovedProposal(PairName pair) {
    return Optional.ofNullable(activations.get(pair)).flatMap(Header::upgrade);
  }

  public synchronized long height(ChainName chain) {
    return heights.getOrDefault(chain, 0L);
  }

  /** Returns the first and the newest certified block of a chain, or nothing if it has none. */
  public synchronized List<CertifiedBlock> firstAndNewestBlocks(ChainName chain) {
    return Stream.of(firsts, heads)
        .flatMap(blocks -> Stream.ofNullable(blocks.get(chain)))
        .toList();
  }

  /** Returns the Alpha block that has named the present committee of a chain, or 0. */
  public synchronized long lastChangeHeight(ChainName chain) {
    return changed.getOrDefault(chain, 0L);
  }

  /** Returns the newest block that a validator has proposed or certified, or 0. */
  public synchronized long lastSignedHeight(ChainName chain, String node) {
    return signed.getOrDefault(new Signer(chain, node), 0L);
  }

  public synchronized boolean isUpgraded(PairName pair) {
    return activations.containsKey(pair);
  }

  /** Returns whether an upgrade to mainnet has activated, and still lacks its closing block. */
  public synchronized boolean isHandoverStalled() {
    Stage now = stage();
    return now.network() == NetworkId.MAINNET
        && height(ChainName.of(now.pair(), ChainKind.ALPHA)) == 0
        && now.older().keySet().stream()
            .max(Comparator.naturalOrder())
            .filter(source -> !closed.contains(source))
            .isPresent();
  }

  /** Returns whether a pair's activation block is dated before this time. */
  public synchronized boolean wasUpgradedBefore(PairName pair, long timeMillis) {
    return Stream.ofNullable(activations.get(pair)).anyMatch(one -> one.timeMillis() < timeMillis);
  }

  public synchronized void clearValidatorTransactions() {
    ofValidators.clear();
  }

  /**
   * Returns a validator's newest final transaction of this kind during the present operation,
   * unless it is forgotten.
   */
  public synchronized Optional<Transaction> findIncludedTransaction(
      String node, Class<? extends Payload> kind) {
    return ofValidators.reversed().stream()
        .filter(
            sent ->
                kind.isInstance(sent.payload())
                    && run.homes().roster().nameOf(sent.sender()).equals(node))
        .findFirst();
  }
}
