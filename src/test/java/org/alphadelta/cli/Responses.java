package org.alphadelta.cli;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.api.json.GovernanceApi.ElectorateJson;
import org.alphadelta.node.api.json.GovernanceApi.RuleJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.ToleranceJson;
import org.alphadelta.node.api.json.GovernanceApi.ValidatorJson;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.node.api.json.NodeApi.LivenessJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.api.json.RequestApi.ProblemJson;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalStatus;

/** Complete responses for a {@link StubServer}, with the values that tests vary as parameters. */
public final class Responses {
  public static final Hash ID = Hash.ofHex("5f".repeat(32));

  private Responses() {}

  /** Returns the testnet address of a numbered test validator. */
  public static Address address(int validator) {
    return new Address(NetworkId.TESTNET, Actors.v(validator));
  }

  /** Returns the status of validator 1 at height 17, with {@code text} in every free-text field. */
  public static StatusJson status(String text) {
    LivenessJson liveness = new LivenessJson(false, 0, 4, List.of(), List.of());
    ChainStatusJson alpha =
        new ChainStatusJson(
            NetworkId.TESTNET,
            0,
            ChainKind.ALPHA,
            ID,
            17,
            ID,
            text,
            text,
            Optional.empty(),
            0,
            17,
            4,
            text,
            GovernorBound.of(1),
            false,
            liveness,
            Optional.of(Verdict.YES));
    return new StatusJson(
        NetworkId.TESTNET,
        0,
        text,
        text,
        1,
        Actors.v(9),
        Optional.of(KeyJson.of(NetworkId.TESTNET, Actors.v(1))),
        Optional.of(Actors.v(1)),
        text,
        Optional.empty(),
        new GenesisStatusJson(true, 3, 3, 4, text, text),
        List.of(alpha),
        3,
        List.of(text),
        Optional.empty(),
        Optional.of(
            new UpgradeJson(ID, text, Optional.empty(), Optional.of(text), Optional.empty(), text)),
        1,
        List.of(address(2)),
        List.of(
            new ConditionJson(
                text,
                text,
                "warning",
                text,
                text,
                text,
                text,
                List.of(),
                List.of(),
                Optional.empty())),
        Optional.of(
            new NodeApi.HealthJson(
                Assessment.HealthLevel.WARNING,
                text,
                Optional.empty(),
                Optional.of(new Judgement(Verdict.UNKNOWN, text)),
                Optional.of(new Judgement(Verdict.NO, text)))),
        Optional.empty());
  }

  /** Returns a tally that lacks one Yes, whose only rule has the given name. */
  public static TallyJson tally(String rule, boolean canStillPass) {
    List<ValidatorJson> remaining =
        List.of(
            new ValidatorJson(address(1), Actors.v(1), Role.GOVERNOR, Optional.of(7L)),
            new ValidatorJson(address(2), Actors.v(2), Role.PUBLIC, Optional.empty()));
    return new TallyJson(
        ID,
        ProposalStatus.OPEN,
        7,
        30,
        40,
        45,
        new ElectorateJson(2, 1, 0, 1, 4),
        new ElectorateJson(0, 0, 0, 1, 1),
        3,
        1,
        canStillPass,
        List.of(new RuleJson(rule, 3, 2, false)),
        List.of(),
        List.of(address(3)),
        remaining,
        new ToleranceJson("none", 1, "1", 5, GovernorBound.of(4)),
        List.of());
  }

  public static ProblemJson problem(int status, String code, String detail, Optional<String> hint) {
    return new ProblemJson(
        "about:blank", code, status, detail, code, Optional.empty(), Optional.empty(), hint);
  }
}
