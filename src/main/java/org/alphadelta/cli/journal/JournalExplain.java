package org.alphadelta.cli.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.inspect.explain.BlockTimes;
import org.alphadelta.inspect.explain.ChangeStory;
import org.alphadelta.inspect.explain.ConditionStory;
import org.alphadelta.inspect.explain.NodeStories;
import org.alphadelta.inspect.explain.ProposalStory;
import org.alphadelta.inspect.explain.Story;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.Streams;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code adn journal explain}: describes what happened in sentences, and cites the journal events
 * behind each sentence.
 */
@Command(
    name = "explain",
    description =
        "Explain in words what happened, and why. Ask what happened in an upgrade, to an upgrade proposal, in a validator change, to a validator, at "
            + "a block height, when the node joined the network, or when it stopped. 'stall' explains when and why chains stalled. 'conditions' explains every condition. 'evidence' names the validators that signed twice. The verdict comes first. Each "
            + "sentence of the output cites the events that it is based on.",
    footer = {
      "  adn journal explain upgrade --home node1",
      "  adn journal explain change --home node1",
      "  adn journal explain validator alice --home node1",
      "  adn journal explain join --home node1",
      "  adn journal explain height 1200 --home node1",
      "  adn journal explain stop --home node1",
      "  adn journal explain stall --home node1",
      "  adn journal explain conditions disk-low --home node1"
    })
final class JournalExplain extends JournalVerb {
  /** The topics that can be explained. */
  enum Subject {
    /** Explains an upgrade, selected by its proposal id. The default is the newest upgrade. */
    UPGRADE,
    PROPOSAL,
    /** Explains a validator change, selected by its id. The default is the newest change. */
    CHANGE,
    /** Explains the changes that concern one validator, under all its keys. */
    VALIDATOR,
    /** Explains how the node joined a network, optionally selected by Alpha's genesis hash. */
    JOIN,
    HEIGHT,
    /**
     * Explains why the node stopped. An event id selects one stop from the journal, and the default
     * is the newest stop.
     */
    STOP,
    /** Explains every stall of a chain. */
    STALL,
    /** Explains the evidence against validators. */
    EVIDENCE,
    /** Explains every condition, or those with one code. */
    CONDITIONS
  }

  @Parameters(
      index = "0",
      paramLabel = "upgrade|proposal|change|validator|join|height|stop|stall|evidence|conditions",
      description = "Topic to explain.")
  private Subject subject = Subject.UPGRADE;

  @Parameters(
      index = "1",
      arity = "0..2",
      paramLabel = "ID",
      description =
          "The item to explain (default: the newest). For 'upgrade' and 'proposal', give "
              + "a proposal id or its prefix. For 'change', give a change id or its prefix. For 'validator', an address, a key or a configured name is required. For 'join', give Alpha's genesis hash or its "
              + "prefix. For 'stop', give an event id such as 'node 7'. For 'height', a block "
              + "height is required. For 'conditions', give a code (default: all).")
  private List<String> words = new ArrayList<>();

  JournalExplain(CliContext context) {
    super(context);
  }

  @Override
  protected int show(Journal journal) {
    Story story = story(journal.source());
    if (story.sentences().isEmpty()) {
      throw OperatorError.no(
          "The journal has no events for "
              + subject.toString().toLowerCase(Locale.ROOT)
              + id().map(text -> " " + text).orElse("")
              + ". 'adn journal explain join' shows where the journal begins.");
    }
    record Sentence(String text, List<String> events) {}
    List<Sentence> sentences =
        Json.list(
            story.sentences(),
            s -> new Sentence(s.text(), Json.list(s.events(), EventId::toString)));
    print(Json.list(story.sentences(), Story.Sentence::toString), Map.of("sentences", sentences));
    return ExitCode.DONE;
  }

  private Story story(RecordSource source) {
    return switch (subject) {
      case UPGRADE ->
          proposal(hash(source).or(() -> ProposalStory.newestUpgrade(source, codecs())), source);
      case PROPOSAL -> proposal(hash(source), source);
      case CHANGE -> ChangeStory.ofChange(hash(source), source, codecs());
      case VALIDATOR -> ChangeStory.ofValidator(validator(), source, codecs());
      case JOIN -> NodeStories.join(hash(source), source, codecs());
      case HEIGHT -> NodeStories.height(height(), source, codecs());
      case STALL ->
          ConditionStory.of(ConditionCode.CHAIN_STALLED.label()::equals, source, codecs());
      case EVIDENCE -> NodeStories.evidence(source, codecs());
      case CONDITIONS -> ConditionStory.of(code(), source, codecs());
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

  private PublicKey validator() {
    String text = id().orElse("");
    return Address.ofAnyNetwork(text)
        .map(Address::key)
        .or(
            () ->
                Optional.of(text).filter(hex -> hex.matches("[0-9a-f]{64}")).map(PublicKey::ofHex))
        .or(() -> named(text))
        .orElseThrow(
            () ->
                OperatorError.usage(
                    "Give the validator to explain: its address, its key, or its name."));
  }

  private Optional<PublicKey> named(String text) {
    List<PublicKey> keys = names().keys(name -> name.text().equals(text));
    if (keys.size() > 1) {
      throw OperatorError.usage(
          "Several validators have had the name " + text + ". Give one of their keys: " + keys);
    }
    return keys.stream().findFirst();
  }

  private Predicate<String> code() {
    Optional<String> code = id();
    if (code.filter(text -> Labeled.of(ConditionCode.class, text).isEmpty()).isPresent()) {
      throw OperatorError.usage(
          "'"
              + code.get()
              + "' is not a condition. Give one of "
              + List.of(ConditionCode.values())
              + ".");
    }
    return found -> code.orElse(found).equals(found);
  }

  private long height() {
    String text =
        id().orElseThrow(
                () ->
                    OperatorError.usage(
                        "Give the height to explain, as in 'adn journal explain height 1200'."));
    try {
      return Digits.toLong(text);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("The height '" + text + "' is not a whole number.");
    }
  }
}
