package org.alphadelta.chaos.kill;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.SignatureRegistry;

/**
 * The result of one run of {@code adn chaos kill}.
 *
 * @param kills the number of kills that hit a fully started validator
 * @param earlyKills the number of kills that hit a validator that was still starting
 * @param resumptions how often the test confirmed that all validators were back and advancing on
 *     both chains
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
   * The minimum number of votes per kill that the test must have recorded. With fewer votes, the
   * test may have been disconnected from the validators and missed a double signature.
   */
  private static final long VOTES_PER_KILL = 20;

  public KillVerdict {
    heights = new TreeMap<>(heights);
    problems = List.copyOf(problems);
  }

  /**
   * Returns whether the run passed: all planned kills happened, enough votes were recorded, the
   * network resumed, and no problem was found.
   */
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
