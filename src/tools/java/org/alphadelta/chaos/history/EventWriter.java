package org.alphadelta.chaos.history;

import java.util.Optional;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.Block;

/**
 * Turns the events of one history into the fields of their lines. {@link EventReader} undoes it.
 */
final class EventWriter {
  private final EarlierLines earlier = new EarlierLines();
  private final MessageFields messages = new MessageFields(earlier);

  void write(Event event, Line line) {
    switch (event) {
      case Event.RunStarted e -> runStarted(e, named(line, "run-started"));
      case Event.GenesisCreated e -> {
        pairId(e.genesis().id(), named(line, "genesis-created").put("pair", e.pair()));
        line.put("committee", e.genesis().committee().keys().stream().map(earlier::name).toList());
        earlier.write(line, "bytes", e.genesis().canonical());
      }
      case Event.MessageSent e -> {
        messages.write(e.transmission(), named(line, "message-sent").put("id", e.id()));
        earlier.remember(e);
      }
      case Event.MessageDelivered e -> refer(e.sent(), named(line, "message-delivered"));
      case Event.MessageLost e -> {
        refer(e.sent(), named(line, "message-lost"));
        e.rule().ifPresent(rule -> line.put("rule", rule));
      }
      case Event.PeerDisconnected e ->
          named(line, "peer-disconnected", e.node())
              .put("peer", e.peer())
              .put("reason", e.reason());
      case Event.BlockStored e -> blockStored(e, named(line, "block-stored", e.node()));
      case Event.SnapshotInstalled e ->
          named(line, "snapshot-installed", e.node())
              .put("chain", e.chain())
              .put("height", e.height())
              .put("block", e.block());
      case Event.EvidenceRecorded e -> {
        named(line, "evidence-recorded", e.node())
            .put("chain", e.chain())
            .put("offender", earlier.name(e.evidence().offender()))
            .put("height", e.evidence().height())
            .put("round", e.evidence().round());
        earlier.write(line, "bytes", e.evidence().canonical());
      }
      case Event.NodeStarted e -> named(line, "node-started", e.node());
      case Event.NodeStopped e ->
          named(line, "node-stopped", e.node()).put("cause", e.cause()).put("detail", e.detail());
      case Event.ChainOpened e -> {
        named(line, "chain-opened", e.node()).put("chain", e.chain()).put("height", e.height());
        e.lastSigned().ifPresent(last -> messages.write(last, line.putObject("last_signed")));
      }
      case Event.NodeRebuilt e -> named(line, "node-rebuilt", e.node());
      case Event.SignerSigned e -> {
        named(line, "signer-signed", e.node()).put("chain", e.chain());
        messages.write(e.message(), line.putObject("signed"));
      }
      case Event.DiskDamaged e -> named(line, "disk-damaged", e.node());
      case Event.ChainLeft e ->
          named(line, "chain-left", e.node())
              .put("chain", e.chain())
              .put("last_height", e.lastHeight());
      case Event.GenesisAccepted e -> pairId(e.pair(), named(line, "genesis-accepted", e.node()));
      case Event.ProposalDecided e ->
          named(line, "proposal-decided", e.node())
              .put("proposal", e.proposal())
              .put("approved", e.approved());
      case Event.ChangeDecided e -> {
        named(line, "change-decided").put("change", e.change());
        e.effectiveHeight().ifPresent(height -> line.put("effective_height", height));
      }
      case Event.UpgradeStepReached e ->
          named(line, "upgrade-step-reached", e.node()).put("step", e.step());
      case Event.OperationStarted e -> named(line, "operation-started").put("number", e.number());
      case Event.OperationEnded e -> {
        named(line, "operation-ended").put("number", e.number());
        e.failure().ifPresent(why -> line.put("failure", why));
      }
      case Event.BalanceServed e ->
          named(line, "balance-served", e.node())
              .put("chain", e.chain())
              .put("height", e.height())
              .put("owner", e.owner().hex())
              .put("credits", e.credits());
      case Event.KeyAdded e -> named(line, "key-added", e.node()).put("key", e.key().hex());
      case Event.HealthReported e ->
          named(line, "health-reported", e.node())
              .put("conditions", String.join(" ", e.conditions()));
      case Event.Inspected e ->
          named(line, "inspected", e.node())
              .put("id", e.check())
              .put("ok", e.ok())
              .put("detail", e.detail());
      case Event.RuleStarted e -> named(line, "rule-started").put("rule", e.rule());
      case Event.RuleEnded e -> named(line, "rule-ended").put("rule", e.rule());
      case Event.RuleFired e -> {
        named(line, "rule-fired", e.node()).put("rule", e.rule()).put("action", e.action());
        e.subject().ifPresent(subject -> messages.write(subject, line.putObject("subject")));
      }
      case Event.DefenceTested e ->
          named(line, "defence-tested", e.node())
              .put("rule", e.rule())
              .put("held", e.held())
              .put("detail", e.detail());
      case Event.Overloaded e -> named(line, "overloaded").put("lag_millis", e.lagMillis());
      case Event.CalmStarted e -> named(line, "calm-started");
      case Event.ClientRequested e -> {
        named(line, "client-requested", e.node())
            .put("id", e.id())
            .put("chain", e.chain())
            .put("transaction", e.transaction().id());
        earlier.write(line, "bytes", e.transaction().canonical());
      }
      case Event.ClientAnswered e -> {
        named(line, "client-answered").put("id", e.id()).put("detail", e.detail());
        e.finalAt().ifPresent(height -> line.put("final_at", height));
      }
      case Event.RunEnded e -> named(line, "run-ended").put("cause", e.cause());
      case Event.LineAltered e -> throw onlyRead(e);
      case Event.LineUnreadable e -> throw onlyRead(e);
    }
  }

  private static IllegalArgumentException onlyRead(Event damage) {
    return new IllegalArgumentException("a damaged history cannot be written: " + damage);
  }

  private static Line named(Line line, String event) {
    return line.put("event", event);
  }

  private static Line named(Line line, String event, String node) {
    return named(line, event).put("node", node);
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
    CommitCertificate certificate = stored.block().certificate();
    line.put("chain", stored.chain())
        .put("height", block.height())
        .put("round", certificate.round())
        .put("block", block.hash())
        .put("proposer", earlier.name(block.header().proposer()))
        .put("transactions", block.transactions().size())
        .put(
            "signers",
            certificate.signatures().stream().map(s -> earlier.name(s.validator())).toList());
    block.header().anchor().ifPresent(anchor -> line.put("anchor", anchor.height()));
    earlier.write(line, "body", block.canonical());
    earlier.write(line, "certificate", certificate.canonical());
  }
}
