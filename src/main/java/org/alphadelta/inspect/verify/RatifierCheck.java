package org.alphadelta.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.governance.Approval;
import org.alphadelta.governance.BallotCount;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.TallyRecorded;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.governance.RatifierEvent.ProposalApproved;
import org.alphadelta.governance.RatifierEvent.ProposalClosed;
import org.alphadelta.journal.JournalRecord;

/**
 * Checks the journal stream {@code ratifier}, which records whether each upgrade proposal was
 * approved or closed without approval. A proposal may be decided only once, and a chain may approve
 * only one proposal. The stream {@code governor} separately records each proposal's vote counts and
 * status. If it has a final status, the decision must match that status and the last vote counts.
 */
final class RatifierCheck implements SemanticCheck {
  private final Map<Hash, TallyRecorded> tallies = new TreeMap<>();
  private final Map<Hash, StatusRecorded> statuses = new TreeMap<>();
  private final Set<Hash> decided = new TreeSet<>();
  private final Set<Hash> upgraded = new TreeSet<>();
  private final List<BlockClaim> blocks = new ArrayList<>();

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof TallyRecorded e) {
      tallies.put(e.proposal(), e);
    } else if (event instanceof StatusRecorded e) {
      statuses.put(e.proposal(), e);
    } else if (event instanceof RatifierEvent ratifier) {
      blocks.add(
          new BlockClaim(
              record.id(), ratifier.chain(), ChainKind.ALPHA, ratifier.height(), ratifier.block()));
      if (!decided.add(ratifier.proposal())) {
        wrong.accept("a second decision is recorded for proposal " + ratifier.proposal());
      }
      switch (ratifier) {
        case ProposalApproved e -> approved(e, wrong);
        case ProposalClosed e -> {
          if (e.status() == ProposalStatus.OPEN || e.status() == ProposalStatus.APPROVED) {
            wrong.accept("the proposal was closed with the invalid status " + e.status());
          }
          boolean passed =
              e.decision().filter(d -> d.rules().stream().allMatch(Approval.Rule::ok)).isPresent();
          if (e.status() == ProposalStatus.REJECTED && passed) {
            wrong.accept("the proposal was rejected although it met every rule");
          }
          agree(e.proposal(), e.height(), e.governors(), e.publics(), e.status(), wrong);
        }
      }
    }
  }

  @Override
  public List<BlockClaim> blocks() {
    return blocks;
  }

  private void approved(ProposalApproved e, Consumer<String> wrong) {
    if (!upgraded.add(e.chain())) {
      wrong.accept("a second upgrade is approved for chain " + e.chain());
    }
    agree(e.proposal(), e.height(), e.governors(), e.publics(), ProposalStatus.APPROVED, wrong);
  }

  private void agree(
      Hash proposal,
      long height,
      BallotCount governors,
      BallotCount publics,
      ProposalStatus status,
      Consumer<String> wrong) {
    StatusRecorded recorded = statuses.get(proposal);
    if (recorded == null) {
      return;
    }
    if (recorded.status() != status || recorded.height() != height) {
      wrong.accept(
          lenientFormat(
              "the decision is %s at height %s, but stream governor records %s at %s",
              status, height, recorded.status(), recorded.height()));
    }
    TallyRecorded tally = tallies.get(proposal);
    BallotCount expectedGovernors = tally == null ? BallotCount.NONE : tally.governors();
    BallotCount expectedPublics = tally == null ? BallotCount.NONE : tally.publics();
    if (!governors.equals(expectedGovernors) || !publics.equals(expectedPublics)) {
      wrong.accept(
          lenientFormat(
              "the decision counts %s and %s, but the last tally in stream governor is %s and %s",
              governors, publics, expectedGovernors, expectedPublics));
    }
  }
}
