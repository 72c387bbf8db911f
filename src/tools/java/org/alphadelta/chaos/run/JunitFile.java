package org.alphadelta.chaos.run;

import com.google.common.xml.XmlEscapers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Printable;

/**
 * Writes results in the JUnit XML format that CI servers show. A run is a suite, with a test for
 * its verdict, for each property and for each rule. Invalid is a failure, unknown is an error, and
 * a property that was not checked is skipped.
 */
final class JunitFile {
  private record Case(String name, Verdict verdict, String message, List<String> evidence) {}

  private JunitFile() {}

  static String of(List<Outcome> runs) {
    return of(runs.stream().map(run -> new Batch.Run(run, Duration.ZERO)).toList(), List.of());
  }

  /** A job that was not run is a suite with one skipped test. */
  static String of(List<Batch.Run> runs, List<Batch.Job> notRun) {
    StringBuilder xml =
        new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n");
    for (Batch.Run run : runs) {
      Outcome outcome = run.outcome();
      appendSuite(
          name(outcome.scenario(), outcome.mode()),
          cases(outcome.result()),
          outcome.replay(),
          run.took(),
          xml);
    }
    for (Batch.Job job : notRun) {
      Case skipped = new Case("verdict", Verdict.NOT_CHECKED, "It was not run.", List.of());
      appendSuite(name(job.scenario(), job.mode()), List.of(skipped), "", Duration.ZERO, xml);
    }
    return xml.append("</testsuites>\n").toString();
  }

  private static String name(Scenario scenario, Mode mode) {
    return scenario.name() + "." + mode.label() + ".seed" + scenario.seed();
  }

  private static void appendSuite(
      String name, List<Case> cases, String replay, Duration took, StringBuilder xml) {
    xml.append("  <testsuite")
        .append(attribute("name", name))
        .append(attribute("tests", cases.size()))
        .append(attribute("failures", count(cases, Verdict.INVALID)))
        .append(attribute("errors", count(cases, Verdict.UNKNOWN)))
        .append(attribute("skipped", count(cases, Verdict.NOT_CHECKED)))
        .append(took.isZero() ? "" : attribute("time", took.toMillis() / 1_000.0))
        .append(">\n");
    for (Case test : cases) {
      xml.append("    <testcase")
          .append(attribute("classname", name))
          .append(attribute("name", test.name()));
      if (test.verdict() == Verdict.VALID) {
        xml.append("/>\n");
      } else if (test.verdict() == Verdict.NOT_CHECKED) {
        xml.append("><skipped" + attribute("message", ("Not checked. " + test.message()).strip()))
            .append("/></testcase>\n");
      } else {
        String tag = test.verdict() == Verdict.INVALID ? "failure" : "error";
        xml.append("><" + tag + attribute("message", test.message()) + ">")
            .append(
                XmlEscapers.xmlContentEscaper()
                    .escape(
                        Stream.concat(test.evidence().stream(), Stream.of(replay))
                            .map(Printable::escapeLine)
                            .collect(Collectors.joining("\n"))))
            .append("</" + tag + "></testcase>\n");
      }
    }
    xml.append("  </testsuite>\n");
  }

  private static List<Case> cases(Result result) {
    List<Case> cases = new ArrayList<>();
    cases.add(
        new Case(
            "verdict",
            result.verdict(),
            result.summary(),
            result.violatedProperties().stream()
                .limit(1)
                .flatMap(property -> property.findings().stream().limit(1))
                .flatMap(finding -> finding.evidence().stream())
                .toList()));
    for (Result.PropertyResult property : result.properties()) {
      List<String> findings = property.findings().stream().map(Result.Finding::sentence).toList();
      cases.add(
          new Case(
              property.name(),
              property.verdict(),
              String.join(" ", findings),
              property.findings().stream().flatMap(JunitFile::describe).toList()));
    }
    for (Result.RuleCount rule : result.rules()) {
      // A violation ends the run, so later rules had no chance to fire.
      boolean missed = rule.fired() == 0 && result.verdict() == Verdict.UNKNOWN;
      if (missed || rule.fired() > 0) {
        Verdict verdict = missed ? Verdict.UNKNOWN : Verdict.VALID;
        cases.add(new Case(rule.id() + " fires", verdict, "The rule never fired.", List.of()));
      }
    }
    return cases;
  }

  private static Stream<String> describe(Result.Finding finding) {
    return Stream.concat(
        Stream.of(finding.sentence()), finding.evidence().stream().map(line -> "  " + line));
  }

  private static long count(List<Case> cases, Verdict verdict) {
    return cases.stream().filter(test -> test.verdict() == verdict).count();
  }

  private static String attribute(String name, Object value) {
    return " " + name + "=\"" + XmlEscapers.xmlAttributeEscaper().escape(value.toString()) + "\"";
  }
}
