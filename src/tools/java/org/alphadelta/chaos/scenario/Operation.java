package org.alphadelta.chaos.scenario;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Parameter.Type;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;

/**
 * One thing that the operators do in a network's life. It begins when the one before it is over.
 *
 * @param arguments the settings that adn understands. Of a user's operation, that is only its node.
 * @param custom present for {@link Kind#CUSTOM}
 */
public record Operation(Kind kind, Arguments arguments, Optional<Custom> custom) {
  /** A user's operation. Its settings are kept apart, so that they can have any name. */
  public record Custom(CatalogEntry entry, Arguments arguments) {}

  /** The credits that a {@code transfer} sends. */
  public static final long TRANSFER_CREDITS = 500;

  /** The operations, each with the parameters that it accepts. */
  public enum Kind implements Labeled {
    ADD(
        "Starts a new node, which applies and is voted into the committee.",
        newNode("node"),
        role(),
        Parameter.optional(
            "early", Type.FLAG, "Starts the node with the founders. No upgrade may come before."),
        races()),
    REMOVE("Votes a validator out of the committee, without its own vote.", node(), races()),
    REPLACE("Gives a validator's place to a new node.", node(), newNode("with"), races()),
    ROLE("Gives a validator another role.", node(), role(), races()),
    ROTATE("Rotates a validator's key, wherever the key lives.", node(), races()),
    LEAVE("Lets a validator leave the committee by itself.", node(), races()),
    SET_PARAMETERS(
        "Votes in new chain parameters, and waits until both chains have them. All other values stay.",
        chainParameters()),
    RESTART(
        "Kills validators under load, and lets the others found a new network from the last certified blocks. Payments are repeated there. The life goes on without the old nodes.",
        Parameter.required("lost", Type.NODES, "The validators whose keys are lost."),
        Parameter.required(
            "founders",
            Type.WORDS,
            "The new nodes of the first honest survivors. All of them govern."),
        Parameter.optional("behind", Type.NODE, "A survivor that is killed a little earlier.")),
    UPGRADE("Does 'propose' and then 'activate'. An upgrade to mainnet is a handover.", upgrade()),
    PROPOSE(
        "Proposes an upgrade and votes on it. Alpha then slows down until 'activate'.", upgrade()),
    ACTIVATE(
        "Runs until all proposed upgrades are decided, and every running Yes voter signs the new chains.",
        Parameter.optional(
            "fails-over",
            Type.NODE,
            "A cluster of three machines. Its signing machine is killed and loses its disk, and the next one is killed during the swap.")),
    JOIN(
        "Starts a node that has only a pin file. It is an observer, unless an upgrade has listed it under 'newcomers'.",
        newNode("node"),
        Parameter.optional(
                "pins",
                Type.WORD,
                "The pin file: that of the first genesis (the default), of the latest, or one with a recent block. On mainnet, the first is that of mainnet.")
            .oneOf(List.of("first", "latest", "recent")),
        Parameter.optional(
            "peers",
            Type.NODES,
            "The peers that it is given. The default is all validators and outsiders."),
        Parameter.optional("stays", Type.FLAG, "Keeps it on the chains of its pin file.")),
    FOLLOW(
        "Takes a node that an upgrade has left behind to the newest chains, with 'adn upgrade follow'.",
        node()),
    TRANSFER(
        "Sends credits from a validator's first account with 'adn tx transfer'.",
        node(),
        Parameter.optional(
            "to", Type.NODE, "The validator that receives them. The default is a new account.")),
    BACKUP(
        "Makes and verifies a backup of a node.",
        node(),
        Parameter.optional(
            "copy",
            Type.FLAG,
            "Stops the validator instead, and copies its whole home with the signing state.")),
    RESTORE(
        "Kills a node, and restores its last backup into an empty home.",
        node(),
        Parameter.optional(
            "copy",
            Type.FLAG,
            "Starts the stale copy instead, which must refuse to sign, and then the newest home again.")),
    LOSE_DISK(
        "Destroys a node's disk, with any signer on it, and rebuilds the node from its saved keys.",
        node()),
    LOSE_SIGNER(
        "Destroys the disk of a validator's signer, and recovers it from its saved keys.", node()),
    HIJACK(
        "Lets a hostile node send a validator's remote signer harmful requests and false proofs, and then rebuilds the honest node.",
        node()),
    MOVE("Moves a node that still works to a new machine.", node()),
    DROP_CHAINS("Stops a node, drops the chains that it has left, and starts it again.", node()),
    FAIL_OVER(
        "Strikes the signing machine or the database of a clustered validator, and repairs it once the validator signs again.",
        node(),
        Parameter.optional("fault", Type.WORD, "What goes wrong. The default is kill.")
            .oneOf(Stream.of(ClusterFault.values()).map(ClusterFault::label).toList()),
        Parameter.optional("pause", Type.DURATION, "The least time that the fault 'pause' lasts.")),
    STOP(
        "Stops all machines of a node in good order.",
        node(),
        Parameter.optional("kill", Type.FLAG, "Kills them instead.")),
    START(
        "Starts a stopped node, which must catch up.",
        node(),
        Parameter.optional(
            "without-parameters", Type.FLAG, "Deletes its parameter files of an upgrade first.")),
    LAG("Cuts an observer off from its peers until 'settle'. Clients still reach it.", node()),
    PAY(
        "Makes equal deposits on both chains through a node, without idempotency keys, with a new one and with all earlier ones. Some must be refused. One payer goes on until 'settle'.",
        node()),
    EXCHANGE(
        "Lets an exchange credit deposits from a node until 'settle', and orders withdrawals there. It turns to other nodes after an error.",
        node()),
    SETTLE("Ends all lags, waits for all payments, and lets the exchange reconcile its ledger."),
    DRILL(
        "Stops validators until the margin and then the quorum is lost, and starts them again. The others must raise the right alarms."),
    UPDATE(
        "Installs another release on a node, machine by machine, and then on its signer. It needs real processes.",
        node(),
        Parameter.optional(
            "to",
            Type.WORD,
            "One of 'network.releases'. The default is 'this', which runs the scenario."),
        only(),
        kill(),
        Parameter.optional(
            "schema",
            Type.FLAG,
            "Stops all machines of a cluster, and migrates its database, which the new release must ask for. Trusts the records of a release without MACs.")),
    ROLL_BACK(
        "Returns a node and its signer to the release that they ran before. It needs real processes.",
        node(),
        only(),
        kill(),
        Parameter.optional(
            "refused",
            Type.FLAG,
            "That release must refuse each home with exit code 11 and one line, and change nothing. The newer one then goes on.")),
    CUSTOM("Stands for every operation from a user's jar."),
    WAIT(
        "Lets the chains run.",
        Parameter.optional("blocks", Type.NUMBER, "The number of Alpha blocks. The default is 10."),
        Parameter.optional(
            "until", Type.DURATION, "Then waits until the run has lasted this long."),
        Parameter.optional(
            "before-activation",
            Type.NUMBER,
            "First runs at full speed until this many blocks before the activation height."));

    @SuppressWarnings("ImmutableEnumChecker") // A record of unmodifiable collections.
    private final CatalogEntry entry;

    Kind(String description, Parameter... parameters) {
      entry =
          new CatalogEntry(
              label(),
              CatalogEntry.Category.OPERATION,
              description,
              "",
              CatalogEntry.ON_NODES,
              List.of(parameters),
              Set.of());
    }

    /** Returns the operations that adn itself has. */
    public static List<Kind> builtIn() {
      return Stream.of(values()).filter(kind -> kind != CUSTOM).toList();
    }

    public CatalogEntry entry() {
      return entry;
    }

    /** Returns whether the operation submits an upgrade proposal. */
    public boolean proposes() {
      return this == UPGRADE || this == PROPOSE;
    }

    /** Returns whether the operation goes on in the background until the next {@code settle}. */
    public boolean needsSettling() {
      return this == LAG || this == PAY || this == EXCHANGE;
    }

    /** Returns whether the operation needs {@code network.releases}. */
    public boolean changesRelease() {
      return this == UPDATE || this == ROLL_BACK;
    }

    private static Parameter only() {
      return Parameter.optional(
          "only",
          Type.WORDS,
          "Some of its machines or its signer, as in [v1b, v1-signer]. The default is all.");
    }

    private static Parameter kill() {
      return Parameter.optional("kill", Type.FLAG, "Kills each machine instead of stopping it.");
    }

    private static Parameter node() {
      return Parameter.required("node", Type.NODE, "The node that it is about.");
    }

    private static Parameter newNode(String key) {
      return Parameter.required(key, Type.WORD, "The name of the new node.");
    }

    private static Parameter role() {
      return Parameter.optional("role", Type.WORD, "Its role. The default is governor.")
          .oneOf(Stream.of(Role.values()).map(Role::label).toList());
    }

    private static Parameter races() {
      return Parameter.optional(
          "races",
          Type.FLAG,
          "First wins a vote on another fee, whose notice period the change then meets. A change that lapses is proposed again.");
    }

    private static Parameter[] chainParameters() {
      Function<String, Parameter> option =
          name ->
              Parameter.optional(
                  name, Type.NUMBER, "As --" + name + " of 'adn validator propose parameters'.");
      return Stream.concat(
              Stream.of(
                      "transfer-fee",
                      "memo-byte-fee",
                      "new-account-fee",
                      "block-interval-ms",
                      "min-block-interval-ms",
                      "max-block-bytes")
                  .map(option),
              Deployment.PARAMETERS.stream()
                  .map(
                      name ->
                          Parameter.optional(
                              name, Type.NUMBER, "The new " + name + ", in blocks.")))
          .toArray(Parameter[]::new);
    }

    private static Parameter[] upgrade() {
      return new Parameter[] {
        Parameter.optional(
                "target",
                Type.WORD,
                "The network of the new chains. The default is the same network.")
            .oneOf(Stream.of(NetworkId.values()).map(NetworkId::label).toList()),
        Parameter.optional("no", Type.NODES, "The validators that vote No and stay."),
        Parameter.optional(
            "absent",
            Type.NODES,
            "The validators that miss the vote and stay, as stopped ones do. All others vote Yes."),
        Parameter.optional(
            "kept",
            Type.NODES,
            "The validators that the new committee lists even without their Yes. Each may 'follow' later."),
        Parameter.optional(
                "accounts",
                Type.WORD,
                "Whether the new chains inherit the accounts (the default) or list their own.")
            .oneOf(List.of("inherited", "listed")),
        Parameter.optional(
            "preflight",
            Type.FLAG,
            "Each Yes voter must pass 'adn upgrade preflight' before it votes."),
        Parameter.optional(
            "promoted",
            Type.NODES,
            "The public validators that become governors of the new chains."),
        Parameter.optional(
            "newcomers",
            Type.WORDS,
            "New public validators of the new chains. Each starts with a later 'join'."),
        Parameter.optional(
            "min-governors", Type.NUMBER, "How many governors must be ready. The default is 1."),
        Parameter.optional(
            "min-public",
            Type.NUMBER,
            "How many public validators must be ready. The default is 0.")
      };
    }
  }

  public Operation(Kind kind, Arguments arguments) {
    this(kind, arguments, Optional.empty());
  }

  /** Returns the operation that an entry describes, whether it is built in or a user's. */
  public static Operation of(CatalogEntry entry, Arguments given) {
    Kind kind = Labeled.of(Kind.class, entry.name()).orElse(Kind.CUSTOM);
    return kind == Kind.CUSTOM
        ? new Operation(
            kind,
            new Arguments(Maps.filterKeys(given.values(), "node"::equals)),
            Optional.of(new Custom(entry, given)))
        : new Operation(kind, given);
  }

  public static Operation of(Kind kind, String node) {
    return new Operation(kind, Arguments.NONE.with("node", new Arguments.Text(node)));
  }

  public CatalogEntry entry() {
    return custom.map(Custom::entry).orElse(kind.entry());
  }

  /** Returns the name that scenarios use. */
  public String name() {
    return entry().name();
  }

  public boolean isBuiltIn() {
    return custom.isEmpty();
  }

  /** Returns all settings that the scenario gives. */
  public Arguments given() {
    return custom.map(Custom::arguments).orElse(arguments);
  }

  /** Returns the node that the operation is about, or "" if it is about the whole network. */
  public String node() {
    return arguments.text("node").orElse("");
  }

  /** Returns the change of the committee that this operation asks for, if it is one. */
  public Optional<Change> change() {
    Role role =
        arguments.text("role").flatMap(word -> Labeled.of(Role.class, word)).orElse(Role.GOVERNOR);
    return Labeled.of(Change.Kind.class, kind.label())
        .map(same -> new Change(same, node(), arguments.text("with"), role));
  }

  /** Returns the new nodes that this operation brings into a committee. */
  public List<String> newcomers() {
    return change()
        .flatMap(Change::newcomer)
        .map(List::of)
        .orElse(arguments.list(kind == Kind.RESTART ? "founders" : "newcomers"));
  }

  /** Returns the nodes that this operation starts for the first time. */
  public List<String> arrivals() {
    if (kind == Kind.JOIN) {
      return List.of(node());
    }
    return kind.proposes() ? List.of() : newcomers();
  }

  /** Returns whether a change of the committee races a vote on new parameters. */
  public boolean races() {
    return arguments.flag("races");
  }

  public Optional<NetworkId> target() {
    return arguments.text("target").flatMap(word -> Labeled.of(NetworkId.class, word));
  }

  /** Returns whether a backup or a restore is about a plain copy of the home. */
  public boolean isCopy() {
    return arguments.flag("copy");
  }

  /** Returns the name of the backup that this operation makes or restores. */
  public String backup() {
    return node() + (isCopy() ? ".copy" : "");
  }

  /** Returns the fault of a {@code fail-over}, and empty for any other operation. */
  public Optional<ClusterFault> fault() {
    return Labeled.of(ClusterFault.class, arguments.text("fault").orElse("kill"))
        .filter(any -> kind == Kind.FAIL_OVER);
  }

  /** Returns the release that an {@code update} installs. */
  public String release() {
    return arguments.text("to").orElse(Release.THIS);
  }

  /** Returns whether {@code only} is absent, or names this machine or signer. */
  public boolean covers(String host) {
    return arguments.list("only").isEmpty() || arguments.list("only").contains(host);
  }

  public boolean inherits() {
    return !arguments.text("accounts").equals(Optional.of("listed"));
  }

  /** Returns "first", "latest" or "recent". */
  public String pins() {
    return arguments.text("pins").orElse("first");
  }

  /** Returns a phrase such as "rotate v1" or "upgrade to mainnet". */
  public String describe() {
    return (entry().name() + " " + target().map(network -> "to " + network).orElse(node())).strip()
        + arguments.text("fault").map(fault -> " with " + fault).orElse("");
  }

  /**
   * Returns whether this would recover a key whose place an earlier operation has given to another
   * key.
   */
  public boolean recoversReplacedKey(List<Operation> earlier) {
    return Set.of(Kind.RESTORE, Kind.LOSE_DISK, Kind.LOSE_SIGNER).contains(kind)
        && earlier.stream().anyMatch(one -> one.kind == Kind.REPLACE && one.node().equals(node()));
  }
}
