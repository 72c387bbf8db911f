package org.alphadelta.node.api.journal;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.node.api.json.JournalViewApi.CitedSentenceJson;
import org.alphadelta.node.api.json.JournalViewApi.ExplanationJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalFindingJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalVerdictJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalVerificationJson;

/**
 * Answers a question for several journals at once. One journal must not answer for the others,
 * because a cheater's own journal has no evidence against it.
 *
 * @param journals by their names
 * @param unopened the names of the journals that could not be opened
 */
record JointAnswers(Map<String, Analyses> journals, List<String> unopened) {
  private static final List<String> VERDICTS = List.of("ok", "unknown", "wrong");

  /** Returns the sentences of each journal under its name, and names those that say nothing. */
  ExplanationJson pollExplanation(String topic, Optional<String> id) {
    Map<String, ExplanationJson> answers =
        ImmutableMap.copyOf(Maps.transformValues(journals, one -> one.pollExplanation(topic, id)));
    List<CitedSentenceJson> sentences = new ArrayList<>();
    answers.forEach(
        (name, answer) ->
            answer
                .sentences()
                .forEach(
                    one -> sentences.add(new CitedSentenceJson(one.text(), one.events(), name))));
    boolean isDone = answers.values().stream().allMatch(one -> one.state().equals("done"));
    Set<String> silent = Maps.filterValues(answers, one -> one.sentences().isEmpty()).keySet();
    if (isDone && !silent.isEmpty()) {
      sentences.add(
          remark("Nothing about this is in the journal of " + String.join(", ", silent) + "."));
    }
    unopened.forEach(name -> sentences.add(remark(describeUnopened(name))));
    return new ExplanationJson(
        isDone ? "done" : "running",
        answers.values().stream().allMatch(ExplanationJson::current),
        sentences,
        answers.values().stream().mapToInt(ExplanationJson::omitted).sum());
  }

  private static CitedSentenceJson remark(String text) {
    return new CitedSentenceJson(text, List.of(), "");
  }

  private static String describeUnopened(String name) {
    return "The journal of " + name + " could not be opened.";
  }

  /** Returns the worst verdict, once each journal has one. */
  JournalVerificationJson pollVerification() {
    Map<String, JournalVerificationJson> answers =
        ImmutableMap.copyOf(Maps.transformValues(journals, Analyses::pollVerification));
    Collection<JournalVerificationJson> all = answers.values();
    return new JournalVerificationJson(
        all.stream().allMatch(one -> one.state().equals("done")) ? "done" : "running",
        all.stream().mapToLong(JournalVerificationJson::read).sum(),
        all.stream().allMatch(one -> one.result().isPresent())
            ? Optional.of(join(Maps.transformValues(answers, one -> one.result().orElseThrow())))
            : Optional.empty());
  }

  private JournalVerdictJson join(Map<String, JournalVerdictJson> verdicts) {
    List<JournalFindingJson> findings = new ArrayList<>();
    verdicts.forEach(
        (name, verdict) ->
            verdict
                .findings()
                .forEach(
                    one ->
                        findings.add(
                            new JournalFindingJson(
                                one.kind(), one.event(), one.sentence(), name))));
    unopened.forEach(
        name ->
            findings.add(
                new JournalFindingJson("unknown", Optional.empty(), describeUnopened(name), "")));
    Collection<JournalVerdictJson> all = verdicts.values();
    return new JournalVerdictJson(
        Stream.concat(
                all.stream().map(JournalVerdictJson::verdict),
                Stream.of(unopened.isEmpty() ? "ok" : "unknown"))
            .max(Comparator.comparingInt(VERDICTS::indexOf))
            .orElseThrow(),
        all.stream().mapToLong(JournalVerdictJson::events).sum(),
        all.stream().mapToLong(JournalVerdictJson::streams).sum(),
        all.stream().mapToLong(JournalVerdictJson::timeMillis).min().orElseThrow(),
        all.stream().allMatch(one -> one.scope().equals("home")) ? "home" : "records",
        findings);
  }
}
