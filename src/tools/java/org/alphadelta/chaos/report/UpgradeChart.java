package org.alphadelta.chaos.report;

import java.util.List;
import org.alphadelta.core.Durations;
import org.alphadelta.node.runtime.UpgradeStep;

/** The steps of the swap on each node, as bars over time. */
final class UpgradeChart {
  private static final int LANE = 24;
  private static final int LEGEND_WIDTH = 165;

  /** The stages that a reader tells apart. Each begins at a step of the swap. */
  private record Stage(UpgradeStep from, String style, String label) {}

  private static final List<Stage> STAGES =
      List.of(
          new Stage(UpgradeStep.ANNOUNCED, "down", "waits for activation"),
          new Stage(UpgradeStep.ACTIVATED, "c1", "has left the old Alpha"),
          new Stage(UpgradeStep.ALPHA_STARTED, "c0", "runs the new Alpha"),
          new Stage(UpgradeStep.DELTA_STARTED, "c2", "runs both new chains"),
          new Stage(UpgradeStep.HANDED_OVER, "c3", "has handed over"));

  private UpgradeChart() {}

  static void draw(Element parent, RunTimeline timeline) {
    TimeAxis axis = new TimeAxis(0, timeline.endMillis);
    Element svg = parent.addPicture("The steps of the upgrade on each node");
    for (Stage stage : STAGES) {
      double x = TimeAxis.LEFT + STAGES.indexOf(stage) * LEGEND_WIDTH;
      svg.addBox(stage.style(), x, x + 12, 4, 12);
      svg.addLabel("faint", x + 17, 10, stage.label());
    }
    double bottom = LANE * (timeline.nodes().size() + 1.0);
    axis.draw(svg, LANE, bottom);
    double y = LANE;
    for (String node : timeline.nodes()) {
      svg.addLabel("strong end", TimeAxis.LEFT - 10, y + LANE / 2.0, node);
      drawLane(
          svg, axis, y, timeline.steps.stream().filter(step -> step.node().equals(node)).toList());
      y += LANE;
    }
    svg.with("viewBox", "0 0 " + TimeAxis.WIDTH + " " + Math.round(bottom + TimeAxis.HEIGHT));
  }

  private static void drawLane(Element svg, TimeAxis axis, double y, List<RunTimeline.Step> steps) {
    if (steps.isEmpty()) {
      svg.addLabel("faint", TimeAxis.LEFT + 4, y + LANE / 2.0, "takes no step of the swap");
    }
    for (RunTimeline.Step step : steps) {
      Stage stage =
          STAGES.reversed().stream()
              .filter(s -> s.from().compareTo(step.step()) <= 0)
              .findFirst()
              .orElseThrow();
      double x = axis.x(step.millis());
      svg.addBox(stage.style(), x, TimeAxis.RIGHT, y + 4, LANE - 8)
          .addTooltip(step.step().label() + " at " + Durations.formatTenths(step.millis()));
      svg.addLine("step", x, y + 2, x, y + LANE - 2);
    }
  }
}
