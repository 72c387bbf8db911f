package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * What {@code adn journal explain} or the web console asks of a journal.
 *
 * @param id the item to explain; empty for the newest, or for all
 */
public record Question(Topic topic, Optional<String> id) {
  private static final String DIGITS = "4 to 64 hexadecimal digits";

  /** The topics, with the form of their ids. */
  public enum Topic implements Labeled {
    UPGRADE(DIGITS),
    PROPOSAL(DIGITS),
    CHANGE(DIGITS),
    VALIDATOR("a validator's address, key or name"),
    JOIN(DIGITS),
    HEIGHT("a block height, such as 1200"),
    EVIDENCE("no id");

    private final String form;

    Topic(String form) {
      this.form = form;
    }

    public String form() {
      return form;
    }
  }

  /**
   * Checks an id as a user has typed it. A validator must be given by its key.
   *
   * @throws OperatorError if the id does not fit the topic
   */
  public Question {
    id = id.map(text -> text.toLowerCase(Locale.ROOT).replaceAll("([.]{3}|\u2026)$", ""));
    String text = id.orElse("");
    boolean fits =
        switch (topic) {
          case UPGRADE, PROPOSAL, CHANGE, JOIN -> id.isEmpty() || text.matches("[0-9a-f]{4,64}");
          case VALIDATOR -> text.matches("[0-9a-f]{64}");
          case HEIGHT -> text.matches("[0-9]{1,18}");
          case EVIDENCE -> id.isEmpty();
        };
    if (!fits) {
      throw OperatorError.usage("The topic '" + topic.label() + "' takes " + topic.form() + ".");
    }
  }

  /**
   * Returns the answer, which has no sentences if the journal does not know the item.
   *
   * @throws OperatorError if several ids begin with the given digits
   */
  public Story answer(RecordSource source, EventCodecs codecs) {
    Function<Optional<Hash>, Story> proposal =
        named ->
            named
                .or(() -> ProposalStory.findNewestProposal(source))
                .map(found -> ProposalStory.of(found, source, codecs))
                .orElse(Story.NONE);
    return switch (topic) {
      case UPGRADE ->
          answerWithResolvedId(
              source,
              named -> proposal.apply(named.or(() -> ProposalStory.findNewestUpgrade(source))));
      case PROPOSAL -> answerWithResolvedId(source, proposal);
      case CHANGE ->
          answerWithResolvedId(source, named -> ChangeStory.ofChange(named, source, codecs));
      case JOIN ->
          answerWithResolvedId(source, named -> NodeStories.explainJoin(named, source, codecs));
      case VALIDATOR -> ChangeStory.ofValidator(PublicKey.ofHex(id.orElseThrow()), source, codecs);
      case HEIGHT -> NodeStories.explainHeight(Digits.toLong(id.orElseThrow()), source, codecs);
      case EVIDENCE -> NodeStories.explainEvidence(source, codecs);
    };
  }

  private Story answerWithResolvedId(RecordSource source, Function<Optional<Hash>, Story> story) {
    Optional<Hash> named = id.flatMap(digits -> resolvePrefix(digits, source));
    return id.isPresent() && named.isEmpty() ? Story.NONE : story.apply(named);
  }

  /**
   * Returns the proposal id, change id or genesis hash that begins with these lower-case digits.
   *
   * @throws OperatorError if the journal has several
   */
  public static Optional<Hash> resolvePrefix(String digits, RecordSource source) {
    if (digits.length() == 2 * Hash.LENGTH) {
      return Optional.of(Hash.ofHex(digits));
    }
    List<Hash> found =
        Timeline.recordsWithSubjects(source)
            .flatMap(record -> record.correlation().stream())
            .map(Correlation::id)
            .filter(hash -> hash.hex().startsWith(digits))
            .distinct()
            .toList();
    if (found.size() > 1) {
      throw OperatorError.usage(
          lenientFormat(
              "%s matches both %s and %s. Give more digits.",
              digits, found.getFirst(), found.getLast()));
    }
    return found.stream().findFirst();
  }
}
