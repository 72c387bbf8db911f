package org.alphadelta.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.explain.BadNight;
import org.jspecify.annotations.Nullable;

/** The journal page: on a node, on that node's home, and on a long journal with a gap. */
final class JournalChecks implements PageChecks {
  /** More events than one request reads, so that the page has to continue its search. */
  private static final int EVENTS = 5_000;

  private static final int MISSING = 4_990;

  private @Nullable Tab following;

  @Override
  public void beforeProposal(ConsoleScene scene) {
    following = scene.watch(scene.node(), "#/journal?type=vote-cast");
    assertThat(following.main()).containsText("No event matches");
    textField(following).fill("half a word");
  }

  /** The node's vote appears in the open tab, which keeps what the visitor was typing. */
  @Override
  public void duringVoting(ConsoleScene scene) {
    try (Tab tab = Objects.requireNonNull(following)) {
      assertThat(rows(tab)).hasCount(1);
      assertThat(rows(tab)).containsText(proposalDigits(scene));
      assertThat(textField(tab)).hasValue("half a word");
      assertThat(textField(tab)).isFocused();
    }
  }

  @Override
  public void afterUpgrade(ConsoleScene scene) throws Exception {
    Tab tab = scene.open(scene.node(), "#/journal");
    assertThat(rows(tab).nth(20)).isVisible();
    tab.inspect("journal");
    openTheActivation(tab);
    tab.inspect("journal-event");
    explainTheUpgrade(scene, tab);
    tab.inspect("journal-explanation");
    link(tab, "Incidents").click();
    assertThat(
            tab.main().locator(".missed-lane").getByText(scene.movers().getLast().name()).first())
        .isVisible();
    assertVerdict(tab, "ok");
  }

  @Override
  public void withoutNode(ConsoleScene scene, Tab tab) throws Exception {
    String address = URI.create(tab.page().url()).resolve("/#/journal").toString();
    openTheActivation(tab.open(address));
    explainTheUpgrade(scene, tab);
    assertVerdict(tab, "ok");

    readALongDamagedJournal(scene.network().directory(), tab);
    readABadNight(scene.network().directory(), tab);
    tab.open(address);
    assertThat(rows(tab).nth(20)).isVisible();
  }

  /** Filters the list, and opens the only event that is left. */
  private static void openTheActivation(Tab tab) {
    tab.main().locator("select[name=type]").selectOption("activated");
    textField(tab).press("Enter");
    assertThat(tab.page()).hasURL(Pattern.compile("#/journal\\?type=activated$"));
    assertThat(rows(tab)).hasCount(1);
    rows(tab).locator("a").press("Enter");

    assertThat(tab.main().locator("h2").first()).hasText("Activated");
    // The cause depends on which actor has journaled the approval by then.
    assertThat(tab.main().locator("dd a").first())
        .hasAttribute("href", Pattern.compile("^#/journal/[a-z-]+/\\d+$"));
    assertThat(tab.main().locator(".card-head .badge")).hasText("Intact");
  }

  /** Follows the link of the open event. The explanation must cite that event. */
  private static void explainTheUpgrade(ConsoleScene scene, Tab tab) {
    String event = "#" + URI.create(tab.page().url()).getFragment();
    tab.main().locator("dd a[href^='#/journal/explain/']").click();
    Locator story = tab.main().locator(".journal-story");
    assertThat(story).containsText(proposalDigits(scene));
    assertThat(story.locator("a[href='" + event + "']").first()).isAttached();
  }

  private static void assertVerdict(Tab tab, String verdict) {
    link(tab, "Integrity").click();
    assertThat(tab.main().locator("[data-verdict]")).hasAttribute("data-verdict", verdict);
  }

  private static void readALongDamagedJournal(Path directory, Tab tab) throws Exception {
    Path home = writeLongJournal(directory.resolve("long-journal"));
    try (ServedHome served = new ServedHome(home, directory.resolve("long-journal.log"))) {
      tab.open(served.url());
      assertPage(tab, EVENTS, EVENTS - 49);
      link(tab, "Older →").click();
      assertPage(tab, EVENTS - 50, EVENTS - 99);
      link(tab, "Oldest").click();
      assertPage(tab, 50, 1);
      link(tab, "← Newer").click();
      assertPage(tab, 100, 51);

      // The missing event may have matched, so it is listed too.
      textField(tab).fill("onerror");
      textField(tab).press("Enter");
      assertPage(tab, MISSING, 3);
      assertThat(rows(tab).first().locator(".badge.bad")).isVisible();
      assertThat(rows(tab).last()).containsText("<script>alert(2)</script>");
      assertThat(rows(tab).last()).not().containsText("\u202E");
      tab.inspect("journal-hostile");

      assertVerdict(tab, "wrong");
      assertThat(tab.main().locator(".journal-story")).containsText("node " + (MISSING + 1));
      tab.inspect("journal-damaged");
    }
  }

  /** The keyboard leads from a mark in a lane to its incident, and from there to its event. */
  static void readABadNight(Path directory, Tab tab) throws Exception {
    Path home =
        JournalHome.of(directory.resolve("night"), BadNight.sample(ConsoleScene.HOSTILE_MEMO));
    try (ServedHome served = new ServedHome(home, directory.resolve("night.log"))) {
      tab.open(served.url());
      // The first answer comes before the server has read the journal.
      tab.page()
          .route(
              Pattern.compile("/v1/journal/missed"),
              route -> route.fulfill(new Route.FulfillOptions().setBody("{\"state\":\"running\"}")),
              new Page.RouteOptions().setTimes(1));
      link(tab, "Incidents").click();
      Locator marks = tab.main().locator("button[data-kind=missed]");
      Locator obstacles = tab.main().locator("button[data-kind=observed]");
      assertThat(marks).hasCount(2);
      // The longest comes first, and an unclean stop reaches back to the last event before it.
      assertThat(obstacles).hasText(new String[] {"unclean-restart", "stopped", "signer-away"});
      assertThat(tab.main().locator(".missed-track")).hasCount(3);
      tab.inspect("journal-missed");

      marks.last().press("Enter");
      tab.main().locator("li:focus").getByText("Zoom").click();
      assertThat(obstacles).hasText(new String[] {"signer-away"});
      link(tab, "node 10").press("Enter");
      assertThat(tab.main().locator("h2").first()).hasText("Heights missed");
      tab.leave();
    }
  }

  /** The third event holds hostile text. */
  private static Path writeLongJournal(Path home) throws IOException {
    List<NodeEvent> events = new ArrayList<>();
    NodeEvent start =
        new NodeEvent.NodeStarted("dev", "1", Histories.CHAIN, "", List.of(), List.of());
    events.add(new NodeEvent.JournalBegan(List.of()));
    events.add(start);
    events.add(new NodeEvent.NodeStopped(1, ConsoleScene.HOSTILE_MEMO));
    while (events.size() < EVENTS) {
      events.add(start);
    }
    List<JournalRecord> records = new ArrayList<>(Histories.stream(Streams.NODE, events));
    records.removeIf(record -> record.sequence() == MISSING);
    return JournalHome.of(home, records);
  }

  private static void assertPage(Tab tab, int newest, int oldest) {
    assertThat(rows(tab).first().locator("a")).hasText("node " + newest);
    assertThat(rows(tab).last().locator("a")).hasText("node " + oldest);
  }

  private static Locator rows(Tab tab) {
    return tab.main().locator("#journal-list li");
  }

  private static Locator textField(Tab tab) {
    return tab.main().locator("input[name=text]");
  }

  private static Locator link(Tab tab, String name) {
    return tab.main()
        .getByRole(AriaRole.LINK, new Locator.GetByRoleOptions().setName(name).setExact(true));
  }

  private static String proposalDigits(ConsoleScene scene) {
    return String.valueOf(scene.proposal().id()).substring(0, 8);
  }
}
