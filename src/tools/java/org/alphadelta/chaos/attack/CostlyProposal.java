package org.alphadelta.chaos.attack;

import com.google.common.math.LongMath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Host;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/** Submits a valid proposal that would cost every node a huge or an endless download. */
final class CostlyProposal extends GovernanceAttack {
  static final String NAME = "costly-proposal";

  private static final String UNOBTAINABLE = "unobtainable";
  private static final AccountsRoot ACCOUNTS =
      new AccountsRoot(Forger.wrongHash(), 1_000_000_000_000L);

  /** How many heights a node may take to ask for the accounts after it got the files. */
  private static final int PATIENCE_HEIGHTS = 5;

  /** For each peer that has not been judged, the height at which it was last sent a file. */
  private final Map<String, Long> served = new TreeMap<>();

  private Optional<GenesisPair> target = Optional.empty();
  private Optional<Turn> last = Optional.empty();

  CostlyProposal(AttackerState.Source source) {
    super(
        source,
        NAME,
        "Submits an upgrade proposal whose genesis has a trillion accounts, and withdraws it when the rule ends.",
        "No node starts to download the accounts, and other proposals go on.",
        Need.MEMBER);
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.optional(
            UNOBTAINABLE,
            Parameter.Type.FLAG,
            "Never serves the proposal's parameter files. The default is false."));
  }

  @Override
  void attackAtHeight(Turn turn) {
    last = Optional.of(turn);
    for (String peer : List.copyOf(served.keySet())) {
      if (turn.height() > served.getOrDefault(peer, 0L) + PATIENCE_HEIGHTS) {
        served.remove(peer);
        recordDefenceOutcome(
            turn.context(), peer, true, "did not ask for the accounts of a huge proposal");
      }
    }
    if (findOwnProposal(turn).isEmpty()) {
      GenesisPair source = turn.genesis();
      Committee committee =
          turn.context()
              .chain(ChainName.of(turn.pair(), ChainKind.ALPHA))
              .orElseThrow()
              .committee();
      GenesisPair huge =
          Forgeries.successorGenesis(source, committee, parameters -> parameters.with(ACCOUNTS));
      target = Optional.of(huge);
      ChainParameters chain = source.alpha().parameters().chain();
      // In the middle of the permitted heights, so that it is valid in earlier and later blocks.
      long activation =
          turn.height() + LongMath.mean(chain.votingPeriod() + chain.notice(), chain.horizon());
      turn.signAndBroadcast(
          "proposes a genesis with a trillion accounts",
          List.of(new Payload.SubmitProposal(Forgeries.upgradeTerms(source, huge, activation))));
    }
  }

  private Optional<Hash> findOwnProposal(Turn turn) {
    return turn.state().open().stream()
        .filter(open -> open.proposer().equals(turn.context().host().signer().publicKey()))
        .filter(open -> target.map(pair -> pair.alpha().hash()).equals(Optional.of(open.alpha())))
        .map(AttackerState.OpenProposal::id)
        .findFirst();
  }

  @Override
  public void sending(Message message, Context context) {
    super.sending(message, context);
    if (message.content() instanceof GenesisMessage.ParametersResponse response
        && !context.arguments().flag(UNOBTAINABLE)) {
      target.stream()
          .flatMap(pair -> Stream.of(pair.alpha().parameters(), pair.delta().parameters()))
          .filter(file -> file.cid().equals(response.cid()))
          .forEach(
              file -> {
                message.replace(
                    new GenesisMessage.ParametersResponse(file.cid(), file.canonical()));
                served.put(message.peer(), last.map(Turn::height).orElse(0L));
              });
    }
  }

  @Override
  public void receiving(Message message, Context context) {
    if (message.content() instanceof StateMessage.OutlineRequest(Hash tree)
        && tree.equals(ACCOUNTS.root())) {
      served.remove(message.peer());
      recordDefenceOutcome(context, message.peer(), false, "began to download a trillion accounts");
    }
  }

  @Override
  public void end(Context context) {
    last.ifPresent(turn -> findOwnProposal(turn).ifPresent(id -> gossipWithdrawal(turn, id)));
  }

  private static void gossipWithdrawal(Turn turn, Hash proposal) {
    Host host = turn.context().host();
    PeerMessage withdrawal =
        turn.buildSignedGossip(List.of(new Payload.WithdrawProposal(proposal)));
    host.peers(turn.pair())
        .forEach(
            peer -> host.transmit(new Transmission(host.name(), peer, turn.pair(), withdrawal)));
  }
}
