package org.alphadelta.chaos.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationOutcome;

/**
 * What the checker concludes from a history.
 *
 * @param summary the verdict and its main reason, in one sentence
 * @param rules one element for each rule of the scenario, in its order
 * @param reception sentences on what became of the lies, and of the nodes that told them
 * @param operations one element for each operation of the scenario
 * @param diagnosis added by the runner, if a run of whole nodes is not valid
 */
public record Result(
    Verdict verdict,
    String summary,
    List<PropertyResult> properties,
    List<RuleCount> rules,
    List<String> reception,
    List<OperationResult> operations,
    Transfers transfers,
    Costs costs,
    Optional<Diagnosis> diagnosis) {
  /**
   * The clients' distinct transfers. The rest of those sent were dropped, lost or still pending.
   */
  public record Transfers(long sent, @JsonProperty("final") long finalized, long refused) {}

  /**
   * The outcome for one property.
   *
   * @param checked how often the property was checked, or for a situation, how often it was reached
   * @param findings the first violations, or the reason why the verdict is unknown or not checked
   */
  public record PropertyResult(
      String name, String description, Verdict verdict, long checked, List<Finding> findings) {
    public PropertyResult {
      findings = List.copyOf(findings);
    }
  }

  /**
   * One violation.
   *
   * @param nodes the nodes that it concerns
   * @param culprits the validators whose own signatures prove that they broke the protocol
   * @param entry the index of the history entry at which it became visible
   * @param evidence lines with the facts that a person needs to begin, such as a transfer's terms
   */
  public record Finding(
      String sentence,
      List<String> nodes,
      List<String> culprits,
      Optional<ChainName> chain,
      OptionalLong height,
      long entry,
      List<String> evidence) {
    public Finding(
        String sentence,
        List<String> nodes,
        List<String> culprits,
        Optional<ChainName> chain,
        OptionalLong height,
        long entry) {
      this(sentence, nodes, culprits, chain, height, entry, List.of());
    }

    public Finding {
      evidence = List.copyOf(evidence);
      nodes = List.copyOf(nodes);
      culprits = List.copyOf(culprits);
    }

    /** Returns this finding with further lines of evidence. */
    public Finding withEvidence(List<String> more) {
      return new Finding(
          sentence,
          nodes,
          culprits,
          chain,
          height,
          entry,
          Stream.concat(evidence.stream(), more.stream()).toList());
    }
  }

  /**
   * What the network has spent. No verdict depends on it.
   *
   * @param traffic one element for each machine of a simulated run of whole nodes
   * @param sentences sum this up, if the run has an upgrade or a link delay
   */
  public record Costs(List<Pause> pauses, List<Traffic> traffic, List<String> sentences) {
    public static final Costs NONE = new Costs(List.of(), List.of(), List.of());

    public Costs {
      pauses = List.copyOf(pauses);
      traffic = List.copyOf(traffic);
      sentences = List.copyOf(sentences);
    }
  }

  /**
   * The time from the last block of a source chain before an upgrade to the first block of the
   * target chain {@code chain}, by the times in their headers.
   */
  public record Pause(ChainName chain, long millis) {}

  /** The bytes of a machine's connections with peers during the whole run, TLS included. */
  public record Traffic(String node, long sentBytes, long receivedBytes) {}

  /** How often a rule acted. */
  public record RuleCount(@JsonProperty("name") String id, String does, long fired) {}

  /**
   * One operation of a scenario.
   *
   * @param outcome the label of an {@link OperationOutcome}, or "unfinished" or "not begun"
   * @param reason why it was not done, or ""
   */
  public record OperationResult(
      int number, String name, long millis, String outcome, String reason) {}

  public Result(
      Verdict verdict, String summary, List<PropertyResult> properties, List<RuleCount> rules) {
    this(verdict, summary, properties, rules, List.of());
  }

  public Result(
      Verdict verdict,
      String summary,
      List<PropertyResult> properties,
      List<RuleCount> rules,
      List<OperationResult> operations) {
    this(
        verdict,
        summary,
        properties,
        rules,
        List.of(),
        operations,
        new Transfers(0, 0, 0),
        Costs.NONE,
        Optional.empty());
  }

  public Result {
    operations = List.copyOf(operations);
    properties = List.copyOf(properties);
    rules = List.copyOf(rules);
    reception = List.copyOf(reception);
  }

  /** Returns this result with a diagnosis, unless it is valid. */
  public Result withDiagnosisUnlessValid(Optional<Diagnosis> found) {
    return new Result(
        verdict,
        summary,
        properties,
        rules,
        reception,
        operations,
        transfers,
        costs,
        verdict != Verdict.VALID ? found : Optional.empty());
  }

  /** Returns the violated properties, the most serious first. */
  public List<PropertyResult> violatedProperties() {
    return properties.stream().filter(property -> property.verdict() == Verdict.INVALID).toList();
  }

  /** Returns one sentence for each violation, and for each reason why the verdict is unknown. */
  public List<String> problems() {
    return properties.stream()
        .flatMap(one -> one.findings().stream())
        .map(Finding::sentence)
        .toList();
  }

  public long countViolations(String property) {
    return violatedProperties().stream()
        .filter(one -> one.name().equals(property))
        .mapToLong(one -> one.findings().size())
        .sum();
  }
}
