package org.alphadelta.protocol.governance;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A chain of four validators whose roles have changed very often. */
class HistoryBudgetTest {
  private static final ValidatorChange ROLE =
      new ValidatorChange.SetRole(v(4), Role.PUBLIC, Optional.empty());

  private static String outcome(NetworkId network, GovernanceState state, ValidatorChange change) {
    return outcome(network, Actors.committee(4, 0), state, change);
  }

  private static GovernanceState after(int past) {
    GovernanceState state = GovernanceState.EMPTY;
    for (int i = 1; i <= past; i++) {
      Hash id = Sha256.plain(Bytes.utf8("change " + i));
      state =
          state.with(
              new ChangeProposal(
                      id, ROLE, v(1), i, i, List.of(), List.of(), 0, ChangeStatus.OPEN, 0)
                  .withClosure(ChangeStatus.EFFECTIVE, i));
    }
    return state;
  }

  private static String outcome(
      NetworkId network, Committee committee, GovernanceState state, ValidatorChange change) {
    ChainId chain = new ChainId(network, 0, ChainKind.ALPHA, Sha256.plain(Bytes.EMPTY));
    var context = new GovernanceContext(chain, TestChains.PARAMETERS, committee, 100_000, 0);
    return ChangeRules.propose(context, state, v(1), 0, change)
            instanceof GovernanceOutcome.Refused refused
        ? refused.rejection().code()
        : "accepted";
  }

  @ParameterizedTest
  @CsvSource({
    "TESTNET, 2500, accepted, accepted",
    "TESTNET, 2600, history-full, accepted",
    "TESTNET, 5070, history-full, history-full",
    "MAINNET, 5070, accepted, accepted",
    "MAINNET, 50000, history-full, accepted"
  })
  void requestsStopFirstAndMainnetHasFarMoreRoom(
      NetworkId network, int past, String request, String proposal) {
    GovernanceState state = after(past);

    assertThat(outcome(network, state, new ValidatorChange.Leave(v(1)))).isEqualTo(request);
    assertThat(outcome(network, state, ROLE)).isEqualTo(proposal);
  }

  @Test
  void votedParametersTakeRoomInTheProofs() {
    GovernanceState state = after(4_500);
    Committee voted = Actors.committee(4, 0).with(TestChains.PARAMETERS);

    assertThat(outcome(NetworkId.TESTNET, state, ROLE)).isEqualTo("accepted");
    assertThat(outcome(NetworkId.TESTNET, voted, state, ROLE)).isEqualTo("history-full");
  }
}
