package org.alphadelta.node.api.journal;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.inspect.explain.UpgradeRecord;
import org.alphadelta.journal.inspect.explain.UpgradeRecord.Stage;
import org.alphadelta.journal.inspect.explain.UpgradeRecords;
import org.alphadelta.journal.inspect.explain.UpgradeSteps;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.TimelineApi.OutlineJson;
import org.alphadelta.node.api.json.TimelineApi.StepJson;
import org.alphadelta.node.api.json.TimelineApi.TimelineJson;
import org.alphadelta.node.api.json.TimelineApi.UpgradeStoryJson;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.governance.ProposalStatus;

/** Joins a journal's upgrades with what its node knows now, and chooses the one to show. */
final class UpgradeTimelines {
  private final ServedJournal journal;
  private final WholeReads.Task<UpgradeRecords> task;

  UpgradeTimelines(ServedJournal journal, WholeReads reads) {
    this.journal = journal;
    this.task = reads.new Task<>(records -> UpgradeRecords.read(records, journal.codecs()));
  }

  /** {@code digits} are the beginning of a proposal's id, in lower case. */
  TimelineJson poll(Optional<String> digits) {
    Map<String, Long> ends = Maps.filterKeys(journal.lastSequences(), UpgradeRecords::dependsOn);
    WholeReads.Progress<UpgradeRecords> progress =
        task.pollAndRerunIfOutdated(
            found -> Maps.filterKeys(found.ends(), UpgradeRecords::dependsOn).equals(ends));
    if (progress.result().isEmpty()) {
      return new TimelineJson(progress.state(), List.of(), Optional.empty(), Optional.empty());
    }
    UpgradeRecords records = progress.result().get().value();
    List<String> warnings = new ArrayList<>();
    if (records.countUnreadable() > 0) {
      warnings.add("Some events cannot be read, so steps may be missing.");
    }
    boolean lacksArchive = journal.problems().contains(JournalHistory.MISSING.sentence());
    if (lacksArchive) {
      warnings.add("Steps are not shown, because " + JournalHistory.MISSING.what() + ".");
    } else if (records.replacesRetired()) {
      warnings.add("Earlier steps are not shown, because " + JournalHistory.RETIRED + ".");
    }
    boolean lacksEarlier = lacksArchive || records.replacesRetired();
    Optional<NodeStatus> status = journal.status();
    List<UpgradeRecord> all = records.newestFirst(journal.certificates());
    List<Hash> open = status.map(now -> now.assessment().openProposals()).orElse(List.of());
    return new TimelineJson(
        progress.state(),
        warnings,
        Optional.of(Json.mapList(all, one -> outline(one, lacksEarlier))),
        all.stream()
            .filter(one -> one.id().hex().startsWith(digits.orElse("")))
            .min(byUrgency(all, open))
            .map(one -> tell(one, status, lacksEarlier)));
  }

  /**
   * A swap comes first, then the open proposals in the node's order, then upgrades, then failures.
   * A journal may lack the end of a swap or a proposal, so those of replaced chains count as over.
   * Without a node, the open proposal with the best tally comes first, and then the earliest.
   */
  private static Comparator<UpgradeRecord> byUrgency(List<UpgradeRecord> all, List<Hash> open) {
    List<UpgradeRecord> approved =
        all.stream().filter(one -> one.outcome() == ProposalStatus.APPROVED).toList();
    ToIntFunction<UpgradeRecord> rank =
        one ->
            switch (one.outcome()) {
              case APPROVED ->
                  (one.stage() == Stage.SWAPPING || one.stage() == Stage.BLOCKED)
                          && all.stream()
                              .noneMatch(later -> later.sourceHash().equals(one.targetHash()))
                      ? 0
                      : 2;
              case OPEN ->
                  approved.stream().anyMatch(won -> won.sourceHash().equals(one.sourceHash()))
                      ? 3
                      : 1;
              case REJECTED, WITHDRAWN, LAPSED -> 3;
            };
    Predicate<UpgradeRecord> isOpen = one -> rank.applyAsInt(one) == 1;
    return Comparator.comparingInt(rank)
        .thenComparingInt(one -> open.contains(one.id()) ? open.indexOf(one.id()) : open.size())
        .thenComparingInt(one -> isOpen.test(one) ? -one.countLeadOfYes() : 0)
        .thenComparingLong(one -> isOpen.test(one) ? one.activationHeight().orElse(0L) : 0);
  }

  /** A node whose swap is among the missing events only seems to have joined afterwards. */
  private static OutlineJson outline(UpgradeRecord upgrade, boolean lacksEarlier) {
    Stage stage = upgrade.stage();
    return OutlineJson.of(upgrade, lacksEarlier && stage == Stage.JOINED ? Stage.APPROVED : stage);
  }

  private static UpgradeStoryJson tell(
      UpgradeRecord upgrade, Optional<NodeStatus> status, boolean lacksEarlier) {
    long height =
        status.stream()
            .flatMap(now -> now.chains().stream())
            .filter(chain -> upgrade.sourceHash().equals(Optional.of(chain.genesis())))
            .mapToLong(NodeStatus.ChainProgress::height)
            .findFirst()
            .orElse(0);
    OutlineJson outline = outline(upgrade, lacksEarlier);
    String past =
        outline.stage() == Stage.APPROVED
            ? "Proposal " + upgrade.id().brief() + " was approved."
            : upgrade.verdict().text()
                + upgrade.describeDuration().map(one -> " " + one.text()).orElse("");
    return new UpgradeStoryJson(
        outline,
        upgrade.outcome(),
        upgrade.sourceHash(),
        upgrade.targetHash(),
        status.flatMap(now -> describeProspect(upgrade, now)).orElse(past),
        upgrade.stage() == Stage.BLOCKED
            ? upgrade.findObstacle().map(UpgradeRecord.Entry::sentence)
            : Optional.empty(),
        upgrade.countStayers(),
        Json.mapList(UpgradeSteps.of(upgrade, height), StepJson::of));
  }

  /** An open proposal gets the sentence of its condition, which has the deadlines. */
  private static Optional<String> describeProspect(UpgradeRecord upgrade, NodeStatus status) {
    return status.conditions().stream()
        .filter(one -> one.subject().equals(upgrade.id().hex()))
        .filter(one -> one.number("voting_ends_height").isPresent())
        .map(one -> "The " + one.sentence() + ".")
        .findFirst();
  }
}
