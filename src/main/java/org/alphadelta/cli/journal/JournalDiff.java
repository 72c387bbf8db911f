package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.explain.Story;
import org.alphadelta.journal.inspect.verify.DecidedFacts;
import org.alphadelta.journal.inspect.verify.DecidedFacts.Disagreement;
import org.alphadelta.journal.inspect.verify.DecidedFacts.Fact;
import org.alphadelta.journal.inspect.verify.DecidedFacts.OwnVote;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.forensics.ContinuityCheck;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.protocol.governance.Ballot;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code adn journal diff}: checks whether two nodes recorded the same decisions. */
@Command(
    name = "diff",
    description =
        "Compare the decisions recorded in two journals, ignoring event times and order. "
            + "Also shows where the two validators voted differently, which is not a contradiction. "
            + "Exits with 3 if the journals contradict each other or if either is damaged, or 4 "
            + "if they have nothing in common.",
    footer = {
      "  adn journal diff node1 node2",
      "  adn journal diff node1.jsonl http://10.0.0.2:4180"
    })
final class JournalDiff extends AdnCommand {
  private static final String LOCATION =
      "A home directory, a file from 'adn journal export', or a node's URL.";

  @Parameters(index = "0", paramLabel = "A", description = LOCATION)
  private String one = "";

  @Parameters(index = "1", paramLabel = "B", description = LOCATION)
  private String other = "";

  /** How the validators of the journals A and B voted on a proposal, if they voted differently. */
  private record OwnVotes(Hash proposalId, Optional<Ballot> a, Optional<Ballot> b) {
    static OwnVotes of(Disagreement votes) {
      return new OwnVotes(
          votes.proposal(),
          votes.first().flatMap(OwnVote::counted),
          votes.second().flatMap(OwnVote::counted));
    }
  }

  @Override
  protected int run() throws IOException {
    Journal a = Journal.of(one, context());
    Journal b = Journal.of(other, context());
    ContinuityCheck ofA = new ContinuityCheck(a.withProgress(progress()).source());
    ContinuityCheck ofB = new ContinuityCheck(b.withProgress(progress()).source());
    // Use one address format for both journals, even if they started on different networks.
    EventCodecs codecs =
        Story.codecsWithNetworks(Story.codecsWithNetworks(context().codecs(), ofB), ofA);
    int exitCode = printComparison(DecidedFacts.extractFromBoth(ofA, ofB, codecs));
    int codeOfA = a.reportProblems(ofA, line -> printNote(one + ": " + line));
    int codeOfB = b.reportProblems(ofB, line -> printNote(other + ": " + line));
    return Journal.worseExitCode(Journal.worseExitCode(codeOfA, codeOfB), exitCode);
  }

  private int printComparison(DecidedFacts.Both facts) {
    Map<String, Fact> first = facts.first();
    Map<String, Fact> second = facts.second();
    List<String> lines = new ArrayList<>();
    record Difference(String about, String a, String b) {}
    record Report(
        List<Difference> differences,
        List<OwnVotes> ownVotes,
        List<String> onlyA,
        List<String> onlyB,
        long common) {}
    List<Difference> differences = new ArrayList<>();
    first.forEach(
        (about, fact) -> {
          Fact another = second.get(about);
          if (another != null && fact.contradicts(another)) {
            lines.add((lines.isEmpty() ? "first difference: " : "differs: ") + about);
            lines.add("  " + one + ": " + describe(fact));
            lines.add("  " + other + ": " + describe(another));
            differences.add(
                new Difference(about, fact.event().toString(), another.event().toString()));
          }
        });
    facts.votes().forEach(votes -> lines.add(describe(votes)));
    List<String> onlyA = collectUnmatchedFacts(one, first, second, lines);
    List<String> onlyB = collectUnmatchedFacts(other, second, first, lines);
    long common = first.keySet().stream().filter(second::containsKey).count();

    lines.add("facts in both: " + common + "; contradictions: " + differences.size());
    print(
        lines,
        new Report(differences, Json.mapList(facts.votes(), OwnVotes::of), onlyA, onlyB, common));
    if (!differences.isEmpty()) {
      return ExitCode.NO;
    }
    return common == 0 ? ExitCode.CANNOT_TELL : ExitCode.DONE;
  }

  private static List<String> collectUnmatchedFacts(
      String location, Map<String, Fact> mine, Map<String, Fact> others, List<String> lines) {
    List<String> events = new ArrayList<>();
    mine.forEach(
        (about, fact) -> {
          Fact another = others.get(about);
          if (another == null || another.mayBeSupersededBy(fact)) {
            lines.add("only " + location + ": " + describe(fact));
            events.add(fact.event().toString());
          }
        });
    return events;
  }

  private String describe(Disagreement votes) {
    return lenientFormat(
        "own votes on proposal %s: %s %s, %s %s",
        votes.proposal().brief(), one, describe(votes.first()), other, describe(votes.second()));
  }

  private static String describe(Optional<OwnVote> vote) {
    return vote.map(own -> own.text() + " [" + own.event() + "]")
        .orElse("has no vote in its journal");
  }

  private static String describe(Fact fact) {
    return fact.sentence() + " [" + fact.event() + "]";
  }
}
