package org.alphadelta.chaos.history;

import com.google.common.base.CaseFormat;
import java.util.Optional;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.Block;

/**
 * Turns the events of one history into the fields of their lines. {@link HistoryLineReader} undoes
 * it. A line names its event like the event's class, in lower case with hyphens.
 */
final class EventWriter {
  private final EarlierLines earlier = new EarlierLines();
  private final MessageFields messages = new MessageFields(earlier);

  void write(Event event, Line line) {
    line.put(
        "event",
        CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, event.getClass().getSimpleName()));
    switch (event) {
      case Event.RunStarted e -> runStarted(e, line);
      case Event.GenesisCreated e -> {
        pairId(e.genesis().id(), line.put("pair", e.pair()));
        line.put("committee", e.genesis().committee().keys().stream().map(earlier::name).toList());
        earlier.write(line, "bytes", e.genesis().canonical());
      }
      case Event.MessageSent e -> {
        messages.write(e.transmission(), line.put("id", e.id()));
        earlier.remember(e);
      }
      case Event.MessageDelivered e -> refer(e.sent(), line);
      case Event.MessageLost e -> {
        refer(e.sent(), line);
        e.rule().ifPresent(rule -> line.put("rule", rule));
      }
      case Event.PeerDisconnected e ->
          line.put("node", e.node()).put("peer", e.peer()).put("reason", e.reason());
      case Event.BlockStored e -> blockStored(e, line.put("node", e.node()));
      case Event.SnapshotInstalled e ->
          line.put("node", e.node())
              .put("chain", e.chain())
              .put("height", e.height())
              .put("block", e.block());
      case Event.EvidenceRecorded e -> {
        line.put("node", e.node())
            .put("chain", e.chain())
            .put("offender", earlier.name(e.evidence().offender()))
            .put("height", e.evidence().height())
            .put("round", e.evidence().round());
        earlier.write(line, "bytes", e.evidence().canonical());
      }
      case Event.NodeStarted e -> line.put("node", e.node());
      case Event.NodeStopped e ->
          line.put("node", e.node()).put("cause", e.cause()).put("detail", e.detail());
      case Event.ChainOpened e -> {
        line.put("node", e.node()).put("chain", e.chain()).put("height", e.height());
        e.lastSigned().ifPresent(last -> messages.write(last, line.putObject("last_signed")));
      }
      case Event.NodeRebuilt e -> line.put("node", e.node());
      case Event.SignerSigned e -> {
        line.put("node", e.node()).put("chain", e.chain());
        messages.write(e.message(), line.putObject("signed"));
      }
      case Event.SignerMisused e ->
          messages.write(
              e.message(), line.put("node", e.node()).put("chain", e.chain()).putObject("signed"));
      case Event.DiskDamaged e -> line.put("node", e.node());
      case Event.ChainLeft e ->
          line.put("node", e.node()).put("chain", e.chain()).put("last_height", e.lastHeight());
      case Event.BlockShown e -> {
        line.put("node", e.node()).put("chain", e.chain()).put("block", e.block());
        e.body().ifPresent(body -> earlier.write(line, "body", body.canonical()));
      }
      case Event.GenesisAccepted e -> pairId(e.pair(), line.put("node", e.node()));
      case Event.ProposalDecided e ->
          line.put("node", e.node()).put("proposal", e.proposal()).put("approved", e.approved());
      case Event.ChangeScheduled e ->
          line.put("node", e.node())
              .put("chain", e.chain())
              .put("effective_height", e.effectiveHeight());
      case Event.UpgradeStepReached e -> line.put("node", e.node()).put("step", e.step());
      case Event.OperationStarted e -> line.put("number", e.number());
      case Event.OperationEnded e -> {
        line.put("number", e.number());
        e.failure().ifPresent(why -> line.put("failure", why));
      }
      case Event.BalanceServed e ->
          line.put("node", e.node())
              .put("chain", e.chain())
              .put("height", e.height())
              .put("owner", e.owner().hex())
              .put("credits", e.credits());
      case Event.PaymentStarted e -> e.order().write(line.put("id", e.id()).put("node", e.node()));
      case Event.PaymentEnded e -> {
        line.put("id", e.id()).put("exit_code", e.exitCode());
        e.transaction().ifPresent(id -> line.put("transaction", id));
      }
      case Event.DepositCredited e ->
          line.put("node", e.node())
              .put("transaction", e.transaction())
              .put("credits", e.credits());
      case Event.FeedRefused e -> line.put("node", e.node()).put("detail", e.detail());
      case Event.LedgerReconciled e ->
          line.put("node", e.node())
              .put("chain", e.chain())
              .put("height", e.height())
              .put("owner", e.owner().hex())
              .put("credits", e.credits());
      case Event.KeyAdded e -> line.put("node", e.node()).put("key", e.key().hex());
      case Event.HealthReported e ->
          line.put("node", e.node()).put("conditions", String.join(" ", e.conditions()));
      case Event.Inspected e ->
          line.put("node", e.node())
              .put("id", e.check())
              .put("ok", e.ok())
              .put("detail", e.detail());
      case Event.RuleStarted e -> line.put("rule", e.rule());
      case Event.RuleEnded e -> line.put("rule", e.rule());
      case Event.RuleFired e -> {
        line.put("node", e.node()).put("rule", e.rule()).put("action", e.action());
        e.subject().ifPresent(subject -> messages.write(subject, line.putObject("subject")));
      }
      case Event.DefenceTested e ->
          line.put("node", e.node())
              .put("rule", e.rule())
              .put("held", e.held())
              .put("detail", e.detail());
      case Event.Overloaded e -> line.put("lag_millis", e.lagMillis());
      case Event.CalmStarted e -> {}
      case Event.ClientRequested e -> {
        line.put("node", e.node())
            .put("id", e.id())
            .put("chain", e.chain())
            .put("transaction", e.transaction().id());
        earlier.write(line, "bytes", e.transaction().canonical());
      }
      case Event.ClientAnswered e -> {
        line.put("id", e.id()).put("detail", e.detail());
        e.finalAt().ifPresent(height -> line.put("final_at", height));
      }
      case Event.RunEnded e -> line.put("cause", e.cause());
      case Event.LineAltered e -> throw onlyRead(e);
      case Event.LineUnreadable e -> throw onlyRead(e);
    }
  }

  private static IllegalArgumentException onlyRead(Event damage) {
    return new IllegalArgumentException("a damaged history cannot be written: " + damage);
  }

  private void runStarted(Event.RunStarted started, Line line) {
    earlier.remember(started.roster());
    line.put("mode", started.mode());
    for (Roster.Node node : started.roster().nodes()) {
      Line written =
          line.addObject("nodes")
              .put("name", node.name())
              .put("part", node.part())
              .put("key", node.key().hex())
              .put("byzantine", node.byzantine());
      node.keys().stream()
          .skip(1)
          .forEach(key -> written.addObject("later_keys").put("key", key.hex()));
    }
  }

  private static void pairId(GenesisPairId id, Line line) {
    line.put("network", id.network().label())
        .put("generation", id.generation())
        .put("alpha", id.alpha())
        .put("delta", id.delta());
  }

  /** Refers to a message by its id, or repeats it if the reader will not remember it. */
  private void refer(Event.MessageSent sent, Line line) {
    line.put("id", sent.id());
    if (earlier.message(sent.id()).equals(Optional.of(sent))) {
      line.put("from", sent.transmission().from()).put("to", sent.transmission().to());
    } else {
      messages.write(sent.transmission(), line);
    }
  }

  private void blockStored(Event.BlockStored stored, Line line) {
    Block block = stored.block().block();
    line.put("chain", stored.chain())
        .put("height", block.height())
        .put("block", block.hash())
        .put("proposer", earlier.name(block.header().proposer()))
        .put("transactions", block.transactions().size());
    block.header().anchor().ifPresent(anchor -> line.put("anchor", anchor.height()));
    earlier.write(line, "body", block.canonical());
    if (stored.block().certificate().isPresent()) {
      CommitCertificate certificate = stored.block().certificate().get();
      line.put("round", certificate.round())
          .put(
              "signers",
              certificate.signatures().stream().map(s -> earlier.name(s.validator())).toList());
      earlier.write(line, "certificate", certificate.canonical());
    }
  }
}
