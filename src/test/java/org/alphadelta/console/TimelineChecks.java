package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The upgrade timeline. One tab stays open from before the proposal until after the swap. */
final class TimelineChecks implements PageChecks {
  private static final List<String> SWAP =
      List.of("source-closed", "alpha-started", "alpha-stable", "delta-started", "completed");

  private @Nullable Tab watching;

  @Override
  public void beforeProposal(ConsoleScene scene) {
    watching = scene.watch(scene.node(), "#/timeline");
    assertThat(watching.main()).containsText("no proposal");
  }

  @Override
  public void duringVoting(ConsoleScene scene) throws Exception {
    Tab tab = Objects.requireNonNull(watching);
    assertStage(tab, "open");
    assertSteps(tab, "done", List.of("proposed", "checked"));
    assertSteps(tab, "active", List.of("votes"));
    assertSteps(tab, "pending", SWAP);
    assertThat(step(tab, "votes")).containsText("2 yes, 1 no");
    assertThat(tab.main().locator(".timeline-summary")).containsText("voting ends at height");
    step(tab, "votes").locator("summary").press("Enter");
    tab.inspect("timeline-voting");
  }

  @Override
  public void beforeActivation(ConsoleScene scene) {
    Tab tab = Objects.requireNonNull(watching);
    assertThat(step(tab, "votes")).containsText("3 yes, 1 no");
    assertThat(step(tab, "ready")).containsText("3 validators");
    assertSteps(tab, "done", List.of("votes", "voting-ends"));
    assertSteps(tab, "pending", List.of("decided", "activated"));
    assertThat(tab.main().locator(".timeline-summary")).containsText("voting has ended");
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) throws Exception {
    try (Tab tab = Objects.requireNonNull(watching)) {
      assertCompleted(tab);
      assertThat(step(tab, "votes").locator("details")).hasAttribute("open", "");
      assertThat(step(tab, "votes").locator("summary")).isFocused();
      tab.page().reload();
      assertCompleted(tab);
      assertThat(lane(tab, "alpha").locator(".head")).containsText("devnet g1");
      tab.inspect("timeline");
      lane(tab, "delta").locator(".station a").last().click();
      assertThat(tab.page()).hasURL(Pattern.compile("#/journal/succession/\\d+$"));
      assertThat(tab.main().locator(".timeline-steps")).hasCount(0);
      assertThat(tab.main()).containsText(scene.proposal().id().substring(0, 8));
    }
    Tab remaining = scene.open(scene.remaining(), "#/timeline/" + scene.proposal().id());
    assertStage(remaining, "stayed");
    assertSteps(remaining, "unseen", SWAP);
    assertThat(lane(remaining, "alpha").locator(".branch")).containsText("height");
  }

  @Override
  public void withoutNode(ConsoleScene scene, Tab tab) {
    tab.page().evaluate("id => { location.hash = `#/timeline/${id}`; }", scene.proposal().id());
    assertCompleted(tab);
  }

  private static void assertCompleted(Tab tab) {
    assertStage(tab, "completed");
    assertSteps(tab, "done", List.of("proposed", "decided", "activated"));
    assertSteps(tab, "done", SWAP);
    assertThat(lane(tab, "alpha").locator(".branch"))
        .containsText("1 validator stays on devnet g0");
  }

  private static void assertStage(Tab tab, String stage) {
    assertThat(tab.main().locator(".timeline-summary")).hasAttribute("data-stage", stage);
  }

  private static void assertSteps(Tab tab, String state, List<String> names) {
    names.forEach(name -> assertThat(step(tab, name)).hasAttribute("data-state", state));
  }

  private static Locator step(Tab tab, String name) {
    return tab.main().locator("[data-step=" + name + "]");
  }

  private static Locator lane(Tab tab, String name) {
    return tab.main().locator(".lane." + name);
  }
}
