package org.alphadelta.cli.journal;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.explain.Question;
import org.alphadelta.journal.inspect.explain.Question.Topic;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.node.api.json.JournalViewApi.MissedReportJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.operator.forensics.FollowedJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.forensics.JournalSource;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn journal explain}: describes what happened in sentences, and cites the journal events
 * behind each sentence.
 */
@Command(
    name = "explain",
    description =
        "Explain in words what happened. Without a topic, tell all incidents: missed heights, stalls, stops and conditions, also from several journals. "
            + "With a topic, tell what happened in an upgrade, to an upgrade proposal, in a validator change, to a validator, when the node joined the network, "
            + "or at a block height. 'evidence' names the validators that signed twice. The verdict comes first, and the sentences cite their events.",
    footer = {
      "  adn journal explain --since 12h --home node1",
      "  adn journal explain --home node1 --file node1.jsonl",
      "  adn journal explain upgrade --home node1",
      "  adn journal explain change --home node1",
      "  adn journal explain validator alice --home node1",
      "  adn journal explain join --home node1",
      "  adn journal explain height 1200 --home node1"
    })
final class JournalExplain extends AdnCommand {
  @Mixin private final JournalSources sources = new JournalSources();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "upgrade|proposal|change|validator|join|height|evidence",
      description = "Topic to explain (default: all incidents).")
  private Optional<String> topicName = Optional.empty();

  @Parameters(
      index = "1",
      arity = "0..2",
      paramLabel = "ID",
      description =
          "The item to explain (default: the newest). For 'upgrade' and 'proposal', give "
              + "a proposal id or its prefix. For 'change', give a change id or its prefix. For 'validator', an address, a key or a configured name is required. For 'join', give Alpha's genesis hash or its "
              + "prefix. For 'height', a block "
              + "height is required.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Without a topic: leave out what ended before this time, such as 12h (ago) or yesterday.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Without a topic: leave out what began after this time.")
  private Optional<String> until = Optional.empty();

  private List<FollowedJournal> journals = List.of();
  private Supplier<ValidatorNames> names = () -> ValidatorNames.NONE;

  @Override
  protected ValidatorNames validatorNames() {
    return names.get();
  }

  @Override
  protected int run() {
    Optional<Topic> topic = topicName.map(JournalExplain::parseTopic);
    List<JournalSource> given = sources.list(context());
    if (topic.isPresent() && given.size() > 1) {
      throw OperatorError.usage(
          "A topic is explained from one journal. Ask each in turn, beginning with 'adn journal explain "
              + String.join(" ", Iterables.concat(List.of(topic.get().label()), words))
              + " "
              + sources.firstOption()
              + "'.");
    }
    List<String> notes = new ArrayList<>();
    journals =
        Json.mapList(
            given,
            source ->
                new FollowedJournal(source, context().codecs(), given.size() == 1, notes::add));
    journals.forEach(FollowedJournal::open);
    if (journals.stream().allMatch(one -> one.journal().isEmpty())) {
      printNote(String.join(" ", notes));
      return journals.stream().mapToInt(FollowedJournal::reportProblems).max().orElseThrow();
    }
    names =
        Suppliers.memoize(
            () ->
                ValidatorNames.mergeUndisputed(
                    Json.mapList(journals, FollowedJournal::validatorNames)));
    int exitCode = ExitCode.DONE;
    try {
      Optional<Path> home = given.getFirst().home();
      topic.ifPresentOrElse(asked -> printAnswer(asked), () -> printIncidents(home));
    } finally {
      // Report damage even if the command failed, because it may explain a missing event.
      progress().erase();
      for (FollowedJournal journal : journals) {
        exitCode = Journal.worseExitCode(exitCode, journal.reportProblems());
      }
      notes.forEach(this::printNote);
    }
    return exitCode;
  }

  private static Topic parseTopic(String name) {
    String known = String.join(", ", Json.mapList(List.of(Topic.values()), Topic::label));
    return Labeled.of(Topic.class, name)
        .orElseThrow(
            () ->
                OperatorError.usage(
                    "There is no topic '"
                        + name
                        + "'. Give none for all incidents, or one of: "
                        + known
                        + "."));
  }

  private boolean hasSiblings(Path home) {
    return !ConfigLoader.readOneOrDefault(
            new HomeLayout(home), context().shell().environment(), ClusterKeys.ADDRESSES)
        .isEmpty();
  }

  private void printAnswer(Topic topic) {
    Optional<String> id = words.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", words));
    Question question =
        new Question(topic, topic == Topic.VALIDATOR ? id.map(this::resolveKeyHex) : id);
    if (since.isPresent() || until.isPresent()) {
      throw OperatorError.usage(
          "A topic takes neither --since nor --until. Leave them out, or use 'adn journal show'.");
    }
    Journal journal = journals.getFirst().journalWithContinuityCheck(progress());
    EventCodecs codecs = journals.getFirst().networkAwareCodecs();

    Story story = question.answer(journal.source(), codecs);
    boolean replacesRetired = JournalHistory.replacesRetired(journal.source());
    if (replacesRetired) {
      printNote("note: " + JournalHistory.RETIRED + ".");
    }
    if (story.sentences().isEmpty()
        && (journal.lacking().isPresent() || journal.lacksEarlier() || replacesRetired)) {
      throw OperatorError.cannotTell(
          "The answer for '"
              + topic.label()
              + "' is unknown, because it may be in the lacking events.");
    }
    if (story.sentences().isEmpty()) {
      String answer =
          topic == Topic.EVIDENCE
              ? "The journal records no double signing"
              : "The journal has no events for "
                  + topic.label()
                  + id.map(text -> " " + text).orElse("");
      throw OperatorError.no(
          answer + ". 'adn journal explain join' shows where the journal begins.");
    }
    List<Story.Sentence> cited = story.sentences();
    record Sentence(String text, List<String> events) {}
    List<Sentence> sentences =
        Json.mapList(
            cited, s -> new Sentence(s.text(), Json.mapList(s.events(), EventId::toString)));
    print(Json.mapList(cited, Story.Sentence::toString), Map.of("sentences", sentences));
  }

  private void printIncidents(Optional<Path> home) {
    long from =
        since.map(text -> TypedTime.parseFromNow("--since", text, this::printNote)).orElse(0L);
    long to =
        until
            .map(text -> TypedTime.parseFromNow("--until", text, this::printNote))
            .orElse(Long.MAX_VALUE);
    if (from > to) {
      throw OperatorError.usage("--since is later than --until. Swap them.");
    }
    if (journals.size() == 1) {
      journals.getFirst().journal().ifPresent(one -> one.requireStream(Streams.NODE));
    }
    IncidentStory story =
        FollowedJournal.readIncidents(journals, Long.MAX_VALUE, from, to, progress())
            .limitToPeriod(from, to);
    print(story.toText(), MissedReportJson.of(story, Integer.MAX_VALUE));
    if (journals.size() == 1 && home.filter(this::hasSiblings).isPresent()) {
      printNote(
          "note: the other machines may have recorded further missed heights. Add --cluster.");
    }
  }

  /** Returns the key of the validator with this address or name, or else the text itself. */
  private String resolveKeyHex(String text) {
    return Address.ofAnyNetwork(text)
        .map(Address::key)
        .or(() -> findKeyByName(text))
        .map(PublicKey::hex)
        .orElse(text);
  }

  private Optional<PublicKey> findKeyByName(String text) {
    List<PublicKey> keys = validatorNames().keys(name -> name.text().equals(text));
    if (keys.size() > 1) {
      throw OperatorError.usage(
          "Several validators have had the name " + text + ". Give one of their keys: " + keys);
    }
    return keys.stream().findFirst();
  }
}
