package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The JSON records for genesis blocks and for the two kinds of proof that a genesis is authentic:
 * governors' signatures (attestations) and upgrade certificates.
 */
public interface GenesisApi {
  /**
   * The genesis hashes of an Alpha chain and of the Delta chain that runs with it. {@code name} is
   * the name of the directory in which a node stores both chains.
   */
  record PairJson(NetworkId network, int generation, Hash alpha, Hash delta, String name) {
    public static PairJson of(GenesisPairId id) {
      return new PairJson(id.network(), id.generation(), id.alpha(), id.delta(), id.directory());
    }

    public GenesisPairId id() {
      return new GenesisPairId(network, generation, alpha, delta);
    }
  }

  record GenesisHeaderJson(
      NetworkId network,
      int generation,
      ChainKind chain,
      Optional<Hash> predecessor,
      Hash parametersHash,
      Hash committeeHash,
      Hash stateRoot,
      long deltaMinAlphaBlocks,
      Optional<BlockId> anchor) {
    static GenesisHeaderJson of(GenesisHeader h) {
      return new GenesisHeaderJson(
          h.network(),
          h.generation(),
          h.kind(),
          h.predecessor(),
          h.parameters(),
          h.committee(),
          h.stateRoot(),
          h.deltaMinAlphaBlocks(),
          h.anchor());
    }
  }

  /** The genesis blocks of the Alpha chain and the Delta chain. */
  record GenesisPairJson(NetworkId network, int generation, GenesisJson alpha, GenesisJson delta) {
    public static GenesisPairJson of(GenesisPair pair) {
      GenesisJson alpha = GenesisJson.of(pair.of(ChainKind.ALPHA));
      GenesisJson delta = GenesisJson.of(pair.of(ChainKind.DELTA));
      return new GenesisPairJson(pair.id().network(), pair.id().generation(), alpha, delta);
    }
  }

  /**
   * The genesis block of one chain.
   *
   * @param canonical the encoded block. It is absent if the block lists more than 1,000 accounts;
   *     such a block must be fetched over the peer-to-peer protocol.
   * @param accountsRoot the Merkle root of the accounts; present only if they are stored outside
   *     the genesis block
   * @param accounts the first 1,000 accounts that the genesis block lists
   */
  record GenesisJson(
      Hash hash,
      GenesisHeaderJson header,
      String parametersCid,
      ParametersJson parameters,
      CommitteeJson committee,
      @JsonInclude(NON_ABSENT) Optional<Bytes> canonical,
      @Numeric long accountsTotal,
      @JsonInclude(NON_ABSENT) Optional<Hash> accountsRoot,
      List<BalanceJson> accounts) {
    private static final int MAX_ACCOUNTS = 1_000;

    public static GenesisJson of(Genesis genesis) {
      NetworkId network = genesis.header().network();
      GenesisParameters p = genesis.parameters();
      return new GenesisJson(
          genesis.hash(),
          GenesisHeaderJson.of(genesis.header()),
          p.cid().toString(),
          ParametersJson.of(p.chain()),
          CommitteeJson.of(network, p.committee()),
          p.accounts().size() <= MAX_ACCOUNTS ? Optional.of(genesis.canonical()) : Optional.empty(),
          p.stored().map(AccountsRoot::count).orElse((long) p.accounts().size()),
          p.stored().map(AccountsRoot::root),
          p.accounts().stream()
              .limit(MAX_ACCOUNTS)
              .map(a -> new BalanceJson(new Address(network, a.owner()), a.balance()))
              .toList());
    }
  }

  /** A parameter file. Check {@code canonical} against the content id in the proposal. */
  record ParameterFileJson(String cid, Bytes canonical) {}

  record BalanceJson(Address address, long balance) {}

  /**
   * A chain's parameters. Most of them are periods in the life of an upgrade proposal, measured in
   * Alpha blocks. Fees are in credits, the chain's currency. A transfer pays {@code transfer_fee},
   * plus {@code memo_byte_fee} for each byte of its memo, plus {@code new_account_fee} if its
   * recipient has no account yet. The minimum block interval binds only Alpha. A genesis has the
   * first parameters of a chain, and {@code /v1/validators} has those in force.
   */
  record ParametersJson(
      @Numeric long blockIntervalMillis,
      @Numeric long minBlockIntervalMillis,
      @Numeric long votingPeriod,
      @Numeric long notice,
      @Numeric long freeze,
      @Numeric long horizon,
      @Numeric long resubmissionPause,
      long transferFee,
      long memoByteFee,
      long newAccountFee,
      int maxBlockBytes,
      int rulesVersion) {
    /** Returns these parameters. Throws IllegalArgumentException if they are impossible. */
    public ChainParameters toParameters() {
      return new ChainParameters(
          blockIntervalMillis,
          votingPeriod,
          notice,
          freeze,
          horizon,
          resubmissionPause,
          transferFee,
          minBlockIntervalMillis,
          memoByteFee,
          newAccountFee,
          rulesVersion,
          maxBlockBytes);
    }

    public static ParametersJson of(ChainParameters p) {
      return new ParametersJson(
          p.blockIntervalMillis(),
          p.minBlockIntervalMillis(),
          p.votingPeriod(),
          p.notice(),
          p.freeze(),
          p.horizon(),
          p.resubmissionPause(),
          p.transferFee(),
          p.memoByteFee(),
          p.newAccountFee(),
          p.maxBlockBytes(),
          p.rulesVersion());
    }
  }

  /**
   * The governors named in a network's genesis. {@code attested} counts the governors that have
   * signed the genesis hashes.
   */
  record GovernorsJson(
      NetworkId network,
      int generation,
      int size,
      @Numeric long needed,
      int attested,
      List<GovernorJson> governors) {}

  record GovernorJson(Address address, PublicKey key, boolean attested) {}

  /**
   * The proofs that a joining node needs before it trusts a network's genesis: the governors'
   * signatures over the genesis hashes (attestations), and the certificates of past upgrades.
   */
  record GenesisCertificateJson(
      PairJson pair, List<AttestationJson> attestations, List<UpgradeCertificateJson> upgrades) {}

  /**
   * A signature with which a governor vouches for the genesis hashes of the Alpha and Delta chains.
   */
  record AttestationJson(
      Address governor, Hash alpha, Hash delta, Bytes signature, Bytes canonical) {
    public static AttestationJson of(SignedAttestation signed) {
      GenesisPairId pair = signed.attestation().pair();
      Address governor = new Address(pair.network(), signed.attestation().governor());
      return new AttestationJson(
          governor, pair.alpha(), pair.delta(), signed.signature().bytes(), signed.canonical());
    }
  }

  /**
   * The proof that an existing chain ({@code source}) approved an upgrade to a new chain ({@code
   * target}).
   */
  record UpgradeCertificateJson(
      ChainIdJson source,
      Hash proposalId,
      long activationHeight,
      Hash activationBlock,
      ChainIdJson target,
      int yesVotes,
      int stayers,
      Bytes canonical) {
    public static UpgradeCertificateJson of(UpgradeCertificate c) {
      return new UpgradeCertificateJson(
          ChainIdJson.of(c.source().chain()),
          c.proposal(),
          c.activation().height(),
          c.activation().hash(),
          ChainIdJson.of(c.terms().alphaHeader().chain()),
          c.yesVotes().size(),
          c.stayers().size(),
          c.canonical());
    }
  }
}
