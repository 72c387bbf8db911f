package org.alphadelta.node.api.json;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.inspect.explain.UpgradeRecord;
import org.alphadelta.journal.inspect.explain.UpgradeSteps;
import org.alphadelta.node.api.json.JournalViewApi.CitedSentenceJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.protocol.governance.ProposalStatus;

/** The JSON records of an upgrade's timeline. The wording of their sentences may change. */
public interface TimelineApi {
  /**
   * The upgrade proposals that one journal knows, and the steps of one of them.
   *
   * @param state {@code done}, or {@code running} if the client should ask again
   * @param warnings why steps may be missing
   * @param upgrades newest first; null until the journal has been read
   * @param shown the proposal that was asked for, or else the one that matters now
   */
  record TimelineJson(
      String state,
      List<String> warnings,
      Optional<List<OutlineJson>> upgrades,
      Optional<UpgradeStoryJson> shown) {}

  /** A proposal. {@code source} and {@code target} are names such as "devnet g1". */
  record OutlineJson(Hash proposalId, UpgradeRecord.Stage stage, String source, String target) {
    public static OutlineJson of(UpgradeRecord one, UpgradeRecord.Stage stage) {
      return new OutlineJson(one.id(), stage, one.sourceName(), one.targetName());
    }
  }

  /**
   * One proposal, step by step.
   *
   * @param sourceHash the genesis hash of the source Alpha
   * @param obstacle why this node's upgrade is blocked
   * @param stayers how many validators continue the source chains, once it is approved
   */
  record UpgradeStoryJson(
      OutlineJson outline,
      ProposalStatus outcome,
      Optional<Hash> sourceHash,
      Optional<Hash> targetHash,
      String sentence,
      Optional<String> obstacle,
      Optional<Integer> stayers,
      List<StepJson> steps) {}

  /**
   * One step.
   *
   * @param timeMillis the time of its last event
   * @param events the newest 100 events behind it
   */
  record StepJson(
      String name,
      UpgradeSteps.StepState state,
      String title,
      String note,
      String text,
      @Numeric Optional<Long> timeMillis,
      List<CitedSentenceJson> events) {
    private static final int MAX_EVENTS = 100;

    public static StepJson of(UpgradeSteps.Step step) {
      List<UpgradeRecord.Entry> all = step.events();
      return new StepJson(
          step.name(),
          step.state(),
          step.title(),
          step.note(),
          step.text(),
          all.reversed().stream().findFirst().map(UpgradeRecord.Entry::millis),
          Json.mapList(
              all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size()),
              one -> new CitedSentenceJson(one.sentence(), List.of(one.id().toString()), "")));
    }
  }
}
