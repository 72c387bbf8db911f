package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.EventJson;
import org.alphadelta.journal.inspect.read.Horizon;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.genesis.GenesisEvent;
import tools.jackson.databind.JsonNode;

/**
 * Explains how a node joined its network, the evidence that it has, and what happened at a given
 * height.
 */
public final class NodeStories {
  private NodeStories() {}

  /**
   * Explains which governors' attestations led the node to accept a genesis, and which accounts its
   * chains have inherited.
   *
   * @param alpha the Alpha genesis hash, or empty for every genesis
   */
  public static Story explainJoin(Optional<Hash> alpha, RecordSource source, EventCodecs codecs) {
    Story.Draft draft = new Story.Draft(codecs);
    List<String> streams =
        source.streams().stream()
            .filter(name -> Streams.is(name, Streams.GENESIS) || Streams.is(name, Streams.NODE))
            .toList();
    Timeline.skippingPast(source, streams, Horizon.atTheEnd())
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (event instanceof GenesisEvent genesis
                  && alpha.filter(hash -> !hash.equals(genesis.pair().alpha())).isEmpty()) {
                draft.addSentence(record);
                if (genesis instanceof GenesisEvent.GenesisAccepted accepted) {
                  draft.addSentence(describeAttesters(accepted, codecs), record.id());
                }
              } else if (event instanceof HomeEvent.Restored && alpha.isEmpty()) {
                draft.addSentence(record);
              } else if (event instanceof NodeEvent.AccountsInherited inherited
                  && alpha.filter(hash -> !hash.equals(inherited.pair().alpha())).isEmpty()) {
                draft.addSentence(record);
              }
            });
    return draft.toStory();
  }

  private static String describeAttesters(
      GenesisEvent.GenesisAccepted accepted, EventCodecs codecs) {
    return "These governors attested it: "
        + String.join(
            ", ",
            accepted.attestations().stream()
                .map(
                    signed ->
                        codecs.validatorName(
                            accepted.pair().alpha(), signed.attestation().governor()))
                .toList())
        + ".";
  }

  /** Explains the evidence against validators, on both chains and in genesis attestations. */
  public static Story explainEvidence(RecordSource source, EventCodecs codecs) {
    Story.Draft draft = new Story.Draft(codecs);
    Map<PublicKey, String> offenders = new LinkedHashMap<>();
    List<EventId> proofs = new ArrayList<>();
    Multiset<List<Object>> pieces = HashMultiset.create();
    List<Story.Sentence> limits = new ArrayList<>();
    Timeline.withEarlier(
            source,
            List.of(
                Streams.GENESIS,
                Streams.evidence(ChainKind.ALPHA),
                Streams.evidence(ChainKind.DELTA)))
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (event instanceof Offence offence) {
                PublicKey offender = offence.evidence().offender();
                String name =
                    offenders.computeIfAbsent(
                        offender, key -> codecs.validatorName(offence.chain().genesis(), key));
                ChainKind chain = offence.chain().kind();
                if (pieces.add(List.of(chain, offender), 1) + 1 == Evidence.MAX_PER_OFFENDER) {
                  limits.add(new Story.Sentence(describeLimit(name, chain), List.of(record.id())));
                }
              } else if (event instanceof GenesisEvent.AttestedTwice twice) {
                offenders.computeIfAbsent(
                    twice.evidence().first().attestation().governor(),
                    key -> codecs.validatorName(twice.pair().alpha(), key));
              } else {
                return;
              }
              proofs.add(record.id());
              draft.addSentence(
                  "At "
                      + Timeline.formatTime(codecs.occurredMillis(record))
                      + ": "
                      + codecs.describe(record),
                  record.id());
            });
    limits.forEach(limit -> draft.addSentence(limit.text(), limit.events()));
    if (!proofs.isEmpty()) {
      draft.prependSentence(
          lenientFormat(
              "The journal holds evidence against %s. 'adn journal verify' checks its signatures; see %s.",
              String.join(", ", offenders.values()), ConditionCode.EVIDENCE_FOUND.runbookPath()),
          proofs);
    }
    return draft.toStory();
  }

  private static String describeLimit(String offender, ChainKind chain) {
    return lenientFormat(
        "The limit of %s pieces against %s on %s is reached, so the offences may have gone on without a record.",
        Evidence.MAX_PER_OFFENDER, offender, chain.label());
  }

  /** Lists every event that mentions this height, on any chain. */
  public static Story explainHeight(long height, RecordSource source, EventCodecs codecs) {
    Story.Draft draft = new Story.Draft(codecs);
    String wanted = Long.toString(height);
    Timeline.withoutAudit(source)
        .forEachEvent(
            codecs,
            (record, event) -> {
              if (mentionsHeight(EventJson.of(event), wanted)) {
                draft.addSentence(record);
              }
            });
    return draft.toStory();
  }

  private static boolean mentionsHeight(JsonNode json, String height) {
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      if (field.getKey().endsWith("height") && field.getValue().asString("").equals(height)) {
        return true;
      }
    }
    for (JsonNode child : json) {
      if (mentionsHeight(child, height)) {
        return true;
      }
    }
    return false;
  }
}
