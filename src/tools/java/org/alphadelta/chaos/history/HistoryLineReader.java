package org.alphadelta.chaos.history;

import com.google.common.base.Splitter;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.SignedTransaction;

/** Rebuilds the events of one history from the lines that {@link EventWriter} wrote. */
final class HistoryLineReader {
  private final EarlierLines earlier = new EarlierLines();
  private final MessageFields messages = new MessageFields(earlier);

  /**
   * Returns the event of the next line.
   *
   * @throws IllegalArgumentException if a field is malformed, or refers to a missing line
   */
  Event read(Line line) {
    return switch (line.text("event")) {
      case "run-started" -> runStarted(line);
      case "genesis-created" ->
          new Event.GenesisCreated(
              line.constant("pair", PairName.class), decode(line, "bytes", GenesisPair.CODEC));
      case "message-sent" -> messageSent(line);
      case "message-delivered" -> new Event.MessageDelivered(referred(line));
      case "message-lost" ->
          new Event.MessageLost(referred(line), line.optional("rule", line::text));
      case "operation-started" -> new Event.OperationStarted(line.smallNumber("number"));
      case "operation-ended" ->
          new Event.OperationEnded(
              line.smallNumber("number"), line.optional("failure", line::text));
      case "rule-started" -> new Event.RuleStarted(line.text("rule"));
      case "rule-ended" -> new Event.RuleEnded(line.text("rule"));

      case "overloaded" -> new Event.Overloaded(line.number("lag_millis"));
      case "calm-started" -> new Event.CalmStarted();
      case "client-answered" ->
          new Event.ClientAnswered(
              line.number("id"), line.optionalNumber("final_at"), line.text("detail"));
      case "payment-ended" ->
          new Event.PaymentEnded(
              line.number("id"),
              line.smallNumber("exit_code"),
              line.optional("transaction", line::hash));
      case "run-ended" -> new Event.RunEnded(line.constant("cause", Event.EndCause.class));
      default -> atNode(line, line.text("node"));
    };
  }

  private Event atNode(Line line, String node) {
    return switch (line.text("event")) {
      case "peer-disconnected" ->
          new Event.PeerDisconnected(node, line.text("peer"), line.text("reason"));
      case "block-stored" ->
          new Event.BlockStored(
              node,
              chain(line),
              new CommittedBlock(
                  decode(line, "body", Block.CODEC),
                  line.optional(
                      "certificate", field -> decode(line, field, CommitCertificate.CODEC))));
      case "snapshot-installed" ->
          new Event.SnapshotInstalled(node, chain(line), line.number("height"), line.hash("block"));
      case "evidence-recorded" ->
          new Event.EvidenceRecorded(node, chain(line), decode(line, "bytes", Evidence.CODEC));
      case "balance-served" ->
          new Event.BalanceServed(
              node,
              chain(line),
              line.number("height"),
              PublicKey.ofHex(line.text("owner")),
              line.number("credits"));
      case "payment-started" ->
          new Event.PaymentStarted(line.number("id"), node, PaymentOrder.read(line));
      case "deposit-credited" ->
          new Event.DepositCredited(node, line.hash("transaction"), line.number("credits"));
      case "feed-refused" -> new Event.FeedRefused(node, line.text("detail"));
      case "ledger-reconciled" ->
          new Event.LedgerReconciled(
              node,
              chain(line),
              line.number("height"),
              PublicKey.ofHex(line.text("owner")),
              line.number("credits"));
      case "key-added" -> new Event.KeyAdded(node, PublicKey.ofHex(line.text("key")));
      case "health-reported" ->
          new Event.HealthReported(
              node, Splitter.on(' ').omitEmptyStrings().splitToList(line.text("conditions")));
      case "inspected" ->
          new Event.Inspected(node, line.text("id"), line.flag("ok"), line.text("detail"));
      case "node-started" -> new Event.NodeStarted(node);
      case "node-stopped" ->
          new Event.NodeStopped(
              node, line.constant("cause", Event.StopCause.class), line.text("detail"));
      case "chain-opened" ->
          new Event.ChainOpened(
              node,
              chain(line),
              line.number("height"),
              line.optional("last_signed", line::object).map(messages::signature));
      case "change-scheduled" ->
          new Event.ChangeScheduled(node, chain(line), line.number("effective_height"));
      case "node-rebuilt" -> new Event.NodeRebuilt(node);
      case "signer-signed" ->
          new Event.SignerSigned(node, chain(line), messages.signature(line.object("signed")));
      case "signer-misused" ->
          new Event.SignerMisused(node, chain(line), messages.signature(line.object("signed")));
      case "disk-damaged" -> new Event.DiskDamaged(node);
      case "chain-left" -> new Event.ChainLeft(node, chain(line), line.number("last_height"));
      case "block-shown" ->
          new Event.BlockShown(
              node,
              chain(line),
              line.hash("block"),
              line.optional("body", field -> decode(line, field, Block.CODEC)));
      case "genesis-accepted" -> new Event.GenesisAccepted(node, pairId(line));
      case "proposal-decided" ->
          new Event.ProposalDecided(node, line.hash("proposal"), line.flag("approved"));
      case "upgrade-step-reached" ->
          new Event.UpgradeStepReached(node, line.constant("step", UpgradeStep.class));
      case "rule-fired" ->
          new Event.RuleFired(
              line.text("rule"),
              node,
              line.text("action"),
              line.optional("subject", line::object).map(messages::transmission));
      case "defence-tested" ->
          new Event.DefenceTested(line.text("rule"), node, line.flag("held"), line.text("detail"));
      case "client-requested" ->
          new Event.ClientRequested(
              line.number("id"), node, chain(line), decode(line, "bytes", SignedTransaction.CODEC));
      default -> throw Line.wrong("event");
    };
  }

  private Event runStarted(Line line) {
    Roster roster =
        new Roster(line.objects("nodes").stream().map(HistoryLineReader::node).toList());
    earlier.remember(roster);
    return new Event.RunStarted(line.constant("mode", Mode.class), roster);
  }

  private static Roster.Node node(Line node) {
    return new Roster.Node(
        node.text("name"),
        node.constant("part", Roster.Part.class),
        Stream.concat(Stream.of(node), node.objects("later_keys").stream())
            .map(one -> PublicKey.ofHex(one.text("key")))
            .toList(),
        node.flag("byzantine"));
  }

  private Event messageSent(Line line) {
    Event.MessageSent sent = new Event.MessageSent(line.number("id"), messages.transmission(line));
    earlier.remember(sent);
    return sent;
  }

  private Event.MessageSent referred(Line line) {
    long id = line.number("id");
    return line.has("kind")
        ? new Event.MessageSent(id, messages.transmission(line))
        : earlier
            .message(id)
            .orElseThrow(
                () -> new IllegalArgumentException("it refers to the missing message " + id));
  }

  private static GenesisPairId pairId(Line line) {
    return new GenesisPairId(
        line.constant("network", NetworkId.class),
        line.smallNumber("generation"),
        line.hash("alpha"),
        line.hash("delta"));
  }

  private static ChainName chain(Line line) {
    return line.constant("chain", ChainName.class);
  }

  private <T> T decode(Line line, String field, Codec<T> codec) {
    return codec.decode(earlier.read(line, field)).orThrow();
  }
}
