package org.alphadelta.chaos.real;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/** Decides whether every honest node that should run has reached its last height. */
final class FinishLine {
  private record YesVote(Hash proposal, PublicKey voter) {}

  private final RunContext run;
  private final Nodes nodes;
  private final Roster roster;
  private final Optional<ChangeOperators> changes;
  private final Set<YesVote> votes = new HashSet<>();
  private Optional<Hash> approved = Optional.empty();

  /** The Delta block that shows that Delta, too, decides again in the calm period. */
  private long deltaGoal;

  /** The last block of the source Alpha, if an upgrade has left it without validators. */
  private long concludedAt = Long.MAX_VALUE;

  /** For each later committee, the chains that have changed to it. */
  private final Map<Hash, Set<ChainName>> changed = new HashMap<>();

  FinishLine(RunContext run, Nodes nodes, Optional<ChangeOperators> changes) {
    this.changes = changes;
    this.run = run;
    this.nodes = nodes;
    this.roster = run.homes().roster();
    run.subscribe(this::follow);
  }

  private void followCommittee(ChainName chain, Header header) {
    if (header.nextCommittee().equals(Committee.EMPTY.hash()) && chain == ChainName.ALPHA) {
      concludedAt = header.height();
    }
    if (header.upgrade().isEmpty() && !header.committee().equals(header.nextCommittee())) {
      changed
          .computeIfAbsent(header.nextCommittee(), first -> EnumSet.noneOf(ChainName.class))
          .add(chain);
    }
  }

  private void follow(Event event) {
    if (event instanceof Event.BlockStored any && roster.isHonest(any.node())) {
      followCommittee(any.chain(), any.block().block().header());
    }
    if (event instanceof Event.CalmStarted
        && run.scenario().upgrade().isEmpty()
        && run.scenario().rules().stream().noneMatch(Rule::outlastsCalm)) {
      long delta =
          nodes.all().stream()
              .filter(node -> !node.home().node().byzantine())
              .mapToLong(node -> node.record().heights().getOrDefault(ChainName.DELTA, 0L))
              .max()
              .orElse(0);
      deltaGoal = delta == 0 ? 0 : delta + 1;
    } else if (event instanceof Event.BlockStored stored
        && stored.chain() == ChainName.ALPHA
        && roster.isHonest(stored.node())) {
      Block block = stored.block().block();
      approved = approved.or(block.header()::upgrade);
      for (SignedTransaction signed : block.transactions()) {
        if (signed.transaction().payload() instanceof Payload.CastVote vote
            && vote.ballot() == Ballot.YES) {
          votes.add(new YesVote(vote.proposal(), signed.transaction().sender()));
        }
      }
    }
  }

  boolean isReached() {
    List<SupervisedNode> awaited = nodes.all().stream().filter(this::isAwaited).toList();
    return !awaited.isEmpty() && awaited.stream().allMatch(this::hasFinished);
  }

  /** A node is not awaited while it has a fault whose end the scenario leaves open. */
  private boolean isAwaited(SupervisedNode node) {
    return !node.home().node().byzantine()
        && !nodes.isGone(node)
        && nodes.faultsOf(node).stream().noneMatch(rule -> rule.isOpenEnded() && !actsAtCalm(rule));
  }

  private boolean actsAtCalm(Rule rule) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && !rule.outlastsCalm()
        && run.scenario().calm().isPresent();
  }

  private boolean hasFinished(SupervisedNode node) {
    Scenario.End end = run.scenario().end();
    Map<ChainName, Long> heights = node.record().heights();
    if (!node.isUp() || nodes.faultsOf(node).stream().anyMatch(this::actsAtCalm)) {
      return false;
    }
    if (!moves(node.home().node())) {
      return heights.getOrDefault(ChainName.ALPHA, -1L) >= Math.min(end.height(), concludedAt)
          && (approved.isPresent() || changes.stream().allMatch(all -> all.isComplete(heights)))
          && changed.values().stream().allMatch(chains -> chains.contains(ChainName.DELTA))
          && heights.getOrDefault(ChainName.DELTA, 0L) >= deltaGoal;
    }
    return Stream.of(ChainName.NEW_ALPHA, ChainName.NEW_DELTA)
        .allMatch(chain -> heights.getOrDefault(chain, -1L) >= end.heightAfterUpgrade());
  }

  private boolean moves(Roster.Node node) {
    return approved
        .filter(
            id -> node.part() == Roster.Part.JOINER || votes.contains(new YesVote(id, node.key())))
        .isPresent();
  }
}
