package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.actor.chain.Activity;
import org.alphadelta.actor.genesis.GenesisSource;
import org.alphadelta.actor.node.NodePhase;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.message.Step;
import org.alphadelta.consensus.round.TimeoutKind;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.journal.Correlation;
import org.alphadelta.ledger.Fork;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.wire.RefusalCode;
import org.alphadelta.wire.Scope;
import org.junit.jupiter.api.Test;

/** Names that files, routes, commands and scripts of operators use: none may change. */
class LabelsTest {
  @Test
  void theNamesOfClosedFamiliesStay() {
    assertThat(labels(NetworkId.values())).containsExactly("mainnet", "testnet", "devnet");
    assertThat(labels(ChainKind.values())).containsExactly("alpha", "delta");
    assertThat(labels(Role.values())).containsExactly("governor", "public");
    assertThat(labels(SigningStep.values()))
        .containsExactly("none", "proposal", "prevote", "precommit");
    assertThat(labels(Ballot.values())).containsExactly("yes", "no", "abstain");
    assertThat(labels(ProposalStatus.values()))
        .containsExactly("open", "withdrawn", "rejected", "lapsed", "approved");
    assertThat(labels(GenesisSource.values())).containsExactly("import", "cache", "peers");
    assertThat(labels(Activity.values()))
        .containsExactly(
            "waiting",
            "validating",
            "below-watermark",
            "following",
            "syncing",
            "stalled",
            "closing",
            "stopped",
            "archived");
    assertThat(labels(Fork.Misconduct.values())).containsExactly("signed-twice", "false-header");
    assertThat(labels(Severity.values())).containsExactly("critical", "warning", "info");
    assertThat(labels(ConditionCode.values()))
        .containsExactly(
            "database-trouble",
            "key-stolen",
            "signer-away",
            "signer-refuses",
            "other-network",
            "histories-differ",
            "other-governors",
            "swap-blocked",
            "upgrade-stalled",
            "not-signing",
            "new-quorum-missing",
            "blocks-pruned",
            "chain-stalled",
            "evidence-found",
            "disk-low",
            "heap-low",
            "file-descriptors-low",
            "limit-near",
            "snapshot-failed",
            "clock-wrong",
            "block-from-future",
            "share-exhausted",
            "sentry-down",
            "too-few-peers",
            "no-committee-peers",
            "genesis-missing",
            "join-incomplete",
            "attestations-missing",
            "history-contested",
            "inheritance-awaited",
            "node-behind",
            "left-behind",
            "margin-lost",
            "mempool-stuck",
            "cannot-take-over",
            "database-asynchronous",
            "preflight-failed",
            "genesis-differs",
            "approval-needed",
            "validator-removed",
            "rules-unknown",
            "change-concerns-validator",
            "change-vote-needed",
            "vote-needed",
            "links-missing",
            "change-pending",
            "upgrade-scheduled",
            "proposal-open");
    assertThat(labels(NodePhase.values()))
        .containsExactly(
            "unknown", "fetching", "verified", "running", "switching", "blocked", "handed-over");
    assertThat(labels(UpgradeStep.values()))
        .containsExactly(
            "announced",
            "preflighted",
            "activated",
            "alpha-genesis-verified",
            "alpha-started",
            "alpha-stable",
            "delta-genesis-verified",
            "delta-started",
            "completed",
            "handed-over");
  }

  @Test
  void theReasonsOfPeersStay() {
    assertThat(labels(Scope.values())).containsExactly("full", "read-only", "bootstrap");
    assertThat(labels(GoodbyeReason.values()))
        .startsWith(
            "stopping",
            "duplicate",
            "too-slow",
            "silent",
            "malformed",
            "out-of-scope",
            "misbehaved",
            "chain-changed");
    assertThat(labels(RefusalCode.values()))
        .startsWith(
            "wrong-network",
            "wrong-protocol",
            "wrong-genesis",
            "wrong-node-key",
            "self-connection",
            "bad-proof",
            "unexpected-message",
            "busy",
            "banned");
  }

  @Test
  void theNumbersInBytesStay() {
    assertThat(numbers(Correlation.Subject.values()))
        .isEqualTo("PROPOSAL=1 UPGRADE=2 JOIN=3 CHANGE=4");
    assertThat(numbers(TimeoutKind.values()))
        .isEqualTo("PROPOSE=1 PREVOTE=2 PRECOMMIT=3 REPAIR=4 PAUSE=5 FETCH=6 QUOTA=7");
    assertThat(numbers(Step.values()))
        .isEqualTo("UNSTARTED=1 PROPOSE=2 PREVOTE=3 PRECOMMIT=4 DECIDED=5");
    assertThat(numbers(ProposalStatus.values()))
        .isEqualTo("OPEN=1 WITHDRAWN=2 REJECTED=3 LAPSED=4 APPROVED=5");
    assertThat(numbers(Ballot.values())).isEqualTo("YES=1 NO=2 ABSTAIN=3");
    assertThat(numbers(UpgradeProtocol.Occasion.values()))
        .isEqualTo("TIME=1 OPERATOR=2 PARAMETERS=3");
    assertThat(numbers(GoodbyeReason.values()))
        .isEqualTo(
            "STOPPING=1 DUPLICATE=2 TOO_SLOW=3 SILENT=4 MALFORMED=5 OUT_OF_SCOPE=6 "
                + "MISBEHAVED=7 CHAIN_CHANGED=8 SLOT_NEEDED=9");
    assertThat(numbers(RefusalCode.values()))
        .isEqualTo(
            "WRONG_NETWORK=1 WRONG_PROTOCOL=2 WRONG_GENESIS=3 WRONG_NODE_KEY=4 "
                + "SELF_CONNECTION=5 BAD_PROOF=6 UNEXPECTED_MESSAGE=7 BUSY=8 BANNED=9");
    assertThat(numbers(Verdict.values())).isEqualTo("MEMBER=1 NO_MEMBER=2");
    assertThat(numbers(ChainKind.values())).isEqualTo("ALPHA=1 DELTA=2");
    assertThat(numbers(Role.values())).isEqualTo("GOVERNOR=1 PUBLIC=2");
  }

  private static <E extends Enum<E> & Numbered> String numbers(E[] family) {
    return String.join(
        " ", Arrays.stream(family).map(one -> one.name() + "=" + one.number()).toList());
  }

  private static List<String> labels(Labeled[] family) {
    return Arrays.stream(family).map(Labeled::label).toList();
  }
}
