package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.SampleFacts;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConditionWatchTest {
  @Test
  void showsAConditionButHoldsItsEventBackWhileTheJournalCannotBeWritten(@TempDir Path home) {
    NodeSetup setup =
        SteeredNode.setup(
            home,
            Pairs.first(NetworkId.TESTNET, Actors.committee(1, 0)),
            new FileDisk(),
            (notifications, environment) -> Optional.empty(),
            network -> {},
            stop -> {});
    TestInbox<NodeJournal.Command> journal = TestInbox.create();
    TestInbox<AuditWriter.Command> audit = TestInbox.create();
    ConditionWatch watch =
        new ConditionWatch(setup, journal.getRef(), audit.getRef(), new NodeFeed());
    HealthSnapshot low = SampleFacts.disk(500);

    assertThat(watch.evaluateAndReport(SampleFacts.disk(1), ValidatorNames.NONE)).isNotEmpty();
    assertThat(journal.hasMessages()).isFalse();
    assertThat(audit.getAllReceived()).containsExactly(new AuditWriter.SetPaused(true));

    assertThat(watch.evaluateAndReport(low, ValidatorNames.NONE)).isNotEmpty();
    assertThat(journal.getAllReceived()).hasSize(1);
    assertThat(audit.getAllReceived()).containsExactly(new AuditWriter.SetPaused(false));
  }
}
