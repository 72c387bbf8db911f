package org.alphadelta.chaos.kill;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.SignatureRegistry;

/**
 * The result of a kill run.
 *
 * @param kills kills of validators that had responded since their start
 * @param earlyKills kills of validators that were still starting
 * @param resumptions how often all validators came back and both chains advanced on each
 * @param problems one sentence per violation
 */
public record KillVerdict(
    KillPlan plan,
    int kills,
    int earlyKills,
    int resumptions,
    Map<ChainKind, Long> heights,
    SignatureRegistry.Count signatures,
    long lostBlocks,
    int reportedBlocks,
    long certificates,
    int signStates,
    long transfers,
    boolean resumed,
    double seconds,
    List<String> problems) {
  /**
   * The minimum number of observed votes per kill. Fewer would not prove that the recording peer
   * was connected.
   */
  private static final long VOTES_PER_KILL = 20;

  public KillVerdict {
    heights = new TreeMap<>(heights);
    problems = List.copyOf(problems);
  }

  /** Returns whether enough was observed and no problem was found. */
  public boolean ok() {
    return kills >= plan.kills()
        && resumed
        && lostBlocks == 0
        && signatures.doubles().isEmpty()
        && problems.isEmpty()
        && signatures.votes() >= VOTES_PER_KILL * plan.kills();
  }

  public ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("ok", ok());
    json.put("kills", kills);
    json.put("kills_while_starting", earlyKills);
    json.put("resumptions", resumptions);
    ObjectNode byChain = json.putObject("heights");
    heights.forEach((kind, height) -> byChain.put(kind.label(), height));
    json.put("votes_recorded", signatures.votes());
    json.put("proposals_recorded", signatures.proposals());
    json.put("messages_recorded", signatures.seen());
    json.put("double_signatures", signatures.doubles().size());
    json.put("lost_blocks", lostBlocks);
    json.put("reported_blocks", reportedBlocks);
    json.put("certificates_verified", certificates);
    json.put("sign_states_read", signStates);
    json.put("transfers", transfers);
    json.put("resumed", resumed);
    json.put("seed", plan.seed());
    json.put("seconds", Math.round(seconds * 10) / 10.0);
    problems.forEach(json.withArray("problems")::add);
    return json;
  }
}
