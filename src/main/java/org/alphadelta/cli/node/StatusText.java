package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.cli.Table;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.node.api.json.NodeApi.HealthJson;
import org.alphadelta.node.api.json.NodeApi.ScheduledJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.health.Verdict;

/** Formats a node's status as one screen of text, beginning with what is wrong. */
final class StatusText {
  private StatusText() {}

  static List<String> of(StatusJson status) {
    Table text = tabulateConditions(status.conditions());
    status.health().ifPresent(health -> addVerdictRows(text, health, status.conditions()));
    if (status.health().isEmpty() && status.conditions().isEmpty()) {
      text.row("health", "no conditions; the node's release gives no verdict");
    }
    String build =
        lenientFormat(
            "%s build %s, rules up to version %s",
            status.build(), status.version(), status.newestRulesVersion());
    text.row("network", status.network() + " g" + status.generation() + ", " + build);
    text.row("phase", status.phase());
    text.row("genesis", describeGenesis(status.genesis()));
    text.row(
        "validator",
        status.validator().map(key -> key.address().toString()).orElse("none (observer)"));
    text.row("node key", status.nodeKey().hex());
    status.cluster().ifPresent(cluster -> text.row("cluster", cluster.sentence()));
    text.row("peers", status.peers() + formatListIfAny(", STALE: ", status.stalePeers()));
    status
        .scheduled()
        .ifPresent(
            scheduled ->
                text.row(
                    scheduled.activated() ? "split" : "scheduled",
                    describeScheduledUpgrade(scheduled)));
    status.chains().forEach(chain -> text.row(chain.chain().label(), describeChain(chain)));
    status.chains().stream()
        .filter(
            chain ->
                chain.chain() == ChainKind.ALPHA
                    && chain.network() == status.network()
                    && chain.generation() == status.generation())
        .forEach(
            alpha ->
                text.rowIfPresent(
                    "warning", alpha.governorBound().singleGovernorWarning(alpha.committeeSize())));
    status.upgrade().ifPresent(up -> text.row("upgrade", up.step() + ": " + up.sentence()));
    if (status.evidence() > 0) {
      text.row("evidence", status.evidence() + formatListIfAny(" against ", status.offenders()));
    }
    return text.lines();
  }

  /**
   * Formats the conditions, followed by an empty line. Neighbours with the same next step, such as
   * the stalls of both chains, share it. An effect stands below its cause, which takes on its
   * urgency.
   */
  static Table tabulateConditions(List<ConditionJson> all) {
    Table text = new Table();
    List<ConditionJson> causes = all.stream().map(one -> rootCauseOf(one, all)).distinct().toList();
    for (int i = 0; i < causes.size(); i++) {
      ConditionJson one = causes.get(i);
      List<ConditionJson> group =
          all.stream().filter(other -> rootCauseOf(other, all).equals(one)).toList();
      text.row(
          group.getFirst().severity().toUpperCase(Locale.ROOT), one.code() + ": " + one.sentence());
      group.stream()
          .filter(other -> !other.equals(one))
          .forEach(effect -> text.row("  effect", effect.code() + ": " + effect.sentence()));
      if (i + 1 == causes.size() || !causes.get(i + 1).nextStep().equals(one.nextStep())) {
        text.row("  since", one.since());
        text.row("  next", one.nextStep());
        text.row("  see", one.page());
        text.row("");
      }
    }
    return text;
  }

  private static ConditionJson rootCauseOf(ConditionJson of, List<ConditionJson> all) {
    return all.stream()
        .filter(one -> of.cause().equals(Optional.of(one.code())) && one.cause().isEmpty())
        .findFirst()
        .orElse(of);
  }

  private static String describeScheduledUpgrade(ScheduledJson upgrade) {
    if (upgrade.activated()) {
      return "an upgrade took effect at height "
          + upgrade.activationHeight()
          + "; this node is still on the source chains";
    }
    String stale =
        upgrade.stale() ? ", but this node's Alpha chain has no such upgrade: STALE" : "";
    return "upgrade at height " + upgrade.activationHeight() + stale;
  }

  private static String describeGenesis(GenesisStatusJson genesis) {
    String sentence = genesis.sentence();
    return sentence.contains(genesis.source())
        ? sentence
        : sentence + " (" + genesis.source() + ")";
  }

  private static String describeChain(ChainStatusJson chain) {
    return String.format(
        Locale.ROOT,
        "%s g%s height %s, %s as %s%s%s, genesis %s",
        chain.network(),
        chain.generation(),
        chain.height(),
        chain
            .barred()
            .filter(reason -> chain.activity().equals(Activity.BARRED.label()))
            .map(reason -> "signing-disabled (" + reason + ")")
            .orElse(chain.activity()),
        chain.role(),
        chain.committeeSize() == 0 ? "" : ", " + describeCommittee(chain),
        chain.concluded() ? ", ended" : "",
        chain.genesisHash().brief());
  }

  private static String describeCommittee(ChainStatusJson chain) {
    int absent = chain.liveness().notSigning().size();
    return "committee of "
        + chain.committeeSize()
        + (absent == 0 ? "" : " (no votes from " + absent + ")")
        + " tolerates "
        + chain.tolerates();
  }

  /** The conditions above these rows already say what the headline would. */
  private static void addVerdictRows(
      Table text, HealthJson health, List<ConditionJson> conditions) {
    if (conditions.isEmpty()) {
      text.row(
          "health",
          health.level() == Assessment.HealthLevel.OK
              ? "ok, no conditions"
              : health.level().label() + ": " + health.sentence());
    }
    text.rowIfPresent("signs", health.signs().map(StatusText::describe))
        .rowIfPresent("can sign", health.canSign().map(StatusText::describe));
  }

  /** A Yes has no reason, whose heights would make {@code --watch} print twice for each block. */
  private static String describe(Judgement one) {
    return one.verdict().label() + (one.verdict() == Verdict.YES ? "" : ": " + one.sentence());
  }

  private static String formatListIfAny(String prefix, List<?> items) {
    return items.isEmpty() ? "" : prefix + String.join(", ", Json.mapList(items, Object::toString));
  }
}
