package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * Checks each block by executing it, and each node's copy by its certificate. A copy without a
 * certificate must be part of a batch.
 */
public final class ValidBlocks extends NamedProperty {
  private record Height(ChainName chain, long height) {}

  private record Follower(String node, PairName pair) {}

  private record Store(String node, ChainName chain) {}

  /** So many consecutive copies without a certificate end with this block. */
  private record Linked(Block newest, int count) {}

  private final Map<Store, Linked> linked = new HashMap<>();

  /** The copies whose committee is not known yet, because an earlier block is reported late. */
  private final List<Event.BlockStored> waiting = new ArrayList<>();

  private final Map<Height, Hash> first = new HashMap<>();

  /**
   * The nodes whose blocks are not those that are executed here, because Byzantine nodes have
   * forked.
   */
  private final Set<Follower> forked = new HashSet<>();

  /** The invalid blocks of abandoned chains. A fork that explains them may be reported later. */
  private final List<FinalBlock> doubtful = new ArrayList<>();

  public ValidBlocks() {
    super(
        "valid-blocks",
        "Every block that an honest node stores is valid when it is executed again, and more than two thirds of its committee have signed it, or a block that it leads to.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.BlockStored stored && run.isHonest(stored.node())) {
      long height = stored.block().block().height();
      Hash hash = stored.block().block().hash();
      if (!first.computeIfAbsent(new Height(stored.chain(), height), any -> hash).equals(hash)
          && run.operations().lacksHonestQuorumAfterUpgrade(stored.chain(), height)) {
        forked.add(new Follower(stored.node(), stored.chain().pair()));
      }
      recordAndCheckHashLink(stored)
          .ifPresent(why -> reportDefect(stored.node(), stored.chain(), height, why, findings));
      waiting.add(stored);
      waiting.removeIf(copy -> tryCheckStoredCertificate(copy, run.chain(copy.chain()), findings));
    }
  }

  /** Checks that a node's copies without a certificate soon lead to a copy with one. */
  private Optional<String> recordAndCheckHashLink(Event.BlockStored stored) {
    Block block = stored.block().block();
    Store store = new Store(stored.node(), stored.chain());
    Optional<Linked> before =
        Optional.ofNullable(linked.remove(store))
            .filter(earlier -> earlier.newest().height() == block.height() - 1);
    if (before
        .filter(earlier -> !earlier.newest().hash().equals(block.header().previous()))
        .isPresent()) {
      return Optional.of("the block before it has no certificate, and is not its parent");
    }
    if (stored.block().certificate().isPresent()) {
      return Optional.empty();
    }
    int count = before.map(Linked::count).orElse(0) + 1;
    linked.put(store, new Linked(block, count));
    return block.height() == 1
            || block.header().changesCommittee()
            || count >= BlockBatch.MAX_BLOCKS
        ? Optional.of("it lacks the certificate that it needs")
        : Optional.empty();
  }

  /** Checks one node's copy of a block, or returns false if that is not possible yet. */
  private static boolean tryCheckStoredCertificate(
      Event.BlockStored stored, ObservedChain chain, PropertyFindings findings) {
    Block block = stored.block().block();
    if (block.height() > chain.height() + 1) {
      return false;
    }
    findings.checked();
    findDefect(stored.block(), chain)
        .ifPresent(why -> reportDefect(stored.node(), chain.name(), block.height(), why, findings));
    return true;
  }

  private static Optional<String> findDefect(CommittedBlock copy, ObservedChain chain) {
    Block block = copy.block();
    Optional<CommitCertificate> certificate = copy.certificate();
    boolean executed = chain.block(block.height()).filter(b -> b.block().equals(block)).isPresent();
    Hash hash = executed ? chain.replay().at(block.height()).orElseThrow().hash() : block.hash();
    if (certificate
        .filter(own -> own.height() != block.height() || !own.value().equals(hash))
        .isPresent()) {
      return Optional.of("it has the certificate of another block");
    }
    if (!executed
        && !Block.transactionRoot(block.transactions()).equals(block.header().transactionRoot())) {
      return Optional.of("its transactions do not match its header");
    }
    return certificate.flatMap(
        own -> chain.votes().findDefect(own, chain.committee(block.height())));
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    if (block.defect().isPresent()
        && run.operations().lacksHonestQuorumAfterUpgrade(block.chain(), block.height())) {
      doubtful.add(block);
    } else {
      reportDefect(block, findings);
    }
  }

  private static void reportDefect(FinalBlock block, PropertyFindings findings) {
    block
        .defect()
        .ifPresent(why -> reportDefect(block.node(), block.chain(), block.height(), why, findings));
  }

  private static void reportDefect(
      String node, ChainName chain, long height, String why, PropertyFindings findings) {
    String stored = "stored an invalid block at " + FindingPhrases.describeHeight(chain, height);
    findings.reportViolationBy(
        node,
        chain,
        height,
        stored + ": " + FindingPhrases.withoutFinalPeriod(why),
        findings.evidence().describeBlockStoredBy(node, chain, height));
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    doubtful.stream()
        .filter(block -> !forked.contains(new Follower(block.node(), block.chain().pair())))
        .forEach(block -> reportDefect(block, findings));
    for (ObservedChain chain : run.chains()) {
      if (chain.height() > 0
          && chain
              .genesis()
              .parameters()
              .stored()
              .filter(root -> root.restart().isEmpty())
              .isPresent()) {
        findings.unknown(
            "The blocks of "
                + FindingPhrases.describeChain(chain.name())
                + " were not executed, because its genesis does not list its accounts.");
      }
      chain
          .replay()
          .firstUnexecutedBlock()
          .ifPresent(block -> reportUnexecutedBlock(block.block(), chain, run, findings));
    }
  }

  /**
   * Judges a block whose parent or anchor never came. A real run may end before an anchor's report.
   */
  private static void reportUnexecutedBlock(
      Block block, ObservedChain chain, RunFacts run, PropertyFindings findings) {
    String subject = "The block at " + FindingPhrases.describeHeight(chain.name(), block.height());
    if (chain.replay().awaitsInheritedAccounts()) {
      findings.unknown(
          subject
              + " was not executed, because no honest node reported the block whose accounts it inherits.");
    } else if (block.height() > chain.height() + 1) {
      findings.unknown(subject + " was not executed, because no honest node reported its parent.");
    } else if (run.isEngineOnly() && run.hasFinishedOrTimedOut()) {
      findings.violation(
          chain.name(),
          block.height(),
          subject + " refers to an Alpha block that no honest node has stored.");
    }
  }
}
