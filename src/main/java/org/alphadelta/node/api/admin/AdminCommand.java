package org.alphadelta.node.api.admin;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.log.LogLevels;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.ValidatorApi.ChangeRequestJson;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * A parsed admin request that changes something. This file alone decides what the journal, which is
 * public, says about a request. A {@link #detail} is made of numbers, keys and the node's own
 * words, and never of a caller's free text.
 */
sealed interface AdminCommand {
  /** Returns the public arguments, such as {@code ballot yes}. */
  default String detail() {
    return "";
  }

  /** Returns the id of the upgrade or the validator change that the command names. */
  default Optional<Hash> proposal() {
    return Optional.empty();
  }

  /** Returns what the caller should do if the node cannot tell whether it has acted. */
  default String adviceIfUnknown() {
    return "Check the chain before you repeat it.";
  }

  /**
   * A payment order.
   *
   * @param isKept whether the node signs it again until it is paid
   * @param afterSplit whether the caller wants to pay even on a chain that the network has left
   */
  record Transfer(
      ChainKind chain,
      Address recipient,
      Payload.TransferPublic terms,
      boolean hasMaxFee,
      Optional<PublicKey> sender,
      Optional<Long> sequence,
      Optional<Hash> genesis,
      boolean isKept,
      boolean afterSplit)
      implements AdminCommand {
    @Override
    public String detail() {
      return "chain "
          + chain.label()
          + ", amount "
          + terms.amount()
          + ", to "
          + recipient
          + (afterSplit ? ", after_split true" : "");
    }

    @Override
    public String adviceIfUnknown() {
      return "Send the same order again, unchanged, to any machine of this validator. It pays at most once.";
    }
  }

  record CastVote(Hash id, Ballot ballot) implements AdminCommand {
    @Override
    public String detail() {
      return "ballot " + ballot.label();
    }

    @Override
    public Optional<Hash> proposal() {
      return Optional.of(id);
    }
  }

  record SubmitProposal(ProposalTerms terms) implements AdminCommand {}

  record WithdrawProposal(Hash id) implements AdminCommand {
    @Override
    public Optional<Hash> proposal() {
      return Optional.of(id);
    }
  }

  record PinParameters(GenesisParameters file) implements AdminCommand {}

  record RetryUpgrade() implements AdminCommand {}

  record FollowUpgrade(UpgradeCertificate certificate, boolean skipsClosing)
      implements AdminCommand {
    @Override
    public String detail() {
      return skipsClosing ? "skip_closing true" : "";
    }
  }

  record SignApplication(Optional<DisplayName> name) implements AdminCommand {}

  /** The validators that {@code asked} names are looked up when the command is carried out. */
  record ProposeChange(Kind kind, ChangeRequestJson asked) implements AdminCommand {
    enum Kind implements Labeled {
      ADD,
      REMOVE,
      REPLACE,
      ROLE,
      PARAMETERS
    }

    @Override
    public String detail() {
      return "kind " + kind.label();
    }
  }

  record VoteOnChange(Hash id, Ballot ballot, boolean isForced) implements AdminCommand {
    @Override
    public String detail() {
      return "ballot " + ballot.label() + (isForced ? ", force true" : "");
    }

    @Override
    public Optional<Hash> proposal() {
      return Optional.of(id);
    }
  }

  record PrepareNextKey() implements AdminCommand {}

  /** {@code saved} names the key that the caller has saved. */
  record RotateKey(Optional<String> saved) implements AdminCommand {}

  record LeaveCommittee(boolean isForced) implements AdminCommand {
    @Override
    public String detail() {
      return isForced ? "force true" : "";
    }
  }

  /** Names one of {@link LogLevels#LEVELS}, and a logger that exists. */
  record SetLogLevel(String logger, String level) implements AdminCommand {
    @Override
    public String detail() {
      return "level " + level + ", logger " + logger;
    }
  }

  record AnnounceBackup(String caller) implements AdminCommand {}

  /** The name has the form {@link AdminTokens#NAME}. The owner chooses it to be published. */
  record CreateToken(String name, Set<Scope> scopes, Optional<Instant> expires)
      implements AdminCommand {
    @Override
    public String detail() {
      return "name "
          + name
          + scopes.stream()
              .sorted()
              .map(Scope::label)
              .collect(Collectors.joining(" ", ", scopes ", ""))
          + expires.map(time -> ", expires " + time).orElse("");
    }
  }

  /**
   * The name has the form {@link AdminTokens#NAME}. The token's count of forbidden requests ends
   * with it, so the journal gets it.
   */
  record RevokeToken(String name, long outOfScope) implements AdminCommand {
    @Override
    public String detail() {
      return "name " + name + (outOfScope == 0 ? "" : ", out_of_scope " + outOfScope);
    }
  }
}
