package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP status of each rejection code. */
class RefusalsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "upgrade-approved",
        "proposal-not-open",
        "too-early",
        "proposal-exists",
        "open-proposal",
        "resubmission-pause",
        "voting-over",
        "yes-is-final",
        "same-ballot",
        "too-many-vote-changes",
        "readiness-without-yes",
        "readiness-frozen",
        "already-attested",
        "parameters-not-pinned",
        "attestations-missing",
        "genesis-not-rebuilt",
        "already-decided",
        "too-many-rotations",
        "committee-full",
        "wrong-sequence",
        "insufficient-balance",
        "sequence-exhausted",
        "sequence-taken"
      })
  void aRejectionDueToCurrentStateIs409(String code) {
    assertThat(Refusals.status(code)).isEqualTo(Status.CONFLICT);
  }

  @Test
  void aFullMempoolIs429() {
    assertThat(Refusals.status("mempool-full")).isEqualTo(Status.TOO_MANY_REQUESTS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "not-a-member",
        "not-alpha",
        "unknown-proposal",
        "wrong-source",
        "forbidden-target",
        "impossible-heights",
        "header-differs",
        "can-never-pass",
        "not-the-proposer",
        "genesis-differs",
        "wrong-chain",
        "bad-signature",
        "transaction-too-large",
        "balance-overflow"
      })
  void aPermanentRejectionIs422(String code) {
    assertThat(Refusals.status(code)).isEqualTo(Status.UNPROCESSABLE);
  }
}
