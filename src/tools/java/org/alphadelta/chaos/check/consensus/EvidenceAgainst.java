package org.alphadelta.chaos.check.consensus;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.PublicKey;

/** The expectation {@code evidence-against}. */
public final class EvidenceAgainst extends NamedProperty {
  private final List<String> validators;
  private final Set<PublicKey> accused = new HashSet<>();

  public EvidenceAgainst(List<String> validators) {
    super(
        Kind.EXPECTATION,
        "evidence-against",
        "An honest node records evidence against " + FindingPhrases.formatList(validators) + ".");
    this.validators = validators;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.EvidenceRecorded recorded && run.isHonest(recorded.node())) {
      findings.checked();
      accused.add(run.firstKeyOfOwner(recorded.evidence().offender()));
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (String name : validators) {
      PublicKey key = run.roster().find(name).orElseThrow().key();
      if (accused.contains(key)) {
        continue;
      }
      String missing = "No honest node recorded evidence against " + name;
      List<Rule> rules = run.scenario().rulesOf(name);
      boolean equivocated =
          run.chains().stream()
              .flatMap(chain -> chain.votes().equivocations().stream())
              .anyMatch(one -> run.firstKeyOfOwner(one.key()).equals(key));
      if (!rules.isEmpty() && rules.stream().allMatch(rule -> run.countFirings(rule) == 0)) {
        findings.unknown(missing + ", whose behaviours never fired.", name);
      } else if (!run.hasFinishedNormally()) {
        findings.unknown(missing + " before the run was stopped.", name);
      } else {
        findings.violation(
            missing
                + (equivocated
                    ? ", although it signed conflicting messages. Evidence needs one honest node to receive both, which a twin, for example, avoids."
                    : ", which sent no conflicting messages."),
            name);
      }
    }
  }
}
