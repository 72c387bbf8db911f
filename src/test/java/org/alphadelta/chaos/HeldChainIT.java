package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.NumberJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Questions four validators during the vote on an upgrade. Their chain makes a block only on
 * demand, so each question has exactly one right answer.
 */
@Tag("full")
@Simulated
@NotInMainnetBuild
class HeldChainIT {
  @TempDir private Path directory;
  private LiveNetwork network;
  private ProposedUpgrade upgrade;
  private ChainId alpha;

  /** The first validator has proposed the upgrade and voted Yes, and the others have not voted. */
  @BeforeEach
  void propose() throws IOException {
    network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND);
    alpha = network.pair().chain(ChainKind.ALPHA);
    network.members().forEach(network::start);
    upgrade = ProposedUpgrade.submit(network, ChainTiming.ON_DEMAND);
    upgrade.approve(network.members().subList(0, 1));
  }

  @Test
  void theStatusTheMetricsAndTheJournalAgreeWithTheBlocks() {
    LiveMember voter = network.members().getFirst();
    long height = voter.newestHeight();
    List<Block> blocks =
        LongStream.rangeClosed(1, height).mapToObj(at -> readBlock(voter, at)).toList();
    long transactions = blocks.stream().mapToLong(block -> block.transactions().size()).sum();

    for (LiveMember member : network.members()) {
      String condition = member.equals(voter) ? "proposal-open" : "vote-needed";
      await(
          condition + " at " + member.name(),
          () ->
              member.height(ChainKind.ALPHA) == height
                  && listConditions(member).equals(List.of(condition)));
      StatusJson status = member.status().orElseThrow();
      ChainStatusJson chain = status.chain(ChainKind.ALPHA).orElseThrow();
      assertThat(status.peers()).isEqualTo(3);
      assertThat(chain.headHash()).isEqualTo(blocks.getLast().hash());
      assertThat(chain.committeeSize()).isEqualTo(4);
      assertThat(chain.role()).isEqualTo("governor");
      assertThat(chain.activity()).isEqualTo("validating");
      assertThat(status.conditions().getFirst().numbers())
          .contains(new NumberJson("activation_height", upgrade.activation()));

      Scrape metrics =
          new Scrape(
              new String(
                  member.node().getBytesIfFound("/metrics").orElseThrow().toArray(),
                  StandardCharsets.UTF_8));
      assertThat(metrics.sum("adn_height", "alpha")).isEqualTo(height);
      assertThat(metrics.sum("adn_transactions_executed_total", "alpha")).isEqualTo(transactions);
      assertThat(metrics.sum("adn_governors")).isEqualTo(4);
      assertThat(metrics.sum("adn_signatures_missed_total")).isZero();

      assertThat(member.events("governor").map(event -> EventCodecs.kindOf(event.manifest())))
          .containsOnlyOnce("proposal-recorded", "readiness-recorded");
    }
  }

  @Test
  void thePublicPortRefusesWellSignedRequestsThatTheRulesForbid() {
    KeyPair voter = network.members().getFirst().validatorKeys();
    KeyPair silent = network.members().get(1).validatorKeys();
    Hash id = Hash.ofHex(upgrade.id());
    Hash unknown = Sha256.tagged("unknown");
    Payload ready = new Payload.AttestReadiness(id, unknown, unknown);

    assertRefused(
        Roster.deriveKeys("outsider"), new Payload.CastVote(id, Ballot.YES), "not-a-member");
    assertRefused(voter, new Payload.CastVote(id, Ballot.NO), "yes-is-final");
    assertRefused(voter, ready, "already-attested");
    assertRefused(silent, ready, "readiness-without-yes");
    assertRefused(silent, new Payload.WithdrawProposal(id), "not-the-proposer");
    assertRefused(silent, new Payload.CastVote(unknown, Ballot.YES), "unknown-proposal");
    assertRefused(silent, new Payload.VoteOnChange(unknown, Ballot.YES), "unknown-change");
    assertRefused(
        silent,
        new Payload.ProposeChange(new ValidatorChange.Leave(voter.publicKey())),
        "not-the-validator");
  }

  private void assertRefused(KeyPair sender, Payload payload, String code) {
    NodeHttpClient node = network.members().getFirst().node();
    long sequence =
        new ChainProbe(node, alpha)
            .account(sender.publicKey())
            .value()
            .map(AccountJson::nextSequence)
            .orElse(0L);
    Transaction request = new Transaction(alpha, sender.publicKey(), sequence, payload);
    Bytes signed = SignedTransaction.sign(request, sender).canonical();
    assertThatThrownBy(
            () -> node.post("/network/transaction/broadcast", "application/octet-stream", signed))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.hasCode(code)).as("%s", error.lines()).isTrue());
  }

  private static List<String> listConditions(LiveMember member) {
    return member.status().orElseThrow().conditions().stream().map(ConditionJson::code).toList();
  }

  private static Block readBlock(LiveMember member, long height) {
    Bytes bytes =
        member
            .node()
            .getBytesIfFound("/network/alpha/block/" + height + "?canonical=true")
            .orElseThrow();
    return CommittedBlock.CODEC.decode(bytes).orThrow().block();
  }
}
