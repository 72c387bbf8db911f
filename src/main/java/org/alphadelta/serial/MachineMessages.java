package org.alphadelta.serial;

import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.machine.MachineAgent;
import org.alphadelta.actor.machine.MachineView;
import org.alphadelta.actor.machine.SeatCoordinator;
import org.alphadelta.core.Digits;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.Draft;
import org.alphadelta.serial.proto.MachineReport;
import org.alphadelta.serial.proto.MachineRetry;
import org.alphadelta.serial.proto.MachineRoster;
import org.alphadelta.serial.proto.MachineSubmit;
import org.alphadelta.serial.proto.MachineVote;

/**
 * Codecs for the messages within a clustered validator, which is one validator that runs on several
 * machines. The messages travel between the machines and the actor that coordinates which of them
 * signs.
 */
final class MachineMessages {
  private static final Codec<Draft> DRAFT = draft();

  static final List<MessageCodec<?, ?>> ALL =
      List.of(
          new MessageCodec<>(
              "machine.report.1",
              SeatCoordinator.Report.class,
              MachineReport.parser(),
              MachineMessages::write,
              MachineMessages::read),
          new MessageCodec<>(
              "machine.roster.1",
              MachineAgent.Roster.class,
              MachineRoster.parser(),
              (m, refs) ->
                  MachineRoster.newBuilder()
                      .addAllReports(m.reports().stream().map(r -> write(r, refs)).toList())
                      .setCoordinator(m.coordinator())
                      .build(),
              (p, refs) ->
                  new MachineAgent.Roster(
                      p.getReportsList().stream().map(r -> read(r, refs)).toList(),
                      p.getCoordinator())),
          new MessageCodec<>(
              "machine.vote.1",
              MachineAgent.CastVote.class,
              MachineVote.parser(),
              (m, refs) ->
                  MachineVote.newBuilder()
                      .setProposal(ProtoFields.of(m.proposal()))
                      .setBallot(MachineVote.Ballot.valueOf(m.ballot().name()))
                      .setReplyTo(refs.write(m.replyTo()))
                      .build(),
              (p, refs) ->
                  new MachineAgent.CastVote(
                      ProtoFields.hash(p.getProposal()),
                      Ballot.valueOf(p.getBallot().name()),
                      refs.read(p.getReplyTo()))),
          new MessageCodec<>(
              "machine.submit.1",
              MachineAgent.Submit.class,
              MachineSubmit.parser(),
              (m, refs) ->
                  MachineSubmit.newBuilder()
                      .setChain(MachineSubmit.Chain.valueOf(m.kind().name()))
                      .setPayload(ProtoFields.of(DRAFT.encode(m.draft())))
                      .setReplyTo(refs.write(m.replyTo()))
                      .build(),
              (p, refs) -> {
                Draft draft = ProtoFields.value(DRAFT, p.getPayload());
                return new MachineAgent.Submit(
                    ChainKind.valueOf(p.getChain().name()), draft, refs.read(p.getReplyTo()));
              }),
          new MessageCodec<>(
              "machine.retry.1",
              MachineAgent.RetryUpgrade.class,
              MachineRetry.parser(),
              (m, refs) -> MachineRetry.newBuilder().setReplyTo(refs.write(m.replyTo())).build(),
              (p, refs) -> new MachineAgent.RetryUpgrade(refs.read(p.getReplyTo()))));

  private MachineMessages() {}

  private static MachineReport write(SeatCoordinator.Report report, ActorRefs refs) {
    MachineView view = report.view();
    MachineReport.Builder fields = MachineReport.newBuilder();
    view.server().ifPresent(fields::setServer);
    view.hears().ifPresent(fields::setHears);
    return fields
        .setName(view.name())
        .setEpoch(view.epoch())
        .setHolds(view.holds())
        .setReplyTo(refs.write(report.replyTo()))
        .build();
  }

  private static SeatCoordinator.Report read(MachineReport fields, ActorRefs refs) {
    return new SeatCoordinator.Report(
        new MachineView(
            fields.getName(),
            fields.hasServer() ? Optional.of(fields.getServer()) : Optional.empty(),
            fields.getEpoch(),
            fields.getHolds(),
            fields.hasHears() ? Optional.of(fields.getHears()) : Optional.empty()),
        refs.read(fields.getReplyTo()));
  }

  /** Returns the codec of a draft. Its sequence number is text, because 0 differs from none. */
  private static Codec<Draft> draft() {
    FieldType<Optional<Long>> sequence =
        FieldType.TEXT.as(
            text -> text.isEmpty() ? Optional.empty() : Optional.of(Digits.toLong(text)),
            number -> number.map(Object::toString).orElse(""));
    return Codec.of(Draft.class, "payload", BlockLimits.MAX_TRANSACTION_BYTES).with(3, sequence);
  }
}
