package org.alphadelta.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.CommitteeJson;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;

/** Genesis blocks, and the governors' attestations and upgrade certificates that vouch for them. */
public interface GenesisApi {
  /**
   * The genesis hashes of an Alpha and a Delta chain. {@code name} is the name of their data
   * directory.
   */
  record PairJson(NetworkId network, int generation, Hash alpha, Hash delta, String name) {
    public static PairJson of(GenesisPairId id) {
      return new PairJson(id.network(), id.generation(), id.alpha(), id.delta(), id.directory());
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
      Optional<Anchor> anchor) {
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

  /** The genesis blocks of both chains. */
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
   * @param canonical absent if the genesis lists more than 1,000 accounts; fetch it from peers then
   * @param accountsRoot present if the accounts are stored outside the genesis block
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

  record BalanceJson(Address address, long balance) {}

  /** A chain's parameters. Periods are in blocks, and the fee is in credits. */
  record ParametersJson(
      @Numeric long blockIntervalMillis,
      @Numeric long votingPeriod,
      @Numeric long notice,
      @Numeric long freeze,
      @Numeric long horizon,
      @Numeric long resubmissionPause,
      long transferFee) {
    static ParametersJson of(ChainParameters p) {
      return new ParametersJson(
          p.blockIntervalMillis(),
          p.votingPeriod(),
          p.notice(),
          p.freeze(),
          p.horizon(),
          p.resubmissionPause(),
          p.transferFee());
    }
  }

  /** The governors of a genesis pair, and how many of them have attested it. */
  record GovernorsJson(
      NetworkId network,
      int generation,
      int size,
      @Numeric long needed,
      int attested,
      List<GovernorJson> governors) {}

  record GovernorJson(Address address, PublicKey key, boolean attested) {}

  /**
   * The attestations and upgrade certificates that a joining node needs to trust a genesis pair.
   */
  record GenesisCertificateJson(
      PairJson pair, List<AttestationJson> attestations, List<UpgradeCertificateJson> upgrades) {}

  /** A governor's signature on the two genesis hashes. */
  record AttestationJson(
      Address governor, Hash alpha, Hash delta, Bytes signature, Bytes canonical) {
    public static AttestationJson of(SignedAttestation signed) {
      GenesisPairId pair = signed.attestation().pair();
      Address governor = new Address(pair.network(), signed.attestation().governor());
      return new AttestationJson(
          governor, pair.alpha(), pair.delta(), signed.signature().bytes(), signed.canonical());
    }
  }

  /** The proof that a source chain approved the upgrade to a target chain. */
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
