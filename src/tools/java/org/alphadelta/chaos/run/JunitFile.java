package org.alphadelta.chaos.run;

import com.google.common.xml.XmlEscapers;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;

/**
 * Writes results in the JUnit XML format that CI servers show. A run is a suite, with a test for
 * its verdict, for each property and for each rule. Invalid is a failure, unknown is an error, and
 * a property that was not checked is skipped.
 */
final class JunitFile {
  private record Case(String name, Verdict verdict, String message) {}

  private JunitFile() {}

  static String of(List<Outcome> runs) {
    StringBuilder xml =
        new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n");
    runs.forEach(run -> suite(run, xml));
    return xml.append("</testsuites>\n").toString();
  }

  private static void suite(Outcome run, StringBuilder xml) {
    String name =
        run.scenario().name() + "." + run.mode().label() + ".seed" + run.scenario().seed();
    List<Case> cases = cases(run.result());
    xml.append("  <testsuite")
        .append(attribute("name", name))
        .append(attribute("tests", cases.size()))
        .append(attribute("failures", count(cases, Verdict.INVALID)))
        .append(attribute("errors", count(cases, Verdict.UNKNOWN)))
        .append(attribute("skipped", count(cases, Verdict.NOT_CHECKED)))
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
            .append(XmlEscapers.xmlContentEscaper().escape(run.replay()))
            .append("</" + tag + "></testcase>\n");
      }
    }
    xml.append("  </testsuite>\n");
  }

  private static List<Case> cases(Result result) {
    List<Case> cases = new ArrayList<>();
    cases.add(new Case("verdict", result.verdict(), result.summary()));
    for (Result.PropertyResult property : result.properties()) {
      List<String> findings = property.findings().stream().map(Result.Finding::sentence).toList();
      cases.add(new Case(property.name(), property.verdict(), String.join(" ", findings)));
    }
    for (Result.RuleCount rule : result.rules()) {
      // A violation ends the run, so later rules had no chance to fire.
      boolean missed = rule.fired() == 0 && result.verdict() == Verdict.UNKNOWN;
      if (missed || rule.fired() > 0) {
        Verdict verdict = missed ? Verdict.UNKNOWN : Verdict.VALID;
        cases.add(new Case(rule.id() + " fires", verdict, "The rule never fired."));
      }
    }
    return cases;
  }

  private static long count(List<Case> cases, Verdict verdict) {
    return cases.stream().filter(test -> test.verdict() == verdict).count();
  }

  private static String attribute(String name, Object value) {
    return " " + name + "=\"" + XmlEscapers.xmlAttributeEscaper().escape(value.toString()) + "\"";
  }
}
