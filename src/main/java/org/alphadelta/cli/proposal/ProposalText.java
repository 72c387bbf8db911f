package org.alphadelta.cli.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.governance.ProposalStatus;

/** Formats proposals, votes and tallies as text. */
final class ProposalText {
  private ProposalText() {}

  static String line(JsonNode p) {
    return String.format(
        Locale.ROOT,
        "%s  %-9s to %s g%s at height %s, voting ends %s, yes %s+%s",
        p.path("proposal_id").asText(),
        p.path("status").asText(),
        p.path("target_network").asText(),
        p.path("target_generation").asText(),
        p.path("activation_height").asText(),
        p.path("voting_ends_height").asText(),
        p.path("governor_yes").asText(),
        p.path("public_yes").asText());
  }

  /**
   * Returns one line for each scalar field of the proposal and each member of the target committee.
   */
  static List<String> proposal(JsonNode p) {
    return fields(p, p.path("successor").path("members"));
  }

  /**
   * Returns one line for each scalar field of the document and each member of the target committee.
   */
  static List<String> fields(JsonNode p, JsonNode successor) {
    List<String> lines = new ArrayList<>();
    p.properties()
        .forEach(
            field -> {
              if (field.getValue().isValueNode()) {
                lines.add(
                    String.format(
                        Locale.ROOT, "%-24s %s", field.getKey(), field.getValue().asText()));
              }
            });
    successor.forEach(
        m ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "%-24s %s %s",
                    "successor",
                    m.path("address").asText(),
                    m.path("role").asText())));
    return lines;
  }

  static List<String> votes(JsonNode json) {
    List<String> lines = new ArrayList<>();
    json.path("votes")
        .forEach(
            v -> {
              JsonNode readiness = v.path("readiness");
              lines.add(
                  String.format(
                      Locale.ROOT,
                      "%s  %-8s %-8s at height %s%s",
                      v.path("voter").asText(),
                      v.path("role").asText("-"),
                      v.path("ballot").asText(),
                      v.path("height").asText(),
                      readiness.isObject()
                          ? ", ready at height " + readiness.path("height").asText()
                          : ""));
            });
    return lines.isEmpty() ? List.of("no votes at height " + json.path("height").asText()) : lines;
  }

  static List<String> tally(JsonNode json) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s at height %s: voting ends %s, freeze %s, activation %s",
            json.path("status").asText(),
            json.path("height").asText(),
            json.path("voting_ends_height").asText(),
            json.path("freeze_height").asText(),
            json.path("activation_height").asText()));
    lines.add(electorate("governors", json.path("governors")));
    lines.add(electorate("public", json.path("public")));
    lines.add(
        String.format(
            Locale.ROOT,
            "needed %s, missing %s, %s",
            json.path("needed").asText(),
            json.path("missing").asText(),
            outlook(json)));
    json.path("rules")
        .forEach(
            rule ->
                lines.add(
                    String.format(
                        Locale.ROOT,
                        "  %-4s %s: have %s, need %s",
                        rule.path("ok").asBoolean() ? "ok" : "no",
                        rule.path("name").asText(),
                        rule.path("have").asText(),
                        rule.path("need").asText())));
    json.path("divergent")
        .forEach(
            voter ->
                lines.add(
                    "  divergent "
                        + voter.asText()
                        + " computed different genesis hashes and is not counted"));
    lines.add(split(json.path("tolerates")));
    json.path("stayers").forEach(stayer -> lines.add(stayer(stayer)));
    return lines;
  }

  private static String outlook(JsonNode json) {
    if (json.path("status").asText().equals(ProposalStatus.APPROVED.label())) {
      return "approved";
    }
    return json.path("can_still_pass").asBoolean() ? "can still pass" : "can no longer pass";
  }

  /** Formats a validator that will remain on the source chain unless it votes Yes. */
  private static String stayer(JsonNode stayer) {
    JsonNode seen = stayer.path("last_seen");
    return String.format(
        Locale.ROOT,
        "  stays %s %s, %s",
        stayer.path("address").asText(),
        stayer.path("role").asText(),
        seen.isTextual() ? "last signed height " + seen.asText() : "has not signed recently");
  }

  private static String split(JsonNode tolerates) {
    return String.format(
        Locale.ROOT,
        "faults after the split: the target chain tolerates %s (%s members), the "
            + "source chain tolerates %s (%s members)",
        tolerates.path("new").asText(),
        tolerates.path("new_members").asText(),
        tolerates.path("staying").asText(),
        tolerates.path("staying_members").asText());
  }

  private static String electorate(String name, JsonNode e) {
    return String.format(
        Locale.ROOT,
        "%-10s yes %s, no %s, abstain %s, not voted %s of %s",
        name,
        e.path("yes").asText(),
        e.path("no").asText(),
        e.path("abstain").asText(),
        e.path("silent").asText(),
        e.path("total").asText());
  }
}
