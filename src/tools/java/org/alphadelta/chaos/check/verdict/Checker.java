package org.alphadelta.chaos.check.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.Liveness;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.Readings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.consensus.Agreement;
import org.alphadelta.chaos.check.consensus.AllCaughtUp;
import org.alphadelta.chaos.check.consensus.AnnouncedAgreement;
import org.alphadelta.chaos.check.consensus.AnnouncedProgress;
import org.alphadelta.chaos.check.consensus.ChainsGoOn;
import org.alphadelta.chaos.check.consensus.DecidesWithinRounds;
import org.alphadelta.chaos.check.consensus.DeltaGated;
import org.alphadelta.chaos.check.consensus.EvidenceAgainst;
import org.alphadelta.chaos.check.consensus.FaultTolerance;
import org.alphadelta.chaos.check.consensus.FinalIsKept;
import org.alphadelta.chaos.check.consensus.HonestConduct;
import org.alphadelta.chaos.check.consensus.MinBlockInterval;
import org.alphadelta.chaos.check.consensus.NoDoubleSignature;
import org.alphadelta.chaos.check.consensus.NoFalseAccusation;
import org.alphadelta.chaos.check.consensus.OneHistory;
import org.alphadelta.chaos.check.consensus.Progress;
import org.alphadelta.chaos.check.consensus.ValidBlocks;
import org.alphadelta.chaos.check.governance.CommitteeModel;
import org.alphadelta.chaos.check.governance.DepartedKeysSilent;
import org.alphadelta.chaos.check.governance.ExpectedOutcomes;
import org.alphadelta.chaos.check.governance.GovernanceRules;
import org.alphadelta.chaos.check.governance.OneDecisionPerProposal;
import org.alphadelta.chaos.check.governance.OneVoice;
import org.alphadelta.chaos.check.governance.OperationsSucceed;
import org.alphadelta.chaos.check.governance.RelaunchRules;
import org.alphadelta.chaos.check.governance.RightGenesis;
import org.alphadelta.chaos.check.governance.SplitRules;
import org.alphadelta.chaos.check.governance.SuccessorRules;
import org.alphadelta.chaos.check.governance.TrueTallies;
import org.alphadelta.chaos.check.node.DefencesHold;
import org.alphadelta.chaos.check.node.FilesIntact;
import org.alphadelta.chaos.check.node.LinksPrivate;
import org.alphadelta.chaos.check.node.NoCrash;
import org.alphadelta.chaos.check.node.NoFalseAlarm;
import org.alphadelta.chaos.check.node.NoHiddenFailure;
import org.alphadelta.chaos.check.node.TrueConditions;
import org.alphadelta.chaos.check.node.TrueJournal;
import org.alphadelta.chaos.check.node.TrueVerdicts;
import org.alphadelta.chaos.check.payments.CreditedOnce;
import org.alphadelta.chaos.check.payments.CreditsConserved;
import org.alphadelta.chaos.check.payments.MalformedRefused;
import org.alphadelta.chaos.check.payments.OrdersPaid;
import org.alphadelta.chaos.check.payments.PaidOnce;
import org.alphadelta.chaos.check.payments.TransfersFinal;
import org.alphadelta.chaos.check.payments.TrueAnswers;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Durations;
import org.alphadelta.core.SignatureVerifier;

/**
 * Checks a history while it is written or read. The result depends on the scenario and the entries
 * alone, so checking the history file again gives the same result. Not thread-safe.
 *
 * <p>The checker decides when each {@link Property.Kind} is judged. Safety is judged up to an
 * interruption. The other kinds are judged only in a run that neither an interruption nor a
 * violation has cut short, and liveness only on the terms of {@link Liveness}.
 */
public final class Checker implements Consumer<Entry> {
  private static final long DEBT_POLL_MILLIS = 1_000;

  /** A property with its findings. */
  private static final class Watch {
    private final Property property;
    private final PropertyFindings findings;
    private boolean active = true;

    Watch(Property property, RunFacts run) {
      this.property = property;
      this.findings = new PropertyFindings(run, property.kind());
    }

    void stopAsUnknown(String sentence) {
      active = false;
      findings.reportUnfinishedCheck(sentence);
    }
  }

  private final RunFacts run;
  private final HistoryIntact intact = new HistoryIntact();

  private final CostMeter costs = new CostMeter();
  private final Reception reception = new Reception();
  private final List<Watch> watches = new ArrayList<>();
  private boolean violated;
  private boolean gapSeen;
  private long nextPollMillis;
  private long stopMillis;

  /**
   * Creates the checker for one run.
   *
   * @param verifier verifies signatures. It may remember its answers.
   * @param more further properties, which must not have seen another run
   */
  public Checker(Scenario scenario, SignatureVerifier verifier, List<Property> more) {
    this(
        new RunFacts(scenario, verifier),
        List.of(
            standardProperties(),
            more,
            expectations(scenario.expect()),
            List.of(new RulesFired()),
            scenario.expect().sometimes().stream().distinct().map(Situations::named).toList()));
  }

  private Checker(RunFacts run, List<List<? extends Property>> properties) {
    this.run = run;
    watches.add(new Watch(intact, run));
    properties.stream()
        .flatMap(List::stream)
        .forEach(property -> watches.add(new Watch(property, run)));
    watches.forEach(
        watch -> watch.active = run.recordsPeerMessages() || !watch.property.needsMessages());
    run.liveness()
        .setDebtSource(() -> watches.stream().flatMap(watch -> listLivenessDebts(watch).stream()));
  }

  /**
   * Creates the checker for a history that holds only what one Byzantine node saw of a user's own
   * network. Such a history has no stored blocks, so most properties and the scenario's
   * expectations cannot be checked.
   */
  public static Checker forSingleNodeHistory(
      Scenario scenario, SignatureVerifier verifier, List<Property> more) {
    List<Property> visible =
        List.of(
            new AnnouncedAgreement(),
            new NoDoubleSignature(),
            new DefencesHold(),
            new AnnouncedProgress());
    return new Checker(
        new RunFacts(scenario, verifier), List.of(visible, more, List.of(new RulesFired())));
  }

  /** Returns the properties of every run, the most serious first. */
  private static List<Property> standardProperties() {
    GovernanceRules governance = new GovernanceRules();
    return List.of(
        new Agreement(),
        new FaultTolerance(),
        new ValidBlocks(),
        new NoDoubleSignature(),
        new OneHistory(),
        new FinalIsKept(),
        new CreditsConserved(),
        new TrueAnswers(),
        new MalformedRefused(),
        new PaidOnce(),
        new CreditedOnce(),
        new RightGenesis(),
        new OneDecisionPerProposal(),
        new OneVoice(),
        governance,
        new TrueTallies(governance),
        new EachPair(pair -> new CommitteeModel()),
        new DepartedKeysSilent(),
        new DeltaGated(),
        new EachPair(SplitRules::new),
        new SuccessorRules(),
        new RelaunchRules(),
        new NoFalseAccusation(),
        new NoCrash(),
        new NoHiddenFailure(),
        new FilesIntact(),
        new LinksPrivate(),
        new DefencesHold(),
        new HonestConduct(),
        new MinBlockInterval(),
        OperationsSucceed.forRuleCompliance(),
        new TrueJournal(),
        new TrueVerdicts(),
        new TransfersFinal(),
        new OrdersPaid(),
        governance.turnoutProperty(),
        OperationsSucceed.forJoinOperations(),
        OperationsSucceed.forNonJoinOperations(),
        new ExpectedOutcomes(),
        new ChainsGoOn(),
        new NoFalseAlarm(),
        new TrueConditions(),
        new Progress());
  }

  private static List<Property> expectations(Scenario.Expectations expect) {
    List<Property> properties = new ArrayList<>();
    if (!expect.evidenceAgainst().isEmpty()) {
      properties.add(new EvidenceAgainst(expect.evidenceAgainst()));
    }
    expect.decidesWithinRounds().ifPresent(n -> properties.add(new DecidesWithinRounds(n)));
    expect.allCaughtUp().ifPresent(time -> properties.add(new AllCaughtUp(time)));
    expect.observations().stream().map(ExpectedObservations::of).forEach(properties::add);
    return properties;
  }

  /** Returns the properties that are always checked, and the situations that can be expected. */
  public static List<CatalogEntry> catalog() {
    List<Property> always = new ArrayList<>(standardProperties());
    always.addAll(List.of(new HistoryIntact(), new RulesFired()));
    return Stream.concat(
            always.stream().map(property -> toCatalogEntry(property, Category.ALWAYS)),
            Situations.all().stream().map(one -> toCatalogEntry(one, Category.SOMETIMES)))
        .toList();
  }

  public static CatalogEntry toCatalogEntry(Property property, Category category) {
    return new CatalogEntry(
        property.name(),
        category,
        property.description(),
        "",
        CatalogEntry.EVERYWHERE,
        List.of(),
        Set.of());
  }

  @Override
  public void accept(Entry entry) {
    boolean wasPlaying = run.stopCause().isEmpty();
    RunFacts.News news = run.onEntry(entry);
    run.evidence().onEntry(entry, news);

    costs.onEvent(entry.event());
    reception.onEvent(entry.event(), run);
    boolean endsScenario = wasPlaying && run.stopCause().isPresent();
    if (wasPlaying) {
      stopMillis = entry.millis();
    }
    if (run.isCutShort()) {
      stopChecksOfAbortedRun(entry.event() instanceof Event.Interrupted);
    }
    boolean pollsDebts = endsScenario || (wasPlaying && entry.millis() >= nextPollMillis);
    if (pollsDebts) {
      nextPollMillis = entry.millis() + DEBT_POLL_MILLIS;
    }
    for (Watch watch : watches) {
      if (gapSeen && watch.active && !watch.property.toleratesGaps()) {
        watch.stopAsUnknown(intact.describeSkippedCheck());
      }
      if (watch.active) {
        notifyProperty(watch, entry.event(), news);
        if (pollsDebts) {
          reportOverdueLivenessDebts(watch, entry.event());
        }
        violated |= watch.findings.isViolated();
        gapSeen = intact.hasGap();
      }
    }
  }

  /**
   * Ends all checks but those of safety. An interruption ends these too, with their last judgement.
   */
  private void stopChecksOfAbortedRun(boolean isInterrupted) {
    for (Watch watch : watches) {
      if (watch.property.kind() != Property.Kind.SAFETY) {
        watch.active = false;
      } else if (isInterrupted && watch.property != intact) {
        runFinalCheck(watch, watch.findings);
        watch.active = false;
      }
    }
  }

  private void reportOverdueLivenessDebts(Watch watch, Event event) {
    // Whole nodes are given the time for their debts, up to the limit of the run. Engines are not.
    boolean isLastChance =
        run.isEngineOnly()
            ? run.hasFinishedNormally()
            : event.equals(new Event.ShutdownStarted(Event.EndCause.FINISHED));
    if (!isLastChance && !run.liveness().isOverdue(0)) {
      return;
    }
    for (Debt debt : listLivenessDebts(watch)) {
      if (run.liveness().isOverdue(debt.sinceMillis())) {
        watch.findings.reportOverdue(debt);
      } else if (isLastChance) {
        watch.findings.unknown(
            debt.node() + " " + debt.clause() + ", but the run ended before that was overdue.",
            debt.node());
      }
    }
  }

  private List<Debt> listLivenessDebts(Watch watch) {
    if (!watch.active || watch.property.kind() != Property.Kind.LIVENESS) {
      return List.of();
    }
    try {
      return watch.property.listDebts(run).stream()
          .filter(debt -> run.liveness().owesProgress(debt.node()))
          .toList();
    } catch (RuntimeException | Error e) {
      watch.stopAsUnknown(describeFailure(watch.property, e));
      return List.of();
    }
  }

  private void notifyProperty(Watch watch, Event event, RunFacts.News news) {
    try {
      watch.property.onEvent(event, run, watch.findings);
      for (int i = 0; i < news.sightings().size(); i++) {
        watch.property.onSignature(news.sightings().get(i), run, watch.findings);
      }
      for (int i = 0; i < news.blocks().size(); i++) {
        watch.property.onBlock(news.blocks().get(i), run, watch.findings);
      }
    } catch (RuntimeException | Error e) {
      watch.stopAsUnknown(describeFailure(watch.property, e));
    }
  }

  private static String describeFailure(Property property, Throwable e) {
    return formatFailurePrefix(property.name()) + e + ".";
  }

  private static String formatFailurePrefix(String property) {
    return "The check of " + property + " failed: ";
  }

  /** Returns whether a property has thrown an exception, and so has not judged the whole run. */
  public static boolean hasThrown(Result.PropertyResult property) {
    return property.findings().stream()
        .anyMatch(one -> one.sentence().startsWith(formatFailurePrefix(property.name())));
  }

  /** Returns whether the property with this name is being checked, and is not violated so far. */
  public boolean holds(String property) {
    return watches.stream()
        .anyMatch(
            watch ->
                watch.property.name().equals(property)
                    && watch.active
                    && result(watch).verdict() != Verdict.INVALID);
  }

  /** Returns what the entries so far have shown. */
  public RunFacts facts() {
    return run;
  }

  public Readings readings() {
    return new Readings(run, this::holds);
  }

  /** Returns whether a property is violated, so that running on would only hide the cause. */
  public boolean isViolated() {
    return violated;
  }

  /** Returns the result for the entries so far. Without the last entry, it is at best unknown. */
  public Result result() {
    List<Result.PropertyResult> properties =
        new ArrayList<>(watches.stream().map(this::result).toList());
    if (run.isCutShort()
        && properties.stream().noneMatch(one -> one.verdict() == Verdict.INVALID)) {
      PropertyFindings findings = watches.getFirst().findings.copy();
      findings.unknown(
          "The run was %s after %s, so only safety was judged, up to that moment."
              .formatted(
                  run.stopCause().orElseThrow() == Event.EndCause.INTERRUPTED
                      ? "interrupted"
                      : "stopped early",
                  Durations.formatSeconds(stopMillis)));
      properties.set(0, findings.toResult(intact));
    }
    Verdict verdict =
        Collections.max(properties.stream().map(Result.PropertyResult::verdict).toList());
    return new Result(
        verdict,
        VerdictSentence.of(verdict, properties, run),
        properties,
        run.scenario().rules().stream()
            .map(rule -> new Result.RuleCount(rule.id(), rule.does(), run.countFirings(rule)))
            .toList(),
        reception.summarize(),
        run.operations().operationResults(),
        run.transfers().counts(),
        costs.summarizePausesAndTraffic(run),
        Optional.empty());
  }

  private Result.PropertyResult result(Watch watch) {
    PropertyFindings findings = watch.findings.copy();
    runFinalCheck(watch, findings);
    return findings.toResult(watch.property);
  }

  private void runFinalCheck(Watch watch, PropertyFindings findings) {
    if (watch.active) {
      try {
        watch.property.atEnd(run, findings);
      } catch (RuntimeException | Error e) {
        findings.reportUnfinishedCheck(describeFailure(watch.property, e));
      }
    }
  }
}
