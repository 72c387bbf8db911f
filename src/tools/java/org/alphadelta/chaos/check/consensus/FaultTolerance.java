package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.ObservedVotes;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.Committee;

/**
 * Counts the equivocators of each committee. They need not equivocate at the same height: a key
 * that has done so once is faulty for the whole run. It reports only at the end, so that the run
 * continues and a fork can still show.
 */
public final class FaultTolerance extends NamedProperty.GapTolerant {
  public static final String NAME = "fault-tolerance";

  private record Offence(ChainName chain, ObservedVotes.Equivocation equivocation) {
    long entry() {
      return equivocation.entry();
    }
  }

  public FaultTolerance() {
    super(
        NAME,
        "Fewer than a third of a committee's validators provably sign conflicting messages during the run.");
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    findings.checked();
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    List<Offence> offences = new ArrayList<>();
    for (ObservedChain chain : run.chains()) {
      chain.votes().equivocations().forEach(one -> offences.add(new Offence(chain.name(), one)));
    }
    offences.sort(Comparator.comparingLong(Offence::entry));
    Map<Committee, Map<String, Offence>> firstOffences = new LinkedHashMap<>();
    for (Offence offence : offences) {
      Committee committee = run.chain(offence.chain()).committee(offence.equivocation().height());
      // An upgrade may leave only Byzantine validators on a chain, where they can harm nobody.
      boolean abandoned =
          !committee.equals(run.chain(offence.chain()).founders())
              && committee.keys().stream().noneMatch(run::isHonest);
      if (committee.contains(offence.equivocation().key())
          && !abandoned
          && !run.operations()
              .lacksHonestQuorumAfterUpgrade(offence.chain(), offence.equivocation().height())) {
        firstOffences
            .computeIfAbsent(committee, any -> new LinkedHashMap<>())
            .putIfAbsent(run.nameOf(offence.equivocation().key()), offence);
      }
    }
    firstOffences.forEach(
        (committee, offenders) -> {
          if (offenders.size() > Thresholds.maxFaulty(committee)) {
            findings.violation(toFinding(committee, offenders));
          }
        });
  }

  private static Result.Finding toFinding(Committee committee, Map<String, Offence> offenders) {
    int tolerated = Thresholds.maxFaulty(committee);
    Offence oneTooMany = List.copyOf(offenders.values()).get(tolerated);
    List<String> culprits = offenders.keySet().stream().sorted().toList();
    String most =
        tolerated == 0
            ? "no faulty validator"
            : "only " + FindingPhrases.formatCount(tolerated, "faulty validator");
    return new Result.Finding(
        "%s signed conflicting messages, but a committee of %s tolerates %s."
            .formatted(FindingPhrases.formatList(culprits), committee.size(), most),
        culprits,
        culprits,
        Optional.of(oneTooMany.chain()),
        OptionalLong.of(oneTooMany.equivocation().height()),
        oneTooMany.entry());
  }
}
