package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.JsonText;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.explain.BlockTimes;
import org.alphadelta.inspect.explain.NodeStories;
import org.alphadelta.inspect.explain.ProposalStory;
import org.alphadelta.inspect.explain.Story;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code adn journal explain}: tells a story in sentences, each with the events it rests on. */
@Command(
    name = "explain",
    description = "Tell in sentences what happened, each with the events that it rests on.",
    footer = {
      "Examples:",
      "  adn journal explain upgrade --home node1",
      "  adn journal explain join --home node1",
      "  adn journal explain height 1200 --home node1",
      "  adn journal explain stop --home node1",
      ""
    })
final class JournalExplain extends JournalVerb {
  /** What there are stories of. */
  enum Subject {
    /** By the proposal's id, or the newest one. */
    UPGRADE,
    PROPOSAL,
    /** By the hash of Alpha's genesis, or the only one. */
    JOIN,
    HEIGHT,
    /** By the event that recorded the end, or the newest one. */
    STOP
  }

  @Parameters(
      index = "0",
      paramLabel = "upgrade|proposal|join|height|stop",
      description = "What to tell of.")
  private Subject subject = Subject.UPGRADE;

  @Parameters(
      index = "1",
      arity = "0..2",
      paramLabel = "ID",
      description =
          "A proposal's id or the hash of Alpha's genesis, or their first digits; a height; or the event of a stop, like node 7 (default, but for a height: the newest).")
  private List<String> words = new ArrayList<>();

  JournalExplain(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) {
    Story story = story(journal.source());
    if (story.sentences().isEmpty()) {
      throw OperatorError.no(
          subject.toString().toLowerCase(Locale.ROOT),
          id().map(text -> "no event of " + text).orElse("none"),
          "one that this journal tells of; 'adn journal explain join' says where it begins");
    }
    ObjectNode json = JsonText.object();
    ArrayNode sentences = json.putArray("sentences");
    for (Story.Sentence sentence : story.sentences()) {
      ObjectNode one = sentences.addObject().put("text", sentence.text());
      one.set("events", JsonText.array(sentence.events().stream().map(EventId::toString).toList()));
    }
    print(story.sentences().stream().map(Story.Sentence::toString).toList(), json);
    return ExitCode.DONE;
  }

  private Story story(RecordSource source) {
    return switch (subject) {
      case UPGRADE ->
          proposal(hash(source).or(() -> ProposalStory.newestUpgrade(source, codecs())), source);
      case PROPOSAL -> proposal(hash(source), source);
      case JOIN -> NodeStories.join(hash(source), source, codecs());
      case HEIGHT -> NodeStories.height(height(), source, codecs());
      case STOP ->
          NodeStories.stop(
              id().map(
                      text ->
                          TypedIds.event(
                              "ID", text.matches("[0-9]+") ? Streams.NODE + " " + text : text)),
              source,
              codecs());
    };
  }

  private Story proposal(Optional<Hash> named, RecordSource source) {
    BlockTimes times = home().map(HomeFiles::layout).map(BlockTimes::of).orElse(BlockTimes.UNKNOWN);
    return named
        .or(() -> ProposalStory.newest(source, codecs()))
        .map(proposal -> ProposalStory.of(proposal, source, codecs(), times))
        .orElse(new Story(List.of()));
  }

  private Optional<String> id() {
    return words.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", words));
  }

  private Optional<Hash> hash(RecordSource source) {
    return id().map(text -> TypedIds.subject("ID", text, source, codecs()));
  }

  private long height() {
    String text = id().orElseThrow(() -> OperatorError.usage("ID", "none", "a height"));
    try {
      return Digits.toLong(text);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("ID", "'" + text + "'", "a whole number");
    }
  }
}
