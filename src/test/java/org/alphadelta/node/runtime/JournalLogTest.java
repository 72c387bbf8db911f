package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.EventCodec;
import org.junit.jupiter.api.Test;

class JournalLogTest {

  @Test
  void everyEventOfJoiningGovernanceAndAnUpgradeHasACode() {
    assertThat(Main.context(new Typed().shell()).codecs().all())
        .map(EventCodec::manifest)
        .filteredOn(manifest -> manifest.matches("(genesis|governor|ratifier|succession)\\..*"))
        .filteredOn(manifest -> !manifest.contains("stream-pruned"))
        .isNotEmpty()
        .allSatisfy(manifest -> assertThat(JournalLog.codeOf(manifest)).as(manifest).isPresent());
    assertThat(JournalLog.codeOf("governor.vote-cast.1")).contains(LogCode.GOVERNANCE_VOTE_CAST);
    assertThat(JournalLog.codeOf("node.stopped.1")).isEmpty();
  }
}
