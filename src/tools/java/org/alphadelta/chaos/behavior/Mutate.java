package org.alphadelta.chaos.behavior;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/** The small changes of ByzzFuzz (Winter and others, OOPSLA 2023). */
final class Mutate extends BuiltIn {
  /** The part of a message that is changed. */
  enum Field implements Labeled {
    HEIGHT,
    ROUND,
    /** A vote's type, or a proposal's valid round. */
    STEP,
    VALUE
  }

  private static final List<String> FIELDS =
      Arrays.stream(Field.values()).map(Field::label).toList();

  Mutate() {
    super(
        "Changes one field of its proposals and votes a little, signs them again, and sends them to some of its peers.",
        "The honest validators agree, and none of them crashes.",
        Parameter.optional(
                "field",
                Parameter.Type.WORDS,
                "The fields to change; step is a vote's type or a proposal's valid round. The default is all.")
            .oneOf(FIELDS));
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.transmission().position().isEmpty()) {
      return;
    }
    Position at = message.transmission().position().get();
    Chain chain = message.chain();
    Draws draws = context.draws().of(at.toString());
    boolean first =
        Targets.pickValidatorsOneShortOfQuorum(context, chain, at.height(), at.round())
                .indexOf(message.peer())
            == 0;
    if (first || draws.of(message.peer()).chance(0.5)) {
      List<String> given = context.arguments().list("field");
      String label = draws.of("field").among(given.isEmpty() ? FIELDS : given);
      Field field = Labeled.of(Field.class, label).orElseThrow();
      if (message.vote().isPresent()) {
        message.replace(
            chain.forger().sign(mutateField(chain, message.vote().get(), field, draws)));
      } else {
        BlockProposal changed = mutateField(chain, message.proposal().orElseThrow(), field, draws);
        message.replace(chain.forger().sign(changed, message.block(), Optional.empty()));
      }
    }
  }

  private static Vote mutateField(Chain chain, Vote v, Field field, Draws draws) {
    VoteType otherType = v.type() == VoteType.PREVOTE ? VoteType.PRECOMMIT : VoteType.PREVOTE;
    return new Vote(
        field == Field.STEP ? otherType : v.type(),
        field == Field.HEIGHT ? drawAdjacent(v.height(), 1, draws) : v.height(),
        field == Field.ROUND ? (int) drawAdjacent(v.round(), 0, draws) : v.round(),
        field != Field.VALUE
            ? v.value()
            : draws.chance(0.5)
                ? conflictingValue(chain, v)
                : Optional.of(otherRecentBlockHash(chain, v.height(), v.value())),
        v.validator());
  }

  private static BlockProposal mutateField(Chain chain, BlockProposal p, Field field, Draws draws) {
    Optional<Integer> otherValidRound =
        p.validRound().isPresent() ? Optional.empty() : Optional.of(Math.max(0, p.round() - 1));
    return new BlockProposal(
        field == Field.HEIGHT ? drawAdjacent(p.height(), 1, draws) : p.height(),
        field == Field.ROUND ? (int) drawAdjacent(p.round(), 0, draws) : p.round(),
        field == Field.VALUE
            ? otherRecentBlockHash(chain, p.height(), Optional.of(p.value()))
            : p.value(),
        field == Field.STEP ? otherValidRound : p.validRound(),
        p.proposer());
  }

  private static long drawAdjacent(long number, long least, Draws draws) {
    return number > least && draws.chance(0.5) ? number - 1 : number + 1;
  }

  /** Returns another block that was proposed at this height or the one before. */
  private static Hash otherRecentBlockHash(Chain chain, long height, Optional<Hash> now) {
    return Stream.concat(
            chain.seen().proposals(height).stream(), chain.seen().proposals(height - 1).stream())
        .map(BlockProposal::value)
        .filter(value -> !now.equals(Optional.of(value)))
        .findFirst()
        .orElse(Forger.wrongHash());
  }
}
