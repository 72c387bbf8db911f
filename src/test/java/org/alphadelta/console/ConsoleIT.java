package org.alphadelta.console;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Chromium follows four real validators through an upgrade, and looks at every page of the console.
 * {@link PageChecks} describes the moments. Screenshots go to target/console-screenshots.
 */
@NotInMainnetBuild
class ConsoleIT {
  private final List<PageChecks> pages = List.of(new OverviewChecks(), new ChainChecks());

  @TempDir private Path directory;

  @Test
  void everyPageFollowsAnUpgrade() throws Exception {
    try (Chromium browser = new Chromium();
        LiveNetwork network = LiveNetwork.found(directory, 4, ChainTiming.ON_DEMAND)) {
      Scene scene = new Scene(network, browser);
      scene.begin();
      check(browser, page -> page.beforeProposal(scene));
      scene.beginVoting();
      check(browser, page -> page.duringVoting(scene));
      scene.approve();
      check(browser, page -> page.beforeActivation(scene));
      scene.upgrade();
      check(browser, page -> page.afterUpgrade(scene));
    }
  }

  private void check(Chromium browser, Moment moment) throws Exception {
    for (PageChecks page : pages) {
      moment.check(page);
      browser.assertNoProblems();
    }
  }

  private interface Moment {
    void check(PageChecks page) throws Exception;
  }
}
